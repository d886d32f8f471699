import { t } from '../../../../i18n/index.ts'
import { hasDisruptionBudgetForApp } from '../../../cluster/topology/host-manifests.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import type { Fix, Rule, RuleContext, RawFinding } from '../../engine/rule.ts'
import {
  readChartBudgetLimits,
  budgetEnabledPath,
  minAvailablePath,
  maxUnavailablePath,
  controlPlaneAppLabel,
  countOrPercentagePattern,
  budgetTemplateSource,
  isBudgetLimitSet,
  buildMaxUnavailableOneFix,
  budgetExample,
} from './budget.ts'
import { editValue, fix, buildAddHostManifestEdit } from '../../engine/fixes.ts'
import { toShortText } from '../../engine/wording.ts'

// These rules find settings of the control plane's PodDisruptionBudget ("pdb") that Helm, Kubernetes or the
// control plane rejects.

const budgetPath = valuePaths.podDisruptionBudget
const evictionPolicyPath = [...budgetPath, 'unhealthyPodEvictionPolicy']
const specPath = [...budgetPath, 'spec']
const firstKubeMinorWithEvictionPolicy = 27

export const budgetValueRules: readonly Rule[] = [
  {
    id: 'pdb-both',
    severity: 'error',
    versions: { from: '0.31' },
    stops: 'api',
    title: 'Both minAvailable and maxUnavailable are set',
    why: 'A disruption budget takes only one of them. With both, the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check(context) {
      // The limits are null if the chart creates no budget.
      const limits = readChartBudgetLimits(context)
      const hasBothLimits = isBudgetLimitSet(limits?.minAvailable) && isBudgetLimitSet(limits?.maxUnavailable)
      if (!hasBothLimits) return []
      const message = t`The disruption budget sets both minAvailable and maxUnavailable, so the control plane will not start.`
      return [
        {
          paths: [minAvailablePath, maxUnavailablePath],
          message,
          fix: fix.safe(t`Remove the minimum`, editValue.unset(minAvailablePath)),
          alternatives: [fix.toConfirm(t`Remove the maximum`, editValue.unset(maxUnavailablePath))],
        },
      ]
    },
    examples: {
      bad: [budgetExample({ enabled: true, minAvailable: 2, maxUnavailable: 1 })],
      good: [budgetExample({ enabled: true, maxUnavailable: 1 })],
    },
  },
  {
    id: 'pdb-policy',
    severity: 'error',
    versions: { from: '0.31' },
    title: 'Invalid eviction policy',
    why: 'The policy decides whether pods that are not ready may be evicted: IfHealthyBudget or AlwaysAllow. Kubernetes before 1.27 does not support it.',
    docs: ['https://kubernetes.io/docs/tasks/run-application/configure-pdb/'],
    check: checkEvictionPolicy,
    examples: {
      bad: [
        budgetExample({ enabled: true, maxUnavailable: 1, unhealthyPodEvictionPolicy: 'Never' }),
        {
          ...budgetExample({
            enabled: true,
            maxUnavailable: 1,
            unhealthyPodEvictionPolicy: 'AlwaysAllow',
          }),
          cluster: { kubeVersion: '1.26' },
        },
      ],
      good: [
        budgetExample({
          enabled: true,
          maxUnavailable: 1,
          unhealthyPodEvictionPolicy: 'AlwaysAllow',
        }),
        {
          ...budgetExample({ enabled: true, maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' }),
          cluster: { kubeVersion: '1.27' },
        },
      ],
    },
  },
  {
    id: 'pdb-spec-key',
    severity: 'error',
    versions: { from: '0.31' },
    hidesSameSettingFindingsOf: ['value-key-unknown'],
    title: 'Unknown key podDisruptionBudget.spec',
    why: 'minAvailable, maxUnavailable and unhealthyPodEvictionPolicy belong directly below podDisruptionBudget.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.31.0'],
    check({ values }) {
      if (getAtPath(values, specPath) === undefined) return []
      const message = t`Helm rejects podDisruptionBudget.spec: its settings belong one level up.`
      return [{ paths: [specPath], message, fix: buildMoveSpecUpFix(read.object(values, specPath)) }]
    },
    examples: {
      bad: [
        budgetExample({ enabled: true, spec: { minAvailable: 2 } }),
        budgetExample({ enabled: true, spec: {} }),
      ],
      good: [budgetExample({ enabled: true, minAvailable: 2 })],
    },
  },
  {
    id: 'pdb-unsupported',
    severity: 'error',
    versions: { to: '0.30' },
    hidesSameSettingFindingsOf: ['value-key-unknown'],
    title: 'Charts before 0.31 have no podDisruptionBudget',
    why: 'Helm rejects the setting. A PodDisruptionBudget in a host manifest has the same effect.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.30.5', budgetTemplateSource],
    check({ values }) {
      if (getAtPath(values, budgetPath) === undefined) return []
      const message = t`This chart has no podDisruptionBudget: use 0.31 or later, or a host manifest.`
      return [{ paths: [budgetPath], message, fix: buildUnsupportedBudgetFix(values) }]
    },
    examples: {
      bad: [
        budgetExample({ enabled: true, maxUnavailable: 1 }),
        budgetExample({ enabled: true, spec: { minAvailable: 2 } }),
        budgetExample({ enabled: false }),
      ],
      good: [{}],
    },
  },
  {
    id: 'pdb-value-type',
    severity: 'error',
    versions: { from: '0.31' },
    title: 'Invalid disruption budget limit',
    why: 'minAvailable and maxUnavailable take a whole number or a percentage.',
    docs: ['https://kubernetes.io/docs/tasks/run-application/configure-pdb/'],
    check(context) {
      const limits = readChartBudgetLimits(context)
      if (!limits) return []
      return [
        ...checkLimitType(limits.minAvailable, minAvailablePath),
        ...checkLimitType(limits.maxUnavailable, maxUnavailablePath),
      ]
    },
    examples: {
      bad: [
        budgetExample({ enabled: true, maxUnavailable: 'one' }),
        budgetExample({ enabled: true, minAvailable: -1 }),
      ],
      good: [
        budgetExample({ enabled: true, maxUnavailable: '1' }),
        budgetExample({ enabled: true, minAvailable: '50%' }),
        budgetExample({ enabled: true, minAvailable: 0 }),
      ],
    },
  },
]

