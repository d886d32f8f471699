import { toGoString, isTruthyInGo, coerceToInt } from '../../../text/go/print.ts'
import { HelmError } from '../../../text/go/helm-error.ts'
import { type Json, isObject } from '../../../text/json.ts'
import type { TemplateCondition } from '../context.ts'

// Conditions on the values, with the meaning that they have in Go templates. The ported templates of the
// chart use them to decide what to render. Each `when…` function creates a condition.

/** The condition that always holds. */
export const alwaysTrue: TemplateCondition = () => true

/**
 * Creates a condition that holds if the value at a dotted path is true by Go's rules, which means that it is
 * not empty.
 */
export const whenTruthy =
  (path: string): TemplateCondition =>
  (context) =>
    isTruthyInGo(context.getValue(path))

/**
 * Creates a condition for a switch that can be `auto`. It holds for the boolean `true` and the text `true`,
 * but not for `auto` or `True`.
 */
export const whenExactlyTrue =
  (path: string): TemplateCondition =>
  (context) =>
    toGoString(context.getValue(path)) === 'true'

/** Combines conditions like Go's `or`: stops at the first true condition, so later paths need not exist. */
export const whenAny =
  (...conditions: readonly TemplateCondition[]): TemplateCondition =>
  (context) =>
    conditions.some((condition) => condition(context))

/** Combines conditions like Go's `and`: stops at the first false condition. */
export const whenAll =
  (...conditions: readonly TemplateCondition[]): TemplateCondition =>
  (context) =>
    conditions.every((condition) => condition(context))

/**
 * Creates a condition that holds if Kube-OVN, or the feature of it at `keys`, is enabled. The chart has no
 * default for these settings.
 */
export const whenKubeOvnFeatureEnabled =
  (...keys: readonly string[]): TemplateCondition =>
  (context) => {
    const controllerManager = context.getValue('controlPlane.advanced.cloudControllerManager')
    // `digWithFallback` throws unless it gets a map, so missing settings count as an empty map.
    const managerSettings = isTruthyInGo(controllerManager) ? controllerManager : {}
    return isTruthyInGo(digWithFallback(managerSettings, ['kubeOvn', ...keys, 'enabled'], false))
  }

/** Whether a scheduler runs in the virtual cluster, which then needs to know the host's storage. */
export const runsVirtualScheduler = whenAny(
  whenTruthy('controlPlane.distro.k8s.scheduler.enabled'),
  whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
  whenTruthy('sync.toHost.pods.hybridScheduling.enabled'),
)

/** Whether there are several control-plane replicas, which need a Lease for leader election. */
export const hasSeveralReplicas: TemplateCondition = (context) =>
  coerceToInt(context.getValue('controlPlane.statefulSet.highAvailability.replicas')) > 1

/**
 * Ports sprig's `dig`: walks down maps and returns the fallback if a key is missing. An existing null is
 * returned.
 * @throws HelmError if a parent of the last key is not a map
 */
export function digWithFallback(node: Json | undefined, keys: readonly string[], fallback: Json): Json {
  for (const key of keys) {
    if (!isObject(node)) throw new HelmError('render', `dig: the parent of ${key} is not a map`)
    if (!Object.hasOwn(node, key)) return fallback
    node = node[key]
  }
  return node ?? null
}
