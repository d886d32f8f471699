import { assert, describe, expect, test } from 'vitest'
import { type JsonObject, loadCatalog } from '../../core/index.ts'
import { formatGitPatch } from './describe-edits.ts'
import { application, filesOf, helmCommand, logs, release, type Texts, twoTeams } from './files.fixture.ts'
import { isUnsafeFileName } from './values-places.ts'
import { computeNewFileValues, type DesiredClusterState, computeEditedFiles } from './write-back.ts'

type Wanted = Omit<DesiredClusterState, 'label'>

/** The changed files with their new lines, and the obstacles of the clusters that were not written. */
async function outcome(texts: Texts, red: Wanted, blue?: Wanted): Promise<string> {
  const wanted = [{ label: 'red', ...red }, ...(blue ? [{ label: 'blue', ...blue }] : [])]
  const { changedFiles, blockedTasks } = await computeEditedFiles(filesOf(texts), wanted)
  const added = changedFiles.map((file) => {
    const lines = formatGitPatch([file]).match(/(?<=^\+(?!\+\+)).*/gm) ?? []
    return [`${file.name} >`, ...lines.map((line) => line.trim())].join(' ')
  })
  const blocked = blockedTasks.map(
    ({ cluster, obstacles }) =>
      `${cluster.uniqueLabel}: ${obstacles.map(({ reason }) => reason).join() || 'wrong result'}`,
  )
  return [...added, ...blocked].join('; ')
}

const [json, text, none] = [{ values: logs('json') }, { values: logs('text') }, { values: {} }]
const asJson = 'logging:\n  encoding: json\n'
const quiet = 'telemetry:\n  enabled: false\n'
const silent = (values: JsonObject) => ({ values: { ...values, telemetry: { enabled: false } } })

describe('in files that two clusters share', () => {
  test.each<[string, Texts, Wanted, Wanted | undefined, string]>([
    ['no change', twoTeams(asJson), { ...json, version: '0.35.3' }, undefined, ''],
    ['a change for one', twoTeams(asJson), text, undefined, 'red.yaml > logging: encoding: text'],
    ['a change for both', twoTeams(asJson), text, text, 'shared.yaml > encoding: text'],
    [
      'two different changes',
      twoTeams(asJson),
      text,
      { values: logs('b') },
      'red.yaml > logging: encoding: text; blue.yaml > logging: encoding: b',
    ],
    [
      'a change that the other overrides',
      twoTeams(asJson, '', asJson),
      text,
      undefined,
      'shared.yaml > encoding: text',
    ],
    [
      'a change of its own value',
      twoTeams(quiet, asJson),
      silent(logs('text')),
      undefined,
      'red.yaml > encoding: text',
    ],
    [
      'an addition for one',
      twoTeams(asJson),
      silent(logs('json')),
      undefined,
      'red.yaml > telemetry: enabled: false',
    ],
    [
      'an addition for both',
      twoTeams(asJson),
      silent(logs('json')),
      silent(logs('json')),
      'shared.yaml > telemetry: enabled: false',
    ],
    ['a removal for one', twoTeams(asJson), none, undefined, 'red.yaml > logging: encoding: console'],
    ['a removal for both', twoTeams(asJson + quiet), json, json, 'shared.yaml >'],
    [
      'a removal that would uncover a shared value',
      twoTeams('logging: {encoding: a}\n', asJson),
      none,
      undefined,
      'red.yaml > encoding: console',
    ],
    [
      'a change without a file of its own',
      {
        'install.sh': helmCommand('red', '-f all.yaml') + helmCommand('blue', '-f all.yaml'),
        'all.yaml': asJson,
      },
      text,
      undefined,
      'red: shared',
    ],
  ])('%s', async (_, texts, red, blue, expected) => expect(await outcome(texts, red, blue)).toBe(expected))

  const loop = { 'install.sh': `for name in red blue; do\n${helmCommand('$name')}done\n` }
  const upgraded = { ...none, version: '0.36.1' }

  test('a version in one line changes for both or for none', async () => {
    expect(await outcome(loop, upgraded)).toBe('red: shared')
    expect(await outcome(loop, upgraded, { ...none, version: '0.36.2' })).toBe('red: shared; blue: shared')
    expect(await outcome(loop, upgraded, upgraded)).toMatch(/^install.sh > .*--version 0.36.1 [^;]*$/)
  })

  test('an obstacle of one cluster does not stop the other', async () => {
    const texts = {
      'red.yaml': release('red', '  valuesFrom: [{kind: Secret, name: a}]\n'),
      'blue.yaml': release('blue'),
    }
    expect(await outcome(texts, json, json)).toBe(
      'blue.yaml > values: logging: encoding: json; red: unreadable',
    )
  })
})

test.each<[string, Texts, string]>([
  ['a HelmRelease', { a: release('red') }, 'values: logging: encoding: json'],
  ['an Application', { a: application('red') }, 'helm: valuesObject: logging: encoding: json'],
  [
    'an Application with a text',
    { a: application('red', '    helm:\n      values: |\n        sync: {}\n') },
    'logging: encoding: json',
  ],
])('a new setting goes where %s takes values', async (_, { a = '' }, lines) => {
  const values = { ...logs('json'), ...(a.includes('sync:') && { sync: {} }) }
  expect(await outcome({ 'a.yaml': a }, { values })).toBe(`a.yaml > ${lines}`)
})

