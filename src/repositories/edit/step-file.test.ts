import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { inputBetween } from '../../operate/plan/plan-between.fixture.ts'
import { newestOf } from '../../testing/versions.fixture.ts'
import { application, logs, release } from './files.fixture.ts'
import { writeStepFile } from './step-file.ts'

const { newRelease: to, installer } = await inputBetween(['0.36', {}], ['0.36', logs('json')])

const write = (text: string | null, wrapper?: string) =>
  writeStepFile({ to }, { text, releaseName: 'red', installer: { ...installer, wrapper } })

const values = '  values: {logging: {encoding: json}}\n'

test('the file of a step tells whether it has the new version', async () => {
  expect(await write(release('red', values.replace('json', 'console')))).toMatchObject({
    kind: 'file',
    text: release('red', values, newestOf('0.36')),
    hasNewChartVersion: true,
  })
  const withReference = release('red', values).replace(
    /chart: .*/,
    'chartRef: {kind: OCIRepository, name: vcluster}',
  )
  expect(await write(withReference)).toMatchObject({
    kind: 'file',
    text: withReference,
    hasNewChartVersion: false,
  })
})

test.each([
  ['values in a Secret', release('red', '  valuesFrom: [{kind: Secret, name: private}]\n')],
  ['a variable', release('red', values.replace('json', '"${ENCODING}"'))],
])('unlike a patch, it may override %s', async (_, text) => {
  expect(parse((await write(text)).text)).toMatchObject({ spec: { values: logs('json') } })
})

test('a values file keeps its comments, but not what Helm cannot read', async () => {
  const { text } = await write('```yaml\n# Ours.\nlogging:\n  encoding:\u00a0console\n```\n')
  expect(text).toBe('# Ours.\nlogging:\n  encoding: json\n')
})

test.each([
  { text: null, key: undefined, content: logs('json') },
  { text: null, key: 'inner', content: { inner: logs('json') } },
  { text: 'vcluster:\n  image: rancher/k3s:v1.29.0-k3s1\n', key: undefined, content: logs('json') },
  {
    text: application('red', '    helm: {parameters: [{name: logging.encoding, value: console}]}\n'),
    key: undefined,
    content: logs('json'),
  },
])(
  'without a file that can be edited, a step gets only the values: $text',
  async ({ text, key, content }) => {
    const file = await write(text, key)
    expect([parse(file.text), file.kind]).toEqual([content, 'values'])
  },
)
