import { t } from '../../../i18n/index.ts'
import { groupItems } from '../../text/values/group-by.ts'
import type { InstallationModel } from './installation.ts'
import {
  dropZoneRules,
  type SimulatedWorkload,
  type PodConstraints,
  type SchedulableNode,
} from './placement.ts'
import { packPodsOntoNodes, fitPods } from './choose-nodes.ts'
import { countPodsNeededToServe } from '../topology/availability.ts'
import { isZoneSurvivalGuaranteed, listApiAndDnsWorkloads } from './zone-failure.ts'
import { describeRoomlessPods, describeAssumedShortage, isShortageAssumed } from './outage.ts'

// Judges how many node failures a virtual cluster survives in the worst placement. In the worst placement,
// the scheduler packs the pods as closely as their required anti-affinity and spread constraints allow.
//
// A pod is "crowded" if it shares a node with other pods of its workload, and the failure of that node leaves
// too few pods. A pod that is alone on its node is never crowded.

/** What the API and DNS survive in the worst placement. */
export interface WorstCaseVerdict {
  /**
   * The colour of the title in the page. It is `plain` for a single replica, which nobody expects to survive,
   * `warning` if the API or DNS may not survive, and `error` if one of them is down.
   */
  readonly tone: 'ok' | 'plain' | 'warning' | 'error'
  readonly title: string
  readonly toleratedNodeFailures: number
  /** The crowded pods of the API and DNS. */
  readonly crowdedPodNames: readonly string[]
}

/** The pods of one workload in the worst placement. */
export interface WorkloadPacking {
  readonly runningPodCount: number
  readonly maxPodsOnOneNode: number
  /** Whether too few pods run even without a failure. */
  readonly hasTooFewPods: boolean
  /** How many nodes may fail, the fullest first, before too few pods are left. */
  readonly toleratedNodeFailures: number
  /** The ordinals of the crowded pods. The ordinal of the pod `etcd-2` is 2. */
  readonly crowdedPodOrdinals: readonly number[]
}

interface PackedWorkload {
  readonly workload: SimulatedWorkload
  readonly packing: WorkloadPacking
}

type ToneAndTitle = Pick<WorstCaseVerdict, 'tone' | 'title'>

/** Returns a copy of the installation whose pods start in the worst placement when failures are simulated. */
export const switchToWorstPlacement = (installation: InstallationModel): InstallationModel => ({
  ...installation,
  workloads: installation.workloads.map((workload) => ({ ...workload, usesWorstPlacement: true })),
})

/**
 * Judges the worst placement. The page calls this function after every edit, so it must be fast: it counts
 * the pods on each node, and runs no failure simulation.
 */
export function judgeWorstCaseSurvival(installation: InstallationModel): WorstCaseVerdict {
  const apiAndDnsWorkloads = listApiAndDnsWorkloads(installation)
  const packedWorkloads = apiAndDnsWorkloads.map((workload) => ({
    workload,
    packing: packWorkloadTightly(workload, installation.nodes),
  }))
  const crowdedPodNames = packedWorkloads.flatMap(({ workload, packing }) =>
    packing.crowdedPodOrdinals.map((ordinal) => `${workload.name}-${ordinal}`),
  )

  const hasTooManySqliteReplicas =
    installation.store === 'sqlite' &&
    apiAndDnsWorkloads.some((workload) => workload.storesClusterData && workload.replicaCount > 1)
  // In chart 0.20 these replicas start, so the finding names no outage.
  if (hasTooManySqliteReplicas && installation.outage?.scope !== null) {
    return {
      tone: 'error',
      title: t`The API is down: SQLite allows one replica`,
      toleratedNodeFailures: 0,
      crowdedPodNames,
    }
  }
  const toleratedNodeFailures = Math.min(
    ...packedWorkloads.map(({ packing }) => packing.toleratedNodeFailures),
  )
  const verdict = {
    ...chooseToneAndTitle(installation, packedWorkloads, toleratedNodeFailures),
    toleratedNodeFailures,
    crowdedPodNames,
  }
  return verdict.tone === 'error' ? verdict : limitVerdict(verdict, installation)
}

/** The placement rules promise nothing if the pods lack room, or if a finding says that something stops. */
function limitVerdict(
  verdict: WorstCaseVerdict,
  { nodes, workloads, outage }: InstallationModel,
): WorstCaseVerdict {
  const outageFields = outage && { tone: outage.tone, title: outage.title }
  const fit = nodes.some(({ size }) => size) ? fitPods(nodes, workloads) : null
  if (!fit || fit.roomlessPodCount === 0) return { ...verdict, ...outageFields }
  const title = describeRoomlessPods(fit.pods)
  return { tone: 'warning', title, toleratedNodeFailures: 0, crowdedPodNames: [], ...outageFields }
}

function chooseToneAndTitle(
  installation: InstallationModel,
  packedWorkloads: readonly PackedWorkload[],
  toleratedFailures: number,
): ToneAndTitle {
  const downWorkload = packedWorkloads.find(({ packing }) => packing.hasTooFewPods)?.workload
  const lacksNodes = downWorkload ? downWorkload.replicaCount > 0 : installation.hasEmptyPool
  if (lacksNodes && isShortageAssumed(installation))
    return { tone: 'warning', title: describeAssumedShortage(installation) }
  if (downWorkload) return { tone: 'error', title: describeOutage(downWorkload, installation.nodes) }

  const hasSingleControlPlane = packedWorkloads.some(
    ({ workload }) => workload.component === 'controlPlane' && workload.replicaCount === 1,
  )
  if (hasSingleControlPlane) return judgeSingleControlPlane(packedWorkloads)

  const fragileWorkloads = packedWorkloads.filter(({ packing }) => packing.toleratedNodeFailures === 0)
  if (fragileWorkloads.length > 0) return warnAboutWorkloads(fragileWorkloads)

  const survivalText = describeSurvival(toleratedFailures)
  const areAllPodsRunning = packedWorkloads.every(
    ({ workload, packing }) => packing.runningPodCount === workload.replicaCount,
  )
  const canLoseZone =
    installation.zones.length > 1 && areAllPodsRunning && isZoneSurvivalGuaranteed(installation)
  return { tone: 'ok', title: canLoseZone ? t`${survivalText} or a zone` : survivalText }
}

