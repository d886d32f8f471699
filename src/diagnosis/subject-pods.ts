import { keepIfValidWord } from './command-words.ts'
import { syncedNamePattern } from './evidence/clusters.ts'
import type { ObjectOfLine } from './evidence/subject.ts'

// Works out which pod a printed command should name. The "subject" is the object that an error line is about.
// Its name comes from pasted text, so `keepIfValidWord` drops a name that is not safe in a command.

/** Matches the end of `web-0` and `web-5d9c6b7f4d-x2k4q`. Kubernetes leaves vowels out of random names. */
const podSuffixPattern = /-\d{1,5}$|-[b-df-hj-np-tv-z\d]{5}$/

/**
 * Returns the name of the subject if it is a pod that a command can name. Otherwise, returns undefined.
 */
export function findSubjectPodName(subject: ObjectOfLine, releaseName: string): string | undefined {
  const { name = '', kind } = subject
  // A release such as `pr-412` and a volume claim such as `data-team-a-0` only look like pods.
  const isVolumeClaim = kind !== 'pod' && /^data-.*-\d+$/.test(name)
  if (name === releaseName || isVolumeClaim) return undefined
  if (isControlPlaneOrEtcd(subject)) {
    if (isOtherObjectOfRelease(name, releaseName)) return undefined
    // An event can be about a pod that is gone. Only a StatefulSet gives the same name to the new pod.
    if (kind === 'event' && !isStatefulSetPodName(name)) return undefined
  }
  return isLikelyPod(subject) ? keepIfValidWord('name', name) : undefined
}

function isControlPlaneOrEtcd({ role }: ObjectOfLine): boolean {
  return role === 'control-plane' || role === 'etcd'
}

/** Kubernetes cuts generated names to this length. */
const maxNameLength = 63

/**
 * Checks whether a name starts with the release name, but is not the name of a pod. For example, a message
 * about a pod that could not be created names the ReplicaSet `team-a-5d9c6b7f4d`.
 */
function isOtherObjectOfRelease(name: string, releaseName: string): boolean {
  const mayBeCut = name.length >= maxNameLength
  if (mayBeCut || !name.startsWith(releaseName)) return false
  const suffix = name.slice(releaseName.length)
  const isStatefulSetPod = /^(?:-etcd)?-\d{1,5}$/.test(suffix) // `-0` or `-etcd-0`
  const isDeploymentPod = /^-?\w+-\w{5}$/.test(suffix) // `-5d9c6b7f4d-x2k4q`
  return !isStatefulSetPod && !isDeploymentPod
}

/**
 * Checks for an ending such as `-0`. It accepts only four digits, because five could be the random end of a
 * Deployment's pod.
 */
function isStatefulSetPodName(name: string): boolean {
  return /-\d{1,4}$/.test(name)
}

function isLikelyPod({ name = '', kind, role }: ObjectOfLine): boolean {
  if (kind === 'pod') return true
  // The kind `event` says only that the line is a Kubernetes event, and not what the event is about.
  const isKindUnknown = kind === '' || kind === 'event'
  if (!isKindUnknown) return false
  // We do not know how objects outside vCluster are named, so each of them is taken for a pod.
  const isOutsideVcluster = role === 'other'
  if (isOutsideVcluster) return true
  // vCluster syncs a tenant's pod to the host cluster under a name such as `web-x-default-x-team-a`.
  return syncedNamePattern.test(name) || podSuffixPattern.test(name)
}

/** The volume claim of the pod `team-a-1` is called `data-team-a-1`. */
const claimPrefix = 'data-'

/**
 * Returns the name of a pod of the control plane or of etcd:
 * - If the subject is such a pod, it returns the subject.
 * - If the subject is the volume claim of such a pod, it returns that pod.
 * - Otherwise, it returns the first pod, such as `team-a-0`.
 */
export function findControlPlaneOrEtcdPod(subject: ObjectOfLine, releaseName: string): string {
  const { name = '', role } = subject
  const firstPod = role === 'etcd' ? `${releaseName}-etcd-0` : `${releaseName}-0`
  if (!isControlPlaneOrEtcd(subject)) return firstPod
  const isClaimOfRelease = name.startsWith(`${claimPrefix}${releaseName}-`)
  const podOrWorkload = isClaimOfRelease ? name.slice(claimPrefix.length) : name
  const isWorkload = podOrWorkload === releaseName || podOrWorkload === `${releaseName}-etcd`
  if (isWorkload || !podSuffixPattern.test(podOrWorkload)) return firstPod
  return keepIfValidWord('name', podOrWorkload) ?? firstPod
}
