import { expect, test } from 'vitest'
import {
  computeFilesForReadyUpgrades,
  type AssessedCluster,
  formatUpgradeMarkdown,
  isUpgradable,
  assessClusters,
} from '../index.ts'
import { computeFilesForNextUpgrade } from '../edit/cluster-change.ts'
import { newestOf } from '../../testing/versions.fixture.ts'

const today = '2026-09-01'

const helmRelease = (name: string, version: string, values: string): string => `# Owned by ${name}.
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: team}
spec:
  chart:
    spec: {chart: vcluster, version: ${version}}
  values:
    # Keep this comment.
    telemetry:
      enabled: false
${values}`

const snapshots = '    deploy:\n      volumeSnapshotController:\n        enabled: true\n'
const k3s = '    controlPlane:\n      distro:\n        k3s:\n          enabled: true\n'

async function survey(texts: Readonly<Record<string, string>>, chart?: string) {
  const opened = Object.entries(texts).map(([name, text]) => ({ name, text }))
  return { ...(await assessClusters(opened, { today, fallbackChartVersion: chart })), opened }
}

const summary = ({ name, upgradeState, version, nextUpgrade, needsDecision }: AssessedCluster) => [
  name,
  upgradeState,
  version,
  nextUpgrade && `${nextUpgrade.kind} ${nextUpgrade.version}`,
  needsDecision,
]

const referring = `${helmRelease('team', '0.34.2', '')}  valuesFrom: [{kind: ConfigMap, name: shared}]\n`
const inConfigMap = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shared}\ndata:\n  values.yaml: |\n    deploy: {metallb: {enabled: true}}\n`
const generator = `resources: [release.yaml]
configMapGenerator: [{name: shared, files: [values.yaml=../base/vcluster.yaml]}]
generatorOptions: {disableNameSuffixHash: true}
`

test.each<[string, Readonly<Record<string, string>>]>([
  ['a ConfigMap', { 'a/map.yaml': inConfigMap }],
  [
    'a file that Kustomize reads',
    { 'a/kustomization.yaml': generator, 'base/vcluster.yaml': 'deploy: {metallb: {enabled: true}}\n' },
  ],
])('includes values that are in %s', async (_, others) => {
  const { clusters, opened } = await survey({ 'a/release.yaml': referring, ...others }, '0.34')
  expect(clusters.map(({ file }) => file.name)).toEqual(['a/release.yaml'])
  expect(clusters[0]?.blockers.map(({ title }) => title)).not.toContain('Values elsewhere')
  const { files } = await computeFilesForReadyUpgrades(
    opened,
    clusters.map((cluster) => ({ ...cluster, needsDecision: false })),
  )
  expect(files[0]?.after).toBe(referring.replace('0.34.2', newestOf('0.35')))
})

test('includes the values files of Argo CD in the same repository', async () => {
  const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop}
spec:
  sources:
    - chart: vcluster
      targetRevision: 0.34.2
      helm: {valueFiles: [$values/clusters/shop/values.yaml, missing.yaml]}
    - {repoURL: https://git.example.com/a.git, ref: values}
`
  const { clusters } = await survey({
    './repository/apps/shop.yaml': application,
    './repository/clusters/shop/values.yaml': snapshots.replaceAll(/^ {4}/gm, ''),
  })
  expect(clusters.map(({ name }) => name)).toEqual(['shop'])
  expect(clusters[0]?.blockers.map(({ text }) => text)).toEqual([
    'The values in File missing.yaml of the chart are encrypted or not in the repository.',
  ])
  expect(clusters[0]?.nextUpgrade?.from.overrides).toEqual({
    deploy: { volumeSnapshotController: { enabled: true } },
  })
})

