import { expect, test } from 'vitest'
import { applyPatch, type Config } from '../../core/index.ts'
import { listManualInstructions, formatGitPatch } from './describe-edits.ts'
import { afterGitApply, changeInFiles } from './file-change.setup.ts'
import { filesOf, logs, release, twoTeams } from './files.fixture.ts'
import { listClustersInFiles, type DesiredClusterState, computeEditedFiles } from './write-back.ts'

const withLogs = '  values:\n    logging:\n      encoding: console # for people\n'

/** The changed lines, or else the instructions. */
async function outcome(
  texts: Readonly<Record<string, string>>,
  wanted: Omit<DesiredClusterState, 'label'>,
  label = 'red',
) {
  const { changedFiles, blockedTasks } = await computeEditedFiles(filesOf(texts), [{ label, ...wanted }])
  return [
    ...(formatGitPatch(changedFiles).match(/^\+[^\n]*/gm) ?? []),
    ...blockedTasks.flatMap(listManualInstructions),
  ]
}

test('edits only the second of two releases in a file, and keeps its comments and line ends', async () => {
  const text = `${release('blue', withLogs)}---\n${release('red', withLogs)}`.replaceAll('\n', '\r\n')
  const { files } = await computeEditedFiles(filesOf({ 'all.yaml': text }), [
    { label: 'red', values: logs('json'), version: '0.36.1' },
  ])
  expect(files[0]?.text).toBe(text.replace(/(name: red[^]*)0\.35\.3([^]*)console/, '$10.36.1$2json'))
})

test('a variable whose value is unknown is not overwritten', async () => {
  const texts = { 'red.yaml': release('red', withLogs.replace('console', '${LOG_FORMAT}')) }
  expect(await outcome(texts, { values: logs('json') })).toEqual([
    expect.stringMatching(/^red\.yaml:8: .* variable/),
  ])
})

test('values that two releases share are overridden for one', async () => {
  const from = '  valuesFrom: [{kind: ConfigMap, name: all}]\n'
  const texts = {
    'map.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: all, namespace: red}\ndata:\n  values.yaml: |\n    logging: {encoding: json}\n',
    'red.yaml': release('red', from),
    'blue.yaml': release('blue', from).replace('namespace: blue', 'namespace: red'),
  }
  expect(await outcome(texts, { values: {} })).toEqual([
    '+++ b/red.yaml',
    '+  values:',
    '+    logging:',
    '+      encoding: console',
  ])
})

test('a new setting beside an unseen Secret is left to the user, together with the version', async () => {
  const texts = { 'red.yaml': release('red', '  valuesFrom: [{kind: Secret, name: hidden}]\n') }
  expect(await outcome(texts, { values: logs('json'), version: '0.36.1' })).toEqual([
    'red.yaml:5: Set the chart version to 0.36.1.',
    expect.stringMatching(/^red.yaml: Set logging.encoding to "json". It may already be/),
  ])
})

test.each([
  ['0.35.3', ['+++ b/red/Chart.yaml', expect.stringContaining('0.36.1')]],
  ['">=0.30"', [expect.stringContaining('run helm dependency update')]],
])('never edits the lock file of a chart that asks for %s', async (range, expected) => {
  const dependency =
    'dependencies:\n- {name: vcluster, repository: "https://charts.loft.sh", version: 0.35.3}\n'
  const texts = {
    'red/Chart.yaml': `apiVersion: v2\nname: red\nversion: 1.0.0\n${dependency.replace('0.35.3', range)}`,
    'red/Chart.lock': dependency,
    'red/values.yaml': 'vcluster: {logging: {encoding: json}}\n',
  }
  expect(await outcome(texts, { values: logs('json'), version: '0.36.1' })).toEqual(expected)
})

const toJson = (config: Config) => applyPatch(config, { overrides: logs('json') })

test('Git applies a patch to a file with a byte order mark, an umlaut and a space in its name', async () => {
  const file = {
    name: 'grün team/vcluster.yaml',
    text: 'logging:\n  encoding: console\ncontrolPlane: {}',
    hasByteOrderMark: true,
  } as const
  const [cluster] = await listClustersInFiles([file])
  const { patches } = await changeInFiles([file], cluster?.uniqueLabel ?? '', toJson)
  const [after] = afterGitApply([{ ...file, text: `\ufeff${file.text}` }], patches)
  expect(after?.text).toBe(`\ufeff${file.text.replace('console', 'json')}`)
})

test.each(['a/../../red.yaml', '-red.yaml', 'a\n+++ b/red.yaml'])(
  'there is no patch for the path %j',
  async (name) => {
    const { patches, manualInstructions } = await changeInFiles(
      [{ name, text: release('red', withLogs) }],
      'red',
      toJson,
    )
    expect([patches.length, manualInstructions.length]).toEqual([0, 1])
  },
)

