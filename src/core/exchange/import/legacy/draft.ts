import { t } from '../../../../i18n/index.ts'
import type { Catalog } from '../../../chart/catalog/catalog.ts'
import type { KnownSettingsTree } from '../../../chart/catalog/lifetimes.ts'
import { compareMinors } from '../../../text/formats/minor.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../../text/json.ts'
import { coalesceValues } from '../../../text/values/coalesce.ts'
import { isSameJson, getAtPath, setAtPath } from '../../../text/values/tree.ts'
import { existsInMinor, findSettingLifetimes } from '../minors.ts'
import type { ImportNote, LegacyDistro } from '../result.ts'
import { coerceToChartTypes } from './value-types.ts'

// Collects the result while values of a chart before 0.20 are converted for a newer chart: the new values,
// and notes for the user. A "key" is a dotted path in the new format, in which `{distro}` stands for the
// distribution, as in `controlPlane.distro.{distro}.enabled`.

/** A note about a converted value, with its new path. */
export type LegacyNote = ImportNote & { readonly to?: Path }

export interface ConversionDraft {
  /** The distribution's name in the new format. */
  readonly distro: Exclude<LegacyDistro, 'eks'>
  readonly notes: LegacyNote[]
  getValues(): JsonObject
  /** Checks whether the new chart has a setting and accepts it. */
  chartHasSetting(key: string): boolean
  /**
   * Chooses among the keys that a setting had over time, newest first. Returns the first that the new chart
   * has, or else the one from the nearest version.
   */
  chooseKey(keys: readonly string[]): string
  /** Converts a value to the type that the new chart expects. Returns null if that is impossible. */
  coerceValue(key: string, value: Json): Json
  /** Writes a value and returns its path. Maps are merged and, with `append`, lists are concatenated. */
  write(key: string | Path, value: Json, options?: { readonly append?: boolean | undefined }): Path
  noteMoved(oldPath: Path, newPath: Path, hint?: string): void
  noteDropped(oldPath: Path, reason: string): void
}

/** Limits the notes to a readable number. The conversion tables alone have about 200 rows. */
const maxNotes = 500

/**
 * Creates an empty draft.
 * @param catalog describes the new chart
 * @param lifetimes lists the chart versions that have each setting
 */
export function startConversionDraft(
  distro: ConversionDraft['distro'],
  catalog: Catalog,
  lifetimes: KnownSettingsTree,
): ConversionDraft {
  let values: JsonObject = {}
  const notes: LegacyNote[] = []
  const toPath = (key: string): Path => key.replace('{distro}', distro).split('.')
  const findLifetime = (key: string): KnownSettingsTree | undefined =>
    findSettingLifetimes(lifetimes, toPath(key))
  const chartHasSetting = (key: string): boolean =>
    existsInMinor(findLifetime(key), catalog.minor) && !catalog.rejected.includes(key)
  const isNewerThanChart = (key: string): boolean => {
    const firstMinor = findLifetime(key)?.data?.first ?? '0.0'
    return compareMinors(firstMinor, catalog.minor) > 0
  }
  return {
    distro,
    notes,
    getValues: () => values,
    chartHasSetting,
    chooseKey(keys) {
      const nearestKey = keys.every(isNewerThanChart) ? keys.at(-1) : keys[0]
      return keys.find(chartHasSetting) ?? nearestKey ?? ''
    },
    coerceValue: (key, value) => coerceToChartTypes(value, toPath(key), catalog),
    write(key, value, { append = false } = {}) {
      const path = typeof key === 'string' ? toPath(key) : key
      values = setAtPath(values, path, combineValues(getAtPath(values, path), value, append))
      return path
    },
    noteMoved(oldPath, newPath, hint) {
      // Some settings have the same path in both formats.
      if (isSameJson(oldPath, newPath)) return
      const message = t`Now ${newPath.join('.')}.`
      notes.push({
        kind: 'converted',
        path: oldPath,
        message: hint ? `${message} ${hint}` : message,
        to: newPath,
      })
    },
    noteDropped(oldPath, reason) {
      if (notes.length >= maxNotes) return
      const isReported = notes.some((note) => note.kind === 'not-converted' && isSameJson(note.path, oldPath))
      if (!isReported) notes.push({ kind: 'not-converted', path: oldPath, message: reason })
    },
  }
}

function combineValues(existingValue: Json | undefined, value: Json, append: boolean): Json {
  if (isObject(existingValue) && isObject(value)) return coalesceValues(existingValue, value)
  if (!append || !Array.isArray(existingValue) || !Array.isArray(value)) return value
  // Two old containers became one, which cannot have the same mount twice.
  const existingItems = new Set((existingValue as JsonArray).filter(isObject).map(serializeItem))
  const newItems = (value as JsonArray).filter(
    (item) => !isObject(item) || !existingItems.has(serializeItem(item)),
  )
  return [...(existingValue as JsonArray), ...newItems]
}

const serializeItem = (item: JsonObject): string =>
  JSON.stringify(Object.entries(item).toSorted(([a], [b]) => (a < b ? -1 : 1)))
