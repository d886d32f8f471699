import { expect, test } from 'vitest'
import { apply, defaultConfig, type Json } from '../../core/index.ts'
import { inputOf } from '../actions/wander.fixture.ts'
import { homes, replicasPath } from '../form/components.ts'
import { editAt } from '../form/conditions.ts'
import { figureEdits, replicaWords } from './figures.ts'

type Settings = Readonly<Record<string, Json>>
const editsOf = (settings: Settings) => Object.entries(settings).map(([path, value]) => editAt(path, value))
const inputWith = (settings: Settings) => inputOf(apply(defaultConfig, { edits: editsOf(settings) }))

test('with deployed etcd, the figures are all replica counts and the volumes of etcd', () => {
  const figures = {
    [replicasPath('controlPlane')]: 2,
    [replicasPath('etcd')]: 5,
    [replicasPath('coredns')]: 4,
    [`${homes.etcd}.persistence.volumeClaim.size`]: '120Gi',
    [`${homes.etcd}.persistence.volumeClaim.storageClass`]: 'fast-ssd.v2',
  }
  const input = inputWith({ ...figures, 'controlPlane.backingStore.etcd.deploy.enabled': true })
  expect(figureEdits(input)).toEqual(editsOf(figures))
  expect(replicaWords(input)).toBe('Control plane × 2, etcd × 5, CoreDNS × 4')
})

const claim = `${homes.controlPlane}.persistence.volumeClaim`
const oneOfEach = editsOf({ [replicasPath('controlPlane')]: 1, [replicasPath('coredns')]: 1 })

test('without etcd, the figures are those of the control plane', () => {
  const size = { [`${claim}.size`]: '8Gi' }
  expect(figureEdits(inputWith(size))).toEqual([...oneOfEach, ...editsOf(size)])
  expect(replicaWords(inputWith(size))).toBe('Control plane × 1, CoreDNS × 1')
})

const template = { metadata: { name: 'data' }, spec: { resources: { requests: { storage: '9Gi' } } } }

test.each<Settings>([
  { [`${claim}.size`]: '20480Mi', [`${claim}.storageClass`]: 'fast, 3 replicas' },
  { [`${claim}.size`]: '1024Gi' },
  { [`${claim}.size`]: '05Gi' },
  { [`${claim}.size`]: '5GiB' },
  { [`${homes.controlPlane}.persistence.volumeClaimTemplates`]: [template] },
])('a volume setting that the summary does not show as written is not a figure: %j', (settings) =>
  expect(figureEdits(inputWith(settings))).toEqual(oneOfEach),
)

test('Docker has no figures', () =>
  expect(figureEdits(inputOf(apply(defaultConfig, { cluster: { tool: 'docker' } })))).toEqual([]))
