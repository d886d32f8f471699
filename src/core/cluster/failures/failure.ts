import {
  podCleanupSecondsRange,
  defaultTolerationSeconds,
  forcedDetachSecondsRange,
  recoverySecondsRanges,
  hangingEtcdClientSeconds,
  getNodeDetectionSecondsRange,
  estimateMaxHandoverSeconds,
} from '../../chart/facts/failure-times.ts'
import {
  getMaxRecoverySeconds,
  pickLaterRecovery,
  buildRecoveryAfterDelays,
  predictQuorumRecovery,
  type Failure,
  type InstallationOnHost,
  type ComponentLosses,
  countComponentLosses,
  type Recovery,
  type FailureContext,
  buildFailureContext,
  compareRecoveries,
  afterManualAction,
  afterRestoreFromBackup,
  whenNodeIsAvailable,
} from './losses.ts'
import type { BlockedEviction } from './moves.ts'
import { simulateUpgradeOfAllNodes } from './node-upgrade.ts'
import type { Pod } from './placement.ts'
import { placePods } from './choose-nodes.ts'
import { countPodsNeededToServe } from '../topology/availability.ts'

// Predicts what a failure in the host cluster does to a virtual cluster: to its API, syncing, DNS and tenant
// pods, and when each recovers. Tenant pods are those that users run in the virtual cluster.
//
// A `Recovery` says what ends an outage. If the outage ends by itself, the recovery has `seconds`: a range
// from the shortest to the longest duration. `buildRecoveryAfterDelays` builds such a recovery, by adding up
// several ranges.

/**
 * A node is "dead" if it has stopped responding, or if the cloud provider has deleted its machine. Kubernetes
 * notices a dead node only after a while.
 */
function hasDeadNodes(failure: Failure): boolean {
  return failure.kind === 'nodes' || failure.kind === 'removed'
}

/**
 * The state of one function of the virtual cluster. Unless it works, it also has the fields of a `Recovery`.
 */
export interface FailureEffect extends Partial<Recovery> {
  readonly state:
    | 'works'
    | 'partly' // Some calls fail.
    | 'down'
    | 'lost' // The store starts empty, and the tenant pods are deleted.
}

/** What still works after a failure, and when the rest recovers. `whatif` prints these fields as JSON. */
export interface FailureOutcome {
  readonly api: FailureEffect
  /** Whether new tenant pods get pods on the host cluster. */
  readonly sync: FailureEffect
  readonly dns: FailureEffect
  /** The tenant pods that were already running, and that have neither a StatefulSet nor a volume. */
  readonly workloads: FailureEffect
  /** The tenant pods that were already running, and that belong to a StatefulSet or have a volume. */
  readonly statefulWorkloads: FailureEffect
  /** Pods that were Pending before the failure. */
  readonly pending: readonly string[]
  /** For each failed or drained pod: when it is back, which means that it runs again. */
  readonly back: Readonly<Record<string, Recovery>>
  /** The evictions that a disruption budget has refused, so that the drain hangs. */
  readonly refused: readonly BlockedEviction[]
}

const whenStoreIsBack: Recovery = { until: 'store' }
const whenHostApiIsBack: Recovery = { until: 'host' }

/** Returns the recovery of an outage that ends by itself, after a time between two limits. */
function buildRecoveryBetween(minSeconds: number, maxSeconds: number): Recovery {
  return buildRecoveryAfterDelays([minSeconds, maxSeconds])
}

const workingEffect: FailureEffect = { state: 'works' }
const lostEffect: FailureEffect = { state: 'lost', ...afterRestoreFromBackup }
const allLostEffects = {
  api: lostEffect,
  sync: lostEffect,
  dns: lostEffect,
  workloads: lostEffect,
  statefulWorkloads: lostEffect,
}

/**
 * Predicts what still works after a failure, how long outages last, and what ends them. The model ignores
 * full nodes, slow disks, network partitions and a second failure during recovery.
 */
