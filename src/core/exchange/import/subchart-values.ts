import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { isLegacySettingPath } from './legacy/legacy-format.ts'
import { isVclusterChart } from './vcluster-chart-name.ts'
import { detectValuesFormat } from './values-format.ts'

// A chart that has vCluster as a dependency keeps vCluster's values below a key such as `vcluster`. This file
// finds those values. The legacy charts, before 0.20, had a section `vcluster` of their own, which must not
// be mistaken for them.

export interface SubchartValues {
  readonly values: JsonObject
  /** The other top-level keys, which belong to other charts. */
  readonly siblingKeys: readonly string[]
  readonly path: Path
}

/** Matches `vcluster` and `vcluster-k8s`. */
const subchartKeyPattern = /^vcluster(?:-|$)/

/**
 * Values with one of these top-level keys are for a legacy vCluster chart itself, not for a chart around it.
 */
const legacyChartSections = ['syncer', 'sync', 'isolation', 'mapServices']

/**
 * Returns vCluster's part of the values of another chart, or null if there is none. In
 * `{ vcluster: { sync: … }, redis: … }`, that part is `{ sync: … }`.
 * @param chartName the chart that the outer values are for, if it is known
 */
export function findVclusterSubchartValues(
  outerValues: JsonObject,
  knownSettings: KnownSettingsTree,
  chartName: string | null = null,
): SubchartValues | null {
  const isForVclusterChart = chartName !== null && isVclusterChart(chartName)
  const hasLegacySection = legacyChartSections.some((key) => Object.hasOwn(outerValues, key))
  const canWrapLegacyChart = !isForVclusterChart && !hasLegacySection
  const isSubchart = (innerValues: JsonObject): boolean => {
    const innerKeys = Object.keys(innerValues)
    const isCurrentFormat = detectValuesFormat(innerValues, knownSettings) === 'current'
    if (isCurrentFormat) return innerKeys.some((key) => knownSettings.children.has(key))
    return canWrapLegacyChart && areLegacyTopLevelKeys(innerKeys)
  }

  for (const [key, innerValues] of Object.entries(outerValues)) {
    if (!subchartKeyPattern.test(key) || !isObject(innerValues) || !isSubchart(innerValues)) continue
    const siblingKeys = Object.keys(outerValues).filter((outerKey) => outerKey !== key)
    return { values: innerValues, siblingKeys, path: [key] }
  }
  return null
}

/**
 * The values below `vcluster` may be those of a whole legacy subchart, or only the legacy chart's own section
 * `vcluster`. Returns true for a whole chart: some key is valid only at the top level, and none is valid only
 * in that section.
 */
function areLegacyTopLevelKeys(keys: readonly string[]): boolean {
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
