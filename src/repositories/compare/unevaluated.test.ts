import { expect, test } from 'vitest'
import { app, appSet, fluxKustomization, holder, object, release } from '../trace/find-clusters.fixture.ts'
import { countFileOutcomes, type FileOutcomeCounts } from '../import/file-outcomes.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import { importClustersInBatches } from '../import/import-clusters.ts'
import { assessClusters } from '../assess/assess-clusters.ts'
import { describeUncertainInstallation } from '../assess/table-texts.ts'

const filesOf = (texts: Readonly<Record<string, string>>): readonly NamedFile[] =>
  Object.entries(texts).map(([name, text]) => ({ name, text }))
const survey = (files: readonly NamedFile[]) => assessClusters(files, { today: '2026-12-22' })
const brokenLink = (name: string): NamedFile => ({
  name,
  text: '',
  encoding: null,
  unreadReason: 'broken-link',
})
const values = 'sync:\n  toHost:\n    ingresses: {enabled: true}\n'

test('a broken link is named only if it is about vCluster', async () => {
  const files = filesOf({
    'a/kustomization.yaml': 'resources: [r.yaml, patch.yaml]',
    'a/r.yaml': release('a'),
  })
  const { importProblems } = await survey([
    ...files,
    ...['dns/main.tf', 'b/vcluster.yaml', 'a/patch.yaml'].map(brokenLink),
  ])
  expect(importProblems.map(({ file }) => file.name).toSorted()).toEqual([
    'a/kustomization.yaml',
    'b/vcluster.yaml',
  ])
})

test('a release that nothing installs counts the same with and without a survey', async () => {
  const files = filesOf({
    'eu/sync.yaml': fluxKustomization('flux-system', 'eu') + fluxKustomization('apps', 'apps'),
    'apps/kustomization.yaml': 'resources: [a.yaml]',
    'apps/a.yaml': release('a'),
    'apps/b.yaml': release('b'),
  })
  const fileOutcomes = []
  for await (const part of importClustersInBatches(files)) fileOutcomes.push(...part.fileOutcomes)
  expect(countFileOutcomes(fileOutcomes)).toEqual({
    cluster: 1,
    alone: 0,
    unchecked: 0,
    withoutInstaller: 1,
  } satisfies FileOutcomeCounts)
  expect(countFileOutcomes((await survey(files)).fileOutcomes)).toEqual(countFileOutcomes(fileOutcomes))
})

test('names the script that computes name and version', async () => {
  const script =
    'for n in $(cat teams); do\n  vcluster create "$n" --chart-version "$(cat v)" -f own.yaml\ndone\n'
  const { clusters } = await survey(filesOf({ 'up.sh': script, 'own.yaml': values }))
  expect(clusters.map(describeUncertainInstallation)).toEqual([
    expect.stringContaining('name is computed in up.sh'),
  ])
  expect(clusters[0]?.blockers[0]?.text).toContain('version is computed in up.sh')
})

test('follows an Application that Cluster API applies from a ConfigMap', async () => {
  const patch = '[{op: replace, path: /spec/generators/0/list/elements/0/name, value: north}]'
  const root = app(
    'root',
    `path: base, kustomize: {patches: [{target: {kind: ApplicationSet}, patch: '${patch}'}]}`,
  )
  const { clusters } = await survey(
    filesOf({
      'base/kustomization.yaml': 'resources: [set.yaml]',
      'base/set.yaml': appSet('list: {elements: [{name: unpatched}]}'),
      'addons.yaml':
        holder('ConfigMap', 'root', JSON.stringify({ 'root.yaml': root })) +
        object(
          'addons.cluster.x-k8s.io/v1beta1',
          'ClusterResourceSet',
          'root',
          'spec: {resources: [{kind: ConfigMap, name: root}]}',
        ),
    }),
  )
  expect(clusters.map(({ name }) => name)).toEqual(['north'])
})

test('the address of the repository and an unused kustomization cause no fault, but a template does', async () => {
  const address = 'repoURL: https://example.com/team/vcluster-fleet.git'
  const { clusters, importProblems } = await survey(
    filesOf({
      'root.yaml': app('root', `${address}, path: apps`),
      'apps/a.yaml': app('a'),
      'unused/kustomization.yaml': 'resources: [../apps/a.yaml]',
      'shop.yaml': appSet('clusters: {}', `${address}, path: '{{name}}/shop'`),
      'b.yaml.tmpl': app('b'),
    }),
  )
  expect(clusters.map(({ uniqueLabel }) => uniqueLabel)).toEqual(['a'])
  expect(importProblems.map(({ file }) => file.name)).toEqual(['b.yaml.tmpl'])
})
