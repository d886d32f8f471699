import { expect, test } from 'vitest'
import { applyPatch, defaultConfig, type Json } from '../../core/index.ts'
import { inputOf } from '../actions/wander.fixture.ts'
import { podComponentPaths, getReplicasPath } from '../form/pod-components.ts'
import { buildSetOrUnsetEdit } from '../form/conditions.ts'
import { listSummarisedReplicasAndVolumes, describeReplicaCounts } from './summarised-settings.ts'

type Settings = Readonly<Record<string, Json>>
const editsOf = (settings: Settings) =>
  Object.entries(settings).map(([path, value]) => buildSetOrUnsetEdit(path, value))
const inputWith = (settings: Settings) => inputOf(applyPatch(defaultConfig, { edits: editsOf(settings) }))

test('with deployed etcd, the figures are all replica counts and the volumes of etcd', () => {
  const figures = {
    [getReplicasPath('controlPlane')]: 2,
    [getReplicasPath('etcd')]: 5,
    [getReplicasPath('coredns')]: 4,
    [`${podComponentPaths.etcd}.persistence.volumeClaim.size`]: '120Gi',
    [`${podComponentPaths.etcd}.persistence.volumeClaim.storageClass`]: 'fast-ssd.v2',
  }
  const input = inputWith({ ...figures, 'controlPlane.backingStore.etcd.deploy.enabled': true })
  expect(listSummarisedReplicasAndVolumes(input)).toEqual(editsOf(figures))
  expect(describeReplicaCounts(input)).toBe('Control plane × 2, etcd × 5, CoreDNS × 4')
})

const claim = `${podComponentPaths.controlPlane}.persistence.volumeClaim`
const oneOfEach = editsOf({ [getReplicasPath('controlPlane')]: 1, [getReplicasPath('coredns')]: 1 })

test('without etcd, the figures are those of the control plane', () => {
  const size = { [`${claim}.size`]: '8Gi' }
  expect(listSummarisedReplicasAndVolumes(inputWith(size))).toEqual([...oneOfEach, ...editsOf(size)])
  expect(describeReplicaCounts(inputWith(size))).toBe('Control plane × 1, CoreDNS × 1')
})

const template = { metadata: { name: 'data' }, spec: { resources: { requests: { storage: '9Gi' } } } }

test.each<Settings>([
  { [`${claim}.size`]: '20480Mi', [`${claim}.storageClass`]: 'fast, 3 replicas' },
  { [`${claim}.size`]: '1024Gi' },
  { [`${claim}.size`]: '05Gi' },
  { [`${claim}.size`]: '5GiB' },
  { [`${podComponentPaths.controlPlane}.persistence.volumeClaimTemplates`]: [template] },
])('a volume setting that the summary does not show as written is not a figure: %j', (settings) =>
  expect(listSummarisedReplicasAndVolumes(inputWith(settings))).toEqual(oneOfEach),
)

test('Docker has no figures', () =>
  expect(
    listSummarisedReplicasAndVolumes(inputOf(applyPatch(defaultConfig, { cluster: { tool: 'docker' } }))),
  ).toEqual([]))
