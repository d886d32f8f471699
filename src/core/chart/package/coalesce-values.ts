import { isObject, type Json, type JsonObject, setOwnProperty } from '../../text/json.ts'
import { ChartRejection } from './archive.ts'
import type { ParsedChart } from './chart.ts'

// Ports how Helm merges ("coalesces") overrides with the defaults of a chart and its subcharts. Keys are
// written with `setOwnProperty`, because a plain assignment would mishandle the key `__proto__`.

/** Values under construction. Their maps are not shared with the input, so they may be changed. */
export type MutableValues = Record<string, Json>

/** Whether a null in the overrides removes the key together with its default, or stays in the result. */
type NullHandling = 'remove-nulls' | 'keep-nulls'

/** Merges the overrides with the defaults of a chart and its subcharts. The values of an outer chart win. */
export function coalesceChartValues(
  chart: ParsedChart,
  overrides: JsonObject,
  nullHandling: NullHandling,
): MutableValues {
  const values = copyNestedMaps(overrides)
  coalesceInPlace(chart, values, nullHandling)
  return values
}

function coalesceInPlace(chart: ParsedChart, values: MutableValues, nullHandling: NullHandling): void {
  addTopLevelDefaults(chart, values, nullHandling)
  for (const subchart of chart.subcharts) {
    if (!Object.hasOwn(values, subchart.name)) setOwnProperty(values, subchart.name, {})
    const subchartValues = values[subchart.name]
    if (!isMutableMap(subchartValues)) throw new ChartRejection(`type mismatch on ${subchart.name}`)
    passGlobalsToSubchart(values, subchartValues)
    coalesceInPlace(subchart, subchartValues, nullHandling)
  }
}

/** Adds the defaults of one chart to `values`. */
function addTopLevelDefaults(chart: ParsedChart, values: MutableValues, nullHandling: NullHandling): void {
  for (const [key, defaultValue] of Object.entries(copyNestedMaps(chart.values))) {
    const value = values[key]
    if (!Object.hasOwn(values, key)) {
      setOwnProperty(values, key, defaultValue)
    } else if (value === null && nullHandling === 'remove-nulls') {
      // At the top level, Helm removes a null whatever its default is.
      delete values[key]
    } else if (isMutableMap(value) && isObject(defaultValue)) {
      // The nulls in the section of a subchart are still needed to remove that subchart's own defaults.
      const isSubchartSection = chart.subcharts.some(({ name }) => name === key)
      addMissingValues(value, defaultValue, isSubchartSection ? 'keep-nulls' : nullHandling)
    }
  }
}

/** Adds to `values`, at every depth, the keys that only `fallbacks` has. */
export function addMissingValues(
  values: MutableValues,
  fallbacks: JsonObject,
  nullHandling: NullHandling,
): void {
  for (const key of Object.keys(fallbacks)) {
    const fallback = fallbacks[key] ?? null
    const value = values[key]
    // Below the top level, Helm removes a null only if the null overrides a real value.
    const shouldRemoveKey = value === null && fallback !== null && nullHandling === 'remove-nulls'
    if (!Object.hasOwn(values, key)) {
      setOwnProperty(values, key, fallback)
    } else if (shouldRemoveKey) {
      delete values[key]
    } else if (isMutableMap(value) && isObject(fallback)) {
      addMissingValues(value, fallback, nullHandling)
    }
  }
}

/** Merges the section `global` of the outer chart into that of the subchart. */
function passGlobalsToSubchart(parentValues: MutableValues, subchartValues: MutableValues): void {
  const parentGlobals = Object.hasOwn(parentValues, 'global') ? parentValues['global'] : {}
  const subchartGlobals = Object.hasOwn(subchartValues, 'global') ? subchartValues['global'] : {}
  if (!isObject(parentGlobals) || !isMutableMap(subchartGlobals)) return
  for (const key of Object.keys(parentGlobals)) {
    mergeGlobalValue(subchartGlobals, key, parentGlobals[key] ?? null)
  }
  subchartValues['global'] = subchartGlobals
}

/** Merges one key of the parent's `global` into the subchart's `global`. */
function mergeGlobalValue(subchartGlobals: MutableValues, key: string, parentValue: Json): void {
  const subchartValue = subchartGlobals[key]
  if (!isObject(parentValue)) {
    // The parent's value wins, unless the subchart has a map.
    if (!isObject(subchartValue)) setOwnProperty(subchartGlobals, key, parentValue)
    return
  }
  // The copy is shallow, as in Helm. So merging may also add keys to maps deeper inside the parent's
  // `global`.
  const mergedMap = { ...parentValue }
  if (Object.hasOwn(subchartGlobals, key)) {
    // The parent's map does not replace a value of another type.
    if (!isObject(subchartValue)) return
    // Two maps are merged, and the parent wins conflicts.
    addMissingValues(mergedMap, subchartValue, 'keep-nulls')
  }
  setOwnProperty(subchartGlobals, key, mergedMap)
}

/** Copies all maps, so that they may be changed. Lists are never changed, so they are shared. */
export function copyNestedMaps(map: JsonObject): MutableValues {
  const copy: MutableValues = {}
  for (const key of Object.keys(map)) {
    const value = map[key] ?? null
    setOwnProperty(copy, key, isObject(value) ? copyNestedMaps(value) : value)
  }
  return copy
}

/** Like `isObject`, but for a part of `MutableValues`, whose maps may be changed too. */
function isMutableMap(value: Json | undefined): value is MutableValues {
  return isObject(value)
}
