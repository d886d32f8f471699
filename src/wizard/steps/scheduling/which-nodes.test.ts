import { assert, expect, test } from 'vitest'
import type { HostFacts } from '../../../core/cluster/host/index.ts'
import { applyPatch, getAtPath, type Config } from '../../../core/index.ts'
import {
  acted,
  environment,
  clicked,
  faultsOf,
  firstVisit,
  inputOf,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { podComponentPaths } from '../../form/pod-components.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { buildLensEditsOnOverrides } from '../../form/field-value.ts'
import type { FieldEntry, QuestionEntry } from '../../form/step.ts'
import { summariseConfig } from '../../summary/summarise.ts'
import { nodesRow } from './which-nodes.ts'

function enter(config: Config, title: string, text: string): Config {
  const entry = nodesRow.followUpEntries?.find((field) => field.title === title) as FieldEntry
  return acted(config, { type: 'field', edits: (input) => buildLensEditsOnOverrides(entry, input, text) })
}

/** A setting of the pods of the control plane, etcd, the backup job and CoreDNS. */
function ofPods(config: Config, ...path: readonly string[]) {
  const { manifests, effectiveValues } = viewOf(config)
  const specs = manifests.flatMap(
    ({ object }) =>
      getAtPath(getAtPath(object, ['spec', 'jobTemplate']) ?? object, ['spec', 'template', 'spec']) ?? [],
  )
  return [...specs, getAtPath(effectiveValues, ['controlPlane', 'coredns', 'deployment'])].map((spec) =>
    getAtPath(spec ?? {}, path),
  )
}

const inAllFour = (value: unknown) => Array.from({ length: 4 }, () => value)

const small = clicked(firstVisit(), 'platform: eks', 'store: sqlite')
const grown = (config: Config) =>
  clicked(config, 'store: deployed-etcd', 'etcd-backups: volume', 'platform: aks')

test('a pool needs its name, covers components that come later, and follows the platform', () => {
  const unnamed = clicked(small, 'which-nodes: pool')
  expect(viewOf(unnamed).valuesToFill).toMatchObject([{ title: 'Node pool' }])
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
  expect([
    faultsOf(config),
    viewOf(config).valuesToFill,
    summariseConfig(config, environment).unexplainedSettings,
  ]).toEqual([[], [], []])
  expect(clicked(config, 'which-nodes: any').overrides).toEqual(grown(small).overrides)
})

test('no spot nodes: the same, with the labels of the present platform', () => {
  const config = grown(clicked(small, 'which-nodes: no-spot'))
  const keys = ofPods(config, 'affinity', 'nodeAffinity').map((rules) =>
    JSON.stringify(rules).match(/(?<="key":")[^"]+/g),
  )
  expect(keys).toEqual(inAllFour(['kubernetes.azure.com/scalesetpriority', 'karpenter.sh/capacity-type']))
  expect([faultsOf(config), summariseConfig(config, environment).unexplainedSettings]).toEqual([[], []])
  expect(clicked(config, 'which-nodes: any').overrides).toEqual(grown(small).overrides)
})

test('without a known platform, the label is a value to fill in, and then stays', () => {
  const named = enter(clicked(firstVisit(), 'which-nodes: pool'), 'Node pool', 'system')
  expect(viewOf(named).valuesToFill).toMatchObject([{ title: 'Label of the pool' }])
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
])('automatic nodes of %s get no label that they reject for %s', (platform, answer, rejected, accepted) => {
  const usual = clicked(small, `platform: ${platform}`, `which-nodes: ${answer}`)
  const automatic = clicked(usual, 'node-manager: automatic', 'store: deployed-etcd')
  expect(JSON.stringify(usual.overrides)).toContain(rejected)
  expect(JSON.stringify(automatic.overrides)).not.toContain(rejected)
  expect(JSON.stringify(automatic.overrides).split(accepted)).toHaveLength(4)
})

test('CoreDNS gets no compute class, but follows the other answers', () => {
  const usual = enter(clicked(small, 'platform: gke', 'which-nodes: pool'), 'Node pool', 'a')
  const automatic = clicked(usual, 'node-manager: automatic', 'store: deployed-etcd')
  const dnsOf = ({ overrides }: Config) =>
    JSON.stringify(getDottedValue(overrides, podComponentPaths.coredns) ?? {})
  expect(JSON.stringify(automatic.overrides)).not.toContain('gke-nodepool')
  expect(JSON.stringify(automatic.overrides).split('cloud.google.com/compute-class')).toHaveLength(3)
  expect(dnsOf(automatic)).toBe(dnsOf(small))
  expect(dnsOf(clicked(automatic, 'node-manager: usual'))).toBe(dnsOf(usual))
  expect(dnsOf(clicked(automatic, 'which-nodes: no-spot'))).toContain('gke-spot')
  expect(dnsOf(clicked(automatic, 'which-nodes: no-spot', 'which-nodes: pool'))).toBe(dnsOf(small))
})

test('CoreDNS leaves the pool while the tenants have their own', () => {
  const labels = 'sync.fromHost.nodes.selector.labels'
  const pooled = enter(clicked(firstVisit(), 'platform: eks', 'which-nodes: pool'), 'Node pool', 'system')
  const both = typed(pooled, labels, { 'eks.amazonaws.com/nodegroup': 'tenants' })
  expect(ofPods(both, 'nodeSelector').at(-1)).toEqual({})
  expect(faultsOf(both)).toEqual([])
  expect(typed(both, labels, undefined).overrides).toEqual(pooled.overrides)
})

const [ownSelector, etcdSelector] = [podComponentPaths.controlPlane, podComponentPaths.etcd].map(
  (home) => `${home}.scheduling.nodeSelector`,
) as [string, string]
const onEks = clicked(firstVisit(), 'platform: eks')
const pooled = enter(clicked(onEks, 'which-nodes: pool'), 'Node pool', 'system')
const noSpot = clicked(onEks, 'which-nodes: no-spot')

/** The answer, the line in the step list, the rows below the question, and the note. */
function rowsOf(config: Config) {
  const [input, question] = [inputOf(config), nodesRow.entries[0] as QuestionEntry]
  const rows = nodesRow.followUpEntries?.filter(({ when }) => when?.(config, input.view))
  const parts = rows?.map((row) =>
    'questionId' in row
      ? row.answers(input).map(({ value, title }) => (value === row.read(input) ? `[${title}]` : title))
      : row.title,
  )
  return [
    question.read(input),
    question.describeForStepList?.(input),
    parts,
    nodesRow.note?.(config, input.view),
  ]
    .flat(2)
    .filter(Boolean)
    .join(', ')
}

const poolRows = 'Node pool, Label of the pool, Taint of the pool'
const autoMode = { csiDrivers: ['ebs.csi.eks.amazonaws.com'] } as unknown as HostFacts

test.each<[Config, string]>([
  [onEks, 'any'],
  [firstVisit(), 'any'],
  [pooled, `pool, [Node groups], Auto Mode, ${poolRows}`],
  [noSpot, 'no-spot, no spot nodes, [Node groups], Auto Mode'],
  [clicked(noSpot, 'node-manager: automatic'), 'no-spot, no spot nodes, Node groups, [Auto Mode]'],
  [
    clicked(applyPatch(onEks, { host: autoMode }), 'which-nodes: pool'),
    `pool, Node groups, [Auto Mode], ${poolRows}`,
  ],
  [clicked(pooled, 'platform: gke'), `pool, [Node pools], Autopilot, ${poolRows}`],
  [clicked(noSpot, 'platform: aks'), 'no-spot, no spot nodes'],
  [clicked(noSpot, 'platform: other'), 'no-spot, no spot nodes, Label of spot nodes'],
  [typed(pooled, etcdSelector, { 'eks.amazonaws.com/nodegroup': 'other' }), ''],
  [
    typed(pooled, 'sync.fromHost.nodes.selector.labels', { a: 'b' }),
    `pool, [Node groups], Auto Mode, ${poolRows}, CoreDNS runs on the tenants’ nodes instead.`,
  ],
  [clicked(small, 'chart: 0.21'), 'any'],
  [clicked(small, 'chart: 0.20'), 'any, CoreDNS follows only from vCluster 0.21.'],
])('the page shows the answer, and only the rows that apply to it (%#)', (config, rows) =>
  expect(rowsOf(config)).toBe(rows),
)

test.each([
  ['eks.amazonaws.com/nodegroup', 'gke', 'cloud.google.com/gke-nodepool'],
  ['karpenter.sh/nodepool', 'aks', 'karpenter.sh/nodepool'],
  ['karpenter.sh/nodepool', 'gke', 'cloud.google.com/gke-nodepool'],
  ['team', 'gke', 'team'],
])('the label %s moves to %s as %s', (label, platform, moved) => {
  const config = clicked(enter(pooled, 'Label of the pool', label), `platform: ${platform}`)
  expect([ownSelector, etcdSelector].map((path) => getDottedValue(config.overrides, path))).toEqual([
    { [moved]: 'system' },
    { [moved]: 'system' },
  ])
})

test('a label of spot nodes that the user typed reaches components that come later', () => {
  const plain = clicked(firstVisit(), 'preset: try-out', 'which-nodes: no-spot')
  const config = clicked(enter(plain, 'Label of spot nodes', 'cheap=yes'), 'store: deployed-etcd')
  expect(JSON.stringify(config.overrides).match(/"cheap"/g)).toHaveLength(3)
  expect(JSON.stringify(getDottedValue(config.overrides, podComponentPaths.etcd))).toContain(
    'preferredDuringScheduling',
  )
})

test('CoreDNS of 0.20 gets no rules, because it has no such settings', () => {
  const [before, since] = ['0.20', '0.21'].map((chart) =>
    getDottedValue(
      clicked(small, `chart: ${chart}`, 'which-nodes: no-spot').overrides,
      `${podComponentPaths.coredns}.affinity`,
    ),
  )
  expect([before, since]).toEqual([undefined, { nodeAffinity: expect.anything() }])
})

test('each example is valid for its field, and each answer has a title', () => {
  for (const row of nodesRow.followUpEntries ?? [])
    if ('lens' in row && row.example !== undefined)
      assert.isNull(row.lens?.findValidationError?.(row.example), row.title)
  expect((nodesRow.entries[0] as QuestionEntry).answers(inputOf(onEks))).toEqual([
    { value: 'any', title: 'Any node' },
    { value: 'no-spot', title: 'No spot nodes' },
    { value: 'pool', title: 'A node pool' },
  ])
})

test('the checklist names spot nodes, and not their labels', () => {
  const { manualHostChecks } = viewOf(clicked(firstVisit(), 'platform: eks', 'which-nodes: no-spot'))
  expect(manualHostChecks.map(({ title }) => title)).toContain('At least 3 nodes are not spot nodes')
})
