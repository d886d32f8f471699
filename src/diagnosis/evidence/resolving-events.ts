import type { PastedEvent } from './events.ts'

// Decides whether a later Kubernetes event shows that a complaint is resolved. A "complaint" is an event that
// says that something waits or is wrong. For example, `Started` resolves an earlier `FailedMount` of the same
// pod.

/** The newest events in the pasted output. */
export interface EventIndex {
  /** A key says what happened to which object, such as `Started` for the pod `web-0`. */
  readonly eventsByKey: ReadonlyMap<string, PastedEvent>
  /** The `SuccessfulCreate` events of workloads. A key says which workload created what. */
  readonly successfulCreationsByKey: ReadonlyMap<string, PastedEvent>
}

export function buildEventIndex(events: readonly PastedEvent[]): EventIndex {
  const successfulCreations = events.filter(({ reason }) => reason === 'SuccessfulCreate')
  const otherEvents = events.filter(({ reason }) => reason !== 'SuccessfulCreate')
  return {
    eventsByKey: indexNewestEvents(otherEvents, buildEventKey),
    successfulCreationsByKey: indexNewestEvents(successfulCreations, buildCreationAttemptKey),
  }
}

/** Returns the newest event for each key. */
function indexNewestEvents(
  events: readonly PastedEvent[],
  buildKey: (event: PastedEvent) => string,
): ReadonlyMap<string, PastedEvent> {
  const newestEventsByKey = new Map<string, PastedEvent>()
  for (const event of events) {
    const key = buildKey(event)
    const newestSoFar = newestEventsByKey.get(key)
    if (!newestSoFar || isProbablyLater(event, newestSoFar)) newestEventsByKey.set(key, event)
  }
  return newestEventsByKey
}

/** The clocks of the components that report events differ by up to this much. */
const clockSkewSeconds = 2

/** Checks whether `event` happened so long after `other` that the clock skew cannot explain the gap. */
function isCertainlyLater(event: PastedEvent, other: PastedEvent): boolean {
  return computeDelaySeconds(event, other) > clockSkewSeconds
}

function isProbablyLater(event: PastedEvent, other: PastedEvent): boolean {
  if (isCertainlyLater(event, other)) return true
  const isEarlier = computeDelaySeconds(event, other) < 0
  if (isEarlier) return false
  // The delay is tiny or unknown, so the order of the pasted lines decides.
  return event.lineIndex > other.lineIndex
}

/**
 * Returns how long after `other` the `event` happened. For example, an event that is 10 seconds old happened
 * 50 seconds after an event that is 60 seconds old. The result is NaN if an age is unknown.
 */
function computeDelaySeconds(event: PastedEvent, other: PastedEvent): number {
  return other.ageSeconds - event.ageSeconds
}

/** Matches `Deleted pod: web-5d9c-x2k4q` and `delete Pod web-0`. */
const podDeletionPattern = /\b[Dd]eleted? [Pp]od:? (?<name>\S+)/
/** Matches `Scaled down replica set web-5d9c from 1 to 0`. */
const scaleToZeroPattern = /Scaled down replica set (?<name>\S+) (?:from \d+ )?to 0\b/

/**
 * Returns the key of an event, which usually consists of its object and its reason. If a workload reports
 * that it has removed a pod or a ReplicaSet, the key has the removed object and the reason `Deleted`.
 */
function buildEventKey({ object, reason, message }: PastedEvent): string {
  if (reason === 'SuccessfulDelete') {
    const podName = podDeletionPattern.exec(message)?.groups?.['name']
    if (podName !== undefined) return joinKey({ ...object, kind: 'pod', name: podName }, 'Deleted')
  }
  const replicaSetName = scaleToZeroPattern.exec(message)?.groups?.['name']
  if (replicaSetName !== undefined)
    return joinKey({ ...object, kind: 'replicaset', name: replicaSetName }, 'Deleted')
  return joinKey(object, reason)
}

/** Matches `create Pod web-0` and `create Claim data-web-0`, as a StatefulSet reports them. */
const creationPattern = /\b[Cc]reate (?<podOrClaim>(?:Pod|Claim) \S+)/

/** Returns a key that says which workload tried to create what, whether or not the attempt succeeded. */
function buildCreationAttemptKey({ object: workload, message }: PastedEvent): string {
  // Only a StatefulSet names the pod or claim in this way. The pods of other workloads replace each other, so
  // all attempts of such a workload share one key.
  const podOrClaim = creationPattern.exec(message)?.groups?.['podOrClaim'] ?? ''
  return joinKey(workload, podOrClaim)
}

function joinKey({ kubeContext, namespace, kind, name }: PastedEvent['object'], detail: string): string {
  return [kubeContext, namespace, kind, name, detail].join('/')
}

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

export function isResolvedByLaterEvent(complaint: PastedEvent, index: EventIndex): boolean {
  const { object, reason, message } = complaint
  const resolvingReasons = [
    ...reasonsResolvingAllComplaints,
    ...(resolvingReasonsByComplaint.get(reason) ?? []),
  ]
  for (const resolvingReason of resolvingReasons) {
    const event = index.eventsByKey.get(joinKey(object, resolvingReason))
    if (event && isProbablyLater(event, complaint)) return true
  }
  if (reason === 'FailedCreate') return hasCreationSucceededLater(complaint, index)
  const isContainerStartFailure = reason === 'Failed' || message.includes('Back-off pulling')
  return isContainerStartFailure && hasContainerStartedLater(complaint, index)
}

function hasCreationSucceededLater(failure: PastedEvent, index: EventIndex): boolean {
  const success = index.successfulCreationsByKey.get(buildCreationAttemptKey(failure))
  if (!success) return false
  const namesPodOrClaim = creationPattern.test(failure.message)
  if (namesPodOrClaim) return isProbablyLater(success, failure)
  // The failure names no pod, so a success at the same moment may be about another pod of the workload.
  return isCertainlyLater(success, failure)
}

function hasContainerStartedLater(failure: PastedEvent, index: EventIndex): boolean {
  const start = index.eventsByKey.get(joinKey(failure.object, 'Started'))
  // A start at the same moment may be that of another container of the pod.
  return start !== undefined && isCertainlyLater(start, failure)
}
