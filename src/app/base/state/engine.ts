import type { Config, LoadedChart } from '../../../core/index.ts'
import type * as Deriving from '../../../core/derive.ts'
import type * as WarmUp from '../../../core/warm-up.ts'
import type { SetUp } from '../../../wizard/set-ups/set-up.ts'
import { loadBuiltInOrPackagedChart } from '../loading/chart-version.ts'

// The "engine" computes the findings and manifests of a config. It consists of the rules and of the templates
// of one chart version. The engine is large, so the page loads it after the first paint. The page loads
// another engine when the chart version changes. This file loads engines, and remembers which one is active.

export interface Engine extends Pick<
  typeof Deriving,
  'deriveIncrementally' | 'deriveWithLastFindings' | 'deriveManifests'
> {
  readonly warmUpDerive: typeof WarmUp.warmUpDerive
  readonly chart: LoadedChart
  /** The features that take several settings, such as a proxy. */
  readonly setUps: readonly SetUp[]
}

/**
 * Loads an engine with the chart of a config, and with the chart of its running release. It does not activate
 * the engine, because the user may choose another chart version in the meantime.
 */
export async function loadEngine(config: Config): Promise<Engine> {
  const [
    { deriveIncrementally, deriveWithLastFindings, deriveManifests },
    { warmUpDerive },
    { setUps },
    chart,
  ] = await Promise.all([
    import('../../../core/derive.ts'),
    import('../../../core/warm-up.ts'),
    // This module has the code of the user's actions, and also exports the set-ups.
    import('../../../wizard/actions/perform.ts'),
    loadBuiltInOrPackagedChart(config.chart, config.cluster.previous?.chart),
  ])
  if (!chart) throw new Error(`Chart ${config.chart} is not offered`)
  return { chart, setUps, deriveIncrementally, deriveWithLastFindings, deriveManifests, warmUpDerive }
}

let activeEngine: Engine | null = null

export function activateEngine(engine: Engine): void {
  activeEngine = engine
}

/** Returns null until the first engine is activated. */
export function getActiveEngine(): Engine | null {
  return activeEngine
}

/**
 * Checks whether a config is for this chart. A config names its chart by the minor version, such as `0.36`.
 */
export function isChartOfConfig({ catalog }: LoadedChart, config: Config): boolean {
  return catalog.minor === config.chart
}

/** Returns the active engine if it has the chart of this config; otherwise null. */
export function findMatchingEngine(config: Config): Engine | null {
  return activeEngine && isChartOfConfig(activeEngine.chart, config) ? activeEngine : null
}

/**
 * Checks whether the running release has another chart than the config, and the active engine lacks that
 * chart.
 */
export function mustLoadRunningChart(config: Config): boolean {
  const runningMinor = config.cluster.previous?.chart ?? config.chart
  if (runningMinor === config.chart) return false
  // No engine is active yet. The first one will be loaded together with the running chart.
  if (!activeEngine) return false
  return activeEngine.chart.runningChart?.catalog.minor !== runningMinor
}
