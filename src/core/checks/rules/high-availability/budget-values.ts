import { t } from '../../../../i18n/index.ts'
import { hasHostBudget } from '../../../cluster/topology/host-manifests.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import { type Json, type Path, isObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import type { Rule, RawFinding } from '../../engine/rule.ts'
import {
  readBudgetLimits,
  budgetPaths,
  budgetTemplate,
  isBudgetLimitSet,
  buildOneEvictionFix,
  budgetExample,
} from './budget.ts'
import { editValue, fix, buildAddHostManifestEdit } from '../../engine/fixes.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// These rules find settings of the control plane's PodDisruptionBudget ("pdb") that Helm, Kubernetes or the
// control plane rejects. `readBudgetLimits` returns minAvailable and maxUnavailable as `min` and `max`, or
// null if the budget is disabled.

const budgetPath = paths.podDisruptionBudget
const { enabled: enabledPath, min: minAvailablePath, max: maxUnavailablePath } = budgetPaths
const evictionPolicyPath = [...budgetPath, 'unhealthyPodEvictionPolicy']
const specPath = [...budgetPath, 'spec']

export const budgetValueRules: readonly Rule[] = [
  {
    id: 'pdb-both',
    severity: 'error',
    versions: { from: '0.31' },
    title: 'Both minAvailable and maxUnavailable are set',
    why: 'A disruption budget takes only one of them. With both, the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check(context) {
      const budget = readBudgetLimits(context)
      if (!isBudgetLimitSet(budget?.min) || !isBudgetLimitSet(budget?.max)) return []
      const message = t`The disruption budget sets both minAvailable and maxUnavailable, so the control plane will not start.`
      return [
        {
          paths: [minAvailablePath, maxUnavailablePath],
          message,
          fix: fix.safe(t`Remove minAvailable`, editValue.unset(minAvailablePath)),
          alternatives: [fix.toConfirm(t`Remove maxUnavailable`, editValue.unset(maxUnavailablePath))],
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
    check(context) {
      const policy = read.object(context.values, budgetPath)['unhealthyPodEvictionPolicy']
      const hasPolicy = policy !== undefined && policy !== null && policy !== ''
      if (readBudgetLimits(context) === null || !hasPolicy) return []
      const hostMinor = parseMinorNumber(context.cluster.kubeVersion)
      const isValidPolicy = policy === 'IfHealthyBudget' || policy === 'AlwaysAllow'
      if (hostMinor !== null && hostMinor < 27) {
        const message = t`Kubernetes 1.${hostMinor} on the host cluster does not support unhealthyPodEvictionPolicy.`
        return [
          {
            paths: [evictionPolicyPath],
            message,
            fix: fix.safe(t`Remove the policy`, editValue.unset(evictionPolicyPath)),
          },
        ]
      }
      if (isValidPolicy) return []
      const message = t`${JSON.stringify(policy)} is not a valid eviction policy: use AlwaysAllow or IfHealthyBudget.`
      return [
        {
          paths: [evictionPolicyPath],
          message,
          fix: fix.toConfirm(t`Use AlwaysAllow`, editValue.set(evictionPolicyPath, 'AlwaysAllow')),
        },
      ]
    },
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
      const spec = read.object(values, budgetPath)['spec']
      if (spec === undefined) return []
      const keys = ['minAvailable', 'maxUnavailable', 'unhealthyPodEvictionPolicy']
      const keysToMove = keys.filter((key) => isObject(spec) && spec[key] !== undefined && spec[key] !== null)
      const edits = keysToMove.map((key) =>
        editValue.set([...budgetPath, key], read.object(values, [...budgetPath, 'spec'])[key] ?? null),
      )
      const message = t`Helm rejects podDisruptionBudget.spec: its settings belong one level up.`
      return [
        {
          paths: [specPath],
          message,
          fix: fix.safe(t`Move the settings up`, editValue.unset(specPath), ...edits),
        },
      ]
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
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.30.5', budgetTemplate],
    check({ values }) {
      if (getAtPath(values, budgetPath) === undefined) return []
      // `vcluster` is the `app` label of the control-plane pods. A host manifest is an extra object that the
      // chart creates.
      const manifestEdits = hasHostBudget(values, 'vcluster')
        ? []
        : [buildAddHostManifestEdit(values, buildDisruptionBudgetManifest('vcluster'))]
      const message = t`This chart has no podDisruptionBudget: use 0.31 or later, or a host manifest.`
      const suggestedFix =
        read.switchAsString(values, enabledPath) === 'false'
          ? fix.safe(t`Remove the settings`, editValue.unset(budgetPath))
          : fix.safe(t`Use a host manifest`, editValue.unset(budgetPath), ...manifestEdits)
      return [{ paths: [budgetPath], message, fix: suggestedFix }]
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
      const budget = readBudgetLimits(context)
      return budget
        ? [...checkLimit(budget.min, minAvailablePath), ...checkLimit(budget.max, maxUnavailablePath)]
        : []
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

function checkLimit(amount: Json | undefined, limitPath: Path): readonly RawFinding[] {
  if (amount === undefined) return []
  const isCount = typeof amount === 'number' && Number.isInteger(amount) && amount >= 0
  const isText = typeof amount === 'string' && /^\d+%?$/.test(amount)
  if (isCount || isText) return []
  const message = t`${limitPath.at(-1) ?? ''} takes a whole number or a percentage, not ${formatValueForMessage(amount)}.`
  return [{ paths: [limitPath], message, fix: buildOneEvictionFix() }]
}
