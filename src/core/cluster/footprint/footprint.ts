import type { Manifest } from '../../chart/render/chart.ts'
import { readPlacementRules } from '../topology/placement.ts'
import { type ContainerRole, getContainerRole, computeContainerPeak } from '../topology/pod-peak.ts'
import { buildBackupClaims } from '../topology/host-manifests.ts'
import {
  findControlPlaneWorkload,
  findCorednsSyncedToHost,
  type Workload,
  readAsWorkload,
} from '../topology/workloads.ts'
import { quantityToNumber } from '../../text/formats/quantity.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// Computes the footprint of an idle virtual cluster on its host cluster: the pods, CPU, memory, storage,
// nodes and zones that it needs. Start reading at `computeFootprint`, at the end.

interface ClaimFootprint {
  readonly name: string
  /** Bytes. */
  readonly size: number
  /** Null: the default storage class of the host cluster. */
  readonly storageClass: string | null
}

/** Reads a volume claim or claim template. */
function readClaim(claim: Json): ClaimFootprint {
  return {
    name: read.string(claim, ['metadata', 'name']),
    size: quantityToNumber(read.object(claim, ['spec', 'resources', 'requests'])['storage']) ?? 0,
    storageClass: read.string(claim, ['spec', 'storageClassName']) || null,
  }
}

/** CPU in cores, memory and ephemeral storage in bytes. */
interface Amounts<Amount = number> {
  readonly cpu: Amount
  readonly memory: Amount
  readonly ephemeral: Amount
}

interface ContainerFootprint {
  readonly name: string
  readonly role: ContainerRole
  readonly requests: Amounts
  /** Null: no limit. */
  readonly limits: Amounts<number | null>
}

/** Requests and limits of a container. If only a limit is set, Kubernetes uses it as the request. */
function readContainer(container: Json, { isInit }: { readonly isInit: boolean }): ContainerFootprint {
  const resources = read.object(container, ['resources'])
  const readLimit = (name: string): number | null =>
    quantityToNumber(read.object(resources, ['limits'])[name])
  const readRequest = (name: string): number =>
    quantityToNumber(read.object(resources, ['requests'])[name]) ?? readLimit(name) ?? 0
  return {
    name: read.string(container, ['name']),
    role: getContainerRole(container, { isInit }),
    requests: {
      cpu: readRequest('cpu'),
      memory: readRequest('memory'),
      ephemeral: readRequest('ephemeral-storage'),
    },
    limits: { cpu: readLimit('cpu'), memory: readLimit('memory'), ephemeral: readLimit('ephemeral-storage') },
  }
}

/** Why a workload needs or prefers more than one node or zone. */
interface SpreadDemand {
  readonly domain: 'node' | 'zone'
  /** Pods stay Pending without it; otherwise they only run closer together. */
  readonly isRequired: boolean
  readonly by: 'anti-affinity' | 'spread'
  /** Number of nodes or zones. */
  readonly count: number
}

/**
 * How many nodes or zones the anti-affinity and spread constraints of a pod require; empty if one node is
 * enough. A spread constraint distributes pods over existing domains, so it requires several only with
 * `minDomains` (kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints).
 */
const listSpreadDemands = (workload: Workload): readonly SpreadDemand[] =>
  readPlacementRules(workload)
    .flatMap(({ kind, domainKind: domain, isRequired, skew, minDomains }): readonly SpreadDemand[] => {
      // `apart` is pod anti-affinity: each replica needs a domain of its own.
      if (kind === 'apart')
        return [{ domain, isRequired: isRequired, by: 'anti-affinity', count: workload.replicas }]
      const count = Math.ceil(workload.replicas / skew)
      const preference: SpreadDemand = { domain, isRequired: false, by: 'spread', count }
      return isRequired
        ? [preference, { ...preference, isRequired: true, count: Math.min(minDomains, count) }]
        : [preference]
    })
    .filter(({ count }) => count > 1)

interface PodFootprint {
  /** Init containers first, in order. */
  readonly containers: readonly ContainerFootprint[]
  /** What the scheduler reserves for the pod. */
  readonly requests: Amounts
  /** Null: at least one container has no limit. */
  readonly limits: Amounts<number | null>
}

