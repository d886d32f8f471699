import { expect, test } from 'vitest'
import { app, appSet, fluxKustomization, holder, release } from '../trace/find-clusters.fixture.ts'
import { importIfAboutVcluster } from '../trace/files/identify.ts'
import { createUniqueLabels } from '../trace/labels.ts'
import { importClustersInBatches, type ImportBatch } from './import-clusters.ts'
import {
  isUpgradable,
  computeFilesForNextUpgrade,
  computeFilesForReadyUpgrades,
} from '../edit/cluster-change.ts'
import { describeUncertainInstallation } from '../assess/table-texts.ts'
import { assessClusters } from '../assess/assess-clusters.ts'

type Texts = Readonly<Record<string, string>>

async function open(texts: Texts) {
  const parts: ImportBatch[] = []
  for await (const part of importClustersInBatches(
    Object.entries(texts).map(([name, text]) => ({ name, text })),
  ))
    parts.push(part)
  const clusters = parts.flatMap((part) => part.clusters)
  return {
    installed: Object.fromEntries(
      clusters.map(({ uniqueLabel, isInstallerFound }) => [uniqueLabel, isInstallerFound]),
    ),
    unknown: clusters.flatMap(({ importedRelease }) => unknownKeys(importedRelease.values)),
    gaps: parts.flatMap(({ importProblems }) => importProblems.map(({ file }) => file.name)),
    otherGaps: parts.reduce((sum, part) => sum + part.unrelatedGapCount, 0),
    fileOutcomes: parts
      .flatMap(({ fileOutcomes }) => fileOutcomes.map(({ file, state }) => `${file.name} ${state}`))
      .toSorted(),
  }
}

const unknownKeys = (values: object): readonly string[] => JSON.stringify(values).match(/typo\w+/g) ?? []
const typo = (name: string): string => `{sync: {toHost: {typo${name}: true}}}`
const typoFile = (name: string): string => `sync:\n  toHost:\n    typo${name}: true\n`

/** Repositories in which each misspelt setting is found. */
const subjects: Readonly<Record<string, Texts>> = {
  'a values file': { 'sandbox/settings.yaml': typoFile('A') },
  'a release': { 'a/release.yaml': release('a', `values: ${typo('A')}`) },
  'an overlay': {
    'base/kustomization.yaml': 'resources: [release.yaml]',
    'base/release.yaml': release('a', `values: ${typo('A')}`),
    'prod/kustomization.yaml': 'resources: [../base, quota.yaml]',
    'prod/quota.yaml': holder('ConfigMap', 'quota', '{}'),
  },
  'an Application': {
    'apps/a.yaml': app(
      'a',
      'chart: vcluster, targetRevision: 0.34.2, helm: {valueFiles: [$values/a/own.yaml]}',
    ),
    'a/own.yaml': typoFile('A'),
  },
  'a wrapper chart': {
    'team/Chart.yaml': 'name: team\ndependencies:\n  - name: vcluster\n    version: 0.34.2\n',
    'team/values.yaml': `vcluster: ${typo('A')}\n`,
  },
  'a ConfigMap': {
    'a/map.yaml': holder('ConfigMap', 'a', `\n  values.yaml: |\n    controlPlane: {distro: {typoA: 1}}`),
  },
}

const unrelated: readonly Texts[] = [
  { 'web/kustomization.yaml': 'resources: [map.yaml]', 'web/map.yaml': holder('ConfigMap', 'web', '{}') },
  { 'eu/sync.yaml': fluxKustomization('flux-system', 'eu'), 'eu/web.yaml': fluxKustomization('web', 'web') },
  { 'root.yaml': app('root', 'path: tools'), 'tools/mail.yaml': app('mail', 'chart: mail') },
  { 'tools/set.yaml': appSet('clusters: {}', 'chart: reloader') },
  { 'mail/Chart.yaml': 'name: mail', 'mail/values.yaml': 'replicas: 1' },
]

/** The files as they are, and with each one broken or deleted that has no misspelt setting. */
const variants = (texts: Texts): readonly Texts[] => [
  texts,
  ...Object.keys(texts)
    .filter((name) => !texts[name]?.includes('typo'))
    .flatMap((name) => [
      { ...texts, [name]: `${texts[name]}\n}: [` },
      Object.fromEntries(Object.entries(texts).filter(([other]) => other !== name)),
    ]),
]

