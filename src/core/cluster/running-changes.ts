import { t } from '../../i18n/index.ts'
import { type ChangeAnalysis, listChangeEffects } from './changes/effects.ts'
import type { ChangeEffect, WorstEffectTexts } from './changes/effect.ts'
import { countUpgrades, buildChangeHeadline } from './changes/headline.ts'
import { buildChangeRows } from './changes/rows.ts'
import type { RenderedRelease } from './changes/rendered-release.ts'
import {
  sumEffectsOfUpgradePath,
  type UpgradeCharts,
  type IntermediateUpgrade,
  buildIntermediateCacheKey,
  planIntermediateUpgrades,
} from './changes/intermediate.ts'
import { isChangeImpactUnknown } from './secrets/left-out.ts'
import { deriveTopology } from './topology/topology.ts'
import type { Config, RunningReleaseState } from '../config.ts'
import type { FastEncodings } from '../text/go/encodings.ts'
import type { JsonObject } from '../text/json.ts'
import { type RenderedConfig, renderConfig, type LoadedChart } from '../chart/render-config.ts'
import { resolveDeploymentMode } from './assumptions/assume.ts'

// Works out what a config would do to a virtual cluster that is already running (`config.cluster.previous`).
// It renders the chart twice, with the running values (`from`) and with the new ones (`to`), and compares the
// results.

function toRenderedRelease(
  config: Config,
  { catalog, effectiveValues, rejections, renderResult }: RenderedConfig,
): RenderedRelease {
  return {
    catalog,
    overrides: config.overrides,
    effective: effectiveValues,
    topology: deriveTopology(effectiveValues, catalog.minor),
    manifests: renderResult?.ok ? renderResult.manifests : [],
    helmRejections: renderResult?.ok === false ? [renderResult] : rejections,
    deploymentMode: resolveDeploymentMode(config) ?? undefined,
    firstInstalledMinor: null,
    isKubeVersionAssumed: config.cluster.kubeVersion === null,
  }
}

/** Renders a config so that it can be compared with another one. */
export const renderReleaseForComparison = (
  config: Config,
  loadedChart: LoadedChart,
  codec?: FastEncodings,
): RenderedRelease => toRenderedRelease(config, renderConfig(config, loadedChart, codec))

/** Caches the rendered running release, which most edits do not affect. */
const runningReleaseCache = new WeakMap<
  RunningReleaseState,
  { readonly config: Config; readonly state: RenderedRelease }
>()

/**
 * Renders the running release with the name and host of the config. Returns null if there is none, or its
 * chart is not loaded.
 */
function renderRunningRelease(
  config: Config,
  loadedChart: LoadedChart,
  codec?: FastEncodings,
): RenderedRelease | null {
  const { previous, kubeVersion } = config.cluster
  if (!previous) return null
  // `running` is the chart of the running release, loaded in addition if its version differs.
  const runningChart = previous.chart === loadedChart.catalog.minor ? loadedChart : loadedChart.runningChart
  if (runningChart?.catalog.minor !== previous.chart) return null
  const cached = runningReleaseCache.get(previous)
  if (cached?.config.release === config.release && cached.config.cluster.kubeVersion === kubeVersion)
    return cached.state
  // `isPatched: false` selects the patch release that is running, not the latest one.
  const cluster = { ...config.cluster, previous: { ...previous, isPatched: false } }
  const runningConfig = { ...config, cluster, chart: previous.chart, overrides: previous.values }
  const state = {
    ...renderReleaseForComparison(runningConfig, runningChart, codec),
    firstInstalledMinor: previous.created ?? null,
  }
  runningReleaseCache.set(previous, { config, state })
  return state
}

/** Renders `overrides` with exactly this chart, regardless of the patch release that is running. */
export function renderReleaseWithExactChart(
  config: Config,
  chart: LoadedChart,
  overrides: JsonObject,
  codec?: FastEncodings,
): RenderedRelease {
  const { previous } = config.cluster
  // With `isPatched`, rendering does not switch to the patch release that is running.
  const cluster = { ...config.cluster, previous: previous && { ...previous, isPatched: true } }
  return renderReleaseForComparison(
    { ...config, cluster, chart: chart.catalog.minor, overrides },
    chart,
    codec,
  )
}

/** Cache for the intermediate versions, which most edits do not affect either. */
const upgradeCache = new WeakMap<
  RenderedRelease,
  { readonly key: string; readonly upgrades: readonly IntermediateUpgrade[] }
>()

/** Lists the combined effects of upgrading one minor version at a time, as the upgrade plan does. */
function listPlannedEffects(
  from: RenderedRelease,
  to: RenderedRelease,
  charts: UpgradeCharts,
): readonly ChangeEffect[] {
  const key = buildIntermediateCacheKey(to)
  const cached = upgradeCache.get(from)
  const upgrades = cached?.key === key ? cached.upgrades : planIntermediateUpgrades(from, to, charts)
  upgradeCache.set(from, { key, upgrades })
  return sumEffectsOfUpgradePath(from, upgrades, to)
}

/**
 * Returns the effects of the config on the running virtual cluster, or null if there is none or its chart is
 * not loaded. With `hasPlan`, the effects are those of upgrading one minor version at a time.
 */
export function analyseRunningChanges(
  config: Config,
  loadedChart: LoadedChart,
  codec?: FastEncodings,
  renderedConfig?: RenderedConfig,
  hasPlan = false,
): ChangeAnalysis | null {
  const runningRelease = renderRunningRelease(config, loadedChart, codec)
  if (!runningRelease) return null
  const rendered = renderedConfig ?? renderConfig(config, loadedChart, codec)
  const to = toRenderedRelease(config, rendered)
  // The new values may be the first to show the deployment mode.
  const from =
    runningRelease.deploymentMode === to.deploymentMode
      ? runningRelease
      : { ...runningRelease, deploymentMode: to.deploymentMode }
  const render = (overrides: JsonObject): RenderedRelease =>
    renderReleaseForComparison({ ...config, overrides }, loadedChart, codec)
  const effects = hasPlan
    ? listPlannedEffects(from, to, {
        chart: loadedChart,
        render: (chart, overrides) => ({
          ...renderReleaseWithExactChart(config, chart, overrides, codec),
          deploymentMode: to.deploymentMode,
        }),
      })
    : listChangeEffects(from, to)
  const isUnknown = isChangeImpactUnknown(config)
  let cachedHeadline: WorstEffectTexts | null = null
  return {
    runningRelease: from,
    newRelease: to,
    effects,
    hasMissingValues: isUnknown,
    chart: loadedChart,
    render,
    describeWorstEffect: () => {
      // If values are missing, an error in the remaining ones still holds. A milder verdict could be wrong.
      if (isUnknown && effects.every(({ severity }) => severity !== 'error'))
        return {
          title: t`The effect on the running cluster is unknown.`,
          shortTitle: t`Effect unknown`,
          detail: '',
        }
      cachedHeadline ??= buildChangeHeadline(
        buildChangeRows(from, to, effects),
        effects,
        countUpgrades(from, to, effects),
      )
      return cachedHeadline
    },
  }
}
