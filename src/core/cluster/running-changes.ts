import { t } from '../../i18n/index.ts'
import { type Changes, effectsOf } from './changes/effects.ts'
import type { ChangeEffect, Headline } from './changes/effect.ts'
import { countUpgrades, headline } from './changes/headline.ts'
import { rowsOf } from './changes/rows.ts'
import type { State } from './changes/state.ts'
import {
  effectsAlong,
  type UpgradeCharts,
  type IntermediateUpgrade,
  intermediateKey,
  intermediateUpgrades,
} from './changes/intermediate.ts'
import { isEffectUnknown } from './secrets/left-out.ts'
import { topologyOf } from './topology/topology.ts'
import type { Config, Previous } from '../config.ts'
import type { FastEncodings } from '../text/go/encodings.ts'
import type { JsonObject } from '../text/json.ts'
import { type Rendered, renderConfig, type LoadedChart } from '../chart/render-config.ts'
import { deploymentModeOf } from './assumptions/assume.ts'

function toState(config: Config, { catalog, effective, rejections, result }: Rendered): State {
  return {
    catalog,
    overrides: config.overrides,
    effective,
    topology: topologyOf(effective, catalog.minor),
    manifests: result?.ok ? result.manifests : [],
    rejections: result?.ok === false ? [result] : rejections,
    deploymentMode: deploymentModeOf(config) ?? undefined,
    created: null,
    isHostGuessed: config.cluster.kubeVersion === null,
  }
}

/** A config as one state of a change to a running virtual cluster. */
export const stateOfConfig = (config: Config, version: LoadedChart, codec?: FastEncodings): State =>
  toState(config, renderConfig(config, version, codec))

/** Cache for the rendered running version, which most edits do not affect. */
const running = new WeakMap<Previous, { readonly config: Config; readonly state: State }>()

/** The running version, rendered with the name and host of the config; null if there is none, or its chart is not loaded. */
function runningState(config: Config, version: LoadedChart, codec?: FastEncodings): State | null {
  const { previous, kubeVersion } = config.cluster
  if (!previous) return null
  const old = previous.chart === version.catalog.minor ? version : version.running
  if (old?.catalog.minor !== previous.chart) return null
  const known = running.get(previous)
  if (known?.config.release === config.release && known.config.cluster.kubeVersion === kubeVersion)
    return known.state
  const cluster = { ...config.cluster, previous: { ...previous, isPatched: false } }
  const now = { ...config, cluster, chart: previous.chart, overrides: previous.values }
  const state = { ...stateOfConfig(now, old, codec), created: previous.created ?? null }
  running.set(previous, { config, state })
  return state
}

/** Renders values with exactly this chart, whichever patch release runs. */
export function stateAt(
  config: Config,
  chart: LoadedChart,
  overrides: JsonObject,
  codec?: FastEncodings,
): State {
  const { previous } = config.cluster
  const cluster = { ...config.cluster, previous: previous && { ...previous, isPatched: true } }
  return stateOfConfig({ ...config, cluster, chart: chart.catalog.minor, overrides }, chart, codec)
}

/** Cache for the intermediate versions, which most edits do not affect either. */
const knownUpgrades = new WeakMap<
  State,
  { readonly key: string; readonly upgrades: readonly IntermediateUpgrade[] }
>()

/** The sum of the upgrades that the plan makes. */
function plannedEffects(from: State, to: State, charts: UpgradeCharts): readonly ChangeEffect[] {
  const key = intermediateKey(to)
  const known = knownUpgrades.get(from)
  const upgrades = known?.key === key ? known.upgrades : intermediateUpgrades(from, to, charts)
  knownUpgrades.set(from, { key, upgrades })
  return effectsAlong(from, upgrades, to)
}

/** The effects of the config on the running virtual cluster; null if there is none, or its chart is not loaded. */
export function changesOf(
  config: Config,
  version: LoadedChart,
  codec?: FastEncodings,
  known?: Rendered,
  hasPlan = false,
): Changes | null {
  const now = runningState(config, version, codec)
  if (!now) return null
  const rendered = known ?? renderConfig(config, version, codec)
  const to = toState(config, rendered)
  // The new values may be the first to show the deployment mode.
  const from = now.deploymentMode === to.deploymentMode ? now : { ...now, deploymentMode: to.deploymentMode }
  const render = (overrides: JsonObject): State => stateOfConfig({ ...config, overrides }, version, codec)
  const effects = hasPlan
    ? plannedEffects(from, to, {
        chart: version,
        render: (chart, overrides) => ({
          ...stateAt(config, chart, overrides, codec),
          deploymentMode: to.deploymentMode,
        }),
      })
    : effectsOf(from, to)
  const isUnknown = isEffectUnknown(config)
  let result: Headline | null = null
  return {
    from,
    to,
    effects,
    isUnknown,
    chart: version,
    render,
    headline: () =>
      // An error is known from the values that are there. Anything milder would be a promise.
      isUnknown && effects.every(({ severity }) => severity !== 'error')
        ? { title: t`The effect on the running cluster is unknown.`, short: t`Effect unknown`, detail: '' }
        : (result ??= headline(rowsOf(from, to, effects), effects, countUpgrades(from, to, effects))),
  }
}
