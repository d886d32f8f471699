import { use, useMemo } from 'react'
import { derive } from '../../core/derive.ts'
import type { LoadedChart, DerivedView } from '../../core/index.ts'
import { loadBuiltInOrPackagedChart } from '../base/loading/chart-version.ts'
import { buildPageEnvironment, type WizardState } from '../base/state/store.ts'
import type { ComparisonSide, ComparisonSides } from './sides.ts'

// Loads the charts of the two configurations that the tab "Compare" compares, and derives the values file,
// findings and manifests (the `view`) of each.

export interface RenderedSide extends ComparisonSide {
  readonly chart: LoadedChart
  readonly view: DerivedView
}

export interface RenderedSides {
  readonly from: RenderedSide
  readonly to: RenderedSide
}

interface LoadedChartResult {
  readonly ok: true
  readonly chart: LoadedChart
}

interface ChartLoadFailure {
  readonly ok: false
  /** `unknown`: the version is not supported. `unreachable`: its files could not be loaded. */
  readonly reason: 'unknown' | 'unreachable'
}

export type ChartLoadResult = LoadedChartResult | ChartLoadFailure

interface LoadedSides {
  readonly ok: true
  readonly sides: RenderedSides
}

/**
 * Both sides, or a failure. In a failure, `chart` is the minor version that could not be loaded, such as
 * `0.36`.
 */
type SidesResult = LoadedSides | (ChartLoadFailure & { readonly chart: string })

const chartLoadsByMinor = new Map<string, Promise<ChartLoadResult>>()

/** Suspends until both charts are loaded. A side that is the current config reuses the view of the page. */
export function useRenderedSides({ from, to }: ComparisonSides, { config, view }: WizardState): SidesResult {
  // Both loads start before the first `use` suspends.
  const fromLoad = loadCachedChart(from.config.chart)
  const toLoad = loadCachedChart(to.config.chart)
  const fromResult = use(fromLoad)
  const toResult = use(toLoad)
  return useMemo((): SidesResult => {
    if (!fromResult.ok) return { ...fromResult, chart: from.config.chart }
    if (!toResult.ok) return { ...toResult, chart: to.config.chart }
    const renderSide = (side: ComparisonSide, chart: LoadedChart): RenderedSide => ({
      ...side,
      chart,
      view: side.config === config ? view : derive(side.config, chart, buildPageEnvironment()),
    })
    return {
      ok: true,
      sides: { from: renderSide(from, fromResult.chart), to: renderSide(to, toResult.chart) },
    }
  }, [from, to, fromResult, toResult, config, view])
}

/**
 * Loads the catalog and templates of a minor version. Returns the same promise for the same version, as `use`
 * requires; it never rejects.
 */
export function loadCachedChart(minor: string): Promise<ChartLoadResult> {
  const chartLoad = chartLoadsByMinor.get(minor) ?? loadChart(minor)
  chartLoadsByMinor.set(minor, chartLoad)
  return chartLoad
}

async function loadChart(minor: string): Promise<ChartLoadResult> {
  try {
    const chart = await loadBuiltInOrPackagedChart(minor)
    return chart ? { ok: true, chart } : { ok: false, reason: 'unknown' }
  } catch {
    // There is no retry, because browsers do not request a failed script again until the page is reloaded.
    return { ok: false, reason: 'unreachable' }
  }
}
