import type { Store } from '../topology/topology.ts'
import {
  podCleanupSecondsRange,
  forcedDetachSecondsRange,
  recoverySecondsRanges,
  type LeaseTiming,
  getNodeDetectionSecondsRange,
  type SecondsRange,
} from '../../chart/facts/failure-times.ts'
import { type EvictionForecast, predictEvictions } from './evictions.ts'
import { simulateNodeDrain, type BlockedEviction } from './moves.ts'
import {
  hasNode,
  type SchedulableNode,
  type ScheduledPod,
  type SimulatedComponent,
  type Pod,
  type SimulatedWorkload,
} from './placement.ts'
import { createReschedulingChecks, type ReschedulingChecks } from './rescheduling.ts'

// Works out which pods of a virtual cluster a failure in the host cluster takes down, and when each of them
// runs again.
//
// Pods on a failed node often wait until someone takes the node "out of service". This means to add the taint
// `node.kubernetes.io/out-of-service`, after which Kubernetes deletes the pods of the node and detaches their
// volumes.

/** A virtual cluster on its host, reduced to what matters for failures. */
export interface InstallationOnHost {
  readonly nodes: readonly SchedulableNode[]
  /** The minor Kubernetes version of the host: 35 for `1.35`. */
  readonly kubeMinor: number
  readonly store: Store
  readonly workloads: readonly SimulatedWorkload[]
  /** Where DNS runs: in its own pods, or in the control plane. With `none`, we know of no DNS server. */
  readonly dns: 'pods' | 'embedded' | 'none'
  readonly lease: LeaseTiming
  /** Even a control plane with one pod must hold the Lease. */
  readonly doesSinglePodElect?: boolean
  /** A leader that is deleted or evicted frees the Lease. */
  readonly isLeaseReleased?: boolean
}

export type Failure =
  | { readonly kind: 'restart'; readonly podNames: readonly string[] }
  | { readonly kind: 'disks'; readonly podNames: readonly string[] } // The pods lose their volumes.
  | { readonly kind: 'nodes'; readonly nodeNames: readonly string[] } // The nodes stop responding.
  | { readonly kind: 'removed'; readonly nodeNames: readonly string[] } // The cloud deletes their machines.
  | { readonly kind: 'drain'; readonly nodeName: string }
  | { readonly kind: 'upgrade' } // All nodes are drained, one after the other.
  | { readonly kind: 'store' } // The backing store is unavailable.
  | { readonly kind: 'host' } // The API server of the host cluster is unavailable.

export const noFailure: Failure = { kind: 'nodes', nodeNames: [] }

/** What ends an outage, the easiest first. These IDs are the values of `Recovery.until`. */
const recoveryOrder = [
  'itself', // It ends without anyone acting.
  'hand', // Someone acts, for example by taking the node out of service.
  'node', // The node comes back, or another one has room.
  'restore', // The data is restored from a backup.
  'store', // The backing store comes back.
  'host', // The API server of the host cluster comes back.
] as const

/** What ends an outage. If it ends by itself, `seconds` says how long that takes. */
export interface Recovery {
  readonly until: (typeof recoveryOrder)[number]
  readonly seconds?: SecondsRange
  /**
   * Set if someone must also delete the Node object. Until then, a strict topology spread constraint sees the
   * failed node as the emptiest node, and allows the new pod on no other node.
   */
  readonly needsDeletion?: true
}

export const whenNodeIsAvailable: Recovery = { until: 'node' }
export const afterRestoreFromBackup: Recovery = { until: 'restore' }
export const afterManualAction: Recovery = { until: 'hand' }

/** Returns a recovery that needs no action, and takes the sum of the delays. */
export const buildRecoveryAfterDelays = (...delays: readonly SecondsRange[]): Recovery => ({
  until: 'itself',
  seconds: delays.reduce(([totalMin, totalMax], [min, max]) => [totalMin + min, totalMax + max]),
})

/** Sorts recoveries from the easiest and soonest to the hardest. */
export function compareRecoveries(a: Recovery, b: Recovery): number {
  const difficultyOrder = recoveryOrder.indexOf(a.until) - recoveryOrder.indexOf(b.until)
  if (difficultyOrder !== 0) return difficultyOrder
  return (getMaxRecoverySeconds(a) ?? 0) - (getMaxRecoverySeconds(b) ?? 0)
}

export function getMaxRecoverySeconds(recovery: Recovery | undefined): number | undefined {
  const [, maxSeconds] = recovery?.seconds ?? []
  return maxSeconds
}

/**
 * Returns the recovery that ends later. If both end by themselves, it has the later of their minimums and of
 * their maximums.
 */
export function pickLaterRecovery(a: Recovery, b: Recovery): Recovery {
  if (!a.seconds || !b.seconds) return compareRecoveries(a, b) > 0 ? a : b
  const [minA, maxA] = a.seconds
  const [minB, maxB] = b.seconds
  return { until: 'itself', seconds: [Math.max(minA, minB), Math.max(maxA, maxB)] }
}

