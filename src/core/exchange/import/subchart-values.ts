import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { isLegacySettingPath } from './legacy/legacy-format.ts'
import { isVclusterChart } from './vcluster-chart-name.ts'
import { detectValuesFormat } from './values-format.ts'

// A wrapper chart has vCluster as a dependency (a subchart), and keeps vCluster's values below a key such as
// `vcluster`. This file finds those values.
//
// The key alone proves nothing, because the legacy vCluster charts, before 0.20, had a section `vcluster`
// too:
// - `{ vcluster: { syncer: … } }` is for a wrapper around a legacy chart.
// - `{ vcluster: { image: … } }` is for the legacy chart itself.

export interface SubchartValues {
  readonly values: JsonObject
  /** The other top-level keys, which belong to other charts. */
  readonly siblingKeys: readonly string[]
  readonly path: Path
}

/** Matches `vcluster` and `vcluster-k8s`. */
const subchartKeyPattern = /^vcluster(?:-|$)/

/** Values with one of these top-level keys are for a legacy vCluster chart itself, and not for a wrapper. */
const legacyChartSections = ['syncer', 'sync', 'isolation', 'mapServices']

/**
 * Returns vCluster's part of the values of a wrapper chart, or null if there is none. In
 * `{ vcluster: { sync: … }, redis: … }`, that part is `{ sync: … }`.
 * @param chartName the chart that the outer values are for, if it is known
 */
export function findVclusterSubchartValues(
  outerValues: JsonObject,
  knownSettings: KnownSettingsTree,
  chartName: string | null = null,
): SubchartValues | null {
  const isNamedVclusterChart = chartName !== null && isVclusterChart(chartName)
  const hasLegacySection = legacyChartSections.some((key) => Object.hasOwn(outerValues, key))
  const areOuterValuesForVcluster = isNamedVclusterChart || hasLegacySection

  const areSubchartValues = (innerValues: JsonObject): boolean => {
    const innerKeys = Object.keys(innerValues)
    const isCurrentFormat = detectValuesFormat(innerValues, knownSettings) === 'current'
    // Values in the current format cannot be the legacy section `vcluster`, so one known key is enough.
    if (isCurrentFormat) return innerKeys.some((key) => knownSettings.children.has(key))
    if (areOuterValuesForVcluster) return false
    return areKeysOfWholeLegacyChart(innerKeys)
  }

  for (const [key, innerValues] of Object.entries(outerValues)) {
    if (!subchartKeyPattern.test(key) || !isObject(innerValues) || !areSubchartValues(innerValues)) continue
    const siblingKeys = Object.keys(outerValues).filter((outerKey) => outerKey !== key)
    return { values: innerValues, siblingKeys, path: [key] }
  }
  return null
}

/**
 * Checks whether keys are the top-level keys of a legacy chart, and not the keys of that chart's section
 * `vcluster`. A key that is valid in both places decides nothing.
 */
function areKeysOfWholeLegacyChart(keys: readonly string[]): boolean {
  const hasTopLevelOnlyKey = keys.some((key) => isValidAtTopLevel(key) && !isValidInVclusterSection(key))
  const hasSectionOnlyKey = keys.some((key) => isValidInVclusterSection(key) && !isValidAtTopLevel(key))
  return hasTopLevelOnlyKey && !hasSectionOnlyKey
}

function isValidAtTopLevel(key: string): boolean {
  return isLegacySettingPath([key])
}

function isValidInVclusterSection(key: string): boolean {
  return isLegacySettingPath(['vcluster', key])
}
