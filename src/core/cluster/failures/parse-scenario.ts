import * as z from 'zod/mini'
import type { Store } from '../topology/topology.ts'
import { defaultTolerationSeconds, recoverySecondsRanges } from '../../chart/facts/failure-times.ts'
import type { JsonObject } from '../../text/json.ts'
import {
  createCountSchema,
  type SchemaOutput,
  withDefaultValue,
  booleanSchema,
  createObjectSchema,
  withDefaultNull,
  parseWithSchema,
  stringSchema,
  createEnumSchema,
} from '../../text/requests/fields.ts'
import type { Failure, InstallationOnHost } from './losses.ts'
import type { SimulatedWorkload } from './placement.ts'

// Parses a failure scenario of `whatif --batch`: one JSON object that describes the virtual cluster directly
// instead of by Helm values. Users write these field names, so they cannot change. Example: `{"cluster":
// {"nodes": [["n1", "a"]]}, "vcluster": {"store": "sqlite"}, "event": {"nodes": "n1"}}`.
//
// A text that is passed to a schema, such as 'the name of a node', describes the expected input in error
// messages.

/** The parsed scenario, or an error message. */
export type ParsedFailureScenario =
  | { readonly ok: true; readonly installation: InstallationOnHost; readonly failure: Failure }
  | { readonly ok: false; readonly message: string }

const storesByInputName = {
  sqlite: 'sqlite',
  'embedded-etcd': 'embedded-etcd',
  'deployed-etcd': 'deployed-etcd',
  external: 'external-database',
} as const satisfies Readonly<Record<string, Store>>

/** More nodes and pods than any cluster has. Larger scenarios are mistakes and would take too long. */
const limits = { nodes: 5000, pods: 100 }

/** An error message shows at most this many characters of an unknown name. */
const maxShownNameLength = 80

/**
 * Any number that is naturally small, such as a pod count, a weight or a minor version. All share the limit
 * for pods.
 */
const smallNumberSchema = createCountSchema(limits.pods)
const secondsSchema = createCountSchema(1e9)
const domainKindSchema = createEnumSchema(['node', 'zone'])
/**
 * Where a pod can run with its persistent volume: on the same `node`, in the same `zone`, or on `any` node. A
 * `shared` volume can even be mounted by several pods at once. With `none`, there is no persistent volume.
 */
const volumeScopeSchema = createEnumSchema(['none', 'shared', 'any', 'zone', 'node'])

const nodeNameSchema = z.string('the name of a node')
const zoneNameSchema = z.string('the name of a zone, or null')
/** A node is written as `[name, zone]`. `z.unknown()` allows further items, which are ignored. */
const nodeSchema = z.pipe(
  z.tuple([nodeNameSchema, withDefaultNull(zoneNameSchema)], z.unknown(), 'a node as [name, zone]'),
  z.transform(([name, zone]) => ({ name, zone })),
)
const nodeListDescription = `a list of 1 to ${limits.nodes} nodes, each as [name, zone]`

/**
 * A placement rule: `apart` is pod anti-affinity, `spread` a topology spread constraint, and `hard` makes it
 * required.
 */
const placementRuleSchema = z.pipe(
  createObjectSchema(
    {
      apart: withDefaultNull(domainKindSchema),
      spread: withDefaultValue(domainKindSchema, 'node'),
      skew: withDefaultValue(smallNumberSchema, 1),
      minDomains: withDefaultValue(smallNumberSchema, 1),
      weight: withDefaultValue(smallNumberSchema, 1),
      hard: withDefaultValue(booleanSchema, false),
      honorsTaints: withDefaultValue(booleanSchema, false),
    },
    'a rule such as {"apart": "node"} or {"spread": "zone", "hard": true}',
  ),
  z.transform(({ apart, spread, hard, ...otherFields }) => ({
    ...otherFields,
    kind: apart ? ('apart' as const) : ('spread' as const),
    domainKind: apart ?? spread,
    isRequired: hard,
  })),
)
const placementRulesSchema = z.array(placementRuleSchema, 'a list of placement rules')

const nameListSchema = z.pipe(
  z.union([stringSchema, z.array(stringSchema)], 'a name or a list of names'),
  z.transform((input) => [input].flat()),
)

/** What fails. A scenario sets one of these fields. */
const eventFields = {
  /** These pods restart. */
  restart: withDefaultNull(nameListSchema),
  /** These pods lose their volumes. */
  disks: withDefaultNull(nameListSchema),
  /** These nodes stop responding. */
  nodes: withDefaultNull(nameListSchema),
  /** The cloud provider deletes these nodes. */
  removed: withDefaultNull(nameListSchema),
  /** The first of these nodes is drained. */
  drain: withDefaultNull(nameListSchema),
  /** All nodes are drained, one after the other. */
  upgrade: withDefaultValue(booleanSchema, false),
  /** The backing store is unavailable. */
  store: withDefaultValue(booleanSchema, false),
  /** The API server of the host cluster is unavailable. */
  host: withDefaultValue(booleanSchema, false),
}
const eventDescription = `an object with one of the fields ${Object.keys(eventFields).join(', ')}`

