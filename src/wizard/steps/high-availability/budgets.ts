import {
  type DisruptionBudgetComponent,
  disruptionBudgetComponents,
  buildDisruptionBudgetManifest,
  isMinorAtLeast,
  type JsonObject,
  mergeValuesInOrder,
  isBudgetManifest,
  type Edit,
  hasPrivateNodes,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { nameComponent, podComponentIds } from '../../form/pod-components.ts'
import { hasEtcdPods, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import { splitSettingIntoItems, withKeyedItem, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem, OwnedValues, SetUp } from '../../set-ups/set-up.ts'
import type { ConfigCondition, ConfigWithView, FormState } from '../../form/step.ts'

// The switch "Pod disruption budgets". Newer charts have a setting for the control plane's budget. All other
// budgets are written as host manifests. Each of these budgets is identified by the `app` whose pods it
// protects: `vcluster`, `vcluster-etcd` or `coredns`.
//
// All host manifests share one text setting. To edit a single manifest, that text is split into items
// (`KeyedItem`). The `key` of an item is the kind and name of its manifest. Its `elements` are a list with a
// single entry, the text of the manifest.

const budgetPath = 'controlPlane.advanced.podDisruptionBudget'
const enabledPath = `${budgetPath}.enabled`
const minAvailablePath = `${budgetPath}.minAvailable`
const maxUnavailablePath = `${budgetPath}.maxUnavailable`
const hostManifestsPath = 'experimental.deploy.host.manifestsTemplate'

const defaultMaxUnavailable = 1

/** Says which items in the host manifests belong to this switch: those that are one of the budgets. */
const budgetManifestOwnership: OwnedValues = {
  ownsItemByListPath: {
    [hostManifestsPath]: (item) => disruptionBudgetComponents.some((app) => isBudgetItem(item, app)),
  },
}

const isBudgetSwitchOn: ConfigCondition = (_, { effectiveValues }) => hasDisruptionBudgets(effectiveValues)

/** One switch for the budgets of the control plane, etcd and CoreDNS. */
export const disruptionBudgetsSwitch = defineSwitch(
  {
    questionId: 'disruption-budgets',
    paths: [enabledPath],
    title: 'Pod disruption budgets',
    help: 'A node drain evicts one replica at a time. The budgets of workloads apply only if they are synced.',
    summary: { formatAnswer: describePartialBudgets },
  },
  isBudgetSwitchOn,
  buildBudgetSwitchEdits,
)

export const disruptionBudgetsSetUp: SetUp = {
  question: disruptionBudgetsSwitch,
  ...budgetManifestOwnership,
  updateAfterChange: (before, after) => updateMaxUnavailable(before.config.overrides, after.config.overrides),
}

/** Checks whether the values turn on the chart's budget, or have one that the wizard wrote as a manifest. */
export function hasDisruptionBudgets(values: JsonObject): boolean {
  const hasChartBudget = getDottedValue(values, enabledPath) === true
  return hasChartBudget || disruptionBudgetComponents.some((app) => hasBudgetManifest(values, app))
}

/**
 * Returns a text such as `etcd only` if some components have a budget, but not all to which the switch would
 * give one. The user's own budgets count too.
 */
export function describePartialBudgets({ config, view }: ConfigWithView): string | null {
  const workloads = view.installation?.workloads ?? []
  const lacksBudget = workloads.some(
    ({ component, disruptionBudget }) =>
      !disruptionBudget && (component !== 'coredns' || needsDnsBudget(view.effectiveValues, config.chart)),
  )
  const [first, second] = podComponentIds
    .filter((id) => workloads.some(({ component, disruptionBudget }) => component === id && disruptionBudget))
    .map(nameComponent)
  if (!lacksBudget || first === undefined) return null
  return second === undefined ? t`${first} only` : t`${first} and ${second} only`
}

/** Since 0.31, the chart has a setting for the control plane's disruption budget. There is none for etcd. */
export const canChartCreateDisruptionBudget = (chartMinor: string): boolean =>
  isMinorAtLeast(chartMinor, '0.31')

/**
 * Returns the values that turn on the chart's budget, to spread into `controlPlane`. They are empty if the
 * chart has no such setting.
 */
export function buildChartDisruptionBudgetValues(chartMinor: string): JsonObject {
  if (!canChartCreateDisruptionBudget(chartMinor)) return {}
  return { advanced: { podDisruptionBudget: { enabled: true, maxUnavailable: defaultMaxUnavailable } } }
}

export const withoutDisruptionBudgets = (values: JsonObject): JsonObject =>
  withoutOwnedValues(values, { ...budgetManifestOwnership, ownedPaths: [budgetPath] })

/** Adds the budget of an app to the host manifests, unless it is already there. */
export function withBudgetManifest(values: JsonObject, app: DisruptionBudgetComponent): JsonObject {
  const budgetItem = buildBudgetItem(app)
  if (!budgetItem || hasBudgetManifest(values, app)) return values
  // The budgets always appear in the same order, whichever is added first.
  const keyOrder = disruptionBudgetComponents.flatMap((component) => buildBudgetItem(component)?.key ?? [])
  return withKeyedItem(values, hostManifestsPath, budgetItem, keyOrder)
}

/** Removes the budget of an app from the host manifests. Other manifests stay. */
export function withoutBudgetManifest(values: JsonObject, app: DisruptionBudgetComponent): JsonObject {
  const budgetItem = buildBudgetItem(app)
  if (!budgetItem || !hasBudgetManifest(values, app)) return values
  // An item without elements removes the manifest that has the same key.
  return withKeyedItem(values, hostManifestsPath, { key: budgetItem.key, elements: [] })
}

/**
 * Adds the budget of CoreDNS if CoreDNS has several pods on the host cluster. Before chart 0.22, those pods
 * lack the labels that the budget selects, so no budget is added.
 */
export function withDnsDisruptionBudget(values: JsonObject, chartMinor: string): JsonObject {
  return needsDnsBudget(values, chartMinor) ? withBudgetManifest(values, 'coredns') : values
}

function needsDnsBudget(values: JsonObject, chartMinor: string): boolean {
  const hasSeveralPods = Number(getDottedValue(values, 'controlPlane.coredns.deployment.replicas')) > 1
  const isOnHost = !hasPrivateNodes(values)
  return hasSeveralPods && isOnHost && isMinorAtLeast(chartMinor, '0.22')
}

function buildBudgetSwitchEdits(state: FormState, isOn: boolean): readonly Edit[] {
  const { config, view } = state
  if (!isOn) return diffOverridesToEdits(state, withoutDisruptionBudgets(config.overrides))
  let values = withControlPlaneBudget(config.overrides, config.chart)
  values = hasEtcdPods(config, view)
    ? withBudgetManifest(values, 'vcluster-etcd')
    : withoutBudgetManifest(values, 'vcluster-etcd')
  values = withDnsDisruptionBudget(values, config.chart)
  return diffOverridesToEdits(state, values)
}

/** Prefers the chart's own setting to a manifest, and keeps a threshold that the user has entered there. */
function withControlPlaneBudget(values: JsonObject, chartMinor: string): JsonObject {
  const hasUserThreshold = [minAvailablePath, maxUnavailablePath].some(
    (path) => getDottedValue(values, path) !== undefined,
  )
  if (hasUserThreshold) return withDottedValue(values, enabledPath, true)
  if (!canChartCreateDisruptionBudget(chartMinor)) return withBudgetManifest(values, 'vcluster')
  return mergeValuesInOrder([values, { controlPlane: buildChartDisruptionBudgetValues(chartMinor) }])
}

/**
 * Removes our default `maxUnavailable: 1` when the user enters a `minAvailable`, because a budget cannot have
 * both thresholds. Restores the default when the user empties `minAvailable`.
 */
function updateMaxUnavailable(oldValues: JsonObject, newValues: JsonObject): JsonObject {
  const minAvailable = getDottedValue(newValues, minAvailablePath)
  const hasMinChanged = minAvailable !== getDottedValue(oldValues, minAvailablePath)
  const isEnabled = getDottedValue(newValues, enabledPath) === true
  if (!hasMinChanged || !isEnabled) return newValues

  const maxUnavailable = getDottedValue(newValues, maxUnavailablePath)
  if (minAvailable === undefined)
    return withDottedValue(newValues, maxUnavailablePath, maxUnavailable ?? defaultMaxUnavailable)
  // If this same change has set `maxUnavailable` to 1, that value is the user's choice, and stays.
  const wasDefault = getDottedValue(oldValues, maxUnavailablePath) === defaultMaxUnavailable
  const isStillDefault = wasDefault && maxUnavailable === defaultMaxUnavailable
  return isStillDefault ? withDottedValue(newValues, maxUnavailablePath, undefined) : newValues
}

function hasBudgetManifest(values: JsonObject, app: DisruptionBudgetComponent): boolean {
  const manifestItems = splitSettingIntoItems(hostManifestsPath, getDottedValue(values, hostManifestsPath))
  return manifestItems.some((item) => isBudgetItem(item, app))
}

function isBudgetItem({ elements: [manifest] }: KeyedItem, app: DisruptionBudgetComponent): boolean {
  return typeof manifest === 'string' && isBudgetManifest(manifest, app)
}

function buildBudgetItem(app: DisruptionBudgetComponent): KeyedItem | undefined {
  const [item] = splitSettingIntoItems(hostManifestsPath, buildDisruptionBudgetManifest(app))
  return item
}
