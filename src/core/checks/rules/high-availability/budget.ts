import { pluralSuffix, t } from '../../../../i18n/index.ts'
import { hasHostBudget } from '../../../cluster/topology/host-manifests.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, buildAddHostManifestEdit } from '../../engine/fixes.ts'
import { joinNamesWithAnd } from '../../engine/wording.ts'

// These rules check the effect of the control plane's PodDisruptionBudget ("pdb"): whether it is missing,
// blocks all node drains, or protects nothing. `budget-values.ts` checks that its settings are valid.

const budgetPath = paths.podDisruptionBudget
export const budgetPaths = {
  enabled: [...budgetPath, 'enabled'],
  min: [...budgetPath, 'minAvailable'],
  max: [...budgetPath, 'maxUnavailable'],
}
const { enabled: enabledPath, min: minAvailablePath, max: maxUnavailablePath } = budgetPaths
export const budgetTemplate = 'loft-sh/vcluster chart/templates/pod-disruption-budget.yaml@v0.36.1'
const docs = [budgetTemplate]
const disruptionControllerSource = 'kubernetes/kubernetes pkg/controller/disruption/disruption.go'

export const buildOneEvictionFix = () =>
  fix.safe(
    t`Allow one eviction at a time`,
    editValue.unset(minAvailablePath),
    editValue.set(maxUnavailablePath, 1),
  )

const deployedEtcdSettings = { backingStore: { etcd: { deploy: { enabled: true } } } }
export function budgetExample(
  podDisruptionBudget: JsonObject,
  replicas = 3,
  otherSettings: JsonObject = deployedEtcdSettings,
): RuleExample {
  const statefulSet = { highAvailability: { replicas } }
  return ruleExample.controlPlane({ ...otherSettings, statefulSet, advanced: { podDisruptionBudget } })
}
const embeddedEtcdSettings = { backingStore: { etcd: { embedded: { enabled: true } } } }

/** Limits of the control plane's disruption budget. */
interface Budget {
  readonly min: Json | undefined
  readonly max: Json | undefined
}

/**
 * Returns the limits of the budget. Returns null if it is disabled, or has a `spec` key, which the schema
 * rejects.
 */
export function readBudgetLimits({ values }: RuleContext): Budget | null {
  const budget = read.object(values, budgetPath)
  if (budget['enabled'] !== true || Object.hasOwn(budget, 'spec')) return null
  return { min: normalizeLimit(budget['minAvailable']), max: normalizeLimit(budget['maxUnavailable']) }
}

/** The chart treats an empty limit as not set. */
const normalizeLimit = (amount: Json | undefined): Json | undefined =>
  amount === null || amount === '' ? undefined : amount

/** Checks whether the chart treats a limit as set. It ignores 0. */
export const isBudgetLimitSet = (amount: Json | undefined): boolean => amount !== undefined && amount !== 0

/**
 * Converts a number or percentage to a number of pods, rounded up like in the disruption controller; null if
 * invalid.
 */
function toPodCount(amount: Json | undefined, replicas: number): number | null {
  if (typeof amount === 'number') return amount
  if (typeof amount !== 'string' || !/^\d+%?$/.test(amount)) return null
  return amount.endsWith('%') ? Math.ceil((replicas * Number(amount.slice(0, -1))) / 100) : Number(amount)
}

/** Counts the pods that the budget allows to evict at once. Returns null without a usable limit. */
function countEvictablePods(budget: Budget, replicas: number): number | null {
  if (isBudgetLimitSet(budget.max)) return toPodCount(budget.max, replicas)
  if (isBudgetLimitSet(budget.min)) return replicas - (toPodCount(budget.min, replicas) ?? replicas)
  return null
}

