import type { KnownSettingsTree } from '../core/chart/catalog/lifetimes.ts'
import { isObject, type JsonObject, type Path } from '../core/text/json.ts'
import { isLegacySettingPath } from './legacy/legacy-format.ts'
import { isVclusterChart } from './vcluster-chart-name.ts'
import { detectValuesFormat } from './versions/values-format.ts'
import { mergeValues } from '../core/text/values/coalesce.ts'
import { read } from '../core/text/values/tree.ts'
import type { EnclosingChart } from './result.ts'

// A wrapper chart has vCluster as a dependency (a subchart), and keeps vCluster's values below a key such as
// `vcluster`. This file finds those values.
//
// The key alone does not prove that there is a wrapper. The legacy vCluster charts, before 0.20, had a
// section of their own that was named `vcluster`. So there are three cases:
// 1. `{ vcluster: { controlPlane: … } }` is a wrapper around a current chart.
// 2. `{ vcluster: { syncer: … } }` is a wrapper around a legacy chart.
// 3. `{ vcluster: { image: … }, syncer: … }` is no wrapper, but a legacy chart with its own section
//    `vcluster`.

export interface SubchartValues {
  readonly values: JsonObject
  /** The other top-level keys, which belong to other charts. */
  readonly siblingKeys: readonly string[]
  readonly path: Path
}

/** Matches `vcluster` and `vcluster-k8s`. */
const subchartKeyPattern = /^vcluster(?:-|$)/

/**
 * Returns vCluster's part of the values of a wrapper chart, or null if there is none. In
 * `{ vcluster: { controlPlane: … }, redis: … }`, that part is `{ controlPlane: … }`.
 * @param chartName the chart that the outer values are for, if it is known
 */
export function findVclusterSubchartValues(
  outerValues: JsonObject,
  knownSettings: KnownSettingsTree,
  chartName: string | null = null,
): SubchartValues | null {
  for (const [key, innerValues] of Object.entries(outerValues)) {
    if (!subchartKeyPattern.test(key) || !isObject(innerValues)) continue
    const isSubchart =
      detectValuesFormat(innerValues, knownSettings) === 'current'
        ? hasKnownKey(innerValues, knownSettings)
        : mayBeWrapper(outerValues, chartName) && areValuesOfWholeLegacyChart(innerValues)
    if (!isSubchart) continue
    const siblingKeys = Object.keys(outerValues).filter((outerKey) => outerKey !== key)
    return { values: innerValues, siblingKeys, path: [key] }
  }
  return null
}

/** Returns vCluster's part of the values for a known wrapper chart, on top of the chart's own. */
export function readEnclosedValues(outerValues: JsonObject, { key, base }: EnclosingChart): SubchartValues {
  return {
    values: mergeValues(base?.values ?? {}, read.object(outerValues, [key])),
    siblingKeys: Object.keys(outerValues).filter((outerKey) => outerKey !== key),
    path: [key],
  }
}

/**
 * Values in the current format cannot be a section of a legacy chart, so one known key is enough for them.
 */
function hasKnownKey(innerValues: JsonObject, knownSettings: KnownSettingsTree): boolean {
  return Object.keys(innerValues).some((key) => knownSettings.children.has(key))
}

const typicalLegacyTopLevelKeys = ['syncer', 'sync', 'isolation', 'mapServices']

/** Returns false if the chart's name or the outer keys show that the outer values are for vCluster itself. */
function mayBeWrapper(outerValues: JsonObject, chartName: string | null): boolean {
  if (chartName !== null && isVclusterChart(chartName)) return false
  return !typicalLegacyTopLevelKeys.some((key) => Object.hasOwn(outerValues, key))
}

const isValidAtTopLevel = (key: string): boolean => isLegacySettingPath([key])
const isValidInSection = (key: string): boolean => isLegacySettingPath(['vcluster', key])

/**
 * Tells the values of a whole legacy chart, such as `{ syncer: … }`, from the content of that chart's section
 * `vcluster`, such as `{ image: … }`. A key that is valid in both places decides nothing.
 */
function areValuesOfWholeLegacyChart(innerValues: JsonObject): boolean {
  const keys = Object.keys(innerValues)
  const hasTopLevelOnlyKey = keys.some((key) => isValidAtTopLevel(key) && !isValidInSection(key))
  const hasSectionOnlyKey = keys.some((key) => isValidInSection(key) && !isValidAtTopLevel(key))
  return hasTopLevelOnlyKey && !hasSectionOnlyKey
}
