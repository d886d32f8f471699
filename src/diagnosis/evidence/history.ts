import type { SeenEvent } from './events.ts'
import type { PastedObject } from './seen-object.ts'

// Kubernetes keeps events after their problem is over. This file finds such events in pasted output, so that
// a diagnosis does not report them. A "complaint" is an event that says that something waits or is wrong.

/** The current objects that the text shows. */
export interface PresentState {
  readonly findByName: (name: string) => readonly PastedObject[]
  /** The namespaces of which it lists all pods. */
  readonly listedNamespaces: ReadonlySet<string>
}

/** The reasons of events of the type Normal that are complaints. */
const complainingReasons =
  /^(?:BackOff|FailedBinding|WaitFor\w+|ExternalProvisioning|Provisioning|NodeNotReady|NodeNotSchedulable|NodeHas(?:Disk|Insufficient)\w+|NotTriggerScaleUp)$/

const containerSteps = ['Pulling', 'Pulled', 'Created', 'Started']

/** The reasons of the events that end a complaint about the same object. */
const endingReasons = new Map<string, readonly string[]>([
  ['FailedScheduling', containerSteps],
  ['FailedMount', containerSteps],
  ['FailedAttachVolume', ['SuccessfulAttachVolume', ...containerSteps]],
  ['FailedCreatePodSandBox', containerSteps],
  ['NetworkNotReady', containerSteps],
  ['WaitForFirstConsumer', ['ExternalProvisioning', 'Provisioning', 'ProvisioningFailed']],
  ['NodeNotReady', ['NodeReady', 'Started']],
  ['NodeNotSchedulable', ['NodeSchedulable']],
  ['NodeHasDiskPressure', ['NodeHasNoDiskPressure']],
  ['NodeHasInsufficientMemory', ['NodeHasSufficientMemory']],
  ['SyncLoadBalancerFailed', ['EnsuredLoadBalancer']],
])

/** An event with one of these reasons ends all earlier complaints about its object. */
const freshStarts = ['Scheduled', 'ProvisioningSucceeded', 'InstallSucceeded', 'UpgradeSucceeded', 'Deleted']

/** The clocks of the components that report events differ by up to this much. */
const clockSkewSeconds = 2

/**
 * `age` is the number of seconds since an event, so a later event has a smaller one. It is NaN if unknown.
 */
const isClearlyLater = (event: SeenEvent, other: SeenEvent): boolean =>
  event.age < other.age - clockSkewSeconds

/** Ages are rounded, so the order of the lines decides between equal ones. */
const isLater = (event: SeenEvent, other: SeenEvent): boolean =>
  isClearlyLater(event, other) ||
  (event.line > other.line && (event.age <= other.age || Number.isNaN(event.age + other.age)))

const buildEventKey = ({ kubeContext, namespace, kind, name }: SeenEvent['object'], reason: string): string =>
  [kubeContext, namespace, kind, name, reason].join('/')

/**
 * Returns the pod or claim that a StatefulSet creates; empty for the pods of other workloads, which replace
 * each other.
 */
const findCreatedObject = ({ message }: SeenEvent): string =>
  /\b[Cc]reate ((?:Pod|Claim) \S+)/.exec(message)?.[1] ?? ''

/**
 * Returns the key of what an event reports as done. That may concern another object: "deleted pod" counts as
 * the event `Deleted` of that pod.
 */
function buildOutcomeKey(event: SeenEvent): string {
  const { object, reason, message } = event
  if (reason === 'SuccessfulCreate') return buildEventKey(object, `${reason} ${findCreatedObject(event)}`)
  const [, pod] = /\b[Dd]eleted? [Pp]od:? (\S+)/.exec(reason === 'SuccessfulDelete' ? message : '') ?? []
  if (pod !== undefined) return buildEventKey({ ...object, kind: 'pod', name: pod }, 'Deleted')
  const [, replicaSet] = /Scaled down replica set (\S+) (?:from \d+ )?to 0\b/.exec(message) ?? []
  return replicaSet === undefined
    ? buildEventKey(object, reason)
    : buildEventKey({ ...object, kind: 'replicaset', name: replicaSet }, 'Deleted')
}

/** Checks whether a later event shows that a complaint is over. */
function isEndedByLaterEvent(event: SeenEvent, newestByKey: ReadonlyMap<string, SeenEvent>): boolean {
  const { object, reason, message } = event
  const isFollowed = (laterReason: string, isAfter = isLater): boolean => {
    const laterEvent = newestByKey.get(buildEventKey(object, laterReason))
    return laterEvent !== undefined && isAfter(laterEvent, event)
  }
  if ([...freshStarts, ...(endingReasons.get(reason) ?? [])].some((laterReason) => isFollowed(laterReason)))
    return true
  if (reason === 'FailedCreate') {
    const created = findCreatedObject(event)
    return isFollowed(`SuccessfulCreate ${created}`, created === '' ? isClearlyLater : isLater)
  }
  // Another container of the pod may start at the same moment.
  const isBeforeStart = reason === 'Failed' || message.includes('Back-off pulling')
  return isBeforeStart && isFollowed('Started', isClearlyLater)
}

const mayBeSame = (first: string | undefined, second: string | undefined): boolean =>
  first === undefined || second === undefined || first === second

function hasPodRecovered(
  { reason }: SeenEvent,
  { isReady, node, status = 'Pending', cellsByColumn }: PastedObject,
): boolean {
  if (reason === 'FailedScheduling')
    return node !== undefined || !/^(?:Pending|SchedulingGated)$/.test(status)
  // A table still counts the containers on a silent node as ready.
  return isReady === true && !(reason === 'NodeNotReady' && 'READY' in cellsByColumn)
}

/** Checks whether the current state of an object shows that a complaint about it is over. */
function hasObjectRecovered(event: SeenEvent, object: PastedObject): boolean {
  const { kind, isReady, replicas } = object
  // A running object can still fail to sync or to grow.
  if (/^Sync(?:Error|Warning)|Resize|Expand/.test(event.reason)) return false
  if (kind === 'pod') return hasPodRecovered(event, object)
  if (kind === 'node') return isReady === true && event.reason === 'NodeNotReady'
  return replicas ? replicas.ready >= replicas.desired : isReady === true
}

function isOutdatedByState(event: SeenEvent, { findByName, listedNamespaces }: PresentState): boolean {
  const { kind, name, namespace, kubeContext } = event.object
  const object = findByName(name).findLast(
    (candidate) =>
      candidate.kind === kind &&
      mayBeSame(candidate.namespace, namespace) &&
      candidate.kubeContext === kubeContext,
  )
  if (object) return hasObjectRecovered(event, object)
  // A pod that is missing from a complete list no longer exists.
  return kind === 'pod' && namespace !== undefined && listedNamespaces.has(namespace)
}

/** Lists the complaints that are over, as a later event or the current state of their object shows. */
export function findPastEvents(events: readonly SeenEvent[], state: PresentState): readonly SeenEvent[] {
  const newestByKey = new Map<string, SeenEvent>()
  for (const event of events) {
    const key = buildOutcomeKey(event)
    const newestSoFar = newestByKey.get(key)
    if (!newestSoFar || isLater(event, newestSoFar)) newestByKey.set(key, event)
  }
  return events.filter(
    (event) =>
      (event.isWarning || complainingReasons.test(event.reason)) &&
      (isEndedByLaterEvent(event, newestByKey) || isOutdatedByState(event, state)),
  )
}