test('a new password never goes into a script, although there is a private file', async () => {
  const password = (value: string) => ({ plugins: { demo: { config: { password: value } } } })
  const texts = {
    'install.sh':
      'helm upgrade --install red vcluster --repo https://charts.loft.sh --version 0.35.3 -n red -f do-not-commit/values.yaml --set plugins.demo.config.password=changeme\n',
    'do-not-commit/values.yaml': '{}\n',
  }
  const { changedFiles, blockedTasks } = await computeEditedFiles(filesOf(texts), [
    { label: 'red', values: password('Xk93jfQp2Lw8') },
  ])
  expect([changedFiles, blockedTasks[0]?.obstacles[0]?.reason]).toEqual([[], 'secret'])
})

test.each(['last\n', 'last', ''])(
  'Git applies a patch of more lines than the diff searches, before %j',
  (end) => {
    const text = (word: string) =>
      `first\n${Array.from({ length: 600 }, (_, line) => word + line).join('\n')}${end && `\n${end}`}`
    const patch = formatGitPatch([{ name: 'a', before: text('old'), after: text('new') }])
    expect(afterGitApply([{ name: 'a', text: text('old') }], [{ text: patch }])[0]?.text).toBe(text('new'))
  },
)

test('a size that replaces a variable is not taken for a smaller one', async () => {
  const claim = (size: string) => ({
    controlPlane: { statefulSet: { persistence: { volumeClaim: { size } } } },
  })
  const text = release('red', `  values: ${JSON.stringify(claim('${SIZE}'))}\n`)
  const { steps } = await changeInFiles([{ name: 'a.yaml', text }], 'red', (config) =>
    applyPatch(config, { overrides: claim('50Gi') }),
  )
  expect(steps.map(({ title }) => title)).toContain('Expand the volumes')
})

test('a values file alone gets the version in its header, and keeps a key that only ends in sops', async () => {
  const text = '# For vCluster 0.35.3\n# Name red, namespace red.\ncontrolPlane: {}\n# no sops: here\n'
  const files = filesOf({ 'vcluster.yaml': text })
  const label = (await listClustersInFiles(files))[0]?.uniqueLabel ?? ''
  const textAt = async (version?: string) =>
    (await computeEditedFiles(files, [{ label, values: { controlPlane: {}, ...logs('json') }, version }]))
      .files[0]?.text
  expect(await textAt()).toMatch(/^# For vCluster 0.35.3\n[^]*encoding: json/)
  expect(await textAt('0.36.1')).toMatch(/^# For vCluster 0.36.1\n[^]*encoding: json/)
})

test('one file gets edits in a text of values and in the document around it', async () => {
  const map = (encoding: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: all, namespace: red}\ndata:\n  values.yaml: |\n    logging: {encoding: ${encoding}}\n---\n`
  const own = (id: string) =>
    release(
      'red',
      `  valuesFrom: [{kind: ConfigMap, name: all}]\n  values: {telemetry: {machineID: ${id}}}\n`,
    )
  const { files } = await computeEditedFiles(filesOf({ 'a.yaml': map('console') + own('a') }), [
    { label: 'red', values: { ...logs('json'), telemetry: { machineID: 'b' } } },
  ])
  expect(files[0]?.text).toBe(map('json') + own('b'))
})

test('a change by hand names the file that would have got each of its settings', async () => {
  const values = { ...logs('text'), password: 'Xk93jfQp2Lw8' }
  expect(await outcome(twoTeams('logging: {encoding: json}\n'), { values })).toContainEqual(
    expect.stringMatching(/^red\.yaml: Set logging/),
  )
})

test.each([
  { enabled: true, result: /enabled: true/ },
  { enabled: 'auto', result: /^a\.yaml:6: .* cannot be edited/ },
])('a yes that Kustomize passes on as text is changed to $enabled', async ({ enabled, result }) => {
  const texts = {
    'kustomization.yaml': 'resources: [a.yaml]\n',
    'a.yaml': release('red', '  values: {telemetry: {enabled: yes}}\n'),
  }
  expect((await outcome(texts, { values: { telemetry: { enabled } } })).at(-1)).toMatch(result)
})

test('a setting can be removed although its value is an unknown variable', async () => {
  const files = filesOf({ 'red.yaml': release('red', withLogs.replace('console', '${LOG_FORMAT}')) })
  const { changedFiles } = await computeEditedFiles(files, [{ label: 'red', values: {} }])
  expect(changedFiles).toMatchObject([{ after: expect.not.stringContaining('LOG_FORMAT') }])
})

test('a change for one environment of a wrapper chart goes only to its own file', async () => {
  const texts = {
    'Chart.yaml': 'name: shop\ndependencies:\n  - name: vcluster\n    version: 0.35.3\n',
    'values.yaml': 'vcluster:\n  logging:\n    encoding: console\n',
    'values-red.yaml': 'team: red\n',
    'values-blue.yaml': 'team: blue\n',
  }
  const listChanged = async (wanted: DesiredClusterState) =>
    (await computeEditedFiles(filesOf(texts), [wanted])).changedFiles.map(({ name }) => name)
  expect(await listChanged({ label: 'red', values: logs('json') })).toEqual(['values-red.yaml'])
  expect(await listChanged({ label: 'shop', values: logs('json') })).toEqual([])
  expect(await listChanged({ label: 'red', values: logs('console'), version: '0.36.1' })).toEqual([])
})
