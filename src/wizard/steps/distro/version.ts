import { convertOverrides } from '../../../core/cluster/changes/index.ts'
import {
  applyPatch,
  applyEditToValues,
  type Catalog,
  findChartSetting,
  diffValues,
  isMinorAtLeast,
  type JsonObject,
  toSetOrUnsetEdit,
  type Config,
  type Edit,
} from '../../../core/index.ts'
import { findAccessMethod } from '../access/methods.ts'
import { readDistroId, distros } from '../../form/conditions.ts'
import { distributionQuestion } from './distribution.ts'
import { hasDisruptionBudgets, withoutDisruptionBudgets } from '../high-availability/budgets.ts'
import { patchAndRegeneratePreset } from '../start/regenerate-preset.ts'
import type { ActionEnvironment, Question } from '../../actions/question-input.ts'
import { listSavedAnswers, rewriteSavedValues } from '../../actions/saved-answers.ts'
import { internalOnlyAccessAnswer, buildAccessMethodEdits } from '../access/access-question.ts'
import type { FormState } from '../../form/step.ts'

// The question that changes the chart version or the distribution, and converts the values accordingly. The
// two are one question, because k3s and k0s need an older chart. An answer looks like `k3s@0.32`.

/** A parsed answer. */
interface DistroAndChart {
  readonly distro: string
  readonly chart: string
}

interface CatalogChange {
  readonly sourceCatalog: Catalog
  readonly targetCatalog: Catalog
}

/** Saved drafts contain this ID. */
const questionId = 'version'

/**
 * Matches the settings that define the kind of cluster, such as `privateNodes.enabled`. They are kept even if
 * an older chart lacks them, so that the user sees an error.
 */
const clusterKindPathPattern =
  /^(?:privateNodes|experimental\.docker|controlPlane\.(?:standalone|backingStore\.etcd\.external))\b/

export const chartAndDistroQuestion: Question = {
  id: questionId,
  read: ({ config }) => formatAnswer({ distro: readDistroId(config.overrides), chart: config.chart }),
  listRequiredCharts,
  applyAnswer: (state, answer, charts) => {
    const target = parseAnswer(answer)
    const edits = [
      ...buildDistroEdits(state, target.distro),
      ...buildRemoveUnsupportedAccessEdits(state, target.chart, charts),
    ]
    const editedConfig = applyPatch(state.config, { edits })
    const newConfig = patchAndRegeneratePreset(editedConfig, { chart: target.chart })
    if (target.chart === state.config.chart) return newConfig

    const catalogs = { sourceCatalog: state.catalog, targetCatalog: charts.getCatalog(target.chart) }
    const isDowngradeOfNewCluster =
      isNewCluster(state.config) && !isMinorAtLeast(target.chart, state.config.chart)
    const wantedOverrides = keepBudgetsRemoved(newConfig.overrides, state.config)
    const runningValues = state.config.cluster.previous?.values
    let overrides = convertOverrides(
      wantedOverrides,
      catalogs.sourceCatalog,
      catalogs.targetCatalog,
      runningValues,
    )
    if (isDowngradeOfNewCluster) overrides = withoutSettingsMissingInTarget(overrides, catalogs)
    return convertSavedAnswers(applyPatch(newConfig, { overrides }), catalogs)
  },
}

/** Returns the answer for another chart with the same distribution. */
export const toChartVersionAnswer = ({ overrides }: Config, chart: string): string =>
  formatAnswer({ distro: readDistroId(overrides), chart })

/**
 * Returns the answer for another distribution. For example, choosing k3s on chart 0.37 gives `k3s@0.32`,
 * because later charts lack k3s. Choosing k8s again then gives `k8s@0.37`.
 */
export function toDistroVersionAnswer(config: Config, distro: string): string {
  const wantedChart = findChartToRestore(config, distro) ?? config.chart
  const lastSupportingChart = findLastSupportingChart(distro)
  const isWantedChartTooNew =
    lastSupportingChart !== undefined && !isMinorAtLeast(lastSupportingChart, wantedChart)
  return formatAnswer({ distro, chart: isWantedChartTooNew ? lastSupportingChart : wantedChart })
}

/**
 * Choosing the current distribution may have forced an older chart. If so, this returns the chart that the
 * user last had with `newDistro`, or else with k8s, which every chart supports. Otherwise, it returns
 * undefined.
 */
