import { chooseStartingChart } from '../../../core/chart/releases/starting-chart.ts'
import { loadCatalog } from '../../../core/index.ts'
import { resolveSavedCharts, loadChartList } from '../loading/site-charts.ts'
import { computeDefaultConfigFields } from '../loading/visitor-defaults.ts'
import { findUneditedLink } from '../routing/received-link.ts'
import { getTodayIsoDate } from '../text/dates.ts'
import { isSameConfig } from '../text/describe-config.ts'
import { dispatchAnswer, replaceStartingConfig } from './dispatch.ts'
import { initialConfig, setInitialConfig } from './initial-config.ts'
import { isNewConfig, useRestoredConfigInfo } from './restored-config.ts'
import { getWizardState, loadWarmEngine } from './store.ts'
import { activateEngine } from './engine.ts'

// The first step is prerendered with the chart that was best on the day of the build. Before the first check,
// the page moves to the chart that is best today. Saved work and links keep their minor version.

export async function applyChartList(): Promise<void> {
  await loadChartList()
  await updateStartingChart()
  const { config } = getWizardState()
  if (findUneditedLink(config)) return
  const resolvedConfig = await resolveSavedCharts(config)
  const catalog = resolvedConfig === config ? null : await loadCatalog(resolvedConfig.chart)
  if (catalog && getWizardState().config === config) replaceStartingConfig(resolvedConfig, catalog)
}

async function updateStartingChart(): Promise<void> {
  const chart = chooseStartingChart(getTodayIsoDate())
  if (chart === initialConfig.chart) return
  const catalog = await loadCatalog(chart)
  if (!catalog) return
  const fields = await computeDefaultConfigFields({ ...initialConfig, chart })
  // The prerendered verdict stays with its chart until the new chart can replace both at once.
  const engine = isNewConfig ? await loadWarmEngine({ ...initialConfig, ...fields }) : null
  const oldConfig = initialConfig
  setInitialConfig({ ...oldConfig, ...fields })

  const state = getWizardState()
  const { config } = state
  if (useRestoredConfigInfo.getState()) {
    // Work that equals the initial config is not saved. A copy is compared with the new one.
    if (isSameConfig(config, oldConfig)) replaceStartingConfig({ ...config }, state.catalog)
  } else if (engine && isNewConfig && isSameConfig(config, oldConfig)) {
    activateEngine(engine)
    replaceStartingConfig(initialConfig, catalog)
  } else if (isNewConfig && config.chart === oldConfig.chart && !config.version && !config.cluster.previous) {
    dispatchAnswer('chart', chart)
  }
}
