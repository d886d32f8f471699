import { combineAlternatives } from '../regexp-parts.ts'
import type { Json } from '../../core/text/json.ts'
import type { LogSource, SettingCondition, VclusterRole } from './symptom.ts'

// Conditions that several tables of symptoms (known error messages) share: whose object a message is about,
// which program wrote it, whether it mentions a synced pod, and what the user's Helm values contain.

/** Stands for any software that does not belong to a virtual cluster. */
export const componentOutsideVcluster: VclusterRole = 'other'

/**
 * Makes a cause apply to every object. By default, a cause applies only to the objects of a virtual cluster.
 */
export const componentsInAndOutsideVcluster: readonly VclusterRole[] = [
  'control-plane',
  'etcd',
  'coredns',
  'workload',
  componentOutsideVcluster,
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

/** The setting has a value that is not empty, 0 or false. */
export function settingIsSet(path: string): SettingCondition {
  return { path, operator: 'set' }
}

/** The setting is missing or empty. 0 and false do not count as empty. */
export function settingIsEmpty(path: string): SettingCondition {
  return { path, operator: 'unset' }
}

export function settingEquals(path: string, value: Json): SettingCondition {
  return { path, operator: 'is', expectedValue: value }
}

export function settingDiffersFrom(path: string, value: Json): SettingCondition {
  return { path, operator: 'not', expectedValue: value }
}

export function settingExceeds(path: string, limit: number): SettingCondition {
  return { path, operator: 'gt', expectedValue: limit }
}

export function settingContains(path: string, text: string): SettingCondition {
  return { path, operator: 'contains', expectedValue: text }
}
