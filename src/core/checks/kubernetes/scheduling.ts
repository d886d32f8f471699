import type * as Core from 'kubernetes-types/core/v1'
import type { LabelSelector } from 'kubernetes-types/meta/v1'
import { t } from '../../../i18n/index.ts'
import { type ChecksByKubernetesType, findFirstFormatFault, validateLabels } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import {
  type ValidationContext,
  checkLabelKeyFormat,
  checkLabelValueFormat,
  checkDnsSubdomain,
} from './formats.ts'
import { explainNotAllowedWith, explainOnlyAllowedWith } from './reasons.ts'

// Repeats the Kubernetes API server's validation of selectors, affinity terms, spread constraints and
// tolerations.

/** An item of `matchExpressions` or `matchFields`, in a label selector or a node selector. */
type SelectorRequirement = ApiServerDecoded<Core.NodeSelectorRequirement>

/** The fields with which an affinity term or a spread constraint selects pods. */
type PodSelection = Pick<
  ApiServerDecoded<Core.PodAffinityTerm>,
  'labelSelector' | 'matchLabelKeys' | 'mismatchLabelKeys'
>

/**
 * From Kubernetes 1.34 on, a spread constraint may have a key both in `matchLabelKeys` and in its selector.
 */
const firstKubeMinorWithSharedSpreadKeys = 34

export const schedulingChecksByType: ChecksByKubernetesType = {
  LabelSelector({ matchLabels }: ApiServerDecoded<LabelSelector>, reporter) {
    validateLabels(matchLabels, reporter.forField('matchLabels'))
  },
  LabelSelectorRequirement(requirement: SelectorRequirement, reporter) {
    validateValueCount(requirement, reporter)
    validateValueFormats(requirement, reporter)
  },
  NodeSelectorRequirement(requirement: SelectorRequirement, reporter, context) {
    validateValueCount(requirement, reporter)
    if (!context.allowsFreeTextAffinityValues) validateValueFormats(requirement, reporter)
  },
  NodeSelectorTerm: validateMatchFields,
  PodAffinityTerm(term: PodSelection, reporter, context) {
    validateLabelKeyLists(term, reporter)
    validateKeysSharedWithSelector(term, { maxUsesInSelector: 1 }, reporter, context)
  },
  TopologySpreadConstraint: validateSpreadConstraint,
  Toleration: validateToleration,
}

function validateValueCount(
  { operator = '', values = [] }: SelectorRequirement,
  reporter: FaultReporter,
): void {
  const needsValues = operator === 'In' || operator === 'NotIn'
  // This holds for Exists and DoesNotExist, and also for misspellings of them.
  const forbidsValues = operator.includes('Exist')
  const needsOneValue = operator === 'Gt' || operator === 'Lt'
  if (needsValues && values.length === 0) reporter.reject(t`the operator ${operator} needs values`, 'values')
  if (forbidsValues && values.length > 0)
    reporter.reject(explainNotAllowedWith(`operator: ${operator}`), 'values')
  if (needsOneValue && values.length !== 1)
    reporter.reject(t`the operator ${operator} needs one value`, 'values')
}

function validateValueFormats({ values = [] }: SelectorRequirement, reporter: FaultReporter): void {
  reporter.rejectIfInvalid(findFirstFormatFault(values, checkLabelValueFormat), 'values')
}

function validateMatchFields(
  { matchFields = [] }: ApiServerDecoded<Core.NodeSelectorTerm>,
  reporter: FaultReporter,
): void {
  if (!matchFields.every(isNodeNameRequirement)) {
    reporter.reject(t`only metadata.name with one value is possible`, 'matchFields')
    return
  }
  const nodeNames = matchFields.flatMap(({ values = [] }) => values)
  reporter.rejectIfInvalid(findFirstFormatFault(nodeNames, checkDnsSubdomain), 'matchFields')
}

function isNodeNameRequirement({ key, operator = '', values = [] }: SelectorRequirement): boolean {
  const isInOrNotIn = operator.endsWith('In')
  return key === 'metadata.name' && isInOrNotIn && values.length === 1
}

function validateSpreadConstraint(
  constraint: ApiServerDecoded<Core.TopologySpreadConstraint>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  validateLabelKeyLists(constraint, reporter)
  const maxUsesInSelector = context.kubeMinor < firstKubeMinorWithSharedSpreadKeys ? 0 : 1
  validateKeysSharedWithSelector(constraint, { maxUsesInSelector }, reporter, context)
  const { maxSkew = 0, minDomains, whenUnsatisfiable } = constraint
  if (maxSkew < 0) reporter.reject(t`it must not be negative`, 'maxSkew')
  if (minDomains !== undefined && whenUnsatisfiable !== 'DoNotSchedule') {
    reporter.reject(explainOnlyAllowedWith('whenUnsatisfiable: DoNotSchedule'), 'minDomains')
  }
}

function validateLabelKeyLists(selection: PodSelection, reporter: FaultReporter): void {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = selection
  for (const [field, labelKeys] of Object.entries({ matchLabelKeys, mismatchLabelKeys })) {
    if (labelKeys.length === 0) continue
    if (labelSelector) {
      reporter.rejectIfInvalid(findFirstFormatFault(labelKeys, checkLabelKeyFormat), field)
    } else {
      reporter.reject(explainOnlyAllowedWith('labelSelector'), field)
    }
  }
  if (matchLabelKeys.some((key) => mismatchLabelKeys.includes(key))) {
    reporter.reject(explainNotAllowedWith('mismatchLabelKeys'), 'matchLabelKeys')
  }
}

/**
 * Rejects a key of `matchLabelKeys` that `labelSelector` uses more than `maxUsesInSelector` times. When a pod
 * is created, Kubernetes adds each of these keys that the pod has as a label to the selector. So a key that
 * is already in the selector can still be rejected at that time.
 */
function validateKeysSharedWithSelector(
  { labelSelector = {}, matchLabelKeys = [] }: PodSelection,
  { maxUsesInSelector }: { readonly maxUsesInSelector: number },
  reporter: FaultReporter,
  { podTemplateLabels }: ValidationContext,
): void {
  const { matchLabels = {}, matchExpressions = [] } = labelSelector
  const selectorKeys = [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)]
  const countUses = (key: string): number => selectorKeys.filter((selectorKey) => selectorKey === key).length
  const sharedKeys = matchLabelKeys.filter((key) => selectorKeys.includes(key))
  const reason = t`labelSelector contains the same key`
  if (sharedKeys.some((key) => countUses(key) > maxUsesInSelector)) {
    reporter.reject(reason, 'matchLabelKeys')
  } else if (sharedKeys.some((key) => Object.hasOwn(podTemplateLabels, key))) {
    reporter.atPodCreation().reject(reason, 'matchLabelKeys')
  }
}

function validateToleration(toleration: ApiServerDecoded<Core.Toleration>, reporter: FaultReporter): void {
  const { key, operator, value = '', effect, tolerationSeconds } = toleration
  if (operator === 'Exists' && value) {
    reporter.reject(explainNotAllowedWith('operator: Exists'), 'value')
  } else {
    reporter.rejectIfInvalid(checkLabelValueFormat(value), 'value')
  }
  if (!key && operator !== 'Exists')
    reporter.reject(t`without a key, the operator must be Exists`, 'operator')
  if (tolerationSeconds !== undefined && effect !== 'NoExecute') {
    reporter.reject(explainOnlyAllowedWith('effect: NoExecute'), 'tolerationSeconds')
  }
}
