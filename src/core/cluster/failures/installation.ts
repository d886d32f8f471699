import type { Manifest } from '../../chart/render/chart.ts'
import { findViewComponents } from '../topology/components.ts'
import { findDataLocation, isInControlPlane } from '../topology/data-location.ts'
import { paths } from '../topology/paths.ts'
import { findDisruptionBudget } from '../topology/disruption-budgets.ts'
import {
  avoidsHostControlPlaneNodes,
  findPinnedNodeName,
  type PlacementRule,
  readPlacementRules,
  readUnreachableTolerationSeconds,
} from '../topology/placement.ts'
import { deriveTopology } from '../topology/topology.ts'
import { findControlPlaneWorkload, getDnsLocation, type Workload } from '../topology/workloads.ts'
import { type Config, defaultKubeVersion } from '../../config.ts'
import { recoveryEstimateSeconds } from '../../chart/facts/failure-times.ts'
import { getPlatformFacts } from '../../chart/facts/platform.ts'
import { classifyStorageClass, type StorageKind } from '../../chart/facts/storage-classes.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { JsonObject } from '../../text/json.ts'
import { findHostStorageClass, isZoneRedundant } from '../needs/fitting-class.ts'
import { isNodeAffinityTooLarge } from '../needs/nodes.ts'
import { read } from '../../text/values/tree.ts'
import type { InstallationOnHost } from './losses.ts'
import type { SimulatedComponent, SimulatedWorkload } from './placement.ts'
import { findAllowedNodes, capSimulatedReplicas, type HostModel, modelHostCluster } from './planned-host.ts'

// Builds the model on which failures are simulated: the nodes of the host cluster, and the workloads of the
// virtual cluster (control plane, etcd, CoreDNS) with their scheduling rules, volumes and disruption budgets.

/**
 * A virtual cluster's workloads and the host nodes for them: the known nodes, or as many as the workloads
 * need.
 */
export interface PlannedInstallation extends InstallationOnHost, HostModel {
  /** Workloads run on private nodes, so the host does not affect DNS and running pods. */
  readonly hasPrivateNodes: boolean
  /** A node affinity is too large to compare with the nodes, so pods are placed as if they had none. */
  readonly ignoresNodeAffinity: boolean
}

interface HostOptions {
  /** Models all nodes, including the empty ones that are otherwise left out for speed. */
  readonly allNodes?: boolean
  /** The number of additional nodes whose taints keep these pods off; null if unknown. */
  readonly tainted?: number | null
}

/**
 * Derives the installation from the rendered workloads, the effective values and the known host cluster. Null
 * if no control plane is rendered.
 */
export function modelInstallation(
  { chart, cluster, host }: Pick<Config, 'chart' | 'cluster'> & Partial<Pick<Config, 'host'>>,
  { manifests, effective }: { readonly manifests: readonly Manifest[]; readonly effective: JsonObject },
  { allNodes = false, tainted = null }: HostOptions = {},
): PlannedInstallation | null {
  if (!findControlPlaneWorkload(manifests)) return null
  const { store } = deriveTopology(effective, chart)
  const { controlPlane, etcd, coredns: corednsWorkload } = findViewComponents(chart, { effective, manifests })
  const coredns = getDnsLocation(effective) === 'pods' ? corednsWorkload : null
  const knownHost = { cluster, host: host ?? null }
  const presentWorkloads = [controlPlane, ...(etcd ? [etcd] : []), ...(coredns ? [coredns] : [])]
  const hostModel = modelHostCluster(knownHost, presentWorkloads, allNodes)
  // The syncer adds this label to the pods that it creates on the host.
  const syncedLabels = { ...coredns?.podLabels, 'vcluster.loft.sh/managed-by': controlPlane.name }
  const toPlacedWorkload = (
    part: SimulatedComponent,
    workload: Workload,
    holdsData: boolean,
  ): SimulatedWorkload => ({
    ...readPlacementProperties(part, workload, knownHost, tainted),
    ...findAllowedNodes(knownHost, hostModel, workload),
    ...(findPinnedNodeName(workload) !== null && { isPinnedToNode: true }),
    storesClusterData: holdsData,
    disruptionBudget: findDisruptionBudget(workload, manifests),
  })
  const workloads = [
    ...(etcd ? [toPlacedWorkload('etcd', etcd, store === 'deployed-etcd')] : []),
    toPlacedWorkload('controlPlane', controlPlane, isInControlPlane(store)),
    ...(coredns ? [toPlacedWorkload('coredns', { ...coredns, podLabels: syncedLabels }, false)] : []),
  ]
  return {
    ...hostModel,
    kubeMinor: parseMinorNumber(cluster.kubeVersion ?? defaultKubeVersion) ?? 0,
    store,
    workloads,
    dns: getDnsLocation(effective),
    lease: readLeaseSettings(effective),
    hasPrivateNodes: read.isTrue(effective, ['privateNodes', 'enabled']),
    ignoresNodeAffinity: presentWorkloads.some(({ podSpec }) => isNodeAffinityTooLarge(podSpec)),
  }
}

