import { defaultConfig } from '../../config.ts'
import { renderReleaseForComparison } from '../../derive.ts'
import type { JsonObject } from '../../text/json.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { setAtPath } from '../../text/values/tree.ts'
import type { RenderedRelease } from './rendered-release.ts'

/** Nested values from dotted paths. */
export const nestedValues = (places: JsonObject): JsonObject =>
  Object.entries(places).reduce<JsonObject>(
    (values, [path, value]) => setAtPath(values, path.split('.'), value ?? null),
    {},
  )

/** One state of a change, with the default Kubernetes version of the host. */
export async function renderedState(
  chart: string,
  overrides: JsonObject,
  created: string | null = null,
): Promise<RenderedRelease> {
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  return {
    ...renderReleaseForComparison({ ...defaultConfig, chart, overrides }, version),
    firstInstalledMinor: created,
  }
}
