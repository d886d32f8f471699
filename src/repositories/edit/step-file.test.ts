import { assert, expect, test } from 'vitest'
import { parse } from 'yaml'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { logs, release } from './files.fixture.ts'
import { createUpgradedFile } from './step-file.ts'
import { newestOf } from '../../testing/versions.fixture.ts'

async function upgrade(text: string | null, wrapperChartKey?: string) {
  const chart = await loadChartOfMinor('0.36')
  assert(chart)
  return createUpgradedFile(text, {
    catalog: chart.catalog,
    releaseName: 'red',
    values: logs('json'),
    wrapperChartKey,
  })
}

const values = '  values: {logging: {encoding: json}}\n'

test('an upgraded file tells whether it has the new version', async () => {
  expect(await upgrade(release('red', values))).toEqual({
    kind: 'file',
    text: release('red', values, newestOf('0.36')),
    hasNewChartVersion: true,
  })
  const withReference = release('red', values).replace(
    /chart: .*/,
    'chartRef: {kind: OCIRepository, name: vcluster}',
  )
  expect(await upgrade(withReference)).toEqual({
    kind: 'file',
    text: withReference,
    hasNewChartVersion: false,
  })
})

test.each([
  { key: undefined, content: logs('json') },
  { key: 'inner', content: { inner: logs('json') } },
])('without a file, an upgrade gives only the values: $content', async ({ key, content }) => {
  const { text, ...rest } = await upgrade(null, key)
  expect([parse(text), rest]).toEqual([content, { kind: 'values', hasNewChartVersion: false }])
})
