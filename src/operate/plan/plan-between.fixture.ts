import { getCatalogOfExactVersion } from '../../core/chart/catalog/catalog.ts'
import { defaultConfig, type InstallerDetails, type Release } from '../../core/config.ts'
import { renderReleaseForComparison } from '../../core/derive.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { getVersionOfChart } from '../../core/chart/releases/resolve-version.ts'
import type { LoadedChart } from '../../core/chart/render-config.ts'
import { toMinor } from '../../core/text/formats/minor.ts'
import type { InstallerId } from '../../core/tool-names.ts'
import type { RunbookBlock } from '../runbook/write.ts'
import type { PlannedUpgrade } from './input.ts'
import { type Plan, type PlanInput, buildPlan } from './plan.ts'

export type End = readonly [chart: string, values: JsonObject, created?: string | undefined]

const toRelease = (chart: LoadedChart, version: string): LoadedChart => ({
  ...chart,
  catalog: getCatalogOfExactVersion(chart.catalog, getVersionOfChart(version)),
})

/** The input for a plan from one chart version and its overrides to another. */
export async function inputBetween(
  [chart, before, created]: End,
  [next, after]: End,
  tool: InstallerId = 'helm',
  release: Release = defaultConfig.release,
  installer: InstallerDetails = { tool, ...release },
  more: Partial<PlanInput> = {},
): Promise<PlanInput> {
  const [minor, nextMinor] = [toMinor(chart), toMinor(next)]
  const loaded = await loadChartOfMinor(nextMinor, minor)
  if (!loaded) throw new Error(`no chart ${next}`)
  const running = toRelease(loaded.runningChart ?? loaded, chart)
  const version = toRelease(loaded, next)
  const config = { ...defaultConfig, release }
  return {
    config,
    runningRelease: {
      ...renderReleaseForComparison({ ...config, chart: minor, overrides: before }, running),
      firstInstalledMinor: created ?? null,
    },
    newRelease: renderReleaseForComparison({ ...config, chart: nextMinor, overrides: after }, version),
    chart: version,
    installer,
    ...more,
  }
}

export const planBetween = async (...change: Parameters<typeof inputBetween>): Promise<Plan> =>
  buildPlan(await inputBetween(...change))

/** The blocks of a step; none if the plan lacks it. */
export const blocksOfStep = ({ steps }: Pick<Plan, 'steps'>, step: string): readonly RunbookBlock[] =>
  steps.find(({ id }) => id === step)?.blocks ?? []

/**
 * An upgrade between the states of the input that has no effects and can be rolled back, unless `more` says
 * otherwise.
 */
export const upgradeIn = (
  { runningRelease, newRelease }: PlanInput,
  more: Partial<PlannedUpgrade> = {},
): PlannedUpgrade => ({
  from: runningRelease,
  to: newRelease,
  effects: [],
  id: 'upgrade',
  targetVersionLabel: '',
  notes: [],
  changes: [],
  file: 'values.yaml',
  undoMethod: { kind: 'roll-back', effects: [] },
  ...more,
})
