import { expect, test } from 'vitest'
import { apply, defaultConfig, type Json } from '../../core/index.ts'
import { inputOf } from '../actions/wander.fixture.ts'
import { workloadPaths, getReplicasPath } from '../form/components.ts'
import { buildSetOrUnsetEdit } from '../form/conditions.ts'
import { listFigureEdits, describeReplicaCounts } from './figures.ts'

type Settings = Readonly<Record<string, Json>>
const editsOf = (settings: Settings) =>
  Object.entries(settings).map(([path, value]) => buildSetOrUnsetEdit(path, value))
const inputWith = (settings: Settings) => inputOf(apply(defaultConfig, { edits: editsOf(settings) }))

test('with deployed etcd, the figures are all replica counts and the volumes of etcd', () => {
  const figures = {
    [getReplicasPath('controlPlane')]: 2,
    [getReplicasPath('etcd')]: 5,
    [getReplicasPath('coredns')]: 4,
    [`${workloadPaths.etcd}.persistence.volumeClaim.size`]: '120Gi',
    [`${workloadPaths.etcd}.persistence.volumeClaim.storageClass`]: 'fast-ssd.v2',
  }
  const input = inputWith({ ...figures, 'controlPlane.backingStore.etcd.deploy.enabled': true })
  expect(listFigureEdits(input)).toEqual(editsOf(figures))
  expect(describeReplicaCounts(input)).toBe('Control plane × 2, etcd × 5, CoreDNS × 4')
})

const claim = `${workloadPaths.controlPlane}.persistence.volumeClaim`
const oneOfEach = editsOf({ [getReplicasPath('controlPlane')]: 1, [getReplicasPath('coredns')]: 1 })

test('without etcd, the figures are those of the control plane', () => {
  const size = { [`${claim}.size`]: '8Gi' }
  expect(listFigureEdits(inputWith(size))).toEqual([...oneOfEach, ...editsOf(size)])
  expect(describeReplicaCounts(inputWith(size))).toBe('Control plane × 1, CoreDNS × 1')
})

const template = { metadata: { name: 'data' }, spec: { resources: { requests: { storage: '9Gi' } } } }

test.each<Settings>([
  { [`${claim}.size`]: '20480Mi', [`${claim}.storageClass`]: 'fast, 3 replicas' },
  { [`${claim}.size`]: '1024Gi' },
  { [`${claim}.size`]: '05Gi' },
  { [`${claim}.size`]: '5GiB' },
  { [`${workloadPaths.controlPlane}.persistence.volumeClaimTemplates`]: [template] },
])('a volume setting that the summary does not show as written is not a figure: %j', (settings) =>
  expect(listFigureEdits(inputWith(settings))).toEqual(oneOfEach),
)

test('Docker has no figures', () =>
  expect(listFigureEdits(inputOf(apply(defaultConfig, { cluster: { tool: 'docker' } })))).toEqual([]))