/**
 * A virtual cluster and what happens to it. Its workloads are called `cp` (the control plane), `etcd` and
 * `dns`, and their pods `cp-0`, `etcd-0` and so on.
 */
const scenarioSchema = createObjectSchema({
  cluster: createObjectSchema({
    nodes: z
      .array(nodeSchema, nodeListDescription)
      .check(z.minLength(1, nodeListDescription), z.maxLength(limits.nodes, nodeListDescription)),
    /** The minor Kubernetes version of the host cluster: 35 for 1.35. */
    kube: withDefaultValue(smallNumberSchema, 35),
  }),
  vcluster: createObjectSchema({
    store: createEnumSchema(Object.keys(storesByInputName) as (keyof typeof storesByInputName)[]),
    /** The replicas of the control plane. */
    replicas: withDefaultValue(smallNumberSchema, 1),
    /** The members of deployed etcd. */
    members: withDefaultValue(smallNumberSchema, 1),
    /** The replicas of CoreDNS, unless it is embedded in the control plane. */
    dns: withDefaultValue(
      z.union(
        [z.literal('embedded'), smallNumberSchema],
        `"embedded" or a whole number from 0 to ${limits.pods}`,
      ),
      1,
    ),
    /** The volume of the control plane. By default, it has one only if it stores the data. */
    disk: withDefaultNull(volumeScopeSchema),
    /** The volume of each member of deployed etcd. */
    etcdDisk: withDefaultValue(volumeScopeSchema, 'zone'),
    /** The seconds for which a control-plane pod stays on an unreachable node. */
    toleration: withDefaultValue(secondsSchema, defaultTolerationSeconds),
    /** The leader election of the control plane, in seconds. */
    lease: withDefaultValue(
      createObjectSchema({
        duration: withDefaultValue(secondsSchema, 60),
        retry: withDefaultValue(secondsSchema, 15),
      }),
      {},
    ),
    /**
     * By default, etcd members are apart if possible, CoreDNS is spread over nodes, and the control plane has
     * no rule, as in the chart.
     */
    rules: withDefaultValue(
      createObjectSchema({
        cp: withDefaultValue(placementRulesSchema, []),
        etcd: withDefaultValue(placementRulesSchema, [{ apart: 'node', weight: 2 }, { apart: 'zone' }]),
        dns: withDefaultValue(placementRulesSchema, [{ spread: 'node', hard: true }]),
      }),
      {},
    ),
    /** For each workload, the number of pods that its disruption budget keeps running. */
    budgets: withDefaultValue(
      createObjectSchema({
        cp: withDefaultNull(smallNumberSchema),
        etcd: withDefaultNull(smallNumberSchema),
        dns: withDefaultNull(smallNumberSchema),
      }),
      {},
    ),
  }),
  event: createObjectSchema(eventFields, eventDescription),
})
type Scenario = SchemaOutput<typeof scenarioSchema>
type VirtualClusterInput = Scenario['vcluster']
type EventInput = Scenario['event']

/** Checks a scenario, and converts it to the installation and the failure that the simulation takes. */
export function parseFailureScenario(scenarioJson: JsonObject): ParsedFailureScenario {
  const parseResult = parseWithSchema(scenarioSchema, scenarioJson)
  if (!parseResult.ok) return { ok: false, message: parseResult.message }
  const scenario: Scenario = parseResult.request

  const installation = buildInstallation(scenario)
  const unknownNameMessage = findUnknownNameMessage(scenario.event, installation)
  if (unknownNameMessage !== null) return { ok: false, message: unknownNameMessage }
  const failure = convertEventToFailure(scenario.event)
  if (!failure) return { ok: false, message: `event must be ${eventDescription}.` }
  return { ok: true, installation, failure }
}

function buildInstallation({ cluster, vcluster }: Scenario): InstallationOnHost {
  const store = storesByInputName[vcluster.store]
  const workloads = [buildControlPlaneWorkload(vcluster, store), buildCorednsWorkload(vcluster)]
  if (store === 'deployed-etcd') workloads.unshift(buildEtcdWorkload(vcluster))
  return {
    nodes: cluster.nodes,
    kubeMinor: cluster.kube,
    store,
    workloads,
    dns: vcluster.dns === 'embedded' ? 'embedded' : 'pods',
    lease: vcluster.lease,
  }
}