export function listFailedNodes(failure: Failure): readonly string[] {
  if (failure.kind === 'nodes' || failure.kind === 'removed') return failure.nodeNames
  return failure.kind === 'drain' ? [failure.nodeName] : []
}

/** Lists the pods that restart or lose their volume while their node stays healthy. */
export function listDirectlyFailedPodNames(failure: Failure): readonly string[] {
  return failure.kind === 'restart' || failure.kind === 'disks' ? failure.podNames : []
}

/** A failure, with everything that follows from it for the pods. */
export interface FailureContext {
  readonly installation: InstallationOnHost
  readonly failure: Failure
  readonly pods: readonly Pod[]
  readonly failedNodeNames: ReadonlySet<string>
  /** Says whether and when Kubernetes evicts the pods from nodes that have stopped responding. */
  readonly evictionForecast: EvictionForecast
  /** The pods that stop running. In a drain, this excludes those whose eviction is blocked. */
  readonly failedPodNames: readonly string[]
  readonly blockedEvictions: readonly BlockedEviction[]
  /** Tells whether a failed pod finds a new node: by itself, or after someone has acted. */
  readonly canBeRescheduled: ReschedulingChecks
}

export function buildFailureContext(
  installation: InstallationOnHost,
  failure: Failure,
  pods: readonly Pod[],
): FailureContext {
  const { nodes } = installation
  const failedNodeNames = new Set(listFailedNodes(failure))
  const directlyFailedPodNames = listDirectlyFailedPodNames(failure)
  const drainResult = failure.kind === 'drain' ? simulateNodeDrain(pods, failure.nodeName, nodes) : null
  const blockedEvictions = drainResult?.blockedEvictions ?? []
  const isHitByFailure = ({ name, node }: Pod) =>
    node && (failedNodeNames.has(node.name) || directlyFailedPodNames.includes(name))
  const isEvictionBlocked = (podName: string) => blockedEvictions.some(({ pod }) => pod === podName)
  const failedPodNames = pods
    .filter(isHitByFailure)
    .map(({ name }) => name)
    .filter((name) => !isEvictionBlocked(name))

  const podsAfterDrain = drainResult?.pods ?? null
  const canBeRescheduled = createReschedulingChecks({
    pods,
    failedPodNames,
    nodes,
    failedNodeNames,
    podsAfterDrain,
  })
  return {
    installation,
    failure,
    pods,
    failedNodeNames,
    evictionForecast: predictEvictions(nodes, failedNodeNames, installation.kubeMinor),
    failedPodNames,
    blockedEvictions,
    canBeRescheduled,
  }
}

/** Predicts when a failed pod runs again. */
function predictPodRecovery(pod: Pod & ScheduledPod, context: FailureContext): Recovery {
  const { failure } = context
  const { startSeconds, persistentVolumeScope, storesClusterData } = pod.workload
  const hasPersistentVolume = persistentVolumeScope !== 'none'
  const isDiskFailure = failure.kind === 'disks'
  // Without a persistent volume, the data is gone whenever the pod is replaced.
  const isDataLost = storesClusterData && (isDiskFailure || !hasPersistentVolume)
  if (isDataLost) return afterRestoreFromBackup
  const losesOnlyTemporaryFiles = isDiskFailure && !hasPersistentVolume
  const onlyRestarts = failure.kind === 'restart' || losesOnlyTemporaryFiles
  if (onlyRestarts) return buildRecoveryAfterDelays(startSeconds)
  if (failure.kind === 'drain') return predictDrainRecovery(pod, context)
  if (failure.kind === 'removed') return predictRemovedNodeRecovery(pod, context)
  // The node has stopped responding, or the pod has lost a persistent volume without cluster data. The second
  // case has no prediction of its own, and is treated like the first.
  return predictUnresponsiveNodeRecovery(pod, context)
}

/** Checks whether the volume must be detached from the old node before a new pod can use it. */
const hasExclusiveVolume = ({ persistentVolumeScope }: SimulatedWorkload): boolean =>
  persistentVolumeScope !== 'none' && persistentVolumeScope !== 'shared'

function predictDrainRecovery({ name, workload }: Pod, { canBeRescheduled }: FailureContext): Recovery {
  if (!canBeRescheduled.byItself(name)) return whenNodeIsAvailable
  const volumeDelays = hasExclusiveVolume(workload) ? [recoverySecondsRanges.attach] : []
  return buildRecoveryAfterDelays(workload.startSeconds, ...volumeDelays)
}