export function predictFailureOutcome(
  installation: InstallationOnHost,
  failure: Failure,
  pods: readonly Pod[] = placePods(installation.nodes, installation.workloads),
): FailureOutcome {
  if (failure.kind === 'upgrade') return simulateNodeUpgrade(installation, pods)
  const context = buildFailureContext(installation, failure, pods)
  const controlPlane = countComponentLosses('controlPlane', context)
  const etcd = countComponentLosses('etcd', context)
  const coredns = countComponentLosses('coredns', context)
  const podOutcome = {
    pending: listPendingPodNames(pods),
    back: collectPodRecoveries([controlPlane, etcd, coredns], context.blockedEvictions),
    refused: context.blockedEvictions,
  }
  // Only deployed etcd has pods of its own. SQLite and embedded etcd are in the control-plane pods.
  const storeLosses = installation.store === 'deployed-etcd' ? etcd : controlPlane
  if (isAllDataLost(installation, storeLosses)) return { ...podOutcome, ...allLostEffects }
  const api = predictApi(context, controlPlane, etcd)
  return {
    ...podOutcome,
    api,
    sync: predictSync(context, controlPlane, api),
    dns: predictDns(context, coredns, api),
    workloads: predictTenantPods(context, api, { isStateful: false }),
    statefulWorkloads: predictTenantPods(context, api, { isStateful: true }),
  }
}

function listPendingPodNames(pods: readonly Pod[]): readonly string[] {
  return pods.filter(({ node }) => !node).map(({ name }) => name)
}

function collectPodRecoveries(
  components: readonly ComponentLosses[],
  blockedEvictions: readonly BlockedEviction[],
): Record<string, Recovery> {
  const recoveryByPod: Record<string, Recovery> = {}
  for (const { name, ...recovery } of components.flatMap(({ recoveries }) => recoveries))
    recoveryByPod[name] = recovery
  for (const { pod } of blockedEvictions) recoveryByPod[pod] = afterManualAction
  return recoveryByPod
}

/** Checks whether all pods that store the cluster's data have failed, and need a backup to recover. */
function isAllDataLost(installation: InstallationOnHost, storeLosses: ComponentLosses): boolean {
  // With an external store, no pod has the data.
  const isDataInPods = installation.workloads.some(({ storesClusterData }) => storesClusterData)
  const haveAllPodsFailed = storeLosses.failedCount > 0 && storeLosses.runningCount === 0
  const doAllNeedRestore = storeLosses.recoveries.every(({ until }) => until === afterRestoreFromBackup.until)
  return isDataInPods && haveAllPodsFailed && doAllNeedRestore
}

function toFailureEffect(state: FailureEffect['state'], { until, seconds }: Recovery): FailureEffect {
  return seconds ? { state, until, seconds } : { state, until }
}

/** Returns when an outage ends, or null if there is none. */
function getRecoveryOfOutage({ until, seconds }: FailureEffect): Recovery | null {
  if (!until) return null
  return seconds ? { until, seconds } : { until }
}

/** Returns when the first failed pod of a component runs again, or undefined if no pod has failed. */
function getEarliestRecovery({ recoveries }: ComponentLosses): Recovery | undefined {
  // The list is sorted, with the earliest recovery first.
  return recoveries[0]
}

function predictApi(
  context: FailureContext,
  controlPlane: ComponentLosses,
  etcd: ComponentLosses,
): FailureEffect {
  const recoveries = listRecoveriesNeededForApi(context, controlPlane, etcd)
  if (recoveries.length > 0) return toFailureEffect('down', recoveries.reduce(pickLaterRecovery))
  if (context.failure.kind === 'host') {
    // The leader exits if it cannot renew its Lease on the host cluster.
    if (controlPlane.totalCount > 1) return toFailureEffect('partly', whenHostApiIsBack)
    return context.installation.doesSinglePodElect
      ? toFailureEffect('down', whenHostApiIsBack)
      : workingEffect
  }
  return hasDeadNodes(context.failure) ? predictApiWithDeadNodes(context, controlPlane, etcd) : workingEffect
}

