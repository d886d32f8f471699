import { t } from '../i18n/index.ts'
import { chartMinorsNewestStableFirst } from '../core/chart/catalog/catalog.ts'
import type { KnownSettingsTree } from '../core/chart/catalog/lifetimes.ts'
import { setOwnProperty, isObject, type Json, type JsonObject } from '../core/text/json.ts'
import { minimiseOverrides } from '../core/text/values/coalesce.ts'
import { diffValues, getAtPath } from '../core/text/values/tree.ts'
import type { FoundRelease } from './found-release.ts'
import { findPrintingRelease } from './versions/printing-release.ts'
import { listCompatibleMinors, findBestMatchingChart } from './versions/minors.ts'
import {
  type ImportedRelease,
  type ImportNote,
  type ReleaseRange,
  createCautionNote,
  createMissingValuesNote,
} from './result.ts'
import { formatChartChoice } from '../core/chart/releases/resolve-version.ts'
import { formatChartVersion } from '../core/text/formats/minor.ts'
import type { LegacyDistro } from '../core/chart/legacy/row.ts'

// Reduces imported values to overrides (the values that differ from the chart defaults) and picks the chart
// version for them. It handles the values format since chart 0.20; the folder `legacy` converts the earlier
// one.

/** What is known about the chart that the values are imported for. */
export interface ImportChartHints {
  /** The minor version that the caller of the import asks for. */
  readonly requestedMinor: string | null
  /** The minor version that the imported text names, if we support it. */
  readonly minorInText: string | null
  /** The exact version that the imported text names, or else what the caller knows. */
  readonly printedBy: string | ReleaseRange
  /** The distribution that the caller names. Only the conversion of values before 0.20 uses it. */
  readonly requestedLegacyDistro: LegacyDistro | undefined
  /** All settings, each with the chart versions that have it. */
  readonly knownSettings: KnownSettingsTree
}

/** Overrides in the format since chart 0.20, with the minor version that they are meant for. */
export type ImportedOverrides = Pick<
  ImportedRelease,
  'ok' | 'values' | 'targetMinor' | 'convertedFromDistro' | 'notes' | 'versionOfDefaults'
>

interface Reduction {
  readonly overrides: JsonObject
  /** The minor version whose defaults the overrides are relative to. */
  readonly minor: string
  readonly versionOfDefaults: string | undefined
  readonly notes: readonly ImportNote[]
}

/**
 * No chart renders without these sections. When Helm prints the complete values, one section is near the
 * start and the other near the end. A missing section therefore shows that the text was cut off.
 */
const requiredSectionPaths = [
  ['controlPlane', 'advanced'],
  ['sync', 'toHost'],
]

/** Returns the overrides of a release. If its values include the chart defaults, those are removed. */
export async function reduceReleaseToOverrides(
  { values, includesChartDefaults }: FoundRelease,
  hints: ImportChartHints,
): Promise<ImportedOverrides> {
  if (!includesChartDefaults) {
    const targetMinor =
      hints.requestedMinor ?? hints.minorInText ?? (await findBestMatchingChart(values, hints.knownSettings))
    return { ok: true, values, targetMinor, convertedFromDistro: null, notes: [] }
  }
  const isCutOff = requiredSectionPaths.some((path) => getAtPath(values, path) === undefined)
  const reduceValues = isCutOff ? reduceCutOffValues : reduceCompleteValues
  const { overrides, minor, versionOfDefaults, notes } = await reduceValues(values, hints)
  const targetMinor = hints.requestedMinor ?? minor
  return { ok: true, values: overrides, targetMinor, versionOfDefaults, convertedFromDistro: null, notes }
}

/**
 * Removes the defaults from values that were not copied completely. The missing settings keep their defaults.
 */
async function reduceCutOffValues(values: JsonObject, hints: ImportChartHints): Promise<Reduction> {
  const likelyMinor = hints.minorInText ?? (await findBestMatchingChart(values, hints.knownSettings))
  // Too few keys are left to search other versions, in which a pinned image may be a default.
  const catalog = await findPrintingRelease(values, [likelyMinor], hints, (defaults) =>
    diffValues(defaults, values).filter(({ after }) => after !== undefined),
  )
  const minor = catalog?.minor ?? likelyMinor
  const overrides = minimiseOverrides(catalog?.defaults ?? {}, values)
  const message = t`These values are incomplete: a part was cut off. The defaults of chart ${formatChartVersion(minor)} are used for it.`
  return {
    overrides,
    minor,
    versionOfDefaults: catalog?.chartVersion,
    notes: [createMissingValuesNote(message)],
  }
}

/**
 * Removes the defaults from complete values. If the text names no chart version, the version with the most
 * similar defaults is assumed.
 */
async function reduceCompleteValues(allValues: JsonObject, hints: ImportChartHints): Promise<Reduction> {
  const minors = await listPossibleMinors(allValues, hints)
  const catalog = await findPrintingRelease(allValues, minors, hints, (defaults) =>
    diffValues(defaults, allValues),
  )
  const minor = catalog?.minor ?? chartMinorsNewestStableFirst[0] ?? ''
  const overrides = catalog
    ? minimiseOverrides(catalog.defaults, addNullsForMissingDefaults(catalog.defaults, allValues))
    : allValues
  const version = catalog ? formatChartChoice({ chart: minor, version: catalog.chartVersion }) : minor
  const message =
    hints.minorInText === null
      ? t`These values include the defaults. They are closest to the defaults of chart ${version}, so only the differences from them are kept.`
      : t`These values include the defaults. Only the differences from the defaults of chart ${version} are kept.`
  return { overrides, minor, versionOfDefaults: catalog?.chartVersion, notes: [createCautionNote(message)] }
}

/** Lists the minor versions that the values may come from, newest first and release candidates last. */
async function listPossibleMinors(values: JsonObject, hints: ImportChartHints): Promise<readonly string[]> {
  if (hints.minorInText !== null) return [hints.minorInText]
  const compatibleMinors = listCompatibleMinors(values, hints.knownSettings)
  if (compatibleMinors.length > 0) return compatibleMinors
  return [
    ...new Set([...chartMinorsNewestStableFirst, await findBestMatchingChart(values, hints.knownSettings)]),
  ]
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
    const areBothMaps = isObject(value) && isObject(defaultValue)
    setOwnProperty(result, key, areBothMaps ? addNullsForMissingDefaults(defaultValue, value) : value)
  }
  for (const [key, defaultValue] of Object.entries(defaults)) {
    const isDefaultMissing = defaultValue !== null && !Object.hasOwn(allValues, key)
    if (isDefaultMissing) setOwnProperty(result, key, null)
  }
  return result
}