function predictRemovedNodeRecovery(
  { name, workload }: Pod,
  { installation, canBeRescheduled }: FailureContext,
): Recovery {
  if (!canBeRescheduled.afterDeletion(name)) return whenNodeIsAvailable
  const detectionSeconds = getNodeDetectionSecondsRange(installation.kubeMinor)
  const volumeDelays = hasExclusiveVolume(workload)
    ? [forcedDetachSecondsRange, recoverySecondsRanges.attach]
    : []
  return buildRecoveryAfterDelays(
    detectionSeconds,
    podCleanupSecondsRange,
    ...volumeDelays,
    workload.startSeconds,
  )
}

/** Predicts when a pod runs again whose node has stopped responding. */
function predictUnresponsiveNodeRecovery(pod: Pod & ScheduledPod, context: FailureContext): Recovery {
  const { name, workload, node } = pod
  const { evictionForecast, canBeRescheduled } = context
  // A StatefulSet never replaces a pod that may still run.
  if (workload.isStateful) return findEasiestManualRecovery(name, canBeRescheduled)

  const { tolerationSeconds, startSeconds } = workload
  // If many nodes stop responding at once, Kubernetes suspects a network problem, and evicts no pods in their
  // zones.
  const areEvictionsSuspended = evictionForecast.zonesWithoutEvictions.has(node.zone)
  const isNeverEvicted = areEvictionsSuspended || !Number.isFinite(tolerationSeconds)
  if (isNeverEvicted) return whenNodeIsAvailable

  // The old pod keeps an exclusive volume attached until someone acts.
  const canReplacementStart = !hasExclusiveVolume(workload) && canBeRescheduled.byItself(name)
  if (!canReplacementStart) return findEasiestManualRecovery(name, canBeRescheduled)
  const tolerationDelay: SecondsRange = [tolerationSeconds, tolerationSeconds]
  return buildRecoveryAfterDelays(evictionForecast.detectionSeconds, tolerationDelay, startSeconds)
}

function findEasiestManualRecovery(podName: string, canBeRescheduled: ReschedulingChecks): Recovery {
  if (canBeRescheduled.afterOutOfService(podName)) return afterManualAction
  if (canBeRescheduled.afterDeletion(podName)) return { ...afterManualAction, needsDeletion: true }
  return whenNodeIsAvailable
}

/** What a failure does to the pods of one component: the control plane, etcd or CoreDNS. */
export interface ComponentLosses {
  /** All pods, including those that were already Pending. */
  readonly totalCount: number
  readonly failedCount: number
  /** The pods that run at the worst moment. In a drain, the failed pods need not all be down at once. */
  readonly runningCount: number
  /** Failed pods, the first to recover first. */
  readonly recoveries: readonly (Recovery & { readonly name: string })[]
}

export function countComponentLosses(
  component: SimulatedComponent,
  context: FailureContext,
): ComponentLosses {
  const allPods = context.pods.filter(({ workload }) => workload.component === component)
  const scheduledPods = allPods.filter(hasNode)
  const failedPods = scheduledPods.filter(({ name }) => context.failedPodNames.includes(name))
  const recoveries = failedPods
    .map((pod) => ({ name: pod.name, ...predictPodRecovery(pod, context) }))
    .toSorted(compareRecoveries)
  // A disruption budget matters only in a drain. All pods of a component have the same budget.
  const disruptionBudget =
    context.failure.kind === 'drain' ? scheduledPods[0]?.workload.disruptionBudget : null
  const unavailableCount = disruptionBudget
    ? countUnavailableInDrain(recoveries, scheduledPods.length, disruptionBudget.minHealthyPods)
    : failedPods.length
  return {
    totalCount: allPods.length,
    failedCount: failedPods.length,
    runningCount: scheduledPods.length - unavailableCount,
    recoveries,
  }
}

/**
 * Counts the evicted pods that are down at the same time. `recoveries` has one entry for each evicted pod.
 */
function countUnavailableInDrain(
  recoveries: readonly Recovery[],
  podCount: number,
  minHealthyPods: number,
): number {
  // The disruption budget limits how many pods move at once.
  const movingCount = Math.min(recoveries.length, podCount - minHealthyPods)
  // Pods that find no new node stay down, whatever the budget says.
  const stuckCount = recoveries.filter(({ until }) => until !== 'itself').length
  return Math.max(movingCount, stuckCount)
}

/** Predicts when `neededPodCount` pods run again. Returns null if that many still run. */
export function predictQuorumRecovery(
  { runningCount, recoveries }: ComponentLosses,
  neededPodCount: number,
): Recovery | null {
  if (runningCount >= neededPodCount) return null
  const missingCount = neededPodCount - runningCount
  // The recoveries are sorted by time. So if two pods are missing, the second recovery ends the outage.
  const lastNeededRecovery = recoveries[missingCount - 1]
  // If the failed pods are too few, pods that were already Pending must find a node.
  return lastNeededRecovery ?? whenNodeIsAvailable
}