/**
 * Lists the recoveries that the API has to wait for. The API needs enough control-plane pods and a working
 * store. The list is empty if it has both.
 */
function listRecoveriesNeededForApi(
  { installation: { store }, failure }: FailureContext,
  controlPlane: ComponentLosses,
  etcd: ComponentLosses,
): readonly Recovery[] {
  const hasEmbeddedEtcd = store === 'embedded-etcd'
  const neededControlPlanePods = countPodsNeededToServe({
    replicaCount: controlPlane.totalCount,
    storesClusterData: hasEmbeddedEtcd,
  })
  const recoveries = [predictQuorumRecovery(controlPlane, neededControlPlanePods)]
  if (store === 'deployed-etcd') {
    const neededEtcdPods = countPodsNeededToServe({ replicaCount: etcd.totalCount, storesClusterData: true })
    recoveries.push(predictQuorumRecovery(etcd, neededEtcdPods))
  }
  if (failure.kind === 'store') recoveries.push(whenStoreIsBack)
  // Without the host cluster's API, the leading control-plane pod cannot renew its Lease, and exits. With 2
  // pods, the one remaining member of embedded etcd has no quorum.
  const losesQuorumWithLeader = hasEmbeddedEtcd && controlPlane.totalCount === 2
  if (failure.kind === 'host' && losesQuorumWithLeader) recoveries.push(whenHostApiIsBack)
  return recoveries.filter((recovery) => recovery !== null)
}

/** The API still works, but requests to pods on a dead node fail until Kubernetes notices that node. */
function predictApiWithDeadNodes(
  { installation }: FailureContext,
  controlPlane: ComponentLosses,
  etcd: ComponentLosses,
): FailureEffect {
  const [minSeconds, maxSeconds] = getNodeDetectionSecondsRange(installation.kubeMinor)
  const hasLostControlPlanePod = controlPlane.failedCount > 0
  const hasLostEtcdPod = installation.store === 'deployed-etcd' && etcd.failedCount > 0
  if (!hasLostControlPlanePod && !hasLostEtcdPod) return workingEffect
  // If only an etcd member is lost, the API server may be connected to another one and notice nothing.
  const shortestSeconds = hasLostControlPlanePod ? minSeconds : 0
  const longestSeconds = hasLostEtcdPod ? maxSeconds + hangingEtcdClientSeconds : maxSeconds
  return toFailureEffect('partly', buildRecoveryBetween(shortestSeconds, longestSeconds))
}

/**
 * Syncing needs the API and a leader among the control-plane pods. If one of these pods fails while the API
 * stays up, the outage can be as short as 0 seconds, because that pod may not have been the leader.
 */
function predictSync(
  { installation, failure }: FailureContext,
  controlPlane: ComponentLosses,
  api: FailureEffect,
): FailureEffect {
  if (api.state === 'down') return api
  if (failure.kind === 'host') return toFailureEffect('down', whenHostApiIsBack)
  if (controlPlane.failedCount === 0) return api
  const isControlPlaneStatefulSet = installation.workloads.some(
    (workload) => workload.component === 'controlPlane' && workload.isStateful,
  )
  // The outage ends at the latest when another pod has taken over as the leader.
  const isLeaseReleased = failure.kind === 'drain' && installation.isLeaseReleased === true
  const maxFailoverSeconds = estimateMaxHandoverSeconds(installation.lease, isLeaseReleased)
  // It can end sooner with a StatefulSet: the failed pod comes back with the same name, and reclaims its
  // Lease without waiting for it to expire.
  const secondsUntilPodIsBack = isControlPlaneStatefulSet
    ? getMaxRecoverySeconds(getEarliestRecovery(controlPlane))
    : undefined
  const maxOutageSeconds = Math.min(maxFailoverSeconds, secondsUntilPodIsBack ?? Infinity)
  return toFailureEffect('down', buildRecoveryBetween(0, maxOutageSeconds))
}