test('a new setting goes into the chart of a kustomization, or beside related settings', async () => {
  const chart =
    'helmCharts:\n  - name: vcluster\n    repo: https://charts.loft.sh\n    releaseName: red\n    version: 0.35.3\n'
  expect(await outcome({ 'kustomization.yaml': chart }, json)).toBe(
    'kustomization.yaml > valuesInline: logging: encoding: json',
  )
  const split = { 'install.sh': helmCommand('red', '-f a.yaml -f b.yaml'), 'a.yaml': asJson, 'b.yaml': quiet }
  const telemetry = { enabled: false, machineID: 'a' }
  expect(await outcome(split, { values: { ...logs('json'), telemetry } })).toBe('b.yaml > machineID: a')
})

test.each([
  ['0.35.3', '0.36.1'],
  ['v0.35.3', 'v0.36.1'],
  ['0.35.x', '0.36.x'],
  ['"0.35.*"', '"0.36.*"'],
  ['~0.35.12', '~0.36.1'],
  ['=0.35.12', '=0.36.1'],
  ['"^0.35"', '"^0.36"'],
  ['0.36.x', null],
])('the version %s becomes %s', async (before, after) => {
  const { files, changedFiles } = await computeEditedFiles(
    filesOf({ 'a.yaml': release('red', '', before) }),
    [{ label: 'red', values: {}, version: '0.36.1' }],
  )
  expect([files[0]?.text, changedFiles.length]).toEqual([release('red', '', after ?? before), after ? 1 : 0])
})

test.each(['version: 0.35.3', '"version" : 0.35.3'])(
  'only the text after %s is replaced in its line',
  async (version) => {
    const line = (field: string) =>
      release('red').replace('version: 0.35.3', `a: 0.35.3, ${field}, b: 0.35.3`)
    const { files } = await computeEditedFiles(filesOf({ 'a.yaml': line(version) }), [
      { label: 'red', values: {}, version: '0.36.1' },
    ])
    expect(files[0]?.text).toBe(line(version.replace('0.35.3', '0.36.1')))
  },
)

describe('a value that is not plain YAML', () => {
  const parameter = '    helm:\n      parameters:\n        - name: logging.encoding\n          value: json\n'
  const terraform = (body: string) => ({
    'main.tf': `resource "helm_release" "red" {\n  name = "red"\n  chart = "vcluster"\n  repository = "https://charts.loft.sh"\n  version = "0.35.3"\n  ${body}\n}\n`,
  })
  test.each<[string, Texts, Wanted, string | RegExp]>([
    [
      'a flag',
      { 'i.sh': helmCommand('red', '--description json --set logging.encoding=json') },
      text,
      /--description json --set logging.encoding=text$/,
    ],
    [
      'a flag that would need quotes',
      { 'i.sh': helmCommand('red', '--set logging.encoding=json') },
      { values: logs('a b') },
      'red: indirect',
    ],
    ['a removed flag', { 'i.sh': helmCommand('red', '--set logging.encoding=json') }, none, 'red: indirect'],
    ['a parameter', { 'a.yaml': application('red', parameter) }, text, 'a.yaml > value: text'],
    [
      'a variable',
      { 'i.sh': `LOGS=json\n\n\n\n${helmCommand('red', '--set logging.encoding=$LOGS')}` },
      text,
      'red: indirect',
    ],
    ['a here-document', terraform(`values = [<<EOT\n${asJson}EOT\n  ]`), text, 'main.tf > encoding: text'],
    [
      'an encrypted file',
      { 'a.yaml': `${release('red', '  values: {logging: {encoding: json}}\n')}sops: {mac: a}\n` },
      text,
      'red: indirect',
    ],
  ])('in %s', async (_, texts, wanted, expected) => expect(await outcome(texts, wanted)).toMatch(expected))
})

describe('a new password', () => {
  const secret = (password: string) => ({ plugins: { demo: { config: { password } } } })
  const wanted = { values: { ...logs('json'), ...secret('Xk93jfQp2Lw8') } }
  const committed = { 'i.sh': helmCommand('red', '-f a.yaml'), 'a.yaml': asJson }
  const withPrivate = {
    ...committed,
    'i.sh': helmCommand('red', '-f a.yaml -f do-not-commit/b.yaml'),
    'do-not-commit/b.yaml': '',
  }
  const written = 'plugins: demo: config: password: Xk93jfQp2Lw8'

  test.each<[string, Texts, Wanted, string]>([
    ['stays out of Git', committed, wanted, 'red: secret'],
    [
      'goes into Git if it is not a secret',
      committed,
      { ...wanted, allowedSecrets: ['other', 'Xk93jfQp2Lw8'] },
      `a.yaml > ${written}`,
    ],
    ['is not released with another text', committed, { ...wanted, allowedSecrets: ['other'] }, 'red: secret'],
    ['goes into the private file', withPrivate, wanted, `do-not-commit/b.yaml > ${written}`],
    ['is all that goes there', withPrivate, silent(logs('json')), 'a.yaml > telemetry: enabled: false'],
    [
      'is not new if it only moves',
      { ...committed, 'a.yaml': `${asJson}plugin: {demo: {config: {password: Xk93jfQp2Lw8}}}\n` },
      wanted,
      'a.yaml > plugins: {demo: {config: {password: Xk93jfQp2Lw8}}}',
    ],
  ])('%s', async (_, texts, red, expected) => expect(await outcome(texts, red)).toBe(expected))
})

