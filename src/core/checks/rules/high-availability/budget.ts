import { pluralSuffix, t } from '../../../../i18n/index.ts'
import { hasDisruptionBudgetForApp } from '../../../cluster/topology/host-manifests.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import type { Edit } from '../../../config.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, buildAddHostManifestEdit } from '../../engine/fixes.ts'
import { joinNamesWithAnd } from '../../engine/wording.ts'

// These rules check the effect of the control plane's PodDisruptionBudget ("pdb"): whether it is missing,
// blocks all node drains, or protects nothing. `budget-values.ts` checks that its settings are valid.

/** The two limits of the budget that the chart creates. A missing, null or empty limit is undefined. */
interface BudgetLimits {
  readonly minAvailable: Json | undefined
  readonly maxUnavailable: Json | undefined
}

export const budgetEnabledPath = [...valuePaths.podDisruptionBudget, 'enabled']
export const minAvailablePath = [...valuePaths.podDisruptionBudget, 'minAvailable']
export const maxUnavailablePath = [...valuePaths.podDisruptionBudget, 'maxUnavailable']

/** Matches a limit that is written as a string: `2` or `50%`. */
export const countOrPercentagePattern = /^\d+%?$/
/** A budget in a host manifest selects the control-plane pods by this value of their `app` label. */
export const controlPlaneAppLabel = 'vcluster'
const firstMinorWithBudgetSetting = 31
/** With fewer etcd members, no budget keeps the quorum. */
const minFaultTolerantReplicas = 3

export const budgetTemplateSource = 'loft-sh/vcluster chart/templates/pod-disruption-budget.yaml@v0.36.1'
const disruptionControllerSource = 'kubernetes/kubernetes pkg/controller/disruption/disruption.go'

const deployedEtcdSettings = { backingStore: { etcd: { deploy: { enabled: true } } } }
const embeddedEtcdSettings = { backingStore: { etcd: { embedded: { enabled: true } } } }

