import { t } from '../../i18n/index.ts'
import { type ChangeAnalysis, listChangeEffects } from './changes/effects.ts'
import type { ChangeEffect, WorstEffectTexts } from './changes/effect.ts'
import { countUpgrades, buildChangeHeadline } from './changes/headline.ts'
import { buildChangeRows } from './changes/rows.ts'
import type { RenderedRelease } from './changes/rendered-release.ts'
import {
  combineEffectsOfUpgradePath,
  type UpgradeCharts,
  type IntermediateUpgrade,
  buildIntermediateCacheKey,
  planIntermediateUpgrades,
} from './changes/intermediate.ts'
import { isChangeImpactUnknown } from './secrets/left-out.ts'
import { deriveTopology } from './topology/topology.ts'
import type { Config, RunningReleaseState } from '../config.ts'
import type { ChartRenderEncoders } from '../text/go/encodings.ts'
import type { JsonObject } from '../text/json.ts'
import { type RenderedConfig, renderConfig, type LoadedChart } from '../chart/render-config.ts'
import { resolveDeploymentMode } from './assumptions/assume.ts'

// Works out what a config would do to a virtual cluster that is already running (`config.cluster.previous`).
// It renders the chart twice, with the running values and with the new ones, and compares the results.
//
// In a config, `chart` is a minor version such as `0.24`. A `LoadedChart` is the chart itself.
//
// Many functions pass on `fastEncodings`. These are optional encoders, such as for base64, that only speed up
// the rendering.

/** Caches the rendered running release, which most edits do not affect. */
const runningReleaseCache = new WeakMap<
  RunningReleaseState,
  { readonly config: Config; readonly release: RenderedRelease }
>()

/**
 * Caches the upgrades to intermediate versions for each running release, which most edits do not affect
 * either.
 */
const upgradeCache = new WeakMap<
  RenderedRelease,
  { readonly key: string; readonly upgrades: readonly IntermediateUpgrade[] }
>()

/**
 * Returns the effects of the config on the running virtual cluster, or null if there is none or its chart is
 * not loaded.
 * @param renderedConfig the result of `renderConfig`, if the caller already has it
 * @param followsUpgradePlan whether the user upgrades one minor version at a time, instead of directly
 */
export function analyseRunningChanges(
  config: Config,
  loadedChart: LoadedChart,
  fastEncodings?: ChartRenderEncoders,
  renderedConfig?: RenderedConfig,
  followsUpgradePlan = false,
): ChangeAnalysis | null {
  const runningReleaseAsRendered = renderRunningRelease(config, loadedChart, fastEncodings)
  if (!runningReleaseAsRendered) return null
  const newRelease = toRenderedRelease(
    config,
    renderedConfig ?? renderConfig(config, loadedChart, fastEncodings),
  )
  // The running values may not show the deployment mode: a cluster on the Docker driver is often created
  // without any values. So the running release takes the mode of the new release.
  const runningRelease = withDeploymentMode(runningReleaseAsRendered, newRelease.deploymentMode)
  const effects = followsUpgradePlan
    ? listStepwiseUpgradeEffects(
        runningRelease,
        newRelease,
        buildUpgradeCharts(config, loadedChart, newRelease, fastEncodings),
      )
    : listChangeEffects(runningRelease, newRelease)
  const hasMissingValues = isChangeImpactUnknown(config)
  const comparison = { runningRelease, newRelease, effects, hasMissingValues }
  return {
    ...comparison,
    chart: loadedChart,
    render: (overrides) => renderReleaseForComparison({ ...config, overrides }, loadedChart, fastEncodings),
    describeWorstEffect: createWorstEffectDescriber(comparison),
  }
}

/** Renders a config into a release that can be compared with another release. */
export function renderReleaseForComparison(
  config: Config,
  loadedChart: LoadedChart,
  fastEncodings?: ChartRenderEncoders,
): RenderedRelease {
  return toRenderedRelease(config, renderConfig(config, loadedChart, fastEncodings))
}

/**
 * Returns a config that says which patch release to render.
 *
 * For example, 0.24.1 may run while the loaded chart is 0.24.2. `renderConfig` then renders 0.24.1, unless
 * the flag `isPatched` of the running release asks for the upgrade to 0.24.2.
 */
function selectPatchRelease(config: Config, patchRelease: 'loaded' | 'running'): Config {
  const { cluster } = config
  if (!cluster.previous) return config
  const previous = { ...cluster.previous, isPatched: patchRelease === 'loaded' }
  return { ...config, cluster: { ...cluster, previous } }
}

/** Renders `overrides` with exactly the version of `loadedChart`, even if an older patch release runs. */
export function renderReleaseWithExactChart(
  config: Config,
  loadedChart: LoadedChart,
  overrides: JsonObject,
  fastEncodings?: ChartRenderEncoders,
): RenderedRelease {
  const configToRender = {
    ...selectPatchRelease(config, 'loaded'),
    chart: loadedChart.catalog.minor,
    overrides,
  }
  return renderReleaseForComparison(configToRender, loadedChart, fastEncodings)
}

