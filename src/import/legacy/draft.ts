import { t } from '../../i18n/index.ts'
import type { Catalog } from '../../core/chart/catalog/catalog.ts'
import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { compareMinors } from '../../core/text/formats/minor.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../core/text/json.ts'
import { computeEffectiveValues } from '../../core/text/values/coalesce.ts'
import { isSameJson, getAtPath, setAtPath } from '../../core/text/values/tree.ts'
import { existsInMinor, findKnownSettingNode } from '../versions/minors.ts'
import { createCautionNote, type ImportNote } from '../result.ts'
import { coerceToChartTypes } from './value-types.ts'
import type { LegacyDistro } from '../../core/chart/legacy/row.ts'

// Collects the result while values of a chart before 0.20 are converted for a newer chart: the new values,
// and notes for the user. A "key" is a dotted path in the new format, in which `{distro}` stands for the
// distribution, as in `controlPlane.distro.{distro}.enabled`.

/** A note for the user. If it is about a moved setting, `to` is the new path of that setting. */
export type LegacyNote = ImportNote & { readonly to?: Path }

export interface ConversionDraft {
  /** The distribution's name in the new format. */
  readonly distro: Exclude<LegacyDistro, 'eks'>
  readonly notes: readonly LegacyNote[]
  getValues(): JsonObject
  /** Fills in `{distro}`, and splits the key at its dots. */
  toNewPath(key: string): Path
  /** Checks whether the new chart has a setting and accepts it. */
  chartHasSetting(key: string): boolean
  /**
   * Chooses among the keys that a setting had over time, and returns the first that the new chart has.
   *
   * The new chart may have none of them, because the setting was added later or is already gone. The result
   * is then the key that is nearest in time: the oldest key or the newest key, respectively.
   */
  chooseKeyForChart(keysNewestFirst: readonly string[]): string
  /** Converts a value to the type that the new chart expects. Returns null if that is impossible. */
  coerceValue(path: Path, value: Json): Json
  /** A map is merged into an existing map. With `shouldAppend`, a list is added to an existing list. */
  writeValue(path: Path, value: Json, options?: WriteOptions): void
  noteMoved(oldPath: Path, newPath: Path, hint?: string): void
  noteDropped(oldPath: Path, reason: string): void
  noteCaution(message: string, path?: Path): void
}

interface WriteOptions {
  readonly shouldAppend?: boolean | undefined
}

/**
 * Once there are this many notes, further dropped values get none, so that the list stays readable. The limit
 * is well above the roughly 200 old settings that we know, so only an unusual input reaches it.
 */
const noteLimitForDroppedValues = 500

/** Creates an empty draft for the new chart that `catalog` describes. */
export function startConversionDraft(
  distro: ConversionDraft['distro'],
  catalog: Catalog,
  knownSettings: KnownSettingsTree,
): ConversionDraft {
  let values: JsonObject = {}
  const notes: LegacyNote[] = []
  const toNewPath = (key: string): Path => key.replace('{distro}', distro).split('.')
  const findSettingNode = (key: string): KnownSettingsTree | undefined =>
    findKnownSettingNode(knownSettings, toNewPath(key))
  const chartHasSetting = (key: string): boolean =>
    existsInMinor(findSettingNode(key), catalog.minor) && !catalog.rejected.includes(key)
  const isAddedAfterChart = (key: string): boolean => {
    // A node's `data` has the first and the last chart version with that setting.
    const firstMinorWithKey = findSettingNode(key)?.data?.first
    return firstMinorWithKey !== undefined && compareMinors(firstMinorWithKey, catalog.minor) > 0
  }
  return {
    distro,
    notes,
    getValues: () => values,
    toNewPath,
    chartHasSetting,
    chooseKeyForChart(keysNewestFirst) {
      const keyOfChart = keysNewestFirst.find(chartHasSetting)
      if (keyOfChart !== undefined) return keyOfChart
      const [newestKey = ''] = keysNewestFirst
      const oldestKey = keysNewestFirst.at(-1) ?? ''
      const isSettingAddedLater = keysNewestFirst.every(isAddedAfterChart)
      return isSettingAddedLater ? oldestKey : newestKey
    },
    coerceValue: (path, value) => coerceToChartTypes(value, path, catalog),
    writeValue(path, value, options = {}) {
      const combinedValue = combineValues(getAtPath(values, path), value, options)
      values = setAtPath(values, path, combinedValue)
    },
    noteMoved: (oldPath, newPath, hint) => addMovedNote(notes, oldPath, newPath, hint),
    noteDropped: (oldPath, reason) => addDroppedNote(notes, oldPath, reason),
    noteCaution(message, path) {
      notes.push(createCautionNote(message, path))
    },
  }
}

function addMovedNote(notes: LegacyNote[], oldPath: Path, newPath: Path, hint?: string): void {
  // Some settings have the same path in both formats.
  if (isSameJson(oldPath, newPath)) return
  const message = t`Now ${newPath.join('.')}.`
  notes.push({
    kind: 'converted',
    path: oldPath,
    message: hint ? `${message} ${hint}` : message,
    to: newPath,
  })
}

function addDroppedNote(notes: LegacyNote[], oldPath: Path, reason: string): void {
  if (notes.length >= noteLimitForDroppedValues) return
  const isAlreadyNoted = notes.some((note) => note.kind === 'not-converted' && isSameJson(note.path, oldPath))
  if (!isAlreadyNoted) notes.push({ kind: 'not-converted', path: oldPath, message: reason })
}

function combineValues(existingValue: Json | undefined, value: Json, { shouldAppend }: WriteOptions): Json {
  // Two maps are merged as Helm merges overrides into defaults.
  if (isObject(existingValue) && isObject(value)) return computeEffectiveValues(existingValue, value)
  const areBothLists = Array.isArray(existingValue) && Array.isArray(value)
  return shouldAppend && areBothLists ? appendNewItems(existingValue, value) : value
}

/**
 * Appends items to a list, except for maps that the list already has. For example, the volume mounts of two
 * old containers go into one list, which must not have the same mount twice.
 */
function appendNewItems(existingItems: JsonArray, items: JsonArray): JsonArray {
  const existingMaps = new Set(existingItems.filter(isObject).map(serializeWithSortedKeys))
  const isDuplicate = (item: Json): boolean =>
    isObject(item) && existingMaps.has(serializeWithSortedKeys(item))
  return [...existingItems, ...items.filter((item) => !isDuplicate(item))]
}

function serializeWithSortedKeys(map: JsonObject): string {
  return JSON.stringify(Object.entries(map).toSorted(([a], [b]) => (a < b ? -1 : 1)))
}