test.each(Object.entries(subjects))('no other file makes the error in %s disappear', async (_, subject) => {
  const [name = '', text = ''] = Object.entries(subject).find(([, item]) => item.includes('typo')) ?? []
  const alone = await importIfAboutVcluster({ name, text })
  expect(alone?.ok && unknownKeys(alone.values)).toEqual(['typoA'])
  for (const texts of unrelated.flatMap((others) => variants({ ...subject, ...others }))) {
    const { unknown, fileOutcomes } = await open(texts)
    expect({ texts, unknown }).toEqual({ texts, unknown: expect.arrayContaining(['typoA']) })
    expect(fileOutcomes.filter((outcome) => outcome.startsWith(`${name} `))).toEqual([
      expect.stringMatching(/ (?:cluster|alone)$/),
    ])
  }
})

test('gaps that have nothing to do with vCluster are only counted', async () => {
  for (const others of unrelated.flatMap(variants))
    expect((await open({ 'a/release.yaml': release('a'), ...others })).gaps).toEqual([])
  expect((await open({ 'set.yaml': appSet('clusters: {}', 'chart: reloader') })).otherGaps).toBe(1)
})

test('a release below a failed kustomization is checked by itself', async () => {
  expect(
    await open({ 'a/kustomization.yaml': 'resources: [r.yaml, gone.yaml]', 'a/r.yaml': release('a') }),
  ).toMatchObject({
    installed: { a: null },
    fileOutcomes: ['a/kustomization.yaml unchecked', 'a/r.yaml alone'],
  })
})

test('a broken file is a gap if a release is built together with it', async () => {
  const files = {
    'a/kustomization.yaml': 'resources: [r.yaml, b.yaml]',
    'a/r.yaml': release('a'),
    'a/b.yaml': '[',
  }
  expect((await open(files)).gaps).toContain('a/b.yaml')
})

test('a release that is commented out is not known to be installed', async () => {
  const files = {
    'eu/sync.yaml': fluxKustomization('flux-system', 'eu') + fluxKustomization('apps', 'apps'),
    'apps/kustomization.yaml': 'resources:\n  - a.yaml\n  # - b.yaml\n',
    'apps/a.yaml': release('a'),
    'apps/b.yaml': release('b'),
  }
  expect(await open(files)).toMatchObject({ installed: { a: true, b: false }, gaps: [] })
})

test('values that are left out beside those of other tenants are not known to be installed', async () => {
  const files = {
    'a.yaml': app('a', 'path: teams/a'),
    'teams/a/Chart.yaml': 'name: a\ndependencies:\n  - name: vcluster\n    version: 0.34.2\n',
    'teams/a/values.yaml': `vcluster: ${typo('A')}`,
    'teams/b/values.yaml': typoFile('B'),
  }
  expect((await open(files)).installed).toEqual({ a: true, b: false })
})

test('lists a release that no entry point reaches, and the template of a set, each with its doubt', async () => {
  const files = Object.entries({
    'eu/sync.yaml': fluxKustomization('flux-system', 'eu') + fluxKustomization('apps', 'apps'),
    'apps/kustomization.yaml': 'resources: [a.yaml]',
    'apps/a.yaml': release('a'),
    'apps/b.yaml': release('b'),
    'set.yaml': appSet('clusters: {}', 'chart: vcluster, targetRevision: 0.34.2'),
  }).map(([name, text]) => ({ name, text }))
  const { clusters, importProblems } = await assessClusters(files, { today: '2026-12-22' })
  expect(clusters.map((cluster) => [cluster.file.name, describeUncertainInstallation(cluster)])).toEqual([
    ['apps/a.yaml', null],
    ['set.yaml', expect.stringContaining('template of an ApplicationSet')],
    ['apps/b.yaml', 'We did not find what installs it.'],
  ])
  expect(importProblems.map(({ file }) => file.name)).toEqual(['set.yaml'])
  const { files: changedFiles } = await computeFilesForReadyUpgrades(files, clusters)
  expect(changedFiles.map(({ name }) => name).toSorted()).toEqual(['apps/a.yaml', 'apps/b.yaml', 'set.yaml'])
})

test('values in a base that no overlay reads are not installed', async () => {
  const files = {
    'base/kustomization.yaml': 'resources: [r.yaml]',
    'base/r.yaml': holder('ConfigMap', 'quota', '{}'),
    'base/values.yaml': typoFile('A'),
    'a/kustomization.yaml':
      'resources: [../base]\nhelmCharts: [{name: vcluster, repo: "https://charts.loft.sh", version: 0.34.2, releaseName: a}]',
  }
  expect((await open(files)).installed).toEqual({ a: true, base: false })
})

test('a release that an overlay deletes is checked, although another one in its file is evaluated', async () => {
  const files = {
    'r.yaml': release('a') + release('b', `values: ${typo('B')}`),
    'kustomization.yaml': `resources: [r.yaml]
patches:
  - patch: '{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: b}, $patch: delete}'
    target: {name: b}`,
  }
  expect(await open(files)).toMatchObject({ installed: { a: true, b: false }, unknown: ['typoB'] })
})