export const budgetEffectRules: readonly Rule[] = [
  {
    id: 'pdb-empty-blocks-all',
    severity: 'warning',
    versions: { from: '0.31' },
    hidesSameSettingFindingsOf: ['pdb-single-replica'],
    title: 'Node drains hang: empty disruption budget',
    why: 'A disruption budget without minAvailable or maxUnavailable blocks every eviction, which also stalls the cluster autoscaler.',
    docs: [budgetTemplateSource, disruptionControllerSource],
    check(context) {
      const limits = readChartBudgetLimits(context)
      const isBudgetEmpty =
        limits !== null && limits.minAvailable === undefined && limits.maxUnavailable === undefined
      if (!isBudgetEmpty) return []
      const message = t`The disruption budget sets neither minAvailable nor maxUnavailable, so it blocks every eviction.`
      return [
        {
          paths: [budgetEnabledPath, minAvailablePath, maxUnavailablePath],
          message,
          fix: buildMaxUnavailableOneFix(),
        },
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
    // The rule needs to know the backing store, so it does not apply if several stores are enabled.
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Node drains can break the etcd quorum',
    why: 'With embedded etcd, each control-plane pod is an etcd member. Without a quorum, the virtual cluster stops.',
    docs: ['etcd-io/website content/en/docs/v3.6/faq.md'],
    check: checkEvictionsKeepQuorum,
    examples: {
      bad: [
        budgetExample({ enabled: true, maxUnavailable: 2 }, { storeSettings: embeddedEtcdSettings }),
        budgetExample({ enabled: true, minAvailable: 1 }, { storeSettings: embeddedEtcdSettings }),
        budgetExample(
          { enabled: true, maxUnavailable: 1 },
          { replicas: 1, storeSettings: embeddedEtcdSettings },
        ),
      ],
      good: [
        budgetExample({ enabled: true, maxUnavailable: 1 }, { storeSettings: embeddedEtcdSettings }),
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
      const minAvailable = readChartBudgetLimits(context)?.minAvailable
      if (!isBudgetLimitSet(minAvailable) || controlPlaneReplicas < 1) return []
      const requiredPods = toPodCount(minAvailable, controlPlaneReplicas)
      if (requiredPods === null || requiredPods < controlPlaneReplicas) return []
      const isPercentage = typeof minAvailable === 'string' && minAvailable.endsWith('%')
      const percentageText = isPercentage ? ` (${minAvailable})` : ''
      const message = t`The disruption budget requires ${requiredPods} of ${controlPlaneReplicas} pods${percentageText}, so node drains hang.`
      return [
        {
          paths: [minAvailablePath, valuePaths.controlPlaneReplicas],
          message,
          fix: buildMaxUnavailableOneFix(),
        },
      ]
    },
    examples: {
      bad: [
        budgetExample({ enabled: true, minAvailable: 3 }),
        budgetExample({ enabled: true, minAvailable: '67%' }),
        budgetExample({ enabled: true, minAvailable: '100%' }),
        budgetExample({ enabled: true, minAvailable: 1 }, { replicas: 1 }),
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
    docs: [budgetTemplateSource],
    check(context) {
      const { controlPlaneReplicas } = context.topology
      if (controlPlaneReplicas < 2 || doValuesAskForBudget(context)) return []
      const message = t`The ${controlPlaneReplicas} control-plane replicas have no disruption budget, so the API may go down during maintenance.`
      return [{ paths: [valuePaths.controlPlaneReplicas], message, fix: buildAddBudgetFix(context) }]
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
      if (readChartBudgetLimits(context) === null || context.topology.controlPlaneReplicas !== 1) return []
      const message = t`With one control-plane pod, the disruption budget either blocks node drains or protects nothing.`
      return [
        {
          paths: [budgetEnabledPath, valuePaths.controlPlaneReplicas],
          message,
          fix: fix.safe(t`Remove the disruption budget`, editValue.unset(valuePaths.podDisruptionBudget)),
        },
      ]
    },
    examples: {
      bad: [budgetExample({ enabled: true, maxUnavailable: 1 }, { replicas: 1 })],
      good: [budgetExample({ enabled: true, maxUnavailable: 1 })],
    },
  },
  {
    id: 'pdb-zero-ignored',
    severity: 'warning',
    versions: { from: '0.31' },
    title: 'Node drains hang: the chart ignores a limit of 0',
    why: 'The chart treats 0 as "not set", and a disruption budget without a limit blocks every eviction.',
    docs: [budgetTemplateSource],
    check(context) {
      const limits = readChartBudgetLimits(context)
      const zeroLimitPaths: string[][] = []
      if (limits?.minAvailable === 0) zeroLimitPaths.push(minAvailablePath)
      if (limits?.maxUnavailable === 0) zeroLimitPaths.push(maxUnavailablePath)
      if (zeroLimitPaths.length === 0) return []
      const names = joinNamesWithAnd(zeroLimitPaths.map((path) => path.at(-1) ?? ''))
      const message = t`With ${names} set to 0, the disruption budget blocks every eviction.`
      return [{ paths: zeroLimitPaths, message, fix: buildMaxUnavailableOneFix() }]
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

/**
 * Returns the limits of the budget that the chart creates. Returns null if the budget is disabled, or has a
 * `spec` key, which the schema rejects.
 */
export function readChartBudgetLimits({ values }: RuleContext): BudgetLimits | null {
  const budget = read.object(values, valuePaths.podDisruptionBudget)
  if (budget['enabled'] !== true || Object.hasOwn(budget, 'spec')) return null
  return {
    minAvailable: blankToUndefined(budget['minAvailable']),
    maxUnavailable: blankToUndefined(budget['maxUnavailable']),
  }
}

function blankToUndefined(limit: Json | undefined): Json | undefined {
  return limit === null || limit === '' ? undefined : limit
}

/**
 * Checks whether the chart passes a limit on to Kubernetes. The chart drops a limit of 0 like a missing one,
 * but the rules keep the 0 so that `pdb-zero-ignored` can report it.
 */
export function isBudgetLimitSet(limit: Json | undefined): boolean {
  return limit !== undefined && limit !== 0
}

/** Reports a budget that lets a drain evict more embedded etcd members than the quorum can spare. */
function checkEvictionsKeepQuorum(context: RuleContext): readonly RawFinding[] {
  const { store, controlPlaneReplicas } = context.topology
  const limits = readChartBudgetLimits(context)
  if (!limits || store !== 'embedded-etcd' || controlPlaneReplicas < 1) return []
  const toleratedFailures = Math.floor((controlPlaneReplicas - 1) / 2)
  const evictablePods = countEvictablePods(limits, controlPlaneReplicas)
  if (evictablePods === null || evictablePods <= toleratedFailures) return []

  const limitPath = isBudgetLimitSet(limits.maxUnavailable) ? maxUnavailablePath : minAvailablePath
  return [
    {
      paths: [limitPath, valuePaths.controlPlaneReplicas],
      message: t`The disruption budget allows evicting ${evictablePods} of ${controlPlaneReplicas} etcd members at once; etcd tolerates the loss of ${toleratedFailures}.`,
      // If etcd can spare no member, even one eviction is too many, so the fix must also add replicas.
      fix: toleratedFailures >= 1 ? buildMaxUnavailableOneFix() : buildFaultTolerantFix(),
    },
  ]
}

/**
 * Counts the pods that may be evicted at once. Returns null if no limit is set or maxUnavailable is invalid.
 * An invalid minAvailable allows no eviction.
 */
function countEvictablePods(limits: BudgetLimits, replicas: number): number | null {
  if (isBudgetLimitSet(limits.maxUnavailable)) return toPodCount(limits.maxUnavailable, replicas)
  if (!isBudgetLimitSet(limits.minAvailable)) return null
  const requiredPods = toPodCount(limits.minAvailable, replicas)
  return requiredPods === null ? 0 : replicas - requiredPods
}

/**
 * Converts a limit to a number of pods, rounded up as in the disruption controller: `50%` of 3 replicas are 2
 * pods. Returns null if the limit is invalid.
 */
function toPodCount(limit: Json | undefined, replicas: number): number | null {
  if (typeof limit === 'number') return limit
  if (typeof limit !== 'string' || !countOrPercentagePattern.test(limit)) return null
  if (!limit.endsWith('%')) return Number(limit)
  const percentage = Number(limit.slice(0, -1))
  return Math.ceil((replicas * percentage) / 100)
}

/** Checks whether the user has configured a budget, in the chart's setting or in a host manifest. */
function doValuesAskForBudget({ values, chartMinor }: RuleContext): boolean {
  if (hasDisruptionBudgetForApp(values, controlPlaneAppLabel)) return true
  if (chartMinor >= firstMinorWithBudgetSetting)
    return read.switchAsString(values, budgetEnabledPath) === 'true'
  // Older charts reject the setting. The rule `pdb-unsupported` reports that, so one finding is enough.
  return getAtPath(values, valuePaths.podDisruptionBudget) !== undefined
}

function buildAddBudgetFix({ values, chartMinor }: RuleContext): Fix {
  const title = t`Add a disruption budget`
  if (chartMinor >= firstMinorWithBudgetSetting) {
    return fix.safe(title, editValue.set(budgetEnabledPath, true), ...buildMaxUnavailableOneEdits())
  }
  const manifest = buildDisruptionBudgetManifest(controlPlaneAppLabel)
  return fix.safe(title, buildAddHostManifestEdit(values, manifest))
}

export function buildMaxUnavailableOneFix(): Fix {
  return fix.safe(t`Allow one eviction at a time`, ...buildMaxUnavailableOneEdits())
}

/** Builds a fix that adds replicas until etcd can spare one, and allows one eviction at a time. */
function buildFaultTolerantFix(): Fix {
  return fix.toConfirm(
    t`Use ${minFaultTolerantReplicas} replica${pluralSuffix(minFaultTolerantReplicas)}`,
    editValue.set(valuePaths.controlPlaneReplicas, minFaultTolerantReplicas),
    ...buildMaxUnavailableOneEdits(),
  )
}

function buildMaxUnavailableOneEdits(): readonly Edit[] {
  return [editValue.unset(minAvailablePath), editValue.set(maxUnavailablePath, 1)]
}

export function budgetExample(
  podDisruptionBudget: JsonObject,
  {
    replicas = 3,
    storeSettings = deployedEtcdSettings,
  }: { replicas?: number; storeSettings?: JsonObject } = {},
): RuleExample {
  const statefulSet = { highAvailability: { replicas } }
  return ruleExample.controlPlane({ ...storeSettings, statefulSet, advanced: { podDisruptionBudget } })
}