export const readLeaseSettings = (effective: JsonObject): InstallationOnHost['lease'] => ({
  duration: read.number(effective, paths.leaseDuration) ?? 0,
  retry: read.number(effective, paths.retryPeriod) ?? 0,
})

/**
 * Reads what decides where the pods of a workload run, and how soon they recover. `tainted` is as in
 * `HostOptions`.
 */
function readPlacementProperties(
  part: SimulatedComponent,
  workload: Workload,
  knownHost: Pick<Config, 'cluster' | 'host'>,
  tainted: number | null,
): Omit<SimulatedWorkload, 'storesClusterData' | 'disruptionBudget'> {
  // Tainted nodes matter unless there are none, or the pods' affinity already excludes control-plane nodes.
  const countsTainted = tainted !== 0 && !avoidsHostControlPlaneNodes(workload)
  // A spread constraint counts a tainted node as empty, which caps the other nodes at maxSkew pods. An unmet
  // minDomains does the same.
  const isCappedByTaintedNodes = (rule: PlacementRule): boolean =>
    countsTainted &&
    tainted !== null &&
    rule.kind === 'spread' &&
    rule.domainKind === 'node' &&
    !rule.honorsTaints
  return {
    component: part,
    name: workload.name,
    replicaCount: capSimulatedReplicas(workload.replicas),
    isStateful: workload.kind === 'StatefulSet',
    persistentVolumeScope: findVolumeReach(workload, knownHost),
    tolerationSeconds: readUnreachableTolerationSeconds(workload),
    startSeconds: recoveryEstimateSeconds.start[part],
    placementRules: readPlacementRules(workload).map((rule) =>
      isCappedByTaintedNodes(rule) ? { ...rule, minDomains: Infinity } : rule,
    ),
    usesDefaultSpreading: read.list(workload.podSpec, ['topologySpreadConstraints']).length === 0,
    canSpreadCountTaintedNodes: countsTainted,
  }
}

/**
 * Cloud disks belong to a zone, directories and local disks to a node. Network storage can be reached from
 * everywhere.
 */
const reachPerStorageKind: Readonly<Record<StorageKind, SimulatedWorkload['persistentVolumeScope']>> = {
  ssd: 'zone',
  'ssd-burst': 'zone',
  hdd: 'zone',
  'net-block': 'any',
  'net-file': 'shared',
  object: 'shared',
  local: 'node',
}

/**
 * Where a pod can still reach all of its volumes: the most restrictive one decides. Unknown storage classes
 * count as zonal, like most disks.
 */
function findVolumeReach(
  workload: Workload,
  knownHost: Pick<Config, 'cluster' | 'host'>,
): SimulatedWorkload['persistentVolumeScope'] {
  const { platform } = knownHost.cluster
  const claimReaches = workload.claimTemplates.map((claim) => {
    const name = read.string(claim, ['spec', 'storageClassName'])
    if (isZoneRedundant(name, knownHost)) return 'any'
    const className =
      findHostStorageClass(name, knownHost.host)?.name ?? (name || getPlatformFacts(platform).defaultClass)
    const kind = className ? classifyStorageClass(className, platform)?.kind : undefined
    return kind ? reachPerStorageKind[kind] : 'zone'
  })
  const reaches = [...claimReaches, findDataVolumeReach(workload, knownHost)]
  return (
    (['node', 'zone', 'any', 'shared'] as const).find((volumeReach) => reaches.includes(volumeReach)) ??
    'none'
  )
}

/** Where a pod can reach the volume with its data. `none` means that a new pod starts without the data. */
function findDataVolumeReach(
  workload: Workload,
  { cluster }: Pick<Config, 'cluster'>,
): SimulatedWorkload['persistentVolumeScope'] {
  const data = findDataLocation(workload)
  // A hostPath does not tie a pod to its node: unless the pod is pinned or there is only one node, it can
  // restart without its data.
  if (data.kind === 'hostPath') return data.node !== null || cluster.nodes === 1 ? 'node' : 'none'
  if (data.kind !== 'other') return data.kind === 'claim' ? 'zone' : 'none'
  const hasVolumeType = (...kinds: readonly string[]): boolean =>
    kinds.some((kind) => Object.hasOwn(data.volume, kind))
  if (hasVolumeType('nfs', 'cephfs')) return 'shared'
  return hasVolumeType('iscsi', 'csi') ? 'any' : 'zone'
}