test('a release of another tool is checked, although one in its file is evaluated', async () => {
  const other = `---
apiVersion: helm.cattle.io/v1
kind: HelmChart
metadata: {name: b}
spec: {chart: vcluster, valuesContent: '${typo('B')}'}
`
  for (const text of [release('a') + other, other + release('a')])
    expect(await open({ 'r.yaml': text })).toMatchObject({
      installed: { a: true, b: true },
      unknown: ['typoB'],
    })
})

test('a file with a placeholder in its path is named', async () => {
  expect(
    await open({ '{{team}}/vcluster.yaml': typoFile('A'), '{{team}}/web.yaml': 'a: 1', 'b.yaml': 'b: 1' }),
  ).toMatchObject({
    gaps: ['{{team}}/vcluster.yaml'],
    fileOutcomes: ['{{team}}/vcluster.yaml unchecked'],
  })
})

test.each<[boolean, string, string, string?]>([
  [true, 'a.yaml', 'sync:\n  toHost: {ingresses: {enabled: true}}'],
  [true, 'a.yaml', 'controlPlane:\n  statefulset: {}'],
  [true, 'vcluster.yaml', 'controlplane: {replicas: 3}'],
  [true, 'vcluster-platform-team.yaml', 'sync:\n  toHost: {ingreses: {}}'],
  [true, 'vclusters/a.yaml', 'policies: {resourceQuota: {enabled: true}}'],
  [false, 'vclusters/vcluster.yaml', '#\n'],
  [false, 'vcluster/a.yaml', 'global: {domain: a}\nimage: b'],
  [false, 'vcluster/values.yaml', 'rbac: {role: {}}', 'name: vcluster'],
  [false, 'chart/values.yaml', 'controlPlane: {distro: {}}', 'name: vcluster'],
  [false, 'vcluster/platform.yaml', 'admin: {create: true}\nconfig: {loftHost: a}'],
  [false, 'install-config.yaml', 'apiVersion: v1\ncontrolPlane: {name: master, replicas: 3}\nnetworking: {}'],
  [false, 'vcluster/talconfig.yaml', 'clusterName: a\ncontrolPlane: {patches: []}'],
  [false, 'kuma.yaml', 'controlPlane: {mode: zone, ingress: {enabled: true}}'],
  [true, 'old.yaml', '# vcluster\nsyncer: {replicas: 3}'],
  [false, 'vcluster/presets/values.yaml', 'codec: av1\nreplicas: 12'],
  [false, 'capi.yaml', 'controlPlane: {replicas: 3}'],
  [false, 'mirror.yaml', 'sync: {interval: 5m}'],
])('is about vCluster: %s, for %s with %j', async (expected, name, text, chart) => {
  expect((await importIfAboutVcluster({ name, text }, { chartYamlText: chart })) !== null).toBe(expected)
})

test('labels have as much as it takes to be unique', () => {
  const item = { name: 'a', namespace: 'x', filePath: 'r.yaml' }
  expect(
    createUniqueLabels([
      { ...item, name: 'b' },
      { ...item, namespace: 'y' },
      { ...item, host: 'eu' },
      item,
      item,
    ]),
  ).toEqual(['b', 'a (y)', 'a (x, eu)', 'a (x, 1)', 'a (x, 2)'])
})

test('a copy that must first leave k3s does not hold back the version that it shares', async () => {
  const k3sPatch = release('a', 'values: {controlPlane: {distro: {k3s: {enabled: true}}}}', 'interval: 1h')
  const files = Object.entries({
    'eu/sync.yaml': fluxKustomization('flux-system', 'eu') + fluxKustomization('apps', 'live'),
    'base/kustomization.yaml': 'resources: [a.yaml]',
    'base/a.yaml': release('a').replace('0.34.2', '0.32.3'),
    'live/kustomization.yaml': 'resources: [../base]',
    'old/kustomization.yaml': 'resources: [../base]\npatches: [{path: k3s.yaml}]',
    'old/k3s.yaml': k3sPatch,
  }).map(([name, text]) => ({ name, text }))
  const { clusters } = await assessClusters(files, { today: '2026-12-22' })
  const upgradable = clusters.filter(isUpgradable)
  expect(
    upgradable.map(({ isInstallerFound, nextUpgrade }) => [isInstallerFound, nextUpgrade.kind === 'convert']),
  ).toEqual([
    [true, false],
    [false, true],
  ])
  const results = await Promise.all(
    upgradable.map((cluster) => computeFilesForNextUpgrade(files, clusters, cluster)),
  )
  expect(results[0]?.changedFiles.map(({ name }) => name)).toEqual(['base/a.yaml'])
})
