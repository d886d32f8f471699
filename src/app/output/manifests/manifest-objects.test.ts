import { expect, test } from 'vitest'
import { derive } from '../../../core/derive.ts'
import { applyPatch, defaultConfig, type JsonObject } from '../../../core/index.ts'
import { loadChartOfMinor } from '../../../core/chart/load-version.ts'
import { listRowsWithoutFolds } from './fold-lines.ts'
import { findManifestChanges, type ManifestChange } from './manifest-changes.ts'
import { listDisplayedManifests } from './manifest-objects.ts'
import { sortAndAddGroupTitles } from './object-descriptions.ts'

const version = await loadChartOfMinor(defaultConfig.chart)

function rendered(overrides: JsonObject) {
  if (!version) throw new Error('No chart')
  const { manifests } = derive(applyPatch(defaultConfig, { overrides }), version)
  const objects = listDisplayedManifests(manifests)
  return { objects, lines: listRowsWithoutFolds(objects).map(({ text }) => text) }
}

const replicas = (count: number): JsonObject => ({
  controlPlane: {
    statefulSet: { highAvailability: { replicas: count } },
    backingStore: { etcd: { deploy: { enabled: true } } },
  },
})

test('each object starts at its line, and workloads come first in the list', () => {
  const { objects, lines } = rendered(replicas(3))
  expect(objects.map(({ firstLineNumber }) => lines[firstLineNumber - 1])).toEqual(objects.map(() => '---'))
  const [firstObject] = sortAndAddGroupTitles(objects)
  expect([firstObject?.kind, firstObject?.groupTitle]).toEqual(['Deployment', 'Control plane'])
})

test('a change names its old and new value, without the hash', () => {
  const { objects, lines } = rendered(replicas(5))
  const changes = findManifestChanges(rendered(replicas(3)).objects, objects)
  const expected: Partial<ManifestChange>[] = [
    { objectId: 'Deployment/my-vcluster/1', description: 'replicas: 3 → 5' },
    { objectId: 'Secret/vc-config-my-vcluster/1' },
  ]
  expect(changes).toMatchObject(expected)
  expect(changes[0]?.lineNumbers.map((line) => lines[line - 1])).toEqual(['  replicas: 5'])
})

test('new and removed objects are changes', () => {
  const [plain, limited] = [rendered({}), rendered({ policies: { limitRange: { enabled: true } } })]
  expect(findManifestChanges(plain.objects, limited.objects).map(({ description }) => description)).toContain(
    'This object is new',
  )
  const removal: ManifestChange = {
    objectId: 'LimitRange/vc-my-vcluster/1',
    lineNumbers: [],
    breadcrumb: 'LimitRange vc-my-vcluster',
    description: 'This object was removed',
  }
  expect(findManifestChanges(limited.objects, plain.objects)).toContainEqual(removal)
  expect(findManifestChanges(limited.objects, plain.objects).at(-1)?.breadcrumb).toMatch(
    /^Configuration Secret/,
  )
})

test('a setting that only the control plane reads leads to its configuration', () => {
  const changes = findManifestChanges(
    rendered({}).objects,
    rendered({ telemetry: { enabled: false } }).objects,
  )
  expect(changes.map((change) => change.description)).toEqual(['enabled: true → false'])
})

test('marks no line that only stands beside removed ones', () => {
  const { objects } = rendered({ controlPlane: { statefulSet: { scheduling: { priorityClassName: 'a' } } } })
  const expected: Partial<ManifestChange>[] = [
    { lineNumbers: [], lineAboveRemoval: expect.any(Number) },
    { description: 'priorityClassName: a → ""' },
  ]
  expect(findManifestChanges(objects, rendered({}).objects)).toMatchObject(expected)
})

test('the same change in several components gets a caption for each, grouped by object', () => {
  const spread = (maxSkew: number): JsonObject => {
    const constraints = { topologySpreadConstraints: [{ maxSkew, topologyKey: 'zone' }] }
    const statefulSet = { scheduling: constraints }
    const backingStore = { etcd: { deploy: { enabled: true, statefulSet } } }
    return { controlPlane: { statefulSet, backingStore, coredns: { deployment: constraints } } }
  }
  const changes = findManifestChanges(rendered(spread(1)).objects, rendered(spread(2)).objects)
  expect(changes.map(({ breadcrumb }) => breadcrumb)).toEqual([
    'Deployment my-vcluster › topologySpreadConstraints[0]',
    'StatefulSet my-vcluster-etcd › topologySpreadConstraints[0]',
    'Configuration Secret › backingStore › topologySpreadConstraints[0]',
    'Configuration Secret › coredns › topologySpreadConstraints[0]',
    'Configuration Secret › statefulSet › topologySpreadConstraints[0]',
  ])
})
