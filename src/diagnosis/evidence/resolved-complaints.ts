import type { PastedEvent } from './events.ts'
import type { PastedObject } from './seen-object.ts'

// Kubernetes keeps events after their problem is resolved. This file finds such events in pasted output, so
// that a diagnosis does not report them. A "complaint" is an event that says that something waits or is
// wrong.

/** The current state of the cluster, as far as the pasted output shows it. */
export interface PresentState {
  readonly findObjectsByName: (name: string) => readonly PastedObject[]
  readonly namespacesWithAllPodsListed: ReadonlySet<string>
}

/** Every warning is a complaint, and so is an event of the type Normal with one of these reasons. */
const complaintReasonPattern =
  /^(?:BackOff|FailedBinding|WaitFor\w+|ExternalProvisioning|Provisioning|NodeNotReady|NodeNotSchedulable|NodeHas(?:Disk|Insufficient)\w+|NotTriggerScaleUp)$/

const containerStartReasons = ['Pulling', 'Pulled', 'Created', 'Started']

/** For the reason of a complaint, the reasons of the later events about the same object that resolve it. */
const resolvingReasonsByComplaint = new Map<string, readonly string[]>([
  ['FailedScheduling', containerStartReasons],
  ['FailedMount', containerStartReasons],
  ['FailedAttachVolume', ['SuccessfulAttachVolume', ...containerStartReasons]],
  ['FailedCreatePodSandBox', containerStartReasons],
  ['NetworkNotReady', containerStartReasons],
  ['WaitForFirstConsumer', ['ExternalProvisioning', 'Provisioning', 'ProvisioningFailed']],
  ['NodeNotReady', ['NodeReady', 'Started']],
  ['NodeNotSchedulable', ['NodeSchedulable']],
  ['NodeHasDiskPressure', ['NodeHasNoDiskPressure']],
  ['NodeHasInsufficientMemory', ['NodeHasSufficientMemory']],
  ['SyncLoadBalancerFailed', ['EnsuredLoadBalancer']],
])

const reasonsResolvingAllComplaints = [
  'Scheduled',
  'ProvisioningSucceeded',
  'InstallSucceeded',
  'UpgradeSucceeded',
  'Deleted',
]

/** Lists the complaints that are resolved, as a later event or the current state of their object shows. */
export function findResolvedComplaints(
  events: readonly PastedEvent[],
  state: PresentState,
): readonly PastedEvent[] {
  const newestEventsByKey = indexNewestEvents(events)
  return events
    .filter(({ isWarning, reason }) => isWarning || complaintReasonPattern.test(reason))
    .filter(
      (complaint) =>
        isResolvedByLaterEvent(complaint, newestEventsByKey) || isResolvedByState(complaint, state),
    )
}

/**
 * Returns the newest event for each key. A key stands for what happened to which object, such as `Started`
 * for the pod `web-0`.
 */
function indexNewestEvents(events: readonly PastedEvent[]): ReadonlyMap<string, PastedEvent> {
  const newestEventsByKey = new Map<string, PastedEvent>()
  for (const event of events) {
    const key = buildEventKey(event)
    const newestSoFar = newestEventsByKey.get(key)
    if (!newestSoFar || isLaterByAgeOrLine(event, newestSoFar)) newestEventsByKey.set(key, event)
  }
  return newestEventsByKey
}

/** Matches `Deleted pod: web-5d9c-x2k4q` and `delete Pod web-0`. */
const podDeletionPattern = /\b[Dd]eleted? [Pp]od:? (?<name>\S+)/
/** Matches `Scaled down replica set web-5d9c from 1 to 0`. */
const scaleToZeroPattern = /Scaled down replica set (?<name>\S+) (?:from \d+ )?to 0\b/

/**
 * Returns the key of an event, which usually consists of its object and its reason. If a workload reports
 * that it has removed a pod or a ReplicaSet, the key has the removed object and the reason `Deleted`.
 */
function buildEventKey(event: PastedEvent): string {
  const { object, reason, message } = event
  if (reason === 'SuccessfulCreate') return buildCreationKey(event)
  if (reason === 'SuccessfulDelete') {
    const podName = podDeletionPattern.exec(message)?.groups?.['name']
    if (podName !== undefined) return buildKey({ ...object, kind: 'pod', name: podName }, 'Deleted')
  }
  const replicaSetName = scaleToZeroPattern.exec(message)?.groups?.['name']
  if (replicaSetName !== undefined)
    return buildKey({ ...object, kind: 'replicaset', name: replicaSetName }, 'Deleted')
  return buildKey(object, reason)
}

function buildKey({ kubeContext, namespace, kind, name }: PastedEvent['object'], reason: string): string {
  return [kubeContext, namespace, kind, name, reason].join('/')
}

/** Matches `create Pod web-0` and `create Claim data-web-0`, as a StatefulSet reports them. */
const creationPattern = /\b[Cc]reate (?<kindAndName>(?:Pod|Claim) \S+)/

