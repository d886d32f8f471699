import { keepIfValidWord } from './command-words.ts'
import { syncedNamePattern } from '../evidence/clusters.ts'
import type { SubjectOfLine } from '../evidence/subject.ts'

// Works out which pod a printed command should name.
//
// The "subject" (`SubjectOfLine`) is the object that an error line is about. Its `role` says what the object
// is to the virtual cluster, such as `control-plane`, `etcd` or `workload`. Its name comes from pasted text,
// so `keepIfValidWord` drops a name that is not safe in a command.
//
// In the examples, the release is called `team-a`. Its objects have names like these:
// - `team-a-0` and `team-a-etcd-0` are pods of a StatefulSet. They end with a number.
// - `team-a-5d9c6b7f4d-x2k4q` is a pod of a Deployment. It ends with a hash and five random characters.
// - `data-team-a-0` is the volume claim of the pod `team-a-0`.

function isControlPlaneOrEtcd({ role }: SubjectOfLine): boolean {
  return role === 'control-plane' || role === 'etcd'
}

const endsWithNumber = (name: string): boolean => /-\d{1,5}$/.test(name)
/** The five random characters that Kubernetes generates never include a vowel. */
const endsWithRandomCharacters = (name: string): boolean => /-[b-df-hj-np-tv-z\d]{5}$/.test(name)
const endsLikePod = (name: string): boolean => endsWithNumber(name) || endsWithRandomCharacters(name)

/** Matches the name of a volume claim of any release, such as `data-team-a-0`. */
const claimNamePattern = /^data-.*-\d+$/

/** Returns the name of the subject if it is a pod that a command can name. Otherwise, returns undefined. */
export function findSubjectPodName(subject: SubjectOfLine, releaseName: string): string | undefined {
  const { name = '', kind } = subject
  // A release such as `pr-412` and a volume claim such as `data-team-a-0` only look like pods.
  const isVolumeClaim = kind !== 'pod' && claimNamePattern.test(name)
  if (name === releaseName || isVolumeClaim) return undefined
  if (isControlPlaneOrEtcd(subject)) {
    // The role also covers other objects of the release, such as the ReplicaSet `team-a-5d9c6b7f4d`.
    if (!mayBePodName(name, releaseName)) return undefined
    // An event can be about a pod that is gone. Only in a StatefulSet does its replacement get the same name.
    // A number of five digits proves no StatefulSet, because it could be five random characters.
    const isSurelyInStatefulSet = endsWithNumber(name) && !endsWithRandomCharacters(name)
    if (kind === 'event' && !isSurelyInStatefulSet) return undefined
  }
  return isLikelyPod(subject) ? keepIfValidWord('name', name) : undefined
}

/** Kubernetes cuts generated names to this length. */
const maxNameLength = 63

/** Judges a name by what follows the release name. A name that we cannot judge in that way passes. */
function mayBePodName(name: string, releaseName: string): boolean {
  const canBeJudged = name.length < maxNameLength && name.startsWith(releaseName)
  if (!canBeJudged) return true

  const suffix = name.slice(releaseName.length)
  // `team-a-0` or `team-a-etcd-0`
  const isStatefulSetPod = /^(?:-etcd)?-\d{1,5}$/.test(suffix)
  // `team-a-5d9c6b7f4d-x2k4q`
  const isDeploymentPod = /^-\w+-\w{5}$/.test(suffix)
  // `team-api-x2k4q` is a pod too, although it starts with the release name only by chance.
  const isPodWithLongerName = /^\w+-\w{5}$/.test(suffix)
  return isStatefulSetPod || isDeploymentPod || isPodWithLongerName
}

/** Judges by the kind of the subject, or by its name if the line does not state the kind. */
function isLikelyPod({ name = '', kind, role }: SubjectOfLine): boolean {
  if (kind === 'pod') return true
  // The kind `event` says only that the line is a Kubernetes event, and not what the event is about.
  const isKindUnknown = kind === '' || kind === 'event'
  if (!isKindUnknown) return false
  // We assume a pod unless the name speaks against that. Outside vCluster, a pod can have any name.
  const isOutsideVcluster = role === 'other'
  if (isOutsideVcluster) return true
  // vCluster syncs a tenant's pod to the host cluster under a name such as `web-x-default-x-team-a`.
  return syncedNamePattern.test(name) || endsLikePod(name)
}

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
  if (isStatefulSet || !endsLikePod(podName)) return firstPod
  return keepIfValidWord('name', podName) ?? firstPod
}
