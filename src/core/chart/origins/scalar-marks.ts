import { asList, isObject, type Json, type Path } from '../../text/json.ts'
import { isMultilineText, isOffOrEmptyValue, type TracedSetting } from './trial-values.ts'

// Gives the scalars in a list or map unique numbers ("marks"), so that a single render of the chart shows
// where each of them ends up in the manifests.

interface MarkedSetting {
  readonly markedValue: Json
  /** Returns the paths in the values whose marks occur in a part of a manifest. */
  readonly findMarkedPaths: (renderedValue: Json | undefined) => readonly Path[]
}

/** Marks are numbered from here, above all port numbers, so that a port is never mistaken for a mark. */
const firstMark = 700_000
/** Matches the numbers from `firstMark` to 799999. */
const markPattern = /7\d{5}(?!\d)/g

/**
 * Appends a mark to each string and replaces each number with one: `[{key: gpu, count: 2}]` becomes
 * `[{key: gpu700000, count: 700001}]`. Booleans, empty values and multi-line texts stay as they are.
 */
export function markScalars(setting: TracedSetting): MarkedSetting {
  const pathsByMark = new Map<number, Path>()
  return {
    markedValue: addMarks(setting.value, setting.path, pathsByMark),
    findMarkedPaths: (renderedValue) => findPathsOfMarks(renderedValue, pathsByMark),
  }
}

/** Returns a marked copy of a value, and records each new mark in `pathsByMark`. */
function addMarks(value: Json, path: Path, pathsByMark: Map<number, Path>): Json {
  if (Array.isArray(value)) {
    return asList(value).map((item, index) => addMarks(item, [...path, String(index)], pathsByMark))
  }
  if (isObject(value)) {
    const entries = Object.entries(value).map(([key, child]) => [
      key,
      addMarks(child, [...path, key], pathsByMark),
    ])
    return Object.fromEntries(entries)
  }
  if (typeof value === 'boolean' || isOffOrEmptyValue(value) || isMultilineText(value)) return value
  const mark = firstMark + pathsByMark.size
  pathsByMark.set(mark, path)
  return typeof value === 'string' ? `${value}${mark}` : mark
}

function findPathsOfMarks(
  renderedValue: Json | undefined,
  pathsByMark: ReadonlyMap<number, Path>,
): readonly Path[] {
  const possibleMarks = JSON.stringify(renderedValue ?? '').match(markPattern) ?? []
  return possibleMarks.map((digits) => pathsByMark.get(Number(digits))).filter((path) => path !== undefined)
}