/**
 * Returns the key of a workload's `SuccessfulCreate` event. If it is given a `FailedCreate` event, it returns
 * the key of the success that would resolve that failure.
 *
 * For a StatefulSet, the key includes the name of the pod or claim. The pods of other workloads replace each
 * other, so their key has no such name.
 */
function buildCreationKey({ object, message }: PastedEvent): string {
  const kindAndName = creationPattern.exec(message)?.groups?.['kindAndName'] ?? ''
  return buildKey(object, `SuccessfulCreate ${kindAndName}`)
}

function isResolvedByLaterEvent(
  complaint: PastedEvent,
  newestEventsByKey: ReadonlyMap<string, PastedEvent>,
): boolean {
  const { object, reason, message } = complaint
  const resolvingReasons = [
    ...reasonsResolvingAllComplaints,
    ...(resolvingReasonsByComplaint.get(reason) ?? []),
  ]
  for (const resolvingReason of resolvingReasons) {
    const event = newestEventsByKey.get(buildKey(object, resolvingReason))
    if (event && isLaterByAgeOrLine(event, complaint)) return true
  }

  if (reason === 'FailedCreate') {
    const creation = newestEventsByKey.get(buildCreationKey(complaint))
    if (!creation) return false
    // If the failure names no pod or claim, a success at the same moment may be about another pod of the
    // workload.
    const namesPodOrClaim = creationPattern.test(message)
    return namesPodOrClaim ? isLaterByAgeOrLine(creation, complaint) : isLaterByAge(creation, complaint)
  }

  const isContainerStartFailure = reason === 'Failed' || message.includes('Back-off pulling')
  if (!isContainerStartFailure) return false
  const containerStart = newestEventsByKey.get(buildKey(object, 'Started'))
  // A start at the same moment may be that of another container of the pod.
  return containerStart !== undefined && isLaterByAge(containerStart, complaint)
}

/** The clocks of the components that report events differ by up to this much. */
const clockSkewSeconds = 2

/**
 * Checks whether the ages alone show that `event` happened after `other`. The later event has the smaller
 * age.
 */
function isLaterByAge(event: PastedEvent, other: PastedEvent): boolean {
  return event.ageSeconds < other.ageSeconds - clockSkewSeconds
}

/**
 * Checks whether `event` happened after `other`. If the ages are unknown (NaN) or equal, or `event` is
 * younger only within the clock skew, the order of the pasted lines decides.
 */
function isLaterByAgeOrLine(event: PastedEvent, other: PastedEvent): boolean {
  if (isLaterByAge(event, other)) return true
  const isAgeUnknown = Number.isNaN(event.ageSeconds) || Number.isNaN(other.ageSeconds)
  const mayBeLater = isAgeUnknown || event.ageSeconds <= other.ageSeconds
  return mayBeLater && event.lineIndex > other.lineIndex
}

function isResolvedByState(complaint: PastedEvent, state: PresentState): boolean {
  const { kind, name, namespace, kubeContext } = complaint.object
  const object = state
    .findObjectsByName(name)
    .findLast(
      (candidate) =>
        candidate.kind === kind &&
        isEqualOrUnknown(candidate.namespace, namespace) &&
        candidate.kubeContext === kubeContext,
    )
  if (object) return isResolvedByObjectHealth(complaint, object)
  // A pod that is missing from a complete list no longer exists.
  return kind === 'pod' && namespace !== undefined && state.namespacesWithAllPodsListed.has(namespace)
}

function isEqualOrUnknown(first: string | undefined, second: string | undefined): boolean {
  return first === undefined || second === undefined || first === second
}

/** Matches the reasons of failures to sync or to resize, which also happen to an object that is ready. */
const syncOrResizeReasonPattern = /^Sync(?:Error|Warning)|Resize|Expand/

function isResolvedByObjectHealth(complaint: PastedEvent, object: PastedObject): boolean {
  const { kind, isReady, replicas } = object
  if (syncOrResizeReasonPattern.test(complaint.reason)) return false
  if (kind === 'pod') return isResolvedByPodHealth(complaint, object)
  if (kind === 'node') return isReady === true && complaint.reason === 'NodeNotReady'
  return replicas ? replicas.ready >= replicas.desired : isReady === true
}

function isResolvedByPodHealth({ reason }: PastedEvent, pod: PastedObject): boolean {
  const { isReady, node, status = 'Pending', cellsByColumn } = pod
  if (reason === 'FailedScheduling') {
    const isWaiting = status === 'Pending' || status === 'SchedulingGated'
    return node !== undefined || !isWaiting
  }
  // When a node stops responding, `kubectl get pods` still counts the containers on it as ready.
  const isReadinessFromTable = 'READY' in cellsByColumn
  if (reason === 'NodeNotReady' && isReadinessFromTable) return false
  return isReady === true
}
