import { t } from '../../../../i18n/index.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources.ts'
import type { Json, Path } from '../../../text/json.ts'
import type { KubernetesProblem } from '../../language/kubernetes.ts'
import { getAtPath, isPathPrefix, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// The chart copies many values into Kubernetes objects without checking them. This rule reports those that do
// not match the schema of Kubernetes.

const policySwitchPaths: readonly Path[] = [policyEnabledPaths.resourceQuota, policyEnabledPaths.limitRange]

/** Checks whether the chart uses a setting, which it does unless a section that contains it is disabled. */
function isUsed({ values }: RuleContext, path: Path): boolean {
  const isInUnusedPolicy = policySwitchPaths.some(
    (switchPath) => isPathPrefix(switchPath.slice(0, -1), path) && !isPolicyRendered({ values }, switchPath),
  )
  if (isInUnusedPolicy) return false
  // The distribution k8s runs even if it is not enabled.
  if (path.includes('distro')) return true
  const enclosingSections = path.map((_, length) => path.slice(0, length))
  return enclosingSections.every(
    (section) => read.switchAsString(values, [...section, 'enabled']) !== 'false',
  )
}

/**
 * Converts a value whose type is wrong only because of its quotes, such as `"1000"` for an integer. Returns
 * undefined for any other value.
 */
function convertToExpectedType(
  value: Json | undefined,
  expectedType: KubernetesProblem['expectedForm'],
): Json | undefined {
  if (expectedType === 'string' && (typeof value === 'number' || typeof value === 'boolean'))
    return String(value)
  if (typeof value !== 'string') return undefined
  // JavaScript represents integers of up to 15 digits exactly.
  if (expectedType === 'integer' && /^\d{1,15}$/.test(value)) return Number(value)
  return expectedType === 'boolean' && /^(?:true|false)$/.test(value) ? value === 'true' : undefined
}

/**
 * Builds a fix for a wrong type, or for a misspelt value (`wrong-word`) or key. `suggestion` is the nearest
 * valid spelling.
 */
function suggestFix({ overrides }: RuleContext, problem: KubernetesProblem): Fix | null {
  const { kind, path, suggestion, expectedForm } = problem
  const value = getAtPath(overrides, path)
  const convertedValue = kind === 'wrong-type' ? convertToExpectedType(value, expectedForm) : undefined
  if (convertedValue !== undefined)
    return fix.safe(t`Use ${JSON.stringify(convertedValue)}`, editValue.set(path, convertedValue))
  if (suggestion === null || value === undefined) return null
  if (kind === 'wrong-word') return fix.safe(t`Use ${suggestion}`, editValue.set(path, suggestion))
  const renamedPath = [...path.slice(0, -1), suggestion]
  return kind === 'unknown-field' && getAtPath(overrides, renamedPath) === undefined
    ? fix.safe(t`Rename to ${suggestion}`, editValue.unset(path), editValue.set(renamedPath, value))
    : null
}

export const kubernetesValuesRule: Rule = {
  id: 'kubernetes-rejects',
  severity: 'error',
  title: 'Kubernetes rejects this value',
  why: 'The chart copies these values to Kubernetes objects without checking them, so the installation fails only when they are created.',
  docs: ['https://kubernetes.io/docs/reference/kubernetes-api/'],
  check: (context) =>
    (context.findKubernetesRejections?.(context.catalog, context.overrides) ?? [])
      .filter(({ path }) => isUsed(context, path))
      .map((problem) => {
        const suggestedFix = suggestFix(context, problem)
        // The control plane decodes these values itself, and drops unknown keys.
        const isIgnored =
          problem.kind === 'unknown-field' && isPathPrefix(['privateNodes', 'autoUpgrade'], problem.path)
        return {
          paths: [problem.path],
          message: problem.message,
          ...(suggestedFix && { fix: suggestedFix }),
          ...(isIgnored && { severity: 'warning' as const, title: t`vCluster ignores this key` }),
        }
      }),
  examples: {
    bad: [
      ruleExample.k8s({ env: [{ name: 'DEBUG', value: true }] }),
      ruleExample.statefulSet({ imagePullPolicy: 'always' }),
      ruleExample.statefulSet({ persistence: { addVolumes: [{ name: 'cache', emptydir: {} }] } }),
      ruleExample.statefulSet({ security: { podSecurityContext: { fsGroup: '1000' } } }),
      ruleExample.controlPlane({ service: { spec: { type: 'Loadbalancer' } } }),
    ],
    good: [
      {},
      ruleExample.statefulSet({ imagePullPolicy: 'Always' }),
      ruleExample.controlPlane({ ingress: { enabled: false, pathType: 'prefix' } }),
      // The chart creates no quota here.
      ruleExample.policies({ resourceQuota: { quota: { 'limits.cpu': 'two' } } }),
    ],
  },
}
