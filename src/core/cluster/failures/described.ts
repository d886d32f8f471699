import * as z from 'zod/mini'
import type { Store } from '../topology/topology.ts'
import { defaultTolerationSeconds, recoveryEstimateSeconds } from '../../chart/facts/failure-times.ts'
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

// Parses a failure scenario from one line of JSON, which describes the virtual cluster directly instead of by
// Helm values. Example: `{"cluster": {"nodes": [["n1", "a"]]}, "vcluster": {"store": "sqlite"}, "event":
// {"nodes": "n1"}}`.

/** The parsed line, or an error message. */
export type ParsedFailureScenario =
  | { readonly ok: true; readonly installation: InstallationOnHost; readonly failure: Failure }
  | { readonly ok: false; readonly message: string }

const storeNames = {
  sqlite: 'sqlite',
  'embedded-etcd': 'embedded-etcd',
  'deployed-etcd': 'deployed-etcd',
  external: 'external-database',
} as const satisfies Readonly<Record<string, Store>>

/** More nodes and pods than any cluster has. Larger lines are mistakes and would take too long. */
const limits = { nodes: 5000, pods: 100 }

const smallCountField = createCountSchema(limits.pods)
const secondsField = createCountSchema(1e9)
const domainField = createEnumSchema(['node', 'zone'])
/**
 * Where a pod can run with its volume: on the same `node`, in the same `zone`, or anywhere (`any`, `shared`).
 */
const volumeReachField = createEnumSchema(['none', 'shared', 'any', 'zone', 'node'])

const nodeName = z.string('the name of a node')
const zoneName = z.string('the name of a zone, or null')
const nodeSchema = z.pipe(
  z.tuple([nodeName, withDefaultNull(zoneName)], z.unknown(), 'a node as [name, zone]'),
  z.transform(([name, zone]) => ({ name, zone })),
)
const nodeListDescription = `a list of 1 to ${limits.nodes} nodes, each as [name, zone]`

/**
 * A placement rule: `apart` is pod anti-affinity, `spread` a topology spread constraint, and `hard` makes it
 * required.
 */
const ruleSchema = z.pipe(
  createObjectSchema(
    {
      apart: withDefaultNull(domainField),
      spread: withDefaultValue(domainField, 'node'),
      skew: withDefaultValue(smallCountField, 1),
      minDomains: withDefaultValue(smallCountField, 1),
      weight: withDefaultValue(smallCountField, 1),
      hard: withDefaultValue(booleanSchema, false),
      honorsTaints: withDefaultValue(booleanSchema, false),
    },
    'a rule such as {"apart": "node"} or {"spread": "zone", "hard": true}',
  ),
  z.transform(({ apart, spread, hard, ...others }) => ({
    ...others,
    kind: apart ? ('apart' as const) : ('spread' as const),
    domainKind: apart ?? spread,
    isRequired: hard,
  })),
)
const ruleList = z.array(ruleSchema, 'a list of placement rules')

const nameList = z.pipe(
  z.union([stringSchema, z.array(stringSchema)], 'a name or a list of names'),
  z.transform((input) => [input].flat()),
)

const eventFields = {
  restart: withDefaultNull(nameList),
  disks: withDefaultNull(nameList),
  nodes: withDefaultNull(nameList),
  removed: withDefaultNull(nameList),
  drain: withDefaultNull(nameList),
  upgrade: withDefaultValue(booleanSchema, false),
  store: withDefaultValue(booleanSchema, false),
  host: withDefaultValue(booleanSchema, false),
}
const eventDescription = `an object with one of the fields ${Object.keys(eventFields).join(', ')}`

/** A virtual cluster and what happens to it. Pods are called `cp-0`, `etcd-0` and `dns-0`. */
const scenarioSchema = createObjectSchema({
  cluster: createObjectSchema({
    nodes: z
      .array(nodeSchema, nodeListDescription)
      .check(z.minLength(1, nodeListDescription), z.maxLength(limits.nodes, nodeListDescription)),
    /** The minor Kubernetes version of the host cluster: 35 for 1.35. */
    kube: withDefaultValue(smallCountField, 35),
  }),
  vcluster: createObjectSchema({
    store: createEnumSchema(Object.keys(storeNames) as (keyof typeof storeNames)[]),
    replicas: withDefaultValue(smallCountField, 1),
    /** The members of deployed etcd. */
    members: withDefaultValue(smallCountField, 1),
    dns: withDefaultValue(
      z.union(
        [z.literal('embedded'), smallCountField],
        `"embedded" or a whole number from 0 to ${limits.pods}`,
      ),
      1,
    ),
    disk: withDefaultNull(volumeReachField),
    etcdDisk: withDefaultValue(volumeReachField, 'zone'),
    toleration: withDefaultValue(secondsField, defaultTolerationSeconds),
    lease: withDefaultValue(
      createObjectSchema({
        duration: withDefaultValue(secondsField, 60),
        retry: withDefaultValue(secondsField, 15),
      }),
      {},
    ),
    /**
     * By default, etcd members are apart if possible, CoreDNS is spread over nodes, and the control plane has
     * no rule, as in the chart.
     */
    rules: withDefaultValue(
      createObjectSchema({
        cp: withDefaultValue(ruleList, []),
        etcd: withDefaultValue(ruleList, [{ apart: 'node', weight: 2 }, { apart: 'zone' }]),
        dns: withDefaultValue(ruleList, [{ spread: 'node', hard: true }]),
      }),
      {},
    ),
    /** For each workload, the number of pods that its disruption budget keeps running. */
    budgets: withDefaultValue(
      createObjectSchema({
        cp: withDefaultNull(smallCountField),
        etcd: withDefaultNull(smallCountField),
        dns: withDefaultNull(smallCountField),
      }),
      {},
    ),
  }),
  event: createObjectSchema(eventFields, eventDescription),
})
type Scenario = SchemaOutput<typeof scenarioSchema>