const mapAmounts = <Amount>(getAmount: (name: keyof Amounts) => Amount): Amounts<Amount> => ({
  cpu: getAmount('cpu'),
  memory: getAmount('memory'),
  ephemeral: getAmount('ephemeral'),
})

type Containers = Pick<Workload, 'containers' | 'initContainers'>

function measurePod({ initContainers, containers: mainContainers }: Containers): PodFootprint {
  const containers = [
    ...initContainers.map((container) => readContainer(container, { isInit: true })),
    ...mainContainers.map((container) => readContainer(container, { isInit: false })),
  ]
  return {
    containers,
    requests: mapAmounts((name) => computeContainerPeak(containers, ({ requests }) => requests[name]) ?? 0),
    limits: mapAmounts((name) => computeContainerPeak(containers, ({ limits }) => limits[name])),
  }
}

/** What the scheduler reserves for a pod. */
export const sumPodRequests = (pod: Containers): Amounts => measurePod(pod).requests

interface WorkloadFootprint {
  readonly kind: string
  readonly name: string
  /** `chart`: rendered by Helm. `tenant`: created by the control plane and synced to the host. */
  readonly origin: 'chart' | 'tenant'
  readonly replicas: number
  readonly pod: PodFootprint
  /** Each replica has its own claims. */
  readonly claims: readonly ClaimFootprint[]
  /** Mounted claims that the workload does not create. */
  readonly mounted: readonly string[]
  readonly demands: readonly SpreadDemand[]
}

/** Workloads with a fixed number of pods. */
const fixedSizeKinds: ReadonlySet<unknown> = new Set(['StatefulSet', 'Deployment', 'ReplicaSet', 'Pod'])

const measureWorkload = (workload: Workload, origin: WorkloadFootprint['origin']): WorkloadFootprint => ({
  kind: workload.kind,
  name: workload.name,
  origin,
  replicas: workload.replicas,
  pod: measurePod(workload),
  claims: workload.claimTemplates.map(readClaim),
  mounted: read
    .list(workload.podSpec, ['volumes'])
    .map((volume) => read.string(volume, ['persistentVolumeClaim', 'claimName']))
    .filter((name) => name !== ''),
  demands: listSpreadDemands(workload),
})

interface NodeCounts {
  /** With fewer nodes or zones, pods stay Pending. */
  readonly nodes: number
  readonly zones: number
  /**
   * One more node if replicas must run on different nodes, so that one can be drained; and the zones that
   * pods prefer.
   */
  readonly advised: { readonly nodes: number; readonly zones: number }
}

/** A quorum needs 3 zones to survive the failure of one. More replicas share them. */
const usefulZones = 3

/** Required and preferred nodes and zones; 0 if nothing runs. */
function countNeededNodes(workloads: readonly WorkloadFootprint[]): NodeCounts {
  const demands = workloads.flatMap((workload) => workload.demands)
  const findMaxDemand = (fits: (demand: SpreadDemand) => boolean): number =>
    Math.max(
      workloads.some(({ replicas }) => replicas > 0) ? 1 : 0,
      ...demands.filter(fits).map((demand) => demand.count),
    )
  const zones = findMaxDemand(({ isRequired, domain }) => isRequired && domain === 'zone')
  const nodes = Math.max(
    zones,
    findMaxDemand(({ isRequired, domain }) => isRequired && domain === 'node'),
  )
  const preferredZones = Math.min(
    usefulZones,
    findMaxDemand(({ domain }) => domain === 'zone'),
  )
  const preferredNodes = findMaxDemand(({ domain }) => domain === 'node')
  return {
    nodes,
    zones,
    advised: {
      nodes: nodes > 1 ? Math.max(nodes + 1, preferredNodes) : preferredNodes,
      zones: Math.max(zones, preferredZones),
    },
  }
}

/** A rendered object that the totals do not include. */
interface UncountedObject {
  readonly kind: 'DaemonSet' | 'Job' | 'CronJob' | 'LoadBalancer' | 'PersistentVolumeClaim'
  readonly name: string
}

