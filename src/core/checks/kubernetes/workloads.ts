import type { DeploymentSpec, StatefulSet, StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type { HorizontalPodAutoscalerSpec } from 'kubernetes-types/autoscaling/v2'
import type { JobSpec } from 'kubernetes-types/batch/v1'
import type { LabelSelectorRequirement } from 'kubernetes-types/meta/v1'
import type { PodDisruptionBudgetSpec } from 'kubernetes-types/policy/v1'
import { t } from '../../../i18n/index.ts'
import { applyLabelOperator } from '../../text/kubernetes/label-operators.ts'
import {
  type ChecksByKubernetesType,
  isUnsetField,
  type StringMap,
  validateAnnotationKeys,
  validateLabels,
} from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import {
  explainAllowedRange,
  explainValueIsRequired,
  explainNotAllowedWith,
  explainOnlyAllowedWith,
  explainAllowedValues,
} from './reasons.ts'

// Repeats the Kubernetes API server's validation of StatefulSets, Deployments, Jobs, disruption budgets and
// autoscalers. The default values in this file are those of Kubernetes.

/** The fields that StatefulSets and Deployments have in common. */
type WorkloadSpec = Pick<ApiServerDecoded<DeploymentSpec>, 'selector' | 'template'>

/**
 * A label value has at most 63 characters. Pods get a label with the name of their StatefulSet, a dash, and a
 * hash of up to 10 characters.
 */
const maxStatefulSetNameLength = 52

export const workloadChecksByType: ChecksByKubernetesType = {
  StatefulSet: validateStatefulSetPodCreation,
  StatefulSetSpec: validateStatefulSetSpec,
  DeploymentSpec: validateDeploymentSpec,
  JobSpec: validateJobRestartPolicy,
  PodDisruptionBudgetSpec: validateDisruptionBudget,
  HorizontalPodAutoscalerSpec: validateReplicaRange,
}

/** Kubernetes accepts a StatefulSet with these faults, but then fails to create its pods or their claims. */
function validateStatefulSetPodCreation(
  { metadata, spec }: ApiServerDecoded<StatefulSet>,
  objectReporter: FaultReporter,
): void {
  const reporter = objectReporter.atPodCreation()
  const name = metadata?.name ?? ''
  if (name.length > maxStatefulSetNameLength) {
    reporter.reject(
      t`a StatefulSet can have at most ${maxStatefulSetNameLength} characters in its name`,
      'metadata',
      'name',
    )
  }
  for (const [index, claim] of (spec?.volumeClaimTemplates ?? []).entries()) {
    const metadataReporter = reporter.forField('spec', 'volumeClaimTemplates', index, 'metadata')
    validateLabels(claim.metadata?.labels, metadataReporter.forField('labels'))
    validateAnnotationKeys(claim.metadata?.annotations, metadataReporter.forField('annotations'))
  }
}

function validateStatefulSetSpec(spec: ApiServerDecoded<StatefulSetSpec>, reporter: FaultReporter): void {
  validateSelector(spec, reporter)
  validatePodTemplate(spec, reporter)
  if (spec.updateStrategy?.type === 'OnDelete' && spec.updateStrategy.rollingUpdate) {
    reporter.reject(explainNotAllowedWith('type: OnDelete'), 'updateStrategy', 'rollingUpdate')
  }
}

function validateDeploymentSpec(spec: ApiServerDecoded<DeploymentSpec>, reporter: FaultReporter): void {
  validateSelector(spec, reporter)
  validatePodTemplate(spec, reporter)
  const { strategy = {}, progressDeadlineSeconds = 600, minReadySeconds = 0 } = spec
  if (strategy.type === 'Recreate' && strategy.rollingUpdate) {
    reporter.reject(explainNotAllowedWith('type: Recreate'), 'strategy', 'rollingUpdate')
  }
  if (progressDeadlineSeconds <= minReadySeconds) {
    reporter.reject(explainAllowedRange(minReadySeconds + 1, Infinity), 'progressDeadlineSeconds')
  }
  const { maxUnavailable = '25%', maxSurge = '25%' } = strategy.rollingUpdate ?? {}
  if (countsAsZero(maxUnavailable) && countsAsZero(maxSurge)) {
    reporter.reject(t`maxUnavailable and maxSurge cannot both be 0`, 'strategy', 'rollingUpdate')
  }
}

/** Returns true for 0, for `0%`, and for a text that does not start with a number. */
function countsAsZero(countOrPercentage: number | string): boolean {
  if (typeof countOrPercentage === 'number') return countOrPercentage === 0
  const percentage = Number.parseInt(countOrPercentage)
  return percentage === 0 || Number.isNaN(percentage)
}

/** The selector must not be empty, and must match the pods of the workload's own template. */
function validateSelector({ selector, template }: WorkloadSpec, reporter: FaultReporter): void {
  if (!selector) return
  const { matchLabels = {}, matchExpressions = [] } = selector
  const selectorKeys = Object.keys(matchLabels)
  if (selectorKeys.length === 0 && matchExpressions.length === 0)
    reporter.reject(explainValueIsRequired(), 'selector')

  const podLabels = template?.metadata?.labels ?? {}
  const labelsReporter = reporter.forField('template', 'metadata', 'labels')
  const mismatchReason = t`the selector does not match the labels of the pods`
  const mismatchedKey = selectorKeys.find((key) => podLabels[key] !== matchLabels[key])
  if (mismatchedKey !== undefined) {
    labelsReporter.reject(mismatchReason, mismatchedKey)
  } else if (!matchExpressions.every((requirement) => matchesRequirement(requirement, podLabels))) {
    labelsReporter.reject(mismatchReason)
  }
}

function matchesRequirement(
  { key = '', operator = '', values = [] }: ApiServerDecoded<LabelSelectorRequirement>,
  labels: StringMap,
): boolean {
  const value = Object.hasOwn(labels, key) ? labels[key] : undefined
  // An unknown operator is a fault of its own, so it does not also count as a mismatch.
  return applyLabelOperator(operator, value, values) ?? true
}

/**
 * The pods of a StatefulSet or Deployment keep running, so they cannot use some fields that a single pod can.
 */
function validatePodTemplate({ template }: WorkloadSpec, workloadReporter: FaultReporter): void {
  const pod = template?.spec ?? {}
  const reporter = workloadReporter.forField('template', 'spec')
  const restartPolicy = pod.restartPolicy || 'Always'
  if (restartPolicy !== 'Always') reporter.reject(explainAllowedValues(['Always']), 'restartPolicy')
  for (const field of ['activeDeadlineSeconds', 'ephemeralContainers'] as const) {
    if (!isUnsetField(pod[field])) reporter.reject(explainOnlyAllowedWith('kind: Pod'), field)
  }
}

function validateJobRestartPolicy({ template }: ApiServerDecoded<JobSpec>, reporter: FaultReporter): void {
  const restartPolicy = template?.spec?.restartPolicy || 'Always'
  if (restartPolicy === 'Always') {
    reporter.reject(explainAllowedValues(['OnFailure', 'Never']), 'template', 'spec', 'restartPolicy')
  }
}

function validateDisruptionBudget(
  { minAvailable, maxUnavailable }: ApiServerDecoded<PodDisruptionBudgetSpec>,
  reporter: FaultReporter,
): void {
  if (minAvailable !== undefined && maxUnavailable !== undefined) {
    reporter.reject(explainNotAllowedWith('minAvailable'), 'maxUnavailable')
  }
}

function validateReplicaRange(
  { minReplicas = 1, maxReplicas = 0 }: ApiServerDecoded<HorizontalPodAutoscalerSpec>,
  reporter: FaultReporter,
): void {
  if (minReplicas < 1) {
    reporter.reject(explainAllowedRange(1, Infinity), 'minReplicas')
  } else if (maxReplicas < minReplicas) {
    reporter.reject(explainAllowedRange(minReplicas, Infinity), 'maxReplicas')
  }
}