function findChartToRestore(config: Config, newDistro: string): string | undefined {
  const currentDistro = readDistroId(config.overrides)
  // The current distribution can only have forced the chart if this is the last one that supports it.
  if (config.chart !== findLastSupportingChart(currentDistro)) return undefined
  const savedAnswers = parseSavedAnswers(config)
  const [previousAnswer] = savedAnswers
  // After `k8s@0.37`, the user reached `k3s@0.32` by choosing k3s, which forced the chart. After `k3s@0.31`,
  // they reached it by choosing the chart themselves.
  const wasChartForced = previousAnswer !== undefined && previousAnswer.distro !== currentDistro
  if (!wasChartForced) return undefined
  const findSavedChart = (distro: string) => savedAnswers.find((answer) => answer.distro === distro)?.chart
  return findSavedChart(newDistro) ?? findSavedChart('k8s')
}

function findLastSupportingChart(distro: string): string | undefined {
  return distros.find(({ id }) => id === distro)?.lastChartMinor
}

function formatAnswer({ distro, chart }: DistroAndChart): string {
  return `${distro}@${chart}`
}

/**
 * Splits an answer such as `k3s@0.32` at the first `@`, because the ID of a user's chart package contains one
 * too.
 */
function parseAnswer(answer: string): DistroAndChart {
  const [distro = '', ...chartParts] = answer.split('@')
  return { distro, chart: chartParts.join('@') }
}

/** Lists the answers that the user gave before the current one, the newest first. */
function parseSavedAnswers(config: Config): readonly DistroAndChart[] {
  return listSavedAnswers(config, questionId).map(({ answer }) => parseAnswer(answer))
}

/**
 * Lists the charts to load before an answer is applied: the current one, the new one and those of saved
 * answers.
 */
function listRequiredCharts(config: Config, answer: string): readonly string[] {
  const savedCharts = parseSavedAnswers(config).map(({ chart }) => chart)
  return [...new Set([config.chart, parseAnswer(answer).chart, ...savedCharts])]
}

/** Checks that the config describes no change to a release that is already running. */
function isNewCluster(config: Config): boolean {
  return config.cluster.previous === null
}

function buildDistroEdits(state: FormState, distro: string): readonly Edit[] {
  const isSameDistro = distro === readDistroId(state.config.overrides)
  return isSameDistro ? [] : distributionQuestion.applyAnswer(state, distro)
}

/**
 * If the target chart lacks the access method of a new cluster, such as an Ingress, returns the edits that
 * remove the method and its address. The kubeconfig would otherwise point to nothing.
 */
function buildRemoveUnsupportedAccessEdits(
  { config, view }: FormState,
  targetChart: string,
  charts: ActionEnvironment,
): readonly Edit[] {
  const accessMethod = findAccessMethod(view.effectiveValues)
  if (!isNewCluster(config) || !accessMethod) return []
  const enablingPath = accessMethod.enabledBy.path.split('.')
  const isSupported = findChartSetting(charts.getCatalog(targetChart), enablingPath) !== null
  return isSupported ? [] : buildAccessMethodEdits(view, internalOnlyAccessAnswer)
}

/**
 * Regenerating the starting point rewrites the disruption budgets. If the user had removed the budgets, they
 * are removed again.
 */
function keepBudgetsRemoved(overrides: JsonObject, oldConfig: Config): JsonObject {
  const hasRestoredBudgets = hasDisruptionBudgets(overrides) && !hasDisruptionBudgets(oldConfig.overrides)
  return hasRestoredBudgets ? withoutDisruptionBudgets(overrides) : overrides
}

/** Converts the values that are saved for the answers to all other questions. */
function convertSavedAnswers(config: Config, { sourceCatalog, targetCatalog }: CatalogChange): Config {
  const convertValues = (values: JsonObject) => convertOverrides(values, sourceCatalog, targetCatalog)
  return rewriteSavedValues(config, convertValues, { exceptQuestionId: questionId })
}

function withoutSettingsMissingInTarget(values: JsonObject, catalogs: CatalogChange): JsonObject {
  // The difference to an empty map lists every setting as a removal.
  const allRemovals = diffValues(values, {})
  const neededRemovals = allRemovals.filter(({ path }) => {
    const isInSource = findChartSetting(catalogs.sourceCatalog, path) !== null
    const isOnlyInSource = isInSource && findChartSetting(catalogs.targetCatalog, path) === null
    return isOnlyInSource && !clusterKindPathPattern.test(path.join('.'))
  })
  return neededRemovals.map(toSetOrUnsetEdit).reduce(applyEditToValues, values)
}