function toRenderedRelease(config: Config, renderedConfig: RenderedConfig): RenderedRelease {
  const { catalog, effectiveValues, rejections, renderResult } = renderedConfig
  const hasRenderingFailed = renderResult && !renderResult.ok
  return {
    catalog,
    overrides: config.overrides,
    effectiveValues,
    topology: deriveTopology(effectiveValues, catalog.minor),
    manifests: renderResult?.ok ? renderResult.manifests : [],
    helmRejections: hasRenderingFailed ? [renderResult] : rejections,
    deploymentMode: resolveDeploymentMode(config) ?? undefined,
    firstInstalledMinor: null,
    isKubeVersionAssumed: config.cluster.kubeVersion === null,
  }
}

/**
 * Renders the running values with the release name and host cluster of the config. Returns null if nothing is
 * running, or its chart is not loaded.
 */
function renderRunningRelease(
  config: Config,
  loadedChart: LoadedChart,
  fastEncodings?: ChartRenderEncoders,
): RenderedRelease | null {
  const { previous, kubeVersion } = config.cluster
  if (!previous) return null
  const { chart: runningMinor, values: runningValues, created: firstInstalledMinor = null } = previous
  // `loadedChart` is the new chart. The chart of another minor version is loaded separately, as
  // `runningChart`.
  const keepsMinor = runningMinor === loadedChart.catalog.minor
  const runningChart = keepsMinor ? loadedChart : loadedChart.runningChart
  if (runningChart?.catalog.minor !== runningMinor) return null

  const cached = runningReleaseCache.get(previous)
  const isCacheValid =
    cached?.config.release === config.release && cached.config.cluster.kubeVersion === kubeVersion
  if (isCacheValid) return cached.release

  const runningConfig = {
    ...selectPatchRelease(config, 'running'),
    chart: runningMinor,
    overrides: runningValues,
  }
  const release = {
    ...renderReleaseForComparison(runningConfig, runningChart, fastEncodings),
    firstInstalledMinor,
  }
  runningReleaseCache.set(previous, { config, release })
  return release
}

/**
 * Returns the release with this deployment mode. An unchanged release stays the same object, because it is a
 * key of `upgradeCache`.
 */
function withDeploymentMode(
  release: RenderedRelease,
  deploymentMode: RenderedRelease['deploymentMode'],
): RenderedRelease {
  return release.deploymentMode === deploymentMode ? release : { ...release, deploymentMode }
}

/**
 * Provides the charts of the intermediate versions, each rendered in the deployment mode of the new release.
 */
function buildUpgradeCharts(
  config: Config,
  loadedChart: LoadedChart,
  { deploymentMode }: RenderedRelease,
  fastEncodings?: ChartRenderEncoders,
): UpgradeCharts {
  return {
    targetChart: loadedChart,
    render: (intermediateChart, overrides) => ({
      ...renderReleaseWithExactChart(config, intermediateChart, overrides, fastEncodings),
      deploymentMode,
    }),
  }
}

/** Lists the combined effects of upgrading one minor version at a time, as the upgrade plan does. */
function listStepwiseUpgradeEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  charts: UpgradeCharts,
): readonly ChangeEffect[] {
  const key = buildIntermediateCacheKey(newRelease)
  const cached = upgradeCache.get(runningRelease)
  const upgrades =
    cached?.key === key ? cached.upgrades : planIntermediateUpgrades(runningRelease, newRelease, charts)
  upgradeCache.set(runningRelease, { key, upgrades })
  return combineEffectsOfUpgradePath(runningRelease, upgrades, newRelease)
}

/**
 * Returns a function that describes the worst effect. The texts are computed on the first call, and then
 * reused.
 */
function createWorstEffectDescriber(
  comparison: Pick<ChangeAnalysis, 'runningRelease' | 'newRelease' | 'effects' | 'hasMissingValues'>,
): () => WorstEffectTexts {
  const { runningRelease, newRelease, effects, hasMissingValues } = comparison
  let worstEffectTexts: WorstEffectTexts | null = null
  return () => {
    // We may know only a part of the old or new values. An error that we find in that part is still an error,
    // but a milder result could be wrong.
    const hasError = effects.some(({ severity }) => severity === 'error')
    if (hasMissingValues && !hasError) {
      return {
        title: t`The effect on the running cluster is unknown.`,
        shortTitle: t`Effect unknown`,
        detail: '',
      }
    }
    worstEffectTexts ??= buildChangeHeadline(
      buildChangeRows(runningRelease, newRelease, effects),
      effects,
      countUpgrades(runningRelease, newRelease, effects),
    )
    return worstEffectTexts
  }
}