/**
 * Objects that the totals do not include: existing claims, pods whose number depends on the cluster, and load
 * balancers.
 */
function listUncountedObjects(
  objects: readonly JsonObject[],
  workloads: readonly WorkloadFootprint[],
): readonly UncountedObject[] {
  const renderedClaimNames = new Set(
    objects
      .filter(({ kind }) => kind === 'PersistentVolumeClaim')
      .map((object) => read.string(object, ['metadata', 'name'])),
  )
  const existingClaimNames = workloads
    .flatMap((workload) => workload.mounted)
    .filter((name) => !renderedClaimNames.has(name))
  return [
    ...[...new Set(existingClaimNames)].map((name) => ({ kind: 'PersistentVolumeClaim', name }) as const),
    ...objects.flatMap((object) => {
      const kind = findUncountedKind(object)
      return kind ? [{ kind, name: read.string(object, ['metadata', 'name']) }] : []
    }),
  ]
}

function findUncountedKind(object: JsonObject): UncountedObject['kind'] | null {
  const { kind } = object
  if (kind === 'DaemonSet' || kind === 'Job' || kind === 'CronJob') return kind
  return kind === 'Service' && read.string(object, ['spec', 'type']) === 'LoadBalancer'
    ? 'LoadBalancer'
    : null
}

/** What an idle virtual cluster uses on the host cluster: pods, requests, claims and the nodes for them. */
export interface Footprint extends Amounts, NodeCounts {
  readonly pods: number
  /** Total limits; null if any container has none. */
  readonly limits: Amounts<number | null>
  /** Total size of all claims, in bytes. */
  readonly storage: number
  readonly workloads: readonly WorkloadFootprint[]
  /** Separate claims: those of the user's own manifests, and the one for backups. */
  readonly claims: readonly ClaimFootprint[]
  readonly uncounted: readonly UncountedObject[]
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, value) => total + value, 0)

function sumRequests(workloads: readonly WorkloadFootprint[], name: keyof Amounts): number {
  return sum(workloads.map(({ replicas, pod }) => replicas * pod.requests[name]))
}

function sumLimits(workloads: readonly WorkloadFootprint[], name: keyof Amounts): number | null {
  let total = 0
  for (const { replicas, pod } of workloads) {
    const limitPerPod = replicas === 0 ? 0 : pod.limits[name]
    if (limitPerPod === null) return null
    total += replicas * limitPerPod
  }
  return total
}

/**
 * Adds up the rendered workloads and CoreDNS, which only the effective values describe. This is a minimum: it
 * excludes workload pods, and claims and pods that controllers of the host cluster add.
 */
export function computeFootprint(manifests: readonly Manifest[], effective: JsonObject = {}): Footprint {
  const objects = manifests.map(({ object }) => object).filter((object) => object !== null)
  const controlPlane = findControlPlaneWorkload(manifests)
  const coredns = objects.length > 0 ? findCorednsSyncedToHost(effective) : null
  const workloads = [
    ...objects
      .filter(({ kind }) => fixedSizeKinds.has(kind))
      .map((object) => measureWorkload(readAsWorkload(object), 'chart')),
    ...(coredns ? [measureWorkload(coredns, 'tenant')] : []),
  ]
  const claims = [
    ...objects.filter(({ kind }) => kind === 'PersistentVolumeClaim'),
    ...(controlPlane ? buildBackupClaims(effective, controlPlane.name) : []),
  ].map(readClaim)
  const claimBytesPerWorkload = workloads.map(
    (workload) => workload.replicas * sum(workload.claims.map(({ size }) => size)),
  )
  return {
    pods: sum(workloads.map(({ replicas }) => replicas)),
    ...mapAmounts((name) => sumRequests(workloads, name)),
    limits: mapAmounts((name) => sumLimits(workloads, name)),
    storage: sum(claimBytesPerWorkload) + sum(claims.map(({ size }) => size)),
    ...countNeededNodes(workloads),
    workloads,
    claims,
    uncounted: listUncountedObjects(objects, workloads),
  }
}
