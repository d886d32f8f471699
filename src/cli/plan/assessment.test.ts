import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { buildChangeRows } from '../../core/cluster/changes/index.ts'
import { derive } from '../../core/derive.ts'
import { applyPatch, defaultConfig, type JsonObject } from '../../core/index.ts'
import { changeInFiles } from '../../repositories/edit/file-change.setup.ts'
import { tryRun } from '../try-run.fixture.ts'

const writeRelease = (values: JsonObject): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: elm, namespace: elm}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.1}}
  values: ${JSON.stringify(values)}
`
const withSize = (size: string, controlPlane: JsonObject = {}): JsonObject => ({
  controlPlane: { ...controlPlane, statefulSet: { persistence: { volumeClaim: { size } } } },
})
const typo = { telemetry: { enabeld: false } }
const twoStores = {
  backingStore: { database: { embedded: { enabled: true } }, etcd: { deploy: { enabled: true } } },
}
const oneStore = { backingStore: { database: { embedded: { enabled: true } } } }
const folderArguments = ['plan', '--from', 'old', '--to', 'new']
const fileArguments = ['plan', '--from', 'old/elm.yaml', '--to', 'new/elm.yaml']

async function describeInPage(before: JsonObject, after: JsonObject): Promise<string> {
  const previous = { chart: '0.36', version: '0.36.1', values: before }
  const config = {
    ...defaultConfig,
    chart: '0.36',
    overrides: after,
    cluster: { ...defaultConfig.cluster, previous },
  }
  const chart = await loadChartOfMinor('0.36')
  const changes = chart && derive(config, chart, { followsUpgradePlan: true }).runningChanges
  if (!changes) throw new Error('no assessment')
  const rows = buildChangeRows(changes.runningRelease, changes.newRelease, changes.effects)
  return [changes.describeWorstEffect().title, ...rows.map((row) => row.explanation)].join('\n')
}

test.each<{ change: string; before: JsonObject; after: JsonObject; says: RegExp; code: number }>([
  { change: 'a restart', before: {}, after: { telemetry: { enabled: false } }, says: /One restart/, code: 0 },
  {
    change: 'a smaller volume',
    before: withSize('20Gi'),
    after: withSize('6Gi'),
    says: /cannot shrink/,
    code: 1,
  },
  { change: 'a new typo', before: {}, after: typo, says: /is rejected/, code: 1 },
  { change: 'a removed typo', before: typo, after: {}, says: /not what runs|is unknown/, code: 1 },
  {
    change: 'a smaller volume after a typo',
    before: { ...withSize('20Gi'), ...typo },
    after: withSize('6Gi'),
    says: /cannot shrink/,
    code: 1,
  },
  {
    change: 'a smaller volume after a failed template',
    before: withSize('20Gi', twoStores),
    after: withSize('6Gi', oneStore),
    says: /cannot shrink/,
    code: 1,
  },
  {
    change: 'the removal of rejected k3s',
    before: { controlPlane: { distro: { k3s: { enabled: true } } } },
    after: {},
    says: /k3s is converted/,
    code: 1,
  },
])('files, folders and the page agree on $change', async ({ before, after, says, code }) => {
  const files = { 'old/elm.yaml': writeRelease(before), 'new/elm.yaml': writeRelease(after) }
  for (const args of [fileArguments, folderArguments]) {
    const result = await tryRun(args, files)
    expect(result.out + result.err).toMatch(says)
    expect(result.code).toBe(code)
  }
  expect(await describeInPage(before, after)).toMatch(says)
})

test("Apply warns of rejected old values, and gives the installer's steps", async () => {
  const { steps, patches } = await changeInFiles(
    [{ name: 'elm.yaml', text: writeRelease(typo) }],
    'elm',
    (config) => applyPatch(config, { overrides: {} }),
  )
  expect(JSON.stringify(steps[0])).toContain('not what runs')
  expect(JSON.stringify(steps)).toContain('flux ')
  expect(JSON.stringify(steps)).not.toContain('systemctl')
  expect(patches).toHaveLength(1)
})

test('a change against a team rule is not called rejected', async () => {
  const { out, code } = await tryRun([...fileArguments, '--config', 'team.yaml'], {
    'old/elm.yaml': writeRelease({ telemetry: { enabled: false } }),
    'new/elm.yaml': writeRelease({}),
    'team.yaml':
      'rules: [{id: quiet, title: Quiet, reason: Privacy., setting: telemetry.enabled, values: {const: false}}]',
  })
  expect(out).toContain('takes effect if it is deployed')
  expect(out).not.toMatch(/rejected/i)
  expect(code).toBe(1)
})

const writeKustomization = (name: string, path: string): string => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${name}, namespace: flux-system}
spec: {path: ./${path}, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
`
const repositoryWithoutRoot = {
  'clusters/test/flux-system/gotk-sync.yaml': writeKustomization('flux-system', 'clusters/test'),
  'clusters/main/teams.yaml': writeKustomization('teams', 'teams'),
  'teams/kustomization.yaml': 'resources: [elm.yaml, namespace.yaml]',
  'teams/namespace.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata: {name: elm}',
  'teams/elm.yaml': writeRelease(withSize('20Gi')),
}

test.each<{ change: string; edits: Record<string, string>; says: RegExp }>([
  { change: 'deleting it', edits: { 'teams/elm.yaml': '' }, says: /Flux will uninstall it/ },
  {
    change: 'unlisting it',
    edits: { 'teams/kustomization.yaml': 'resources: [namespace.yaml]' },
    says: /uninstall/,
  },
  { change: 'deleting its Kustomization', edits: { 'clusters/main/teams.yaml': '' }, says: /uninstall/ },
  {
    change: 'unlisting its Namespace',
    edits: { 'teams/kustomization.yaml': 'resources: [elm.yaml]' },
    says: /namespace would be deleted/,
  },
  {
    change: 'damage that comes with the root',
    edits: {
      'clusters/main/flux-system/gotk-sync.yaml': writeKustomization('flux-system', 'clusters/main'),
      'teams/elm.yaml': writeRelease(withSize('6Gi')),
    },
    says: /cannot shrink/,
  },
])('a release without a known root fails the check for $change', async ({ edits, says }) => {
  const files = Object.entries({
    old: repositoryWithoutRoot,
    new: { ...repositoryWithoutRoot, ...edits },
  }).flatMap(([folder, texts]) =>
    Object.entries(texts).map(([name, text]) => [`${folder}/${name}`, text] as const),
  )
  const { out, code } = await tryRun(folderArguments, Object.fromEntries(files))
  expect(out).toMatch(says)
  expect(code).toBe(1)
})