test('lists blocked clusters first, then the oldest, and counts other files', async () => {
  const { clusters, unrelatedFileCount, importProblems } = await survey({
    'new.yaml': helmRelease('new', '0.34.2', ''),
    'old.yaml': `${helmRelease('old', '0.30.1', '')}---\n${helmRelease('beside', '0.31.0', '')}`,
    'k3s.yaml': helmRelease('k3s', '0.32.1', k3s),
    'snapshots.yaml': helmRelease('snapshots', '0.35.3', snapshots),
    'clusters/shop/values.yaml': 'controlPlane: {}\n',
    'deployment.yaml': 'kind: Deployment # next to vcluster\n',
  })
  expect(clusters.map(summary)).toEqual([
    ['shop', 'blocked', null, null, true],
    ['k3s', 'blocked', '0.32.1', 'convert 0.32.1', true],
    ['snapshots', 'blocked', '0.35.3', `minor ${newestOf('0.36')}`, true],
    ['old', 'ready', '0.30.1', `minor ${newestOf('0.31')}`, false],
    ['beside', 'ready', '0.31.0', `minor ${newestOf('0.32')}`, false],
    ['new', 'ready', '0.34.2', `minor ${newestOf('0.35')}`, false],
  ])
  expect([unrelatedFileCount, importProblems]).toEqual([1, []])
  expect(clusters.map(({ support }) => support?.state)).toEqual([
    undefined,
    'ended',
    'ending',
    'ended',
    'ended',
    'security',
  ])
})

test('names the line of a file that cannot be read', async () => {
  const { clusters, importProblems } = await survey({ 'a.yaml': helmRelease('a', '0.35.3', '    sync: [\n') })
  expect(clusters).toEqual([])
  expect(importProblems).toMatchObject([{ file: { name: 'a.yaml' }, line: 12 }])
})

test('uses the given version for files without one', async () => {
  const { clusters } = await survey({ 'a/vcluster.yaml': 'telemetry: {enabled: false}\n' }, '0.34')
  expect(clusters.map(summary)).toEqual([['a', 'ready', '0.34', `minor ${newestOf('0.35')}`, false]])
})

test('does not decide about values that are elsewhere', async () => {
  const text = helmRelease('a', '0.35.3', '').replace(
    '  values:',
    '  valuesFrom: [{kind: Secret, name: s}]\n  values:',
  )
  const replicas = '    controlPlane: {statefulSet: {highAvailability: {replicas: 3}}}\n'
  const { clusters } = await survey({ 'a.yaml': text + replicas })
  expect(clusters[0]?.blockers.map(({ title }) => title)).toEqual(['Values elsewhere'])
})

test('several clusters in one file get their steps together, without those that need a decision', async () => {
  const text = `${helmRelease('old', '0.30.1', '')}---\n${helmRelease('beside', '0.31.0', '')}`
  const { clusters, opened } = await survey({
    'a.yaml': text,
    'b.yaml': helmRelease('b', '0.35.3', snapshots),
  })
  const { files, leftOut } = await computeFilesForReadyUpgrades(opened, clusters)
  expect(files.map(({ after }) => after)).toEqual([
    text.replace('0.30.1', '0.31.3').replace('0.31.0', '0.32.3'),
  ])
  expect(leftOut).toEqual(['b'])
})

