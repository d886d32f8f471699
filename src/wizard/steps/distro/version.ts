import { convertOverrides } from '../../../core/cluster/changes/index.ts'
import {
  apply,
  applyEditToValues,
  type Catalog,
  findChartSetting,
  diffValues,
  isAtLeast,
  type JsonObject,
  toSetOrUnsetEdit,
} from '../../../core/index.ts'
import { findAccessMethod } from '../access/methods.ts'
import { readDistroId, distros } from '../../form/conditions.ts'
import { distributionQuestion } from './distribution.ts'
import { hasBudgets, withoutBudgets } from '../high-availability/budgets.ts'
import { regenerateStartingPoint } from '../start/follow.ts'
import type { Question } from '../../actions/question-input.ts'
import { listEarlierAnswers, rewriteSavedValues } from '../../actions/aside.ts'
import type { Config } from '../../../core/config.ts'
import { internalOnlyAccessAnswer, buildAccessMethodEdits } from '../access/access-question.ts'

// The question that changes the chart version or the distribution, and migrates the values accordingly. The
// two are one question, because k3s and k0s need an older chart. An answer looks like `k3s@0.32`.
//
// `config.cluster.previous` is the release that is running now, or null for a new virtual cluster.

const formatAnswer = (distro: string, chart: string): string => `${distro}@${chart}`

/**
 * Splits an answer such as `k3s@0.32` at the first `@`, because the ID of a user's chart package contains one
 * too.
 */
function parseAnswer(answer: string): { readonly distro: string; readonly chart: string } {
  const [distro = '', ...chart] = answer.split('@')
  return { distro, chart: chart.join('@') }
}

/**
 * Settings that define the kind of cluster. They are kept even if an older chart lacks them, so that the user
 * sees an error.
 */
const clusterKindSettings =
  /^(?:privateNodes|experimental\.docker|controlPlane\.(?:standalone|backingStore\.etcd\.external))\b/

/** Removes the settings that an older chart does not have yet. */
const withoutNewerSettings = (values: JsonObject, oldCatalog: Catalog, newCatalog: Catalog): JsonObject =>
  // The difference to an empty map lists every setting as a removal.
  diffValues(values, {})
    .filter(
      ({ path }) =>
        findChartSetting(oldCatalog, path) !== null &&
        findChartSetting(newCatalog, path) === null &&
        !clusterKindSettings.test(path.join('.')),
    )
    .map(toSetOrUnsetEdit)
    .reduce(applyEditToValues, values)

export const versionQuestion: Question = {
  id: 'version',
  read: ({ config }) => formatAnswer(readDistroId(config.overrides), config.chart),
  listRequiredCharts: (config, answer) => [
    ...new Set([
      config.chart,
      ...[parseAnswer(answer), ...listEarlierVersions(config)].map(({ chart }) => chart),
    ]),
  ],
  applyAnswer: (input, answer, { getCatalog }) => {
    const { config, catalog, view } = input
    const { distro, chart } = parseAnswer(answer)
    const edits =
      distro === readDistroId(config.overrides) ? [] : distributionQuestion.applyAnswer(input, distro)
    const method = findAccessMethod(view.effective)
    // If the new chart lacks the access method, remove it with its address. Otherwise, the kubeconfig would
    // point to nothing.
    const losesAccessMethod =
      config.cluster.previous === null &&
      method &&
      findChartSetting(getCatalog(chart), method.enabledBy.path.split('.')) === null
    const configWithDistro = apply(config, {
      edits: [...edits, ...(losesAccessMethod ? buildAccessMethodEdits(view, internalOnlyAccessAnswer) : [])],
    })
    const newConfig = regenerateStartingPoint(configWithDistro, { chart })
    if (chart === config.chart) return newConfig

    // Migrate the values, and those saved for other answers, to the new chart.
    const targetCatalog = getCatalog(chart)
    // Adapting the starting point to the new chart rewrites the disruption budgets. That must not restore
    // budgets that the user has removed.
    const hasRestoredBudgets = hasBudgets(newConfig.overrides) && !hasBudgets(config.overrides)
    const adaptedOverrides = hasRestoredBudgets ? withoutBudgets(newConfig.overrides) : newConfig.overrides
    const overrides = convertOverrides(
      adaptedOverrides,
      catalog,
      targetCatalog,
      config.cluster.previous?.values,
    )
    const isOlderChart = config.cluster.previous === null && !isAtLeast(chart, config.chart)
    const migratedConfig = apply(newConfig, {
      overrides: isOlderChart ? withoutNewerSettings(overrides, catalog, targetCatalog) : overrides,
    })
    return rewriteSavedValues(migratedConfig, (values) => convertOverrides(values, catalog, targetCatalog), {
      exceptQuestionId: versionQuestion.id,
    })
  },
}

const listEarlierVersions = (config: Config) =>
  listEarlierAnswers(config, versionQuestion.id).map(({ answer }) => parseAnswer(answer))

/** Returns the answer for another chart with the same distribution. */
export const toChartVersionAnswer = ({ overrides }: Config, chart: string): string =>
  formatAnswer(readDistroId(overrides), chart)

const findLastSupportingChart = (distro: string): string | undefined =>
  distros.find(({ id }) => id === distro)?.lastChartMinor

/**
 * Returns the answer for another distribution. If the current distribution has forced an older chart, the
 * chart that was used before is restored.
 */
export function toDistroVersionAnswer(config: Config, distro: string): string {
  const currentDistro = readDistroId(config.overrides)
  // The current distribution can only have forced the chart if this is the last one that supports it.
  const earlierVersions =
    config.chart === findLastSupportingChart(currentDistro) ? listEarlierVersions(config) : []
  const [previousVersion] = earlierVersions
  const wasChartForced = previousVersion !== undefined && previousVersion.distro !== currentDistro
  const versionToRestore = wasChartForced
    ? (earlierVersions.find((version) => version.distro === distro) ??
      earlierVersions.find((version) => version.distro === 'k8s'))
    : undefined
  const chart = versionToRestore?.chart ?? config.chart
  const lastChart = findLastSupportingChart(distro)
  return formatAnswer(distro, lastChart === undefined || isAtLeast(lastChart, chart) ? chart : lastChart)
}
