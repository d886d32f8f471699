import { keepIfValidWord } from './command-words.ts'
import { syncedNamePattern } from './evidence/clusters.ts'
import type { SubjectOfLine } from './evidence/subject.ts'

// Works out which pod a printed command should name.
//
// The "subject" (`SubjectOfLine`) is the object that an error line is about. Its `role` says what the object
// is to the virtual cluster, such as `control-plane`, `etcd` or `workload`. Its name comes from pasted text,
// so `keepIfValidWord` drops a name that is not safe in a command.
//
// In the examples, the release is called `team-a`. A pod of a StatefulSet ends with a number (`team-a-0`). A
// pod of a Deployment ends with a hash and five random characters (`team-a-5d9c6b7f4d-x2k4q`).

function isControlPlaneOrEtcd({ role }: SubjectOfLine): boolean {
  return role === 'control-plane' || role === 'etcd'
}

/** Matches the end of any pod's name: a number, or five random characters, which never include a vowel. */
const podNameEndPattern = /-\d{1,5}$|-[b-df-hj-np-tv-z\d]{5}$/

/** Matches the name of a StatefulSet's volume claim, such as `data-team-a-0`. */
const claimNamePattern = /^data-.*-\d+$/

/** Returns the name of the subject if it is a pod that a command can name. Otherwise, returns undefined. */
export function findSubjectPodName(subject: SubjectOfLine, releaseName: string): string | undefined {
  const { name = '', kind } = subject
  // A release such as `pr-412` and a volume claim such as `data-team-a-0` only look like pods.
  const isVolumeClaim = kind !== 'pod' && claimNamePattern.test(name)
  if (name === releaseName || isVolumeClaim) return undefined
  if (isControlPlaneOrEtcd(subject)) {
    // The role also covers other objects of the release, such as the ReplicaSet `team-a-5d9c6b7f4d`.
    if (!fitsPodNamingOfRelease(name, releaseName)) return undefined
    // An event can be about a pod that is gone, so we need a name that the replacement pod has too.
    if (kind === 'event' && !isNameCertainlyReused(name)) return undefined
  }
  return isLikelyPod(subject) ? keepIfValidWord('name', name) : undefined
}

/** Kubernetes cuts generated names to this length. */
const maxNameLength = 63

/** Matches the `-0` of `team-a-0`, or the `-etcd-0` of `team-a-etcd-0`. */
const statefulSetSuffixPattern = /^(?:-etcd)?-\d{1,5}$/
/**
 * Matches the `-5d9c6b7f4d-x2k4q` of `team-a-5d9c6b7f4d-x2k4q`. The first hyphen is optional, for a pod whose
 * name only happens to start like the release, such as `team-api-x2k4q`.
 */
const deploymentSuffixPattern = /^-?\w+-\w{5}$/

/** Checks whether the release name is followed by the suffix of a pod. A name that we cannot judge passes. */
function fitsPodNamingOfRelease(name: string, releaseName: string): boolean {
  const canBeJudged = name.length < maxNameLength && name.startsWith(releaseName)
  if (!canBeJudged) return true
  const suffix = name.slice(releaseName.length)
  return statefulSetSuffixPattern.test(suffix) || deploymentSuffixPattern.test(suffix)
}

/**
 * Matches a final number of up to four digits. Five digits could be the random characters of a Deployment's
 * pod.
 */
const certainPodNumberPattern = /-\d{1,4}$/

/** Checks whether the replacement of a pod will have the same name, which is so in a StatefulSet. */
function isNameCertainlyReused(podName: string): boolean {
  return certainPodNumberPattern.test(podName)
}

/** Judges by the kind of the subject, or by its name if the line does not state the kind. */
function isLikelyPod({ name = '', kind, role }: SubjectOfLine): boolean {
  if (kind === 'pod') return true
  // The kind `event` says only that the line is a Kubernetes event, and not what the event is about.
  const isKindUnknown = kind === '' || kind === 'event'
  if (!isKindUnknown) return false
  // We do not know how objects outside vCluster are named, so each of them is taken for a pod.
  const isOutsideVcluster = role === 'other'
  if (isOutsideVcluster) return true
  // vCluster syncs a tenant's pod to the host cluster under a name such as `web-x-default-x-team-a`.
  return syncedNamePattern.test(name) || podNameEndPattern.test(name)
}

/** The volume claim of the pod `team-a-1` is called `data-team-a-1`. */
const claimPrefix = 'data-'

/**
 * Returns the name of a pod of the control plane or of etcd:
 * - If the subject is such a pod, it returns the subject.
 * - If the subject is the volume claim of such a pod, it returns that pod.
 * - Otherwise, it returns the first pod, such as `team-a-0`.
 */
export function findControlPlaneOrEtcdPod(subject: SubjectOfLine, releaseName: string): string {
  const { name = '', role } = subject
  const firstPod = role === 'etcd' ? `${releaseName}-etcd-0` : `${releaseName}-0`
  if (!isControlPlaneOrEtcd(subject)) return firstPod
  const isClaimOfRelease = name.startsWith(`${claimPrefix}${releaseName}-`)
  const podName = isClaimOfRelease ? name.slice(claimPrefix.length) : name
  // The StatefulSets themselves are no pods, even if the release is called `pr-412`.
  const isStatefulSet = podName === releaseName || podName === `${releaseName}-etcd`
  if (isStatefulSet || !podNameEndPattern.test(podName)) return firstPod
  return keepIfValidWord('name', podName) ?? firstPod
}
