import { keepIfValidWord } from './command-words.ts'
import { syncedNamePattern } from './evidence/clusters.ts'
import type { ObjectOfLine } from './evidence/subject.ts'

// Works out which pod a printed command should name. The "subject" is the object that an error line is about.
// Its `kind` is empty if unknown, and `event` if the line is a Kubernetes event. Its `role` is `other` if it
// does not belong to vCluster.

/** Matches the end of `web-0` and `web-5d9c6b7f4d-x2k4q`. Kubernetes leaves vowels out of random names. */
const anyPodSuffixPattern = /-\d{1,5}$|-[b-df-hj-np-tv-z\d]{5}$/
/** Matches what follows the release name in its pods: `-0`, `-etcd-0` or `-5d9c6b7f4d-x2k4q`. */
const podNameAfterReleasePattern = /^(?:-etcd)?-\d{1,5}$|^-?\w+-\w{5}$/
/** Matches the `-0` of a StatefulSet's pod. Five digits could be the random end of a Deployment's pod. */
const statefulSetPodSuffixPattern = /-\d{1,4}$/
/** Matches the name of a volume claim, such as `data-team-a-0`. */
const claimNamePattern = /^data-.*-\d+$/
const claimPrefix = 'data-'
/** Kubernetes cuts generated names to this length. */
const maxNameLength = 63

/**
 * Returns the name of the subject if it is a pod. The name alone does not tell: a virtual cluster ("pr-412")
 * or a volume claim can look like a pod.
 */
export function findSubjectPodName(subject: ObjectOfLine, releaseName: string): string | undefined {
  const { name = '', kind } = subject
  const looksLikeVolumeClaim = kind !== 'pod' && claimNamePattern.test(name)
  if (name === releaseName || looksLikeVolumeClaim) return undefined
  if (isControlPlaneOrEtcd(subject)) {
    if (isOtherObjectOfRelease(name, releaseName)) return undefined
    // Events outlive the pods of a Deployment, whereas a StatefulSet reuses its names.
    const mayBeGone = kind === 'event' && !statefulSetPodSuffixPattern.test(name)
    if (mayBeGone) return undefined
  }
  return isLikelyPod(subject) ? keepIfValidWord('name', name) : undefined
}

/**
 * Checks for a name that starts with the release name, but does not end like one of its pods. For example, a
 * message about a pod that could not be created has the name of its ReplicaSet.
 */
function isOtherObjectOfRelease(name: string, releaseName: string): boolean {
  const mayBeCut = name.length >= maxNameLength
  if (mayBeCut || !name.startsWith(releaseName)) return false
  return !podNameAfterReleasePattern.test(name.slice(releaseName.length))
}

function isLikelyPod({ name = '', kind, role }: ObjectOfLine): boolean {
  if (kind === 'pod') return true
  const isKindUnknown = kind === '' || kind === 'event'
  if (!isKindUnknown) return false
  // Without a kind, vCluster's own objects are recognized as pods by their names. We know no naming scheme
  // for other objects, so they are taken for pods.
  const isOutsideVcluster = role === 'other'
  return isOutsideVcluster || syncedNamePattern.test(name) || anyPodSuffixPattern.test(name)
}

/**
 * Returns the name of a pod of the control plane or of etcd: the subject itself, or the pod to which the
 * subject belongs if it is a volume claim. If the subject leads to no such pod, the result is the first pod,
 * such as `team-a-0`.
 */
export function findControlPlaneOrEtcdPod(subject: ObjectOfLine, releaseName: string): string {
  const { name = '', role } = subject
  const firstPod = role === 'etcd' ? `${releaseName}-etcd-0` : `${releaseName}-0`
  if (!isControlPlaneOrEtcd(subject)) return firstPod
  const isClaimOfRelease = name.startsWith(`${claimPrefix}${releaseName}-`)
  const podOrWorkload = isClaimOfRelease ? name.slice(claimPrefix.length) : name
  const isWorkload = podOrWorkload === releaseName || podOrWorkload === `${releaseName}-etcd`
  if (isWorkload || !anyPodSuffixPattern.test(podOrWorkload)) return firstPod
  return keepIfValidWord('name', podOrWorkload) ?? firstPod
}

function isControlPlaneOrEtcd({ role }: ObjectOfLine): boolean {
  return role === 'control-plane' || role === 'etcd'
}
