import { combineAlternatives } from '../regexp-parts.ts'
import type { LogSource, VclusterRole } from './symptom.ts'

// Conditions that several tables of symptoms (known error messages) share: whose object a message is about,
// which program wrote it, and whether it mentions a synced pod.

/**
 * Makes a cause apply to every object. By default, a cause applies only to the objects of a virtual cluster,
 * and not to those with the role `other`.
 */
export const vclusterAndOtherRoles: readonly VclusterRole[] = [
  'control-plane',
  'etcd',
  'coredns',
  'workload',
  'other',
]

/**
 * The programs that send objects to a cluster and print its answer, unlike the components of the cluster
 * itself. `unknown` covers lines that do not show which program wrote them.
 */
export const installerAndClientSources: readonly LogSource[] = [
  'kubectl',
  'cli',
  'argo-cd',
  'flux',
  'helm',
  'controller',
  'unknown',
]

/**
 * Matches the mention of a synced pod. vCluster gives its copies of a tenant's pods names such as
 * `web-x-shop-x-dev`.
 */
export const syncedPodMentionPattern = combineAlternatives(
  [
    /(?:pods?[ /]"?|^Name: +)\S*-x-/, // `pods "web-x-shop-x-dev"`, or the top of `kubectl describe`
    /^ *\S*-x-\S* +0\//, // a row of `kubectl get pods`: `web-x-shop-x-dev  0/1`
  ],
  'm',
)
