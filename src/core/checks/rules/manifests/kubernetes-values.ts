import { t } from '../../../../i18n/index.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import type { KubernetesProblem } from '../../language/kubernetes.ts'
import { getAtPath, isPathPrefix, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RawFinding, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// The chart copies many values into Kubernetes objects without checking them. This rule reports those that do
// not match the schema of Kubernetes.

const policySwitchPaths: readonly Path[] = [policyEnabledPaths.resourceQuota, policyEnabledPaths.limitRange]

/** The control plane decodes these values itself, and drops unknown keys. */
const autoUpgradePath = ['privateNodes', 'autoUpgrade']

/** Matches integers of up to 15 digits, which JavaScript represents exactly. */
const exactIntegerPattern = /^\d{1,15}$/

export const kubernetesValuesRule: Rule = {
  id: 'kubernetes-rejects',
  traits: { isSchemaViolation: true, startsWithField: true },
  severity: 'error',
  title: 'Kubernetes rejects this value',
  why: 'The chart copies these values to Kubernetes objects without checking them, so the installation fails only when they are created.',
  docs: ['https://kubernetes.io/docs/reference/kubernetes-api/'],
  check(context) {
    // The function is missing if the schemas of Kubernetes are not loaded.
    const rejections = context.findKubernetesRejections?.(context.catalog, context.overrides) ?? []
    return rejections
      .filter(({ path }) => isSettingRendered(context.values, path))
      .map((rejection) => reportRejection(context.overrides, rejection))
  },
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

/** The chart renders a setting unless a section that contains it is disabled. */
function isSettingRendered(values: JsonObject, path: Path): boolean {
  if (isInUnrenderedPolicy(values, path)) return false
  // The distribution k8s runs even if it is not enabled.
  if (path.includes('distro')) return true
  for (let depth = 0; depth < path.length; depth += 1) {
    const sectionPath = path.slice(0, depth)
    const isSectionDisabled = read.switchAsString(values, [...sectionPath, 'enabled']) === 'false'
    if (isSectionDisabled) return false
  }
  return true
}

function isInUnrenderedPolicy(values: JsonObject, path: Path): boolean {
  return policySwitchPaths.some((switchPath) => {
    const policyPath = switchPath.slice(0, -1)
    return isPathPrefix(policyPath, path) && !isPolicyRendered({ values }, switchPath)
  })
}

function reportRejection(overrides: JsonObject, rejection: KubernetesProblem): RawFinding {
  const { kind, path, message } = rejection
  const suggestedFix = suggestFix(overrides, rejection)
  // Helm 3 installs an object with an unknown field.
  const stops = kind === 'unknown-field' ? 'nothing' : 'its-pod'
  const finding: RawFinding = { paths: [path], message, stops, ...(suggestedFix && { fix: suggestedFix }) }
  const isKeyIgnored = kind === 'unknown-field' && isPathPrefix(autoUpgradePath, path)
  return isKeyIgnored ? { ...finding, severity: 'warning', title: t`vCluster ignores this key` } : finding
}

/** Builds a fix for a value of the wrong type, a misspelt value of an enumeration, or a misspelt key. */
function suggestFix(overrides: JsonObject, rejection: KubernetesProblem): Fix | null {
  const { kind, path, suggestion: validSpelling } = rejection
  const value = getAtPath(overrides, path)
  if (value === undefined) return null
  if (kind === 'wrong-type') {
    const convertedValue = convertToExpectedType(value, rejection.expectedValueKind)
    if (convertedValue === undefined) return null
    return fix.safe(t`Use ${JSON.stringify(convertedValue)}`, editValue.set(path, convertedValue))
  }
  if (validSpelling === null) return null
  if (kind === 'invalid-enum-value')
    return fix.safe(t`Use ${validSpelling}`, editValue.set(path, validSpelling))
  if (kind !== 'unknown-field') return null

  const renamedPath = [...path.slice(0, -1), validSpelling]
  const isValidKeyTaken = getAtPath(overrides, renamedPath) !== undefined
  if (isValidKeyTaken) return null
  return fix.safe(t`Rename to ${validSpelling}`, editValue.unset(path), editValue.set(renamedPath, value))
}

/**
 * Converts a value whose type is wrong only because of its quotes, such as `"1000"` for an integer. Returns
 * undefined for any other value.
 */
function convertToExpectedType(
  value: Json,
  expectedType: KubernetesProblem['expectedValueKind'],
): Json | undefined {
  if (typeof value === 'number' || typeof value === 'boolean') {
    return expectedType === 'string' ? String(value) : undefined
  }
  if (typeof value !== 'string') return undefined
  if (expectedType === 'integer' && exactIntegerPattern.test(value)) return Number(value)
  if (expectedType === 'boolean' && value === 'true') return true
  if (expectedType === 'boolean' && value === 'false') return false
  return undefined
}
