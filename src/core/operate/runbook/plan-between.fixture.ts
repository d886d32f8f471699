import { minors } from '../../chart/catalog/catalog.ts'
import { renderSide } from '../../cluster/changes/side.fixture.ts'
import { carry } from '../../cluster/changes/stops.ts'
import { defaultConfig, type Installer, type Release } from '../../config.ts'
import { sideOf } from '../../derive.ts'
import type { JsonObject } from '../../text/json.ts'
import { loadVersion } from '../../chart/load-version.ts'
import { type Plan, planOf } from './plan.ts'

export type End = readonly [chart: string, values: JsonObject, created?: string | undefined]

/** The plan of a change between overrides. */
export async function planBetween(
  [chart, before, created]: End,
  [next, after]: End,
  tool: Installer['tool'] = 'helm',
  release: Release = defaultConfig.release,
  installer: Installer = { tool, ...release },
  unknown: Plan['unknown'] = [],
): Promise<Plan> {
  const version = await loadVersion(next)
  if (!version) throw new Error(`no chart ${next}`)
  const versions = new Map(
    await Promise.all(minors.map(async (minor) => [minor, await loadVersion(minor)] as const)),
  )
  const names = minors.slice(minors.indexOf(next) + 1, minors.indexOf(chart)).toReversed()
  const between = await Promise.all(
    names.map(async (minor) => {
      const { catalog } = await renderSide(minor, {})
      return renderSide(minor, carry(before, catalog))
    }),
  )
  return planOf({
    config: { ...defaultConfig, release },
    from: await renderSide(chart, before, created),
    to: await renderSide(next, after),
    between,
    renderStop: ({ catalog: { minor } }, overrides) =>
      sideOf({ ...defaultConfig, chart: minor, overrides }, versions.get(minor) ?? version),
    render: (overrides) => sideOf({ ...defaultConfig, chart: next, overrides }, version),
    installer,
    unknown,
  })
}
