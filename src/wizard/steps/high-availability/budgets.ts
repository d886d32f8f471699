import { budgetManifest, diff, isAtLeast, type JsonObject, mergeAll, toEdit } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { hasEtcdPods, valueAt, withValue } from '../../form/conditions.ts'
import type { ChoiceEntry } from '../../form/step.ts'

const budget = 'controlPlane.advanced.podDisruptionBudget'
const hostManifests = 'experimental.deploy.host.manifestsTemplate'

/** Since 0.31, the chart has a setting for the control plane's disruption budget. There is none for etcd. */
export const hasBudgetKey = (chart: string): boolean => isAtLeast(chart, '0.31')

/** The disruption budget of the control plane, to spread into `controlPlane`; empty if the chart has no setting for it. */
export const controlPlaneBudget = (chart: string): JsonObject =>
  hasBudgetKey(chart) ? { advanced: { podDisruptionBudget: { enabled: true, maxUnavailable: 1 } } } : {}

const manifestsIn = (values: JsonObject): string => {
  const text = valueAt(values, hostManifests)
  return typeof text === 'string' ? text : ''
}

/** Whether the values have the chart's disruption budget, or one that the wizard wrote as a host manifest. */
export const hasBudgets = (values: JsonObject): boolean =>
  valueAt(values, `${budget}.enabled`) === true ||
  (['vcluster', 'vcluster-etcd'] as const).some((app) => manifestsIn(values).includes(budgetManifest(app)))

/** Adds or removes a disruption budget as a host manifest. Other manifests stay. */
export function withBudget(
  values: JsonObject,
  app: 'vcluster' | 'vcluster-etcd',
  isWanted: boolean,
): JsonObject {
  const [text, own] = [manifestsIn(values), budgetManifest(app)]
  if (text.includes(own) === isWanted) return values
  const others = text.split(/^---\n/m).filter((one) => one !== own && one !== '')
  const all = isWanted ? [...others.map((one) => one.replace(/\n?$/, '\n')), own] : others
  return withValue(values, hostManifests, all.join('---\n') || undefined)
}

export const withoutBudgets = (values: JsonObject): JsonObject =>
  withBudget(withBudget(withValue(values, budget, undefined), 'vcluster', false), 'vcluster-etcd', false)

function withBudgets(values: JsonObject, chart: string, hasEtcd: boolean): JsonObject {
  const hasLimit = ['minAvailable', 'maxUnavailable'].some(
    (key) => valueAt(values, `${budget}.${key}`) !== undefined,
  )
  const own = hasLimit
    ? withValue(values, `${budget}.enabled`, true)
    : hasBudgetKey(chart)
      ? mergeAll([values, { controlPlane: controlPlaneBudget(chart) }])
      : withBudget(values, 'vcluster', true)
  return withBudget(own, 'vcluster-etcd', hasEtcd)
}

/** One switch for the budgets of the control plane and of etcd. */
export const disruptionBudgets: ChoiceEntry = {
  choice: 'disruption-budgets',
  paths: [`${budget}.enabled`],
  title: 'Pod disruption budgets',
  help: 'A node drain evicts one replica at a time.',
  isSwitch: true,
  answers: () => [
    { value: 'on', title: t`On` },
    { value: 'off', title: t`Off` },
  ],
  read: ({ view }) => (hasBudgets(view.effective) ? 'on' : 'off'),
  write: ({ config, view }, answer) => {
    const { overrides, chart } = config
    const next =
      answer === 'on' ? withBudgets(overrides, chart, hasEtcdPods(config, view)) : withoutBudgets(overrides)
    return diff(overrides, next).map(toEdit)
  },
}