function checkEvictionPolicy(context: RuleContext): readonly RawFinding[] {
  const policy = read.object(context.values, budgetPath)['unhealthyPodEvictionPolicy']
  const hasPolicy = policy !== undefined && policy !== null && policy !== ''
  const hasBudget = readChartBudgetLimits(context) !== null
  if (!hasBudget || !hasPolicy) return []

  const kubeMinor = parseMinorNumber(context.cluster.kubeVersion)
  if (kubeMinor !== null && kubeMinor < firstKubeMinorWithEvictionPolicy) {
    const message = t`Kubernetes 1.${kubeMinor} on the host cluster does not support unhealthyPodEvictionPolicy.`
    const removePolicyFix = fix.safe(t`Remove the policy`, editValue.unset(evictionPolicyPath))
    return [{ paths: [evictionPolicyPath], message, fix: removePolicyFix }]
  }

  const isValidPolicy = policy === 'IfHealthyBudget' || policy === 'AlwaysAllow'
  if (isValidPolicy) return []
  const message = t`${JSON.stringify(policy)} is not a valid eviction policy: use AlwaysAllow or IfHealthyBudget.`
  const alwaysAllowFix = fix.toConfirm(t`Use AlwaysAllow`, editValue.set(evictionPolicyPath, 'AlwaysAllow'))
  return [{ paths: [evictionPolicyPath], message, fix: alwaysAllowFix }]
}

/** Builds a fix that turns `spec: { minAvailable: 2 }` into `minAvailable: 2`. */
function buildMoveSpecUpFix(spec: JsonObject): Fix {
  const edits = [editValue.unset(specPath)]
  for (const key of ['minAvailable', 'maxUnavailable', 'unhealthyPodEvictionPolicy']) {
    const value = spec[key]
    if (value !== undefined && value !== null) edits.push(editValue.set([...budgetPath, key], value))
  }
  return fix.safe(t`Move the settings up`, ...edits)
}

/**
 * Builds a fix that removes the budget settings. Unless they disable the budget, a host manifest (an extra
 * object that the chart creates) takes their place.
 */
function buildUnsupportedBudgetFix(values: JsonObject): Fix {
  const edits = [editValue.unset(budgetPath)]
  const isBudgetDisabled = read.switchAsString(values, budgetEnabledPath) === 'false'
  if (isBudgetDisabled) return fix.safe(t`Remove the settings`, ...edits)
  if (!hasDisruptionBudgetForApp(values, controlPlaneAppLabel)) {
    edits.push(buildAddHostManifestEdit(values, buildDisruptionBudgetManifest(controlPlaneAppLabel)))
  }
  return fix.safe(t`Use a host manifest`, ...edits)
}

function checkLimitType(limit: Json | undefined, limitPath: Path): readonly RawFinding[] {
  if (limit === undefined) return []
  const isValidNumber = typeof limit === 'number' && Number.isInteger(limit) && limit >= 0
  const isValidString = typeof limit === 'string' && countOrPercentagePattern.test(limit)
  if (isValidNumber || isValidString) return []
  const limitName = limitPath.at(-1) ?? ''
  const message = t`${limitName} takes a whole number or a percentage, not ${toShortText(limit)}.`
  return [{ paths: [limitPath], message, fix: buildMaxUnavailableOneFix() }]
}