function predictDns(
  { installation, failure }: FailureContext,
  coredns: ComponentLosses,
  api: FailureEffect,
): FailureEffect {
  // Embedded DNS runs in the control plane.
  if (installation.dns === 'embedded') return api
  // If the virtual cluster has no CoreDNS at all, the failure cannot interrupt it.
  if (coredns.totalCount === 0) return workingEffect
  if (coredns.runningCount === 0) return toFailureEffect('down', predictDnsRecovery(coredns, api))
  const hasPodsOnDeadNodes = hasDeadNodes(failure) && coredns.failedCount > 0
  if (!hasPodsOnDeadNodes) return workingEffect
  // Some queries still go to the pods on the dead nodes, until Kubernetes notices the failure.
  const detectionSeconds = getNodeDetectionSecondsRange(installation.kubeMinor)
  return toFailureEffect('partly', buildRecoveryAfterDelays(detectionSeconds))
}

/** Predicts when DNS works again, given that no CoreDNS pod runs. */
function predictDnsRecovery(coredns: ComponentLosses, api: FailureEffect): Recovery {
  // If no pod has failed, all pods were already Pending, and still wait for a node.
  const firstPodRecovery = getEarliestRecovery(coredns) ?? whenNodeIsAvailable
  const apiRecovery = api.state === 'down' ? getRecoveryOfOutage(api) : null
  if (!apiRecovery) return firstPodRecovery
  // The virtual cluster replaces its CoreDNS pods itself, so a new pod can start only once the API is back.
  return pickLaterRecovery(firstPodRecovery, addDnsStartTime(apiRecovery))
}

/** Adds the time that CoreDNS needs to start. A recovery without a known duration stays as it is. */
function addDnsStartTime(recovery: Recovery): Recovery {
  if (!recovery.seconds) return recovery
  return buildRecoveryAfterDelays(recovery.seconds, recoverySecondsRanges.start.coredns)
}

/**
 * The virtual cluster replaces tenant pods on failed nodes once the host has evicted them, and needs its API
 * for that. Here, `isStateful` selects the tenant pods that belong to a StatefulSet or have a volume.
 */
function predictTenantPods(
  context: FailureContext,
  api: FailureEffect,
  { isStateful }: { readonly isStateful: boolean },
): FailureEffect {
  const isApiDown = api.state === 'down'
  if (context.failedNodeNames.size === 0) return workingEffect
  // A drain evicts the pods without delay, so a working API replaces them at once.
  if (context.failure.kind === 'drain' && !isApiDown) return workingEffect
  const eviction = predictTenantPodEviction(context, isStateful)
  const apiRecovery = isApiDown ? getRecoveryOfOutage(api) : null
  return toFailureEffect('partly', apiRecovery ? pickLaterRecovery(eviction, apiRecovery) : eviction)
}

/**
 * Predicts when the host cluster releases the tenant pods of the failed nodes, so that they can be replaced.
 */
function predictTenantPodEviction(
  { installation, failure, failedNodeNames, evictionForecast }: FailureContext,
  areTenantPodsStateful: boolean,
): Recovery {
  if (failure.kind === 'drain') return buildRecoveryBetween(0, 0)
  if (failure.kind === 'removed') {
    const detectionSeconds = getNodeDetectionSecondsRange(installation.kubeMinor)
    const volumeDelays = areTenantPodsStateful ? [forcedDetachSecondsRange, recoverySecondsRanges.attach] : []
    return buildRecoveryAfterDelays(detectionSeconds, podCleanupSecondsRange, ...volumeDelays)
  }
  // From here on, the nodes are unresponsive. Kubernetes evicts nothing in a zone in which most nodes are
  // unresponsive, because it suspects the network.
  const { zonesWithoutEvictions, detectionSeconds } = evictionForecast
  const areEvictionsSuspended = installation.nodes.some(
    (node) => failedNodeNames.has(node.name) && zonesWithoutEvictions.has(node.zone),
  )
  if (areEvictionsSuspended) return whenNodeIsAvailable
  // On an unresponsive node, a stateful pod stays on the host cluster until someone acts. The syncer
  // therefore does not delete the tenant pod either (vcluster pkg/controllers/resources/pods).
  if (areTenantPodsStateful) return afterManualAction
  // Other pods are evicted once the failure is detected, and their toleration of it has expired.
  const tolerationSecondsRange = [defaultTolerationSeconds, defaultTolerationSeconds] as const
  return buildRecoveryAfterDelays(detectionSeconds, tolerationSecondsRange)
}