export const budgetEffectRules: readonly Rule[] = [
  {
    id: 'pdb-empty-blocks-all',
    severity: 'warning',
    versions: { from: '0.31' },
    hidesSameSettingFindingsOf: ['pdb-single-replica'],
    title: 'Node drains hang: empty disruption budget',
    why: 'A disruption budget without minAvailable or maxUnavailable blocks every eviction, which also stalls the cluster autoscaler.',
    docs: [...docs, disruptionControllerSource],
    check(context) {
      const budget = readBudgetLimits(context)
      if (!budget || budget.min !== undefined || budget.max !== undefined) return []
      const message = t`The disruption budget sets neither minAvailable nor maxUnavailable, so it blocks every eviction.`
      return [
        { paths: [enabledPath, minAvailablePath, maxUnavailablePath], message, fix: buildOneEvictionFix() },
      ]
    },
    examples: {
      bad: [budgetExample({ enabled: true }), budgetExample({ enabled: true, maxUnavailable: '' })],
      good: [budgetExample({ enabled: true, maxUnavailable: 1 }), budgetExample({ enabled: false })],
    },
  },
  {
    id: 'pdb-max-ge-quorum',
    severity: 'warning',
    versions: { from: '0.31' },
    skipIfAmbiguous: 'store',
    title: 'Node drains can break the etcd quorum',
    why: 'With embedded etcd, each control-plane pod is an etcd member. Without a quorum, the virtual cluster stops.',
    docs: ['etcd-io/website content/en/docs/v3.6/faq.md'],
    check(context) {
      const { store, controlPlaneReplicas } = context.topology
      const budget = readBudgetLimits(context)
      if (!budget || store !== 'embedded-etcd' || controlPlaneReplicas < 1) return []
      const toleratedFailures = Math.floor((controlPlaneReplicas - 1) / 2)
      const evictablePods = countEvictablePods(budget, controlPlaneReplicas)
      if (evictablePods === null || evictablePods <= toleratedFailures) return []
      const message = t`The disruption budget allows evicting ${evictablePods} of ${controlPlaneReplicas} etcd members at once; etcd tolerates the loss of ${toleratedFailures}.`
      const limitPath = isBudgetLimitSet(budget.max) ? maxUnavailablePath : minAvailablePath
      const oneEvictionFix = buildOneEvictionFix()
      // With fewer than 3 members, no budget keeps the quorum.
      const threeReplicasFix = fix.toConfirm(
        t`Use ${3} replica${pluralSuffix(3)}`,
        editValue.set(paths.controlPlaneReplicas, 3),
        ...(oneEvictionFix.patch.edits ?? []),
      )
      return [
        {
          paths: [limitPath, paths.controlPlaneReplicas],
          message,
          fix: toleratedFailures >= 1 ? oneEvictionFix : threeReplicasFix,
        },
      ]
    },
    examples: {
      bad: [
        budgetExample({ enabled: true, maxUnavailable: 2 }, 3, embeddedEtcdSettings),
        budgetExample({ enabled: true, minAvailable: 1 }, 3, embeddedEtcdSettings),
        budgetExample({ enabled: true, maxUnavailable: 1 }, 1, embeddedEtcdSettings),
      ],
      good: [
        budgetExample({ enabled: true, maxUnavailable: 1 }, 3, embeddedEtcdSettings),
        budgetExample({ enabled: true, maxUnavailable: 2 }),
      ],
    },
  },
  {
    id: 'pdb-min-ge-replicas',
    severity: 'warning',
    versions: { from: '0.31' },
    title: 'Node drains hang: disruption budget allows no evictions',
    why: 'minAvailable is as high as the number of replicas. Percentages are rounded up.',
    docs: [disruptionControllerSource],
    check(context) {
      const { controlPlaneReplicas } = context.topology
      const amount = readBudgetLimits(context)?.min
      const requiredPods = isBudgetLimitSet(amount) ? toPodCount(amount, controlPlaneReplicas) : null
      if (requiredPods === null || controlPlaneReplicas < 1 || requiredPods < controlPlaneReplicas) return []
      const percentageText = typeof amount === 'string' && amount.endsWith('%') ? ` (${amount})` : ''
      const message = t`The disruption budget requires ${requiredPods} of ${controlPlaneReplicas} pods${percentageText}, so node drains hang.`
      return [{ paths: [minAvailablePath, paths.controlPlaneReplicas], message, fix: buildOneEvictionFix() }]
    },
    examples: {
      bad: [
        budgetExample({ enabled: true, minAvailable: 3 }),
        budgetExample({ enabled: true, minAvailable: '67%' }),
        budgetExample({ enabled: true, minAvailable: '100%' }),
        budgetExample({ enabled: true, minAvailable: 1 }, 1),
      ],
      good: [
        budgetExample({ enabled: true, minAvailable: 2 }),
        budgetExample({ enabled: true, minAvailable: '66%' }),
      ],
    },
  },
  {
    id: 'pdb-missing',
    severity: 'info',
    title: 'Node drains can evict all replicas at once',
    why: 'A disruption budget prevents this. Charts before 0.31 have no setting for it and need a host manifest.',
    docs,
    check(context) {
      const { topology, chartMinor, values } = context
      // A budget may also be among the host manifests, the extra objects that the chart creates. It selects
      // the control-plane pods by their `app` label, `vcluster`.
      if (topology.controlPlaneReplicas < 2 || hasHostBudget(values, 'vcluster')) return []
      const chartHasBudget = chartMinor >= 31
      const hasBudgetSetting = chartHasBudget
        ? read.switchAsString(values, enabledPath) === 'true'
        : getAtPath(values, budgetPath) !== undefined
      if (hasBudgetSetting) return []
      const edits = chartHasBudget
        ? [
            editValue.set(enabledPath, true),
            editValue.unset(minAvailablePath),
            editValue.set(maxUnavailablePath, 1),
          ]
        : [buildAddHostManifestEdit(values, buildDisruptionBudgetManifest('vcluster'))]
      const message = t`The ${topology.controlPlaneReplicas} control-plane replicas have no disruption budget, so the API may go down during maintenance.`
      return [
        { paths: [paths.controlPlaneReplicas], message, fix: fix.safe(t`Add a disruption budget`, ...edits) },
      ]
    },
    examples: {
      bad: [
        ruleExample.controlPlane({
          ...deployedEtcdSettings,
          statefulSet: { highAvailability: { replicas: 3 } },
        }),
        {
          overrides: {
            controlPlane: { ...deployedEtcdSettings, statefulSet: { highAvailability: { replicas: 3 } } },
            experimental: { deploy: { host: { manifestsTemplate: 'apiVersion: v1\nkind: ConfigMap' } } },
          },
        },
        ruleExample.controlPlane({
          ...deployedEtcdSettings,
          statefulSet: { highAvailability: { replicas: 2 } },
        }),
      ],
      good: [{}, { chart: '0.36', ...budgetExample({ enabled: true, maxUnavailable: 1 }) }],
    },
  },
  {
    id: 'pdb-single-replica',
    // Other rules warn about a budget that blocks drains.
    severity: 'info',
    versions: { from: '0.31' },
    title: 'Disruption budget for a single replica',
    why: 'With minAvailable: 1, no node drain can evict the pod. With maxUnavailable: 1, every node drain can.',
    docs: ['loft-sh/vcluster issue 1466'],
    check(context) {
      if (readBudgetLimits(context) === null || context.topology.controlPlaneReplicas !== 1) return []
      const message = t`With one control-plane pod, the disruption budget either blocks node drains or protects nothing.`
      return [
        {
          paths: [enabledPath, paths.controlPlaneReplicas],
          message,
          fix: fix.safe(t`Remove the disruption budget`, editValue.unset(budgetPath)),
        },
      ]
    },
    examples: {
      bad: [budgetExample({ enabled: true, maxUnavailable: 1 }, 1)],
      good: [budgetExample({ enabled: true, maxUnavailable: 1 })],
    },
  },
  {
    id: 'pdb-zero-ignored',
    severity: 'warning',
    versions: { from: '0.31' },
    title: 'Node drains hang: the chart ignores a limit of 0',
    why: 'The chart treats 0 as "not set", and a disruption budget without a limit blocks every eviction.',
    docs,
    check(context) {
      const budget = readBudgetLimits(context)
      const zeroLimitPaths = [
        ...(budget?.min === 0 ? [minAvailablePath] : []),
        ...(budget?.max === 0 ? [maxUnavailablePath] : []),
      ]
      if (zeroLimitPaths.length === 0) return []
      const names = joinNamesWithAnd(zeroLimitPaths.map((path) => path.at(-1) ?? ''))
      const message = t`With ${names} set to 0, the disruption budget blocks every eviction.`
      return [{ paths: zeroLimitPaths, message, fix: buildOneEvictionFix() }]
    },
    examples: {
      bad: [
        budgetExample({ enabled: true, minAvailable: 0 }),
        budgetExample({ enabled: true, maxUnavailable: 0 }),
      ],
      good: [budgetExample({ enabled: true, maxUnavailable: 1 })],
    },
  },
]
