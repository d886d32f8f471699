import { type PastedEvent, probeKillPattern, recoverySeconds } from './events.ts'
import { buildEventIndex, isResolvedByLaterEvent } from './resolving-events.ts'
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

/** Lists the complaints that are resolved, as a later event or the current state of their object shows. */
export function findOutdatedEvents(
  events: readonly PastedEvent[],
  state: PresentState,
): readonly PastedEvent[] {
  const eventIndex = buildEventIndex(events)
  return events
    .filter(
      ({ isWarning, reason, message }) =>
        isWarning || complaintReasonPattern.test(reason) || probeKillPattern.test(message),
    )
    .filter(
      (complaint) => isResolvedByLaterEvent(complaint, eventIndex) || isResolvedByState(complaint, state),
    )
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

function isResolvedByPodHealth({ reason, ageSeconds }: PastedEvent, pod: PastedObject): boolean {
  const { isReady, node, status = 'Pending', cellsByColumn } = pod
  if (reason === 'FailedScheduling') {
    const isWaiting = status === 'Pending' || status === 'SchedulingGated'
    return node !== undefined || !isWaiting
  }
  // A container that a probe keeps killing is ready in between.
  if (reason === 'Killing' && ageSeconds < recoverySeconds) return false
  // When a node stops responding, `kubectl get pods` still counts the containers on it as ready.
  const isReadinessFromTable = 'READY' in cellsByColumn
  if (reason === 'NodeNotReady' && isReadinessFromTable) return false
  return isReady === true
}
