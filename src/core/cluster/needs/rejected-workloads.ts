import { t } from '../../../i18n/index.ts'
import type { Platform } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { type HostPod, listHostPods } from '../topology/pods/host-pods.ts'
import { isInReleaseNamespace } from '../topology/resources/quota-usage.ts'
import { findPodSecurityFaults } from './pod-security.ts'

// Finds the pods of vCluster that a Pod Security level rejects, for rules and plans alike.

const partFacts = {
  'control-plane': { name: () => t`control-plane pods`, stops: 'api' },
  etcd: { name: () => t`etcd members`, stops: 'api' },
  coredns: { name: () => t`CoreDNS pods`, stops: 'dns' },
  backup: { name: () => t`pods of the backup job`, stops: 'nothing' },
} as const

export interface RejectedWorkload {
  readonly pod: HostPod
  readonly stops: 'api' | 'dns' | 'nothing'
  /** What messages call its pods, such as `control-plane pods`. */
  readonly podsDisplayName: string
  /** The fields of the pod that violate the level. */
  readonly faults: readonly string[]
}

interface ReleaseOnHost {
  readonly objects: readonly JsonObject[]
  readonly values: JsonObject
  readonly namespace: string
  readonly platform: Platform | null | undefined
}

export function findRejectedWorkloads(
  level: string,
  { objects, values, namespace, platform }: ReleaseOnHost,
): readonly RejectedWorkload[] {
  if (objects.length === 0) return []
  const pods = listHostPods(objects, values).filter(
    ({ workload, isEstimated, part }) =>
      !isEstimated &&
      (part !== 'coredns' || workload.replicas > 0) &&
      isInReleaseNamespace(workload.object, namespace),
  )
  return Object.entries(partFacts).flatMap(([part, { name, stops }]) =>
    pods
      .filter((pod) => pod.part === part)
      .flatMap((pod) => {
        const faults = findPodSecurityFaults(level, pod.workload.podSpec, platform === 'openshift')
        return faults.length > 0 ? [{ pod, podsDisplayName: name(), stops, faults }] : []
      }),
  )
}

export const describeLevelRejection = (
  namespace: string,
  level: string,
  { podsDisplayName, faults }: RejectedWorkload,
): string =>
  t`${namespace} enforces the Pod Security level ${level}, which rejects the ${podsDisplayName} (${faults.join(', ')}).`
