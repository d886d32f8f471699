import { t } from '../../../i18n/index.ts'
import { chartMinorsNewestStableFirst, loadCatalog } from '../../chart/catalog/catalog.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { setOwnProperty, isObject, type Json, type JsonObject } from '../../text/json.ts'
import { minimiseOverrides } from '../../text/values/coalesce.ts'
import { diffValues, getAtPath } from '../../text/values/tree.ts'
import type { FoundRelease } from './found-release.ts'
import { listFittingMinors, findNewestFittingMinor } from './minors.ts'
import {
  type ImportedRelease,
  type LegacyDistro,
  createCautionNote,
  createMissingValuesNote,
} from './result.ts'

// Reduces imported values to overrides (the values that differ from the chart defaults) and picks the chart
// version for them. It handles the current values format; the one before 0.20 is converted in `legacy`.

/** What is known about the chart that the values are imported for. */
export interface ImportChartHints {
  /** The minor version that the caller requests, and the one that the text names. */
  readonly requestedMinor: string | null
  readonly minorInText: string | null
  readonly distro: LegacyDistro | undefined
  /** Lists the chart versions that have each setting. A version "fits" if it has all settings in use. */
  readonly tree: KnownSettingsTree
}

/**
 * Overrides in the current format, for the minor version `target`. `converted` names the old chart, if any.
 */
export type CurrentValues = Pick<
  ImportedRelease,
  'ok' | 'values' | 'targetMinor' | 'convertedFromDistro' | 'notes'
>

/** No chart renders without these sections, which Helm prints near the start and the end of all values. */
const requiredSections = [
  ['controlPlane', 'advanced'],
  ['sync', 'toHost'],
]

/** Returns the overrides of a release. If its values include the chart defaults, those are removed. */
export async function extractCurrentOverrides(
  { values, includesChartDefaults }: FoundRelease,
  { requestedMinor, minorInText, tree }: ImportChartHints,
): Promise<CurrentValues> {
  if (!includesChartDefaults) {
    const target = requestedMinor ?? minorInText ?? findNewestFittingMinor(values, tree)
    return { ok: true, values, targetMinor: target, convertedFromDistro: null, notes: [] }
  }
  if (requiredSections.some((path) => getAtPath(values, path) === undefined)) {
    const minor = minorInText ?? findNewestFittingMinor(values, tree)
    const defaults = (await loadCatalog(minor))?.defaults ?? {}
    const message = t`These values are incomplete: a part was cut off. The defaults of chart ${minor} are used for it.`
    const notes = [createMissingValuesNote(message)]
    return {
      ok: true,
      values: minimiseOverrides(defaults, values),
      targetMinor: requestedMinor ?? minor,
      convertedFromDistro: null,
      notes,
    }
  }
  const { minor, overrides } = await removeChartDefaults(values, minorInText, listFittingMinors(values, tree))
  const message =
    minorInText === null
      ? t`These values include the defaults. They are closest to the defaults of chart ${minor}, so only the differences from them are kept.`
      : t`These values include the defaults. Only the differences from the defaults of chart ${minor} are kept.`
  return {
    ok: true,
    values: overrides,
    targetMinor: requestedMinor ?? minor,
    convertedFromDistro: null,
    notes: [createCautionNote(message)],
  }
}

interface Overrides {
  readonly minor: string
  readonly overrides: JsonObject
}

/**
 * Converts full values to overrides of their chart's minor version. If that is unknown, it tries the fitting
 * versions (or all, if none fits) and takes the one with the fewest differences. In a tie, the newest wins.
 */
async function removeChartDefaults(
  allValues: JsonObject,
  minor: string | null,
  fittingVersions: readonly string[],
): Promise<Overrides> {
  // Release candidates come last in this list, so that they lose a tie.
  let minorsToTry: readonly string[] = chartMinorsNewestStableFirst
  if (minor !== null) minorsToTry = [minor]
  else if (fittingVersions.length > 0) minorsToTry = fittingVersions
  const catalogs = await Promise.all(minorsToTry.map(loadCatalog))
  let best: Overrides | null = null
  let fewestDifferences = Infinity
  for (const catalog of catalogs) {
    const differenceCount = catalog ? diffValues(catalog.defaults, allValues).length : Infinity
    if (!catalog || differenceCount >= fewestDifferences) continue
    fewestDifferences = differenceCount
    best = {
      minor: catalog.minor,
      overrides: minimiseOverrides(catalog.defaults, addNullsForMissingDefaults(catalog.defaults, allValues)),
    }
  }
  return best ?? { minor: chartMinorsNewestStableFirst[0] ?? '', overrides: allValues }
}

/**
 * Adds a null for each default that the full values lack, because that is how an override removes a default.
 */
function addNullsForMissingDefaults(defaults: JsonObject, allValues: JsonObject): JsonObject {
  const result: Record<string, Json> = {}
  for (const [key, value] of Object.entries(allValues)) {
    const defaultValue = getAtPath(defaults, [key])
    // A null that is the default itself is not an override.
    if (value === null && defaultValue === null) continue
    setOwnProperty(
      result,
      key,
      isObject(value) && isObject(defaultValue) ? addNullsForMissingDefaults(defaultValue, value) : value,
    )
  }
  for (const [key, defaultValue] of Object.entries(defaults))
    if (defaultValue !== null && !Object.hasOwn(allValues, key)) setOwnProperty(result, key, null)
  return result
}
