import { expect, test } from 'vitest'
import { applyPatch, defaultConfig, type RunningReleaseState } from '../../core/index.ts'
import { getDefaultInstallerFileName } from '../../operate/plan/plan.ts'
import { toYaml } from '../../core/text/go/to-yaml.ts'
import { application, filesOf, logs, release, type Texts } from './files.fixture.ts'
import { findRunningClusterInFiles, findFilesToEdit } from './find-source.ts'
import { listClustersInFiles } from './write-back.ts'

const running = (previous: Partial<RunningReleaseState> = {}) =>
  applyPatch(defaultConfig, {
    release: { name: 'red', namespace: 'red' },
    cluster: {
      previous: {
        chart: '0.35',
        version: '0.35.3',
        values: logs('json'),
        installer: { tool: 'flux', name: 'red', namespace: 'red' },
        ...previous,
      },
    },
  })
const values = '  values: {logging: {encoding: json}}\n'
const red = release('red', values)
const withHelm = { installer: { tool: 'helm', name: 'red', namespace: 'red' } } as const
const plain = { 'vcluster.yaml': 'controlPlane: {}\nlogging: {encoding: json}\n' }
const plainValues = { values: { controlPlane: {}, ...logs('json') } }

test.each<[string, Texts, Partial<RunningReleaseState>, boolean]>([
  ['the same', { 'a.yaml': release('blue', values), 'b.yaml': red }, {}, true],
  ['a range of versions', { 'a.yaml': release('red', values, '0.35.x') }, {}, true],
  ['an unknown patch release', { 'a.yaml': red }, { version: undefined }, true],
  ['a values file of Helm', plain, { ...plainValues, ...withHelm }, true],
  ['a values file, which Flux does not take', plain, plainValues, false],
  ['another name', { 'a.yaml': red.replace('name: red', 'name: blue') }, {}, false],
  ['another namespace', { 'a.yaml': red.replace('namespace: red', 'namespace: blue') }, {}, false],
  [
    'another tool',
    { 'a.yaml': application('red', '    helm: {valuesObject: {logging: {encoding: json}}}\n') },
    {},
    false,
  ],
  ['another patch release', { 'a.yaml': release('red', values, '0.35.2') }, {}, false],
  ['another minor version', { 'a.yaml': release('red', values, '0.36.x') }, {}, false],
  ['other values', { 'a.yaml': release('red') }, {}, false],
  [
    'the output of Helm',
    { 'vcluster.yaml': `USER-SUPPLIED VALUES:\n${plain['vcluster.yaml']}` },
    { ...plainValues, ...withHelm },
    false,
  ],
])('whether files with %s are the source', async (_, texts, previous, isSource) => {
  const files = filesOf(texts)
  const source = await findFilesToEdit(files, running(previous))
  expect(source?.files).toBe(isSource ? files : undefined)
})

test('a new cluster has no source', async () =>
  expect(await findFilesToEdit(filesOf({ 'a.yaml': red }), defaultConfig)).toBeNull())

test('of two equal clusters, only the label tells which was opened', async () => {
  const files = filesOf({ 'one/a.yaml': red, 'two/a.yaml': red })
  const [, second] = await listClustersInFiles(files)
  expect(await findRunningClusterInFiles(files, running())).toBeNull()
  expect(await findRunningClusterInFiles(files, running({ label: second?.uniqueLabel }))).toBe(second)
})

test('a link finds its cluster, but cannot edit it without the password', async () => {
  const files = filesOf({
    'a.yaml': release('red', '  values: {plugins: {a: {config: {password: Xk93jfQp2Lw8}}}}\n'),
  })
  const linked = running({ values: { plugins: { a: { config: { password: 'REPLACE-ME' } } } } })
  expect(await findRunningClusterInFiles(files, linked)).toMatchObject({ uniqueLabel: 'red' })
  expect(await findFilesToEdit(files, linked)).toBeNull()
})

const generated = (spec: object) =>
  `${toYaml({
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name: 'red', namespace: 'red' },
    spec: { chart: { spec: { chart: 'vcluster', version: '0.35.3', ...spec } }, values: logs('json') },
  })}\n`

test.each<[string, Partial<RunningReleaseState>, boolean]>([
  ['a pasted file', { file: red }, true],
  ['a formatted file with a chart source', { file: generated({ sourceRef: { name: 'loft' } }) }, true],
  ['the object that 1.3 invented', { file: generated({}) }, false],
  ['a file whose secret was replaced', { file: `${red}# REPLACE-ME\n` }, false],
  ['a file from a folder that is gone', { file: red, label: 'red' }, false],
  ['a file with other values', { file: release('red') }, false],
])('without opened files, whether %s is the source', async (_, previous, isSource) =>
  expect(await findFilesToEdit([], running(previous))).toEqual(
    isSource
      ? {
          files: [{ name: getDefaultInstallerFileName('flux'), text: previous.file }],
          label: 'red',
          isPasted: true,
        }
      : null,
  ),
)