test('leaves values that come from a Secret out of the text for a pull request', async () => {
  const release = `${helmRelease('team', '0.35.3', '')}  valuesFrom: [{kind: Secret, name: hidden}]\n`
  const values =
    'deploy: {volumeSnapshotController: {enabled: true}}\nexportKubeConfig: {context: project-x}\n'
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: hidden}\ndata:\n  values.yaml: ${btoa(values)}\n`
  const { clusters, opened } = await survey({ 'release.yaml': release, 'secret.yaml': secret })
  const [cluster] = clusters.filter(isUpgradable)
  const text = cluster
    ? formatUpgradeMarkdown(cluster, await computeFilesForNextUpgrade(opened, clusters, cluster))
    : ''
  expect(text).toContain('some values come from a Secret')
  expect(text).not.toContain('project-x')
})

test('leaves the Secret of a cluster with the same version line out of the text too', async () => {
  const patch = '[{op: add, path: /spec/valuesFrom, value: [{kind: Secret, name: hidden}]}]'
  const values = btoa('sleepMode: {enabled: true, autoSleep: {afterInactivity: 4711h}}')
  const { clusters, opened } = await survey({
    'base/kustomization.yaml': 'resources: [release.yaml]',
    'base/release.yaml': helmRelease('team', '0.31.0', ''),
    'a/kustomization.yaml': `namespace: a\nresources: [../base, secret.yaml]\npatches: [{target: {kind: HelmRelease}, patch: '${patch}'}]`,
    'a/secret.yaml': `apiVersion: v1\nkind: Secret\nmetadata: {name: hidden}\ndata: {values.yaml: ${values}}`,
    'b/kustomization.yaml': 'namespace: b\nresources: [../base]',
  })
  const cluster = clusters.filter(isUpgradable).find(({ namespace }) => namespace === 'b')
  const text = cluster
    ? formatUpgradeMarkdown(cluster, await computeFilesForNextUpgrade(opened, clusters, cluster))
    : ''
  expect(text).not.toContain('4711h')
  expect(text).toContain('some values come from a Secret')
})

test('says at the start what is ahead', async () => {
  const pinned =
    '    controlPlane:\n      distro:\n        k8s:\n          image:\n            tag: v1.31.5\n'
  const { clusters } = await survey({
    'a.yaml': helmRelease('a', '0.30.1', k3s),
    'b.yaml': helmRelease('b', '0.36.1', pinned),
    'c.yaml': helmRelease('c', '0.30.1', ''),
  })
  const ahead = Object.fromEntries(
    clusters.map((cluster) => [cluster.name, cluster.laterUpgradeNotes.join(' ')]),
  )
  expect(ahead).toMatchObject({
    a: expect.stringContaining('k3s must be converted') as string,
    b: expect.stringContaining('keep Kubernetes at 1.31') as string,
    c: '',
  })
})

const template = `apiVersion: management.loft.sh/v1
kind: VirtualClusterTemplate
metadata: {name: small}
spec:
  template: {helmRelease: {chart: {version: 0.24.0}, values: '{}'}}
  versions:
    - version: 1.0.0
      template: {helmRelease: {chart: {version: 0.34.0}, values: 'telemetry: {enabled: false}'}}
    - version: 1.0.2
      template: {helmRelease: {chart: {version: 0.34.2}, values: 'telemetry: {enabled: false}'}}
    - version: 1.1.0
      template: {helmRelease: {chart: {version: 0.35.0}, values: 'telemetry: {enabled: false}'}}
`
const instanceOf = (version: string): string =>
  `apiVersion: management.loft.sh/v1\nkind: VirtualClusterInstance\nmetadata: {name: blue}\nspec: {templateRef: {name: small, version: ${version}}}\n`

test.each([
  ['1.0.0', '0.34.0'],
  ['1.0.x', '0.34.2'],
  ['1.x.x', '0.35.0'],
  ['2.x.x', null],
])('selects version %s of a template in another file', async (range, version) => {
  const { clusters } = await survey({ 'blue.yaml': instanceOf(range), 'template.yaml': template })
  const blue = clusters.find(({ file }) => file.name === 'blue.yaml')
  expect(blue?.version).toBe(version)
  expect(clusters).toHaveLength(version === null ? 2 : 1)
})

test('leaves out vCluster Platform, apps of apps and commands in comments', async () => {
  const platform = helmRelease('platform', '4.5.0', '').replace('chart: vcluster', 'chart: vcluster-platform')
  const apps =
    'apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: all}\nspec: {source: {repoURL: https://git.example.com/a.git, path: vcluster}}\n'
  const service =
    'apiVersion: v1\nkind: Service\nmetadata: {name: web}\n# vcluster create a\n# chart: vcluster\n'
  const { clusters, importProblems, unrelatedFileCount } = await survey({
    'platform.yaml': platform,
    'vcluster-platform/values.yaml': 'ingress: {enabled: true}\n',
    'apps.yaml': apps,
    'service.yaml': service,
  })
  expect({ clusters, others: unrelatedFileCount }).toEqual({ clusters: [], others: 3 })
  // The app of apps is reported as a fault, because it installs a folder of another repository, which cannot
  // be read.
  expect(importProblems).toMatchObject([{ file: { name: 'apps.yaml' }, line: 4 }])
})