/** Reads a virtual cluster and a failure, without values. */
export function parseFailureScenario(line: JsonObject): ParsedFailureScenario {
  const parsed = parseWithSchema(scenarioSchema, line)
  if (!parsed.ok) return { ok: false, message: parsed.message }
  const { cluster, vcluster, event } = parsed.request
  const store = storeNames[vcluster.store]
  const installation: InstallationOnHost = {
    nodes: cluster.nodes,
    kubeMinor: cluster.kube,
    store,
    workloads: buildWorkloads(vcluster, store),
    dns: vcluster.dns === 'embedded' ? 'embedded' : 'pods',
    lease: vcluster.lease,
  }
  const failure = toFailure(event, installation)
  return typeof failure === 'string' ? { ok: false, message: failure } : { ok: true, installation, failure }
}

function buildWorkloads(vcluster: Scenario['vcluster'], store: Store): readonly SimulatedWorkload[] {
  const holdsData = store === 'sqlite' || store === 'embedded-etcd'
  const volumeReach = vcluster.disk ?? (holdsData ? 'zone' : 'none')
  const buildCommonFields = (name: 'cp' | 'etcd' | 'dns') => {
    const [rules, minHealthyPods] = [vcluster.rules[name], vcluster.budgets[name]]
    return {
      name,
      placementRules: rules,
      usesDefaultSpreading: rules.every(({ kind }) => kind !== 'spread'),
      canSpreadCountTaintedNodes: true,
      disruptionBudget: minHealthyPods === null ? null : { name, minHealthyPods },
      tolerationSeconds: defaultTolerationSeconds,
    }
  }
  const etcd: SimulatedWorkload = {
    ...buildCommonFields('etcd'),
    component: 'etcd',
    replicaCount: vcluster.members,
    isStateful: true,
    storesClusterData: true,
    persistentVolumeScope: vcluster.etcdDisk,
    startSeconds: recoveryEstimateSeconds.start.etcd,
  }
  const controlPlane: SimulatedWorkload = {
    ...buildCommonFields('cp'),
    component: 'controlPlane',
    replicaCount: vcluster.replicas,
    isStateful: volumeReach !== 'none' || store === 'embedded-etcd',
    storesClusterData: holdsData,
    persistentVolumeScope: volumeReach,
    tolerationSeconds: vcluster.toleration,
    startSeconds: recoveryEstimateSeconds.start.controlPlane,
  }
  const coredns: SimulatedWorkload = {
    ...buildCommonFields('dns'),
    component: 'coredns',
    replicaCount: vcluster.dns === 'embedded' ? 0 : vcluster.dns,
    isStateful: false,
    storesClusterData: false,
    persistentVolumeScope: 'none',
    startSeconds: recoveryEstimateSeconds.start.coredns,
  }
  return [...(store === 'deployed-etcd' ? [etcd] : []), controlPlane, coredns]
}

/** What fails, or an error message if it does not exist. */
function toFailure(event: Scenario['event'], { nodes, workloads }: InstallationOnHost): Failure | string {
  const podNames = workloads.flatMap(({ name, replicaCount }) =>
    Array.from({ length: replicaCount }, (_, index) => `${name}-${index}`),
  )
  const nodeNames = nodes.map(({ name }) => name)
  const validNames = {
    restart: podNames,
    disks: podNames,
    nodes: nodeNames,
    removed: nodeNames,
    drain: nodeNames,
  }
  for (const key of Object.keys(validNames) as (keyof typeof validNames)[]) {
    const validNameSet = new Set(validNames[key])
    const unknownName = event[key]?.find((name) => !validNameSet.has(name))
    if (unknownName !== undefined)
      return `event.${key}: there is no ${JSON.stringify(unknownName).slice(0, 80)}.`
  }
  const { restart, disks, nodes: unreachableNodes, removed, drain } = event
  if (restart) return { restart }
  if (disks) return { disks }
  if (unreachableNodes) return { nodes: unreachableNodes }
  if (removed) return { removed }
  if (drain?.[0] !== undefined) return { drain: drain[0] }
  if (event.upgrade) return { upgrade: true }
  if (event.store) return { store: true }
  if (event.host) return { host: true }
  return `event must be ${eventDescription}.`
}