function buildEtcdWorkload(vcluster: VirtualClusterInput): SimulatedWorkload {
  return {
    ...buildSchedulingFields(vcluster, 'etcd'),
    component: 'etcd',
    replicaCount: vcluster.members,
    isStateful: true,
    storesClusterData: true,
    persistentVolumeScope: vcluster.etcdDisk,
    startSeconds: recoverySecondsRanges.start.etcd,
  }
}

function buildControlPlaneWorkload(vcluster: VirtualClusterInput, store: Store): SimulatedWorkload {
  const storesClusterData = store === 'sqlite' || store === 'embedded-etcd'
  const defaultVolumeScope = storesClusterData ? 'zone' : 'none'
  const persistentVolumeScope = vcluster.disk ?? defaultVolumeScope
  return {
    ...buildSchedulingFields(vcluster, 'cp'),
    component: 'controlPlane',
    replicaCount: vcluster.replicas,
    isStateful: persistentVolumeScope !== 'none' || store === 'embedded-etcd',
    storesClusterData,
    persistentVolumeScope,
    // Only the control plane's toleration can be set in a scenario. It replaces the default.
    tolerationSeconds: vcluster.toleration,
    startSeconds: recoverySecondsRanges.start.controlPlane,
  }
}

function buildCorednsWorkload(vcluster: VirtualClusterInput): SimulatedWorkload {
  return {
    ...buildSchedulingFields(vcluster, 'dns'),
    component: 'coredns',
    replicaCount: vcluster.dns === 'embedded' ? 0 : vcluster.dns,
    isStateful: false,
    storesClusterData: false,
    persistentVolumeScope: 'none',
    startSeconds: recoverySecondsRanges.start.coredns,
  }
}

/** Builds the fields that all three workloads derive in the same way. */
function buildSchedulingFields(vcluster: VirtualClusterInput, workloadName: 'cp' | 'etcd' | 'dns') {
  const placementRules = vcluster.rules[workloadName]
  const minHealthyPods = vcluster.budgets[workloadName]
  return {
    name: workloadName,
    placementRules,
    // Kubernetes spreads pods by default only if they have no spread constraint of their own.
    usesDefaultSpreading: placementRules.every(({ kind }) => kind !== 'spread'),
    // A scenario does not say whether the host cluster also has tainted nodes, so it may have some.
    mayBeAffectedByTaintedNodes: true,
    disruptionBudget: minHealthyPods === null ? null : { name: workloadName, minHealthyPods },
    tolerationSeconds: defaultTolerationSeconds,
  }
}

/** Returns an error message if the event names a pod or node that does not exist, and null otherwise. */
function findUnknownNameMessage(event: EventInput, { nodes, workloads }: InstallationOnHost): string | null {
  const podNames = new Set(workloads.flatMap(listPodNames))
  const nodeNames = new Set(nodes.map(({ name }) => name))
  const validNamesByField = {
    restart: podNames,
    disks: podNames,
    nodes: nodeNames,
    removed: nodeNames,
    drain: nodeNames,
  }
  for (const field of Object.keys(validNamesByField) as (keyof typeof validNamesByField)[]) {
    const unknownName = event[field]?.find((name) => !validNamesByField[field].has(name))
    if (unknownName !== undefined) {
      return `event.${field}: there is no ${JSON.stringify(unknownName).slice(0, maxShownNameLength)}.`
    }
  }
  return null
}

function listPodNames({ name, replicaCount }: SimulatedWorkload): readonly string[] {
  return Array.from({ length: replicaCount }, (_, index) => `${name}-${index}`)
}

/** Returns the failure for the first field that the event sets, or null if it sets none. */
function convertEventToFailure(event: EventInput): Failure | null {
  if (event.restart) return { kind: 'restart', podNames: event.restart }
  if (event.disks) return { kind: 'disks', podNames: event.disks }
  if (event.nodes) return { kind: 'nodes', nodeNames: event.nodes }
  if (event.removed) return { kind: 'removed', nodeNames: event.removed }
  const [drainedNodeName] = event.drain ?? []
  if (drainedNodeName !== undefined) return { kind: 'drain', nodeName: drainedNodeName }
  if (event.upgrade) return { kind: 'upgrade' }
  if (event.store) return { kind: 'store' }
  if (event.host) return { kind: 'host' }
  return null
}

/** A failure in JSON, such as `{ "drain": "a1" }`. Its only key is the kind. */
export type FailureEvent = Readonly<Partial<Record<Failure['kind'], readonly string[] | string | true>>>

export function convertFailureToEvent(failure: Failure): FailureEvent {
  if (failure.kind === 'restart' || failure.kind === 'disks') return { [failure.kind]: failure.podNames }
  if (failure.kind === 'nodes' || failure.kind === 'removed') return { [failure.kind]: failure.nodeNames }
  return { [failure.kind]: failure.kind === 'drain' ? failure.nodeName : true }
}