test('beside an unseen Secret, a setting that the file has can still change', async () => {
  const rest = '  valuesFrom: [{kind: Secret, name: hidden}]\n  values:\n    logging:\n      encoding: json\n'
  expect(await outcome({ 'a.yaml': release('red', rest) }, text)).toBe('a.yaml > encoding: text')
  expect(await outcome({ 'a.yaml': release('red', rest) }, silent(logs('json')))).toBe('red: unreadable')
})

test('an edit that proves wrong is not offered, and other clusters still get theirs', async () => {
  const patch = '{target: {kind: HelmRelease}, patch: "[{op: remove, path: /spec/values/logging}]"}'
  const texts = {
    'red/kustomization.yaml': `resources: [release.yaml]\npatches: [${patch}]\n`,
    'red/release.yaml': release('red', '  values: {logging: {encoding: removed}}\n'),
    'blue.yaml': release('blue'),
  }
  expect(await outcome(texts, text, json)).toBe(
    'blue.yaml > values: logging: encoding: json; red: wrong result',
  )
})

test('lines that repeat a default stay, unless the form has changed them', async () => {
  const catalog = await loadCatalog('0.35')
  assert(catalog)
  const written = { ...logs('console'), sync: {}, telemetry: { enabled: true, machineID: 'a' } }
  expect(computeNewFileValues(written, { catalog, overrides: { telemetry: { enabled: false } } })).toEqual({
    ...logs('console'),
    sync: {},
    telemetry: { enabled: false },
  })
})

test('a path is unsafe if it leaves the folder, enters .git or looks like an option', () => {
  const unsafe = ['/a', ':a', '-a', '../a', 'a/../b', '.git/a', 'a/.GIT/b', 'a\\b', 'a\tb']
  expect([...unsafe, 'a-b/c:d', 'a../b', '.github/a'].filter(isUnsafeFileName)).toEqual(unsafe)
})

test('a new setting prefers the values file that is named after its cluster', async () => {
  const texts = {
    'i.sh': helmCommand('red', '-f a.yaml -f my-red.yaml'),
    'a.yaml': asJson,
    'my-red.yaml': '',
  }
  expect(await outcome(texts, silent(logs('json')))).toBe('my-red.yaml > telemetry: enabled: false')
})

test('a new setting goes into an empty map among the parameters of an ApplicationSet', async () => {
  const applicationSet = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: teams}
spec:
  goTemplate: true
  generators:
    - list:
        elements:
          - team: red
            version: 0.35.3
            overrides: {}
          - team: blue
            version: 0.35.3
            overrides: {}
  template:
    metadata: {name: '{{.team}}'}
    spec:
      destination: {namespace: '{{.team}}'}
      source:
        repoURL: https://charts.loft.sh
        chart: vcluster
        targetRevision: '{{.version}}'
        helm:
          values: |
            {{ toYaml .overrides }}
`
  expect(await outcome({ 'a.yaml': applicationSet }, json)).toBe(
    'a.yaml > overrides: logging: encoding: json',
  )
})

test('a new setting goes into the Application of a wrapper chart that others use too', async () => {
  const install = (name: string) =>
    application(name).replace(/repoURL[^]*/, 'repoURL: https://git.example/ops.git\n    path: tenant\n')
  const texts = {
    'red.yaml': install('red'),
    'blue.yaml': install('blue'),
    'tenant/Chart.yaml':
      'apiVersion: v2\nname: tenant\nversion: 0.1.0\ndependencies: [{name: vcluster, version: 0.35.3}]\n',
    'tenant/values.yaml': '',
  }
  expect(await outcome(texts, json)).toBe('red.yaml > helm: valuesObject: vcluster: logging: encoding: json')
})

test('a list in a Secret grows there, and is not copied out of it', async () => {
  const reference = '  valuesFrom: [{kind: Secret, name: all}]\n'
  const texts = {
    'all.yaml':
      'apiVersion: v1\nkind: Secret\nmetadata: {name: all, namespace: red}\nstringData:\n  values.yaml: |\n    a: [{b: zq, c: null}]\n',
    'red.yaml': release('red', reference),
  }
  const shared = {
    ...texts,
    'blue.yaml': release('blue', reference).replace('namespace: blue', 'namespace: red'),
  }
  const longer = { values: { a: [{ b: 'zq', c: null }, { b: 'zq' }] } }
  expect(await outcome(texts, longer)).toMatch(/^all.yaml > /)
  expect(await outcome(shared, longer)).toBe('red: secret')
  expect(await outcome(shared, { values: { a: [1] } })).toMatch(/^red.yaml > /)
})
