import { type Catalog, getLatestPatchCatalog, type LoadedChart, type Config } from '../../../core/index.ts'
import type { ActionEnvironment } from '../../../wizard/actions/question-input.ts'
import { loadBuiltInOrPackagedChart } from '../loading/chart-version.ts'
import { getWizardState, renderConfigManifests } from './store.ts'

// Provides the catalogs and manifests that the user's actions read. An action can need another chart than the
// one that the page shows, for example to switch to another chart version.
//
// A "chart package" is a chart that the user has provided, instead of a built-in one.

type Manifests = ReturnType<ActionEnvironment['renderManifests']>

/** The charts that actions have needed besides the current one. A chart that is not offered is null. */
const otherChartsById = new Map<string, LoadedChart | null>()

/** Starts loading those of the charts that are not loaded yet. Returns null if there are none. */
export function loadMissingCharts(chartIds: readonly string[]): Promise<unknown> | null {
  const missingChartIds = chartIds.filter((chartId) => !otherChartsById.has(chartId))
  return missingChartIds.length > 0 ? Promise.all(missingChartIds.map(loadOtherChart)) : null
}

async function loadOtherChart(chartId: string): Promise<void> {
  otherChartsById.set(chartId, await loadBuiltInOrPackagedChart(chartId))
}

/**
 * Returns the catalog of a chart. If that chart is not loaded, it returns the catalog of the current chart.
 */
export function getChartCatalog(chartId: string): Catalog {
  const currentCatalog = getLatestPatchCatalog(getWizardState().catalog)
  // The field `minor` of a catalog holds the ID of its chart, even for a chart package of the user.
  const currentChartId = currentCatalog.minor
  if (chartId === currentChartId) return currentCatalog
  return otherChartsById.get(chartId)?.catalog ?? currentCatalog
}

const manifestsByConfig = new WeakMap<Config, Manifests>()

/**
 * Returns the manifests of a config. It renders them only if they are neither shown on the page nor cached.
 */
export function getConfigManifests(config: Config): Manifests {
  const state = getWizardState()
  // A chart package renders asynchronously in a worker, so the manifests that are shown now are used instead.
  if (getChartCatalog(config.chart).userChart) return state.view.manifests
  // After an edit in a field, the page updates the manifests one frame later than the config. Until then, the
  // edit is "pending", and the shown manifests are outdated.
  const isEditPending = Boolean(state.stateBeforePendingEdit)
  if (config === state.config && !isEditPending) return state.view.manifests

  const otherChart = otherChartsById.get(config.chart) ?? undefined
  const manifests = manifestsByConfig.get(config) ?? renderConfigManifests(config, otherChart)
  // An empty list may only mean that the templates are not loaded yet.
  if (manifests.length > 0) manifestsByConfig.set(config, manifests)
  return manifests
}
