import { expect, test } from 'vitest'
import { type Config, get } from '../../../core/index.ts'
import { acted, charts, clicked, faultsOf, firstVisit, typed, viewOf } from '../../actions/wander.fixture.ts'
import { writePart } from '../../form/field-value.ts'
import type { FieldEntry } from '../../form/step.ts'
import { summarise } from '../../summary/summarise.ts'
import { nodesRow } from './which-nodes.ts'

function enter(config: Config, title: string, text: string): Config {
  const entry = nodesRow.more?.find((field) => field.title === title) as FieldEntry
  return acted(config, { type: 'field', edits: (input) => writePart(entry, input, text) })
}

/** A setting of the pods of the control plane, etcd, the backup job and CoreDNS. */
function ofPods(config: Config, ...path: readonly string[]) {
  const { manifests, effective } = viewOf(config)
  const specs = manifests.flatMap(
    ({ object }) => get(get(object, ['spec', 'jobTemplate']) ?? object, ['spec', 'template', 'spec']) ?? [],
  )
  return [...specs, get(effective, ['controlPlane', 'coredns', 'deployment'])].map((spec) =>
    get(spec ?? {}, path),
  )
}

const inAllFour = (value: unknown) => Array.from({ length: 4 }, () => value)

const small = clicked(firstVisit(), 'platform: eks', 'store: sqlite')
const grown = (config: Config) =>
  clicked(config, 'store: deployed-etcd', 'etcd-backups: volume', 'platform: aks')

test('a pool needs its name, covers components that come later, and follows the platform', () => {
  const unnamed = clicked(small, 'which-nodes: pool')
  expect(viewOf(unnamed).openValues).toMatchObject([{ title: 'Node pool' }])
  const named = enter(
    enter(unnamed, 'Node pool', 'system'),
    'Taint of the pool',
    'dedicated=system:NoSchedule',
  )
  const config = grown(named)
  expect(clicked(grown(clicked(named, 'which-nodes: any')), 'which-nodes: pool').overrides).toEqual(
    config.overrides,
  )
  expect(ofPods(config, 'nodeSelector')).toEqual(inAllFour({ 'kubernetes.azure.com/agentpool': 'system' }))
  expect(ofPods(config, 'tolerations')).toEqual(
    inAllFour([{ key: 'dedicated', value: 'system', effect: 'NoSchedule' }]),
  )
  expect([faultsOf(config), viewOf(config).openValues, summarise(config, charts).alsoSet]).toEqual([
    [],
    [],
    [],
  ])
  expect(clicked(config, 'which-nodes: any').overrides).toEqual(grown(small).overrides)
})

test('no spot nodes: the same, with the labels of the present platform', () => {
  const config = grown(clicked(small, 'which-nodes: no-spot'))
  const keys = ofPods(config, 'affinity', 'nodeAffinity').map((rules) =>
    JSON.stringify(rules).match(/(?<="key":")[^"]+/g),
  )
  expect(keys).toEqual(inAllFour(['kubernetes.azure.com/scalesetpriority', 'karpenter.sh/capacity-type']))
  expect([faultsOf(config), summarise(config, charts).alsoSet]).toEqual([[], []])
  expect(clicked(config, 'which-nodes: any').overrides).toEqual(grown(small).overrides)
})

test('without a known platform, the label is a value to fill in, and then stays', () => {
  const named = enter(clicked(firstVisit(), 'which-nodes: pool'), 'Node pool', 'system')
  expect(viewOf(named).openValues).toMatchObject([{ title: 'Label of the pool' }])
  const config = clicked(
    enter(named, 'Label of the pool', 'node-pool'),
    'platform: eks',
    'etcd-backups: volume',
  )
  expect(ofPods(config, 'nodeSelector')).toEqual(inAllFour({ 'node-pool': 'system' }))
})

test.each([
  ['eks', 'no-spot', 'eks.amazonaws.com/capacityType', 'karpenter.sh/capacity-type'],
  ['eks', 'pool', 'eks.amazonaws.com/nodegroup', 'karpenter.sh/nodepool'],
  ['gke', 'pool', 'gke-nodepool', 'cloud.google.com/compute-class'],
])('automatic nodes of %s get no label that they reject for %s', (platform, answer, rejected, accepted) => {
  const usual = clicked(small, `platform: ${platform}`, `which-nodes: ${answer}`)
  const automatic = clicked(usual, 'node-manager: automatic', 'store: deployed-etcd')
  expect(JSON.stringify(usual.overrides)).toContain(rejected)
  expect(JSON.stringify(automatic.overrides)).not.toContain(rejected)
  expect(JSON.stringify(automatic.overrides).split(accepted)).toHaveLength(4)
})

test('CoreDNS leaves the pool while the tenants have their own', () => {
  const labels = 'sync.fromHost.nodes.selector.labels'
  const pooled = enter(clicked(firstVisit(), 'platform: eks', 'which-nodes: pool'), 'Node pool', 'system')
  const both = typed(pooled, labels, { 'eks.amazonaws.com/nodegroup': 'tenants' })
  expect(ofPods(both, 'nodeSelector').at(-1)).toEqual({})
  expect(faultsOf(both)).toEqual([])
  expect(typed(both, labels, undefined).overrides).toEqual(pooled.overrides)
})