/**
 * Nobody expects a single control-plane replica to survive a failed node, so that alone gets no warning. But
 * etcd or CoreDNS may still have several replicas, and these get a warning if they are crowded.
 */
function judgeSingleControlPlane(packedWorkloads: readonly PackedWorkload[]): ToneAndTitle {
  const crowdedWorkloads = packedWorkloads.filter(({ packing }) => packing.crowdedPodOrdinals.length > 0)
  if (crowdedWorkloads.length > 0) return warnAboutWorkloads(crowdedWorkloads)
  return { tone: 'plain', title: describeSingleReplica(packedWorkloads.map(({ workload }) => workload)) }
}

/**
 * Returns the warning for workloads that may not survive a failed node. It names DNS only if the API is not
 * affected.
 */
function warnAboutWorkloads(workloadsAtRisk: readonly PackedWorkload[]): ToneAndTitle {
  const isApiAtRisk = workloadsAtRisk.some(({ workload }) => workload.component !== 'coredns')
  const title = isApiAtRisk ? t`The API may not survive a failed node` : t`DNS may not survive a failed node`
  return { tone: 'warning', title }
}

function describeOutage(workload: SimulatedWorkload, nodes: readonly SchedulableNode[]): string {
  const { component, replicaCount } = workload
  if (component === 'coredns')
    return replicaCount === 0 ? t`DNS is down: CoreDNS has 0 replicas` : t`DNS is down: no node fits CoreDNS`
  if (replicaCount > 0) {
    if (workload.allowedNodeNames?.size === 0) return t`The API is down: no node fits its pods`
    if (packWorkloadTightly(dropZoneRules(workload), nodes).hasTooFewPods)
      return t`The API is down: too few nodes`
    return nodes.some(({ zone }) => zone !== null)
      ? t`The API is down: too few zones`
      : t`The API is down: no node has a zone label`
  }
  return component === 'etcd'
    ? t`The API is down: etcd has 0 members`
    : t`The API is down: the control plane has 0 replicas`
}

function describeSingleReplica(workloads: readonly SimulatedWorkload[]): string {
  const isDataLostWithPod = workloads.some(
    (workload) =>
      workload.storesClusterData && workload.persistentVolumeScope === 'none' && workload.replicaCount === 1,
  )
  return isDataLostWithPod ? t`If its node fails, all data is lost` : t`If its node fails, the API is down`
}

function describeSurvival(toleratedFailures: number): string {
  if (toleratedFailures === 1) return t`Survives one failed node`
  if (toleratedFailures === 2) return t`Survives two failed nodes`
  return t`Survives ${toleratedFailures} failed nodes`
}

/** Packs the pods of one workload as closely as possible, and counts what that placement survives. */
export function packWorkloadTightly(
  workload: PodConstraints & Pick<SimulatedWorkload, 'storesClusterData'>,
  nodes: readonly SchedulableNode[],
): WorkloadPacking {
  const podNodes = packPodsOntoNodes(workload, nodes)
  const podOrdinalsPerNode = groupOrdinalsByNode(podNodes)
  const neededPodCount = countPodsNeededToServe(workload)
  const sparePodCount = podNodes.length - neededPodCount

  const crowdedOrdinalsPerNode = podOrdinalsPerNode.filter((podOrdinals) => {
    const isNodeShared = podOrdinals.length > 1
    const doesFailureLeaveTooFewPods = podOrdinals.length > sparePodCount
    return isNodeShared && doesFailureLeaveTooFewPods
  })
  return {
    runningPodCount: podNodes.length,
    maxPodsOnOneNode: podOrdinalsPerNode[0]?.length ?? 0,
    hasTooFewPods: sparePodCount < 0,
    toleratedNodeFailures: countToleratedFailures(podOrdinalsPerNode, sparePodCount),
    crowdedPodOrdinals: crowdedOrdinalsPerNode.flat(),
  }
}

/** Counts how many nodes may fail, in the given order, before more than the spare pods are lost. */
function countToleratedFailures(
  podOrdinalsPerNode: readonly (readonly number[])[],
  sparePodCount: number,
): number {
  let failedNodeCount = 0
  let lostPodCount = 0
  for (const podOrdinals of podOrdinalsPerNode) {
    lostPodCount += podOrdinals.length
    if (lostPodCount > sparePodCount) break
    failedNodeCount++
  }
  return failedNodeCount
}

/**
 * Groups the pods that share a node, the largest group first. Pods on the nodes a, b, b give `[[1, 2], [0]]`.
 */
function groupOrdinalsByNode(podNodes: readonly SchedulableNode[]): readonly (readonly number[])[] {
  const ordinals = podNodes.map((_, ordinal) => ordinal)
  const ordinalsByNodeName = groupItems(ordinals, (ordinal) => podNodes[ordinal]?.name ?? '')
  return [...ordinalsByNodeName.values()].toSorted(
    (podOrdinals, otherPodOrdinals) => otherPodOrdinals.length - podOrdinals.length,
  )
}
