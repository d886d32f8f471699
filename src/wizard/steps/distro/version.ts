import { convertOverrides } from '../../../core/cluster/changes/index.ts'
import {
  applyPatch,
  applyEditToValues,
  type Catalog,
  findChartSetting,
  getCatalogToInstall,
  diffValues,
  isMinorAtLeast,
  type JsonObject,
  toSetOrUnsetEdit,
  type Config,
  type Edit,
  toMinor,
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
import { findBuiltInVersion } from '../../../core/chart/releases/newest-patch.ts'
import { chooseChartId, toChartFields } from '../../../core/chart/releases/resolve-version.ts'
import { relabelDnsRules } from '../high-availability/zone-rules.ts'

// The question that changes the chart version or the distribution, and converts the values accordingly. The
// two are one question, because k3s and k0s need an older chart. An answer looks like `k3s@0.32`. In this
// file, a `chart` is a chart ID such as `0.32`, or a stated patch release such as `0.32.1`.
//
// When the user changes the answer to a question, the wizard saves the old answer with its values. These
// "saved answers" let the user switch back.

/** A parsed answer. */
interface DistroAndChart {
  readonly distro: string
  /** The chart version, such as `0.32`. */
  readonly chart: string
}

interface CatalogChange {
  readonly sourceCatalog: Catalog
  readonly targetCatalog: Catalog
}

/** Saved drafts contain this ID. */
const questionId = 'version'

export const chartAndDistroQuestion: Question = {
  id: questionId,
  read: ({ config }) =>
    formatAnswer({ distro: readDistroId(config.overrides), chart: readChartAnswer(config) }),
  listRequiredCharts,
  applyAnswer,
}

/** Changes the distribution and the chart, and generates the starting point again for them. */
function applyAnswer(state: FormState, answer: string, environment: ActionEnvironment): Config {
  const target = parseAnswer(answer)
  const chartFields = toChartFields(target.chart)
  const edits = [
    ...buildDistroEdits(state, target.distro),
    ...buildRemoveUnsupportedAccessEdits(state, chartFields.chart, environment),
  ]
  const newConfig = patchAndRegeneratePreset(applyPatch(state.config, { edits }), chartFields)
  if (newConfig.chart === state.config.chart) return newConfig

  const targetCatalog = getCatalogToInstall(newConfig, environment.getCatalog(newConfig.chart))
  const catalogs = { sourceCatalog: state.catalog, targetCatalog }
  const overrides = convertToTargetChart(newConfig.overrides, state.config, newConfig.chart, catalogs)
  return convertSavedAnswers(applyPatch(newConfig, { overrides }), catalogs)
}

const readChartAnswer = ({ chart, version }: Config): string => version ?? chart

/** Lists the stated patch release, and those that the user has left and may return to. */
export function listStatedVersions(config: Config): readonly string[] {
  if (!isNewCluster(config)) return []
  const savedVersions = parseSavedAnswers(config).map(({ chart }) => toChartFields(chart).version)
  return [config.version, ...savedVersions].filter((version) => version !== null)
}

/** Converts overrides from the chart of `oldConfig` to `targetChart`. */
function convertToTargetChart(
  overrides: JsonObject,
  oldConfig: Config,
  targetChart: string,
  catalogs: CatalogChange,
): JsonObject {
  const valuesOfRunningRelease = oldConfig.cluster.previous?.values
  const convertedOverrides = convertOverrides(
    relabelDnsRules(keepBudgetsRemoved(overrides, oldConfig), oldConfig.chart, targetChart),
    catalogs.sourceCatalog,
    catalogs.targetCatalog,
    valuesOfRunningRelease,
  )
  const isDowngradeOfNewCluster = isNewCluster(oldConfig) && !isMinorAtLeast(targetChart, oldConfig.chart)
  return isDowngradeOfNewCluster
    ? withoutSettingsMissingInTarget(convertedOverrides, catalogs)
    : convertedOverrides
}

/** Returns the answer for another chart with the same distribution. */
export function toChartVersionAnswer(config: Config, chart: string): string {
  // A minor version and its newest patch release are one option, but only one of them has saved values.
  const sameVersion = listStatedVersions(config).find((version) => version === findBuiltInVersion(chart))
  return formatAnswer({ distro: readDistroId(config.overrides), chart: sameVersion ?? chart })
}

/**
 * Returns the answer for another distribution. The chart stays, with two exceptions:
 * - The chart lacks the distribution. Choosing k3s on chart 0.37 gives `k3s@0.32`, the last chart with k3s.
 * - The user leaves a distribution that forced an older chart in this way. Choosing k8s again gives
 *   `k8s@0.37`.
 */
export function toDistroVersionAnswer(config: Config, distro: string): string {
  const chartToRestore = wasChartForcedByDistro(config) ? findEarlierChart(config, distro) : undefined
  const wantedChart = chartToRestore ?? readChartAnswer(config)
  return formatAnswer({ distro, chart: limitToSupportingChart(wantedChart, distro) })
}

/** Returns `chart` if it has the distribution, and otherwise the newest chart that has it. */
function limitToSupportingChart(chart: string, distro: string): string {
  const lastSupportingChart = findLastSupportingChart(distro)
  if (lastSupportingChart === undefined) return chart
  return isMinorAtLeast(lastSupportingChart, chart) ? chart : chooseChartId(lastSupportingChart)
}

/**
 * Checks whether the user has just switched to the current distribution, and now has the last chart that
 * supports it. That is true for `k3s@0.32` after `k8s@0.37`. It is false for `k3s@0.32` after `k3s@0.31`,
 * because the user then chose the chart.
 */
function wasChartForcedByDistro(config: Config): boolean {
  const currentDistro = readDistroId(config.overrides)
  if (toMinor(config.chart) !== findLastSupportingChart(currentDistro)) return false
  const [previousAnswer] = parseSavedAnswers(config)
  return previousAnswer !== undefined && previousAnswer.distro !== currentDistro
}

/** Returns the chart that the user last had with `distro`, or else with k8s, which every chart supports. */
function findEarlierChart(config: Config, distro: string): string | undefined {
  const savedAnswers = parseSavedAnswers(config)
  const answerWithDistro = savedAnswers.find((answer) => answer.distro === distro)
  return (answerWithDistro ?? savedAnswers.find((answer) => answer.distro === 'k8s'))?.chart
}

/** Returns the newest chart that has a distribution, or undefined if the distribution is still supported. */
function findLastSupportingChart(distro: string): string | undefined {
  return distros.find(({ id }) => id === distro)?.lastChartMinor
}

function formatAnswer({ distro, chart }: DistroAndChart): string {
  return `${distro}@${chart}`
}

/**
 * Splits an answer such as `k3s@0.32`. Only the first `@` separates, because the ID of a chart package that
 * the user supplied contains an `@` too.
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
  const charts = [config.chart, parseAnswer(answer).chart, ...savedCharts]
  return [...new Set(charts.map((chart) => toChartFields(chart).chart))]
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
  environment: ActionEnvironment,
): readonly Edit[] {
  const accessMethod = findAccessMethod(view.effectiveValues)
  if (!isNewCluster(config) || !accessMethod) return []
  const enablingPath = accessMethod.enabledBy.path.split('.')
  const isSupported = findChartSetting(environment.getCatalog(targetChart), enablingPath) !== null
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

/** Converts the values in the saved answers of all other questions to the new chart. */
function convertSavedAnswers(config: Config, { sourceCatalog, targetCatalog }: CatalogChange): Config {
  const convertValues = (values: JsonObject) =>
    convertOverrides(
      relabelDnsRules(values, sourceCatalog.minor, targetCatalog.minor),
      sourceCatalog,
      targetCatalog,
    )
  return rewriteSavedValues(config, convertValues, { exceptQuestionId: questionId })
}

/** Matches the settings that define the kind of cluster, such as `privateNodes.enabled`. */
const clusterKindPathPattern =
  /^(?:privateNodes|experimental\.docker|controlPlane\.(?:standalone|backingStore\.etcd\.external))\b/

/**
 * Removes the settings that the source chart has and the target chart lacks. Settings that define the kind of
 * cluster stay, so that the user sees an error for them.
 */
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