/** Drains each node in turn, and returns the worst effect that any of the drains has. */
function simulateNodeUpgrade(installation: InstallationOnHost, pods: readonly Pod[]): FailureOutcome {
  const { drains, blockedEvictions } = simulateUpgradeOfAllNodes(installation.nodes, pods)
  const outcomes = drains.map((drain) =>
    predictFailureOutcome(installation, { kind: 'drain', nodeName: drain.nodeName }, drain.podsBeforeDrain),
  )
  const podOutcome = {
    pending: listPendingPodNames(pods),
    back: Object.fromEntries(outcomes.flatMap((outcome) => Object.entries(outcome.back))),
    refused: blockedEvictions,
  }
  // The upgrade replaces every pod, so data that is not on a persistent volume is lost.
  const hasDataWithoutVolume = installation.workloads.some(
    ({ storesClusterData, persistentVolumeScope }) => storesClusterData && persistentVolumeScope === 'none',
  )
  if (hasDataWithoutVolume) return { ...allLostEffects, ...podOutcome }
  return {
    api: pickWorst(outcomes.map(({ api }) => api)),
    sync: pickWorst(outcomes.map(({ sync }) => sync)),
    dns: pickWorst([...outcomes.map(({ dns }) => dns), predictDnsAfterQuickDrains(installation)]),
    workloads: pickWorst(outcomes.map(({ workloads }) => workloads)),
    statefulWorkloads: pickWorst(outcomes.map(({ statefulWorkloads }) => statefulWorkloads)),
    ...podOutcome,
  }
}

/**
 * Without a disruption budget, drains in quick succession can evict every CoreDNS pod, while the replacements
 * still wait for a leader to sync them.
 */
function predictDnsAfterQuickDrains(installation: InstallationOnHost): FailureEffect {
  if (!isDnsUnprotected(installation)) return workingEffect
  const maxFailoverSeconds = estimateMaxHandoverSeconds(
    installation.lease,
    installation.isLeaseReleased === true,
  )
  const [, maxDnsStartSeconds] = recoverySecondsRanges.start.coredns
  return toFailureEffect('down', buildRecoveryBetween(0, maxFailoverSeconds + maxDnsStartSeconds))
}

/** Checks whether CoreDNS has several pods, but no disruption budget that keeps one of them running. */
export function isDnsUnprotected({ workloads }: InstallationOnHost): boolean {
  return workloads.some(
    ({ component, replicaCount, disruptionBudget }) =>
      component === 'coredns' && replicaCount > 1 && (disruptionBudget?.minHealthyPods ?? 0) < 1,
  )
}

function pickWorst(effects: readonly FailureEffect[]): FailureEffect {
  return effects.toSorted(compareWorstFirst)[0] ?? workingEffect
}

const statesFromBest: readonly FailureEffect['state'][] = ['works', 'partly', 'down', 'lost']

function compareWorstFirst(a: FailureEffect, b: FailureEffect): number {
  const stateOrder = statesFromBest.indexOf(b.state) - statesFromBest.indexOf(a.state)
  if (stateOrder !== 0) return stateOrder
  const recoveryA = getRecoveryOfOutage(a)
  const recoveryB = getRecoveryOfOutage(b)
  if (!recoveryA || !recoveryB) return 0
  // The arguments are swapped to put the hardest recovery first.
  return compareRecoveries(recoveryB, recoveryA)
}
