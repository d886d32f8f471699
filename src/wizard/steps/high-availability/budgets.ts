import {
  type BudgetedApp,
  budgetedApps,
  buildDisruptionBudgetManifest,
  isAtLeast,
  type JsonObject,
  mergeValuesFiles,
  isBudgetManifest,
} from '../../../core/index.ts'
import { hasEtcdPods, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import { splitSettingIntoItems, withKeyedItem, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem, OwnedValues, SetUp } from '../../set-ups/set-up.ts'

// The switch "Pod disruption budgets". Newer charts have a setting for the control plane's budget. All other
// budgets are written as extra manifests that the chart deploys on the host cluster.

const budgetPath = 'controlPlane.advanced.podDisruptionBudget'
const hostManifestsPath = 'experimental.deploy.host.manifestsTemplate'

const buildBudgetItems = (app: BudgetedApp): readonly KeyedItem[] =>
  splitSettingIntoItems(hostManifestsPath, buildDisruptionBudgetManifest(app))

const isBudget = ({ elements: [text] }: KeyedItem, app: BudgetedApp): boolean =>
  typeof text === 'string' && isBudgetManifest(text, app)

const ownership: OwnedValues = {
  ownsItemByListPath: { [hostManifestsPath]: (item) => budgetedApps.some((app) => isBudget(item, app)) },
}

/** Since 0.31, the chart has a setting for the control plane's disruption budget. There is none for etcd. */
export const hasBudgetSetting = (chart: string): boolean => isAtLeast(chart, '0.31')

/**
 * Returns the control plane's disruption budget, to spread into `controlPlane`. It is empty if the
 * chart has no setting for it.
 */
export const buildControlPlaneBudget = (chart: string): JsonObject =>
  hasBudgetSetting(chart) ? { advanced: { podDisruptionBudget: { enabled: true, maxUnavailable: 1 } } } : {}

const hasManifest = (values: JsonObject, app: BudgetedApp): boolean =>
  splitSettingIntoItems(hostManifestsPath, getDottedValue(values, hostManifestsPath)).some((item) =>
    isBudget(item, app),
  )

/**
 * Checks whether the values have the chart's disruption budget, or one that the wizard wrote as a host
 * manifest.
 */
export const hasBudgets = (values: JsonObject): boolean =>
  getDottedValue(values, `${budgetPath}.enabled`) === true ||
  budgetedApps.some((app) => hasManifest(values, app))

/** Adds or removes a disruption budget as a host manifest. Other manifests stay. */
export function withBudget(values: JsonObject, app: BudgetedApp, isEnabled: boolean): JsonObject {
  const [item] = buildBudgetItems(app)
  if (!item || hasManifest(values, app) === isEnabled) return values
  const order = budgetedApps.flatMap(buildBudgetItems).map(({ key }) => key)
  // An item without entries is removed from the list.
  return withKeyedItem(values, hostManifestsPath, isEnabled ? item : { ...item, elements: [] }, order)
}

/** Adds the budget of CoreDNS if it has several pods on the host. Before 0.22, they have other labels. */
export function withDnsBudget(values: JsonObject, chart: string): JsonObject {
  const hasSeveralPods = Number(getDottedValue(values, 'controlPlane.coredns.deployment.replicas')) > 1
  const isOnHost = getDottedValue(values, 'privateNodes.enabled') !== true
  return hasSeveralPods && isOnHost && isAtLeast(chart, '0.22') ? withBudget(values, 'coredns', true) : values
}

export const withoutBudgets = (values: JsonObject): JsonObject =>
  withoutOwnedValues(values, { ...ownership, ownedPaths: [budgetPath] })

/**
 * Uses the chart's setting if the user has set a limit there or the chart has it, and otherwise a manifest.
 */
function withControlPlaneBudget(values: JsonObject, chart: string): JsonObject {
  const hasLimit = ['minAvailable', 'maxUnavailable'].some(
    (key) => getDottedValue(values, `${budgetPath}.${key}`) !== undefined,
  )
  if (hasLimit) return withDottedValue(values, `${budgetPath}.enabled`, true)
  if (hasBudgetSetting(chart))
    return mergeValuesFiles([values, { controlPlane: buildControlPlaneBudget(chart) }])
  return withBudget(values, 'vcluster', true)
}

const withBudgets = (values: JsonObject, chart: string, hasEtcd: boolean): JsonObject =>
  withDnsBudget(withBudget(withControlPlaneBudget(values, chart), 'vcluster-etcd', hasEtcd), chart)

/** One switch for the budgets of the control plane, etcd and CoreDNS. */
export const budgetSwitch = defineSwitch(
  {
    questionId: 'disruption-budgets',
    paths: [`${budgetPath}.enabled`],
    title: 'Pod disruption budgets',
    help: 'A node drain evicts one replica at a time. The budgets of workloads apply only if they are synced.',
  },
  (_, { effective }) => hasBudgets(effective),
  (input, isOn) => {
    const { overrides, chart } = input.config
    const hasEtcd = hasEtcdPods(input.config, input.view)
    return diffOverridesToEdits(
      input,
      isOn ? withBudgets(overrides, chart, hasEtcd) : withoutBudgets(overrides),
    )
  },
)

/**
 * A budget accepts only one of its two limits. This removes our `maxUnavailable: 1` when the user enters a
 * `minAvailable`, and restores it when they empty that field.
 */
function withOneLimit(before: JsonObject, after: JsonObject): JsonObject {
  const [minPath, maxPath] = [`${budgetPath}.minAvailable`, `${budgetPath}.maxUnavailable`]
  const hasMinChanged = getDottedValue(before, minPath) !== getDottedValue(after, minPath)
  const isEnabled = getDottedValue(after, `${budgetPath}.enabled`) === true
  if (!hasMinChanged || !isEnabled) return after
  if (getDottedValue(after, minPath) === undefined)
    return withDottedValue(after, maxPath, getDottedValue(after, maxPath) ?? 1)
  const isWizardDefault = [before, after].every((values) => getDottedValue(values, maxPath) === 1)
  return isWizardDefault ? withDottedValue(after, maxPath, undefined) : after
}

export const disruptionBudgetsSetUp: SetUp = {
  question: budgetSwitch,
  ...ownership,
  updateAfterChange: (before, after) => withOneLimit(before.config.overrides, after.config.overrides),
}
