import type { DeploymentSpec, StatefulSet, StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type { HorizontalPodAutoscalerSpec } from 'kubernetes-types/autoscaling/v2'
import type { JobSpec } from 'kubernetes-types/batch/v1'
import type { LabelSelectorRequirement } from 'kubernetes-types/meta/v1'
import type { PodDisruptionBudgetSpec } from 'kubernetes-types/policy/v1'
import { t } from '../../../i18n/index.ts'
import {
  checkAnnotations,
  checkLabels,
  type ChecksByType,
  createNestedReporter,
  isUnsetField,
  type ObjectLabels,
  type ReportFault,
} from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import {
  outOfRangeReason,
  requiredValueReason,
  conflictsReason,
  requiresConditionReason,
  allowedValuesReason,
} from './reasons.ts'

// Repeats the API server's validation of StatefulSets, Deployments, Jobs, disruption budgets and autoscalers.
// `reportFault` ignores an empty reason, which means that the value is valid.

type Workload = ApiServerDecoded<DeploymentSpec & StatefulSetSpec>

function matchesRequirement(
  { key = '', operator = '', values = [] }: ApiServerDecoded<LabelSelectorRequirement>,
  labels: ObjectLabels,
): boolean {
  const value = Object.hasOwn(labels, key) ? labels[key] : undefined
  if (operator === 'In') return value !== undefined && values.includes(value)
  if (operator === 'NotIn') return value === undefined || !values.includes(value)
  if (operator === 'Exists') return value !== undefined
  return operator !== 'DoesNotExist' || value === undefined
}

function checkSelector({ selector, template = {} }: Workload, reportFault: ReportFault): void {
  if (!selector) return
  const { matchLabels = {}, matchExpressions = [] } = selector
  const labels = template.metadata?.labels ?? {}
  if (Object.keys(matchLabels).length + matchExpressions.length === 0)
    reportFault(requiredValueReason(), 'selector')
  const mismatchedKey = Object.keys(matchLabels).find((key) => labels[key] !== matchLabels[key])
  if (
    mismatchedKey !== undefined ||
    matchExpressions.some((requirement) => !matchesRequirement(requirement, labels))
  )
    reportFault(
      t`the selector does not match the labels of the pods`,
      'template',
      'metadata',
      'labels',
      ...(mismatchedKey === undefined ? [] : [mismatchedKey]),
    )
}

const parseCount = (value: number | string): number =>
  typeof value === 'number' ? value : Number.parseInt(value) || 0

/**
 * Creates the check of a Deployment or StatefulSet. `field` is the name of its update strategy, and
 * `nonRollingType` the type of strategy that is no rolling update.
 */
const createWorkloadCheck =
  (field: 'strategy' | 'updateStrategy', nonRollingType: string) =>
  (workload: Workload, reportFault: ReportFault): void => {
    checkSelector(workload, reportFault)
    const pod = workload.template?.spec ?? {}
    if ((pod.restartPolicy || 'Always') !== 'Always')
      reportFault(allowedValuesReason(['Always']), 'template', 'spec', 'restartPolicy')
    for (const key of ['activeDeadlineSeconds', 'ephemeralContainers'] as const)
      if (!isUnsetField(pod[key])) reportFault(requiresConditionReason('kind: Pod'), 'template', 'spec', key)
    const { type = '', rollingUpdate } = workload[field] ?? {}
    if (rollingUpdate && type === nonRollingType)
      reportFault(conflictsReason(`type: ${nonRollingType}`), field, 'rollingUpdate')
    const isDeployment = field === 'strategy'
    if (!isDeployment) return
    // The defaults below are those of Kubernetes.
    const { progressDeadlineSeconds = 600, minReadySeconds = 0 } = workload
    if (progressDeadlineSeconds <= minReadySeconds)
      reportFault(outOfRangeReason(minReadySeconds + 1, Infinity), 'progressDeadlineSeconds')
    const { maxUnavailable = '25%', maxSurge = '25%' } = workload.strategy?.rollingUpdate ?? {}
    if (parseCount(maxUnavailable) === 0 && parseCount(maxSurge) === 0)
      reportFault(t`maxUnavailable and maxSurge cannot both be 0`, 'strategy', 'rollingUpdate')
  }

/** Pods get a label with the name of their StatefulSet and a hash of up to 10 digits. */
const maxNameLength = 52

export const workloadChecksByType: ChecksByType = {
  StatefulSetSpec: createWorkloadCheck('updateStrategy', 'OnDelete'),
  DeploymentSpec: createWorkloadCheck('strategy', 'Recreate'),
  StatefulSet({ metadata, spec }: ApiServerDecoded<StatefulSet>, reportFault) {
    if ((metadata?.name?.length ?? 0) > maxNameLength)
      reportFault.pod(
        t`a StatefulSet can have at most ${maxNameLength} characters in its name`,
        'metadata',
        'name',
      )
    for (const [index, claim] of (spec?.volumeClaimTemplates ?? []).entries()) {
      const { pod: reportPodFault } = createNestedReporter(
        reportFault,
        'spec',
        'volumeClaimTemplates',
        String(index),
        'metadata',
      )
      checkLabels(claim.metadata?.labels, reportPodFault, 'labels')
      checkAnnotations(claim.metadata?.annotations, reportPodFault, 'annotations')
    }
  },
  JobSpec({ template }: ApiServerDecoded<JobSpec>, reportFault) {
    // The default of a pod, Always, is not valid here.
    if ((template?.spec?.restartPolicy || 'Always') === 'Always')
      reportFault(allowedValuesReason(['OnFailure', 'Never']), 'template', 'spec', 'restartPolicy')
  },
  PodDisruptionBudgetSpec(
    { minAvailable, maxUnavailable }: ApiServerDecoded<PodDisruptionBudgetSpec>,
    reportFault,
  ) {
    if (minAvailable !== undefined && maxUnavailable !== undefined)
      reportFault(conflictsReason('minAvailable'), 'maxUnavailable')
  },
  HorizontalPodAutoscalerSpec(
    { minReplicas = 1, maxReplicas = 0 }: ApiServerDecoded<HorizontalPodAutoscalerSpec>,
    reportFault,
  ) {
    if (minReplicas < 1) reportFault(outOfRangeReason(1, Infinity), 'minReplicas')
    else if (maxReplicas < minReplicas) reportFault(outOfRangeReason(minReplicas, Infinity), 'maxReplicas')
  },
}
