import { t } from '../../i18n/index.ts'
import { setOwnProperty, isObject, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import legacyDefaults from './defaults.json' with { type: 'json' }
import type { ConversionDraft } from './draft.ts'
import { isEmptyLegacyValue } from './value-types.ts'

// Removes values that only repeat a default of a chart before 0.20, so that they are not converted into
// overrides for the new chart.

/** A tree of old settings. Each leaf lists all defaults that the setting had in any chart version. */
type DefaultsTree = { readonly [key: string]: DefaultsTree | readonly Json[] }

interface RemovalResult {
  readonly remainingValues: JsonObject
  readonly removedPaths: readonly Path[]
}

// The old defaults of the following settings only fit their own chart version, so no current chart can use
// them. The images of Kubernetes are deliberately not among these settings: a user may repeat such a default
// to pin the Kubernetes version.
const versionSpecificPaths: readonly string[] = ['syncer.image']
const versionSpecificKeysAtAnyDepth: readonly string[] = ['command', 'baseArgs', 'volumeMounts']

/**
 * A file that repeats at least this many defaults probably began as a copy of the old chart's values.yaml.
 */
const minDefaultsInCopiedFile = 25

/**
 * Returns the values without the old defaults that the user did not choose, and adds notes about them to the
 * draft. If the user copied the old chart's whole values.yaml, all defaults are removed. In any other file, a
 * repeated default is deliberate, so only the version-specific ones are removed. Source: the values of
 * charts/* at v0.10 to v0.19.
 */
export function removeLegacyDefaults(legacyValues: JsonObject, draft: ConversionDraft): JsonObject {
  // A trial that removes all defaults shows how many the file repeats.
  const fullRemoval = removeMatchingDefaults(legacyValues, legacyDefaults, canRemoveAnyPath)
  const isCopyOfChartValues = fullRemoval.removedPaths.length >= minDefaultsInCopiedFile
  const { remainingValues, removedPaths } = isCopyOfChartValues
    ? fullRemoval
    : removeMatchingDefaults(legacyValues, legacyDefaults, isVersionSpecific)
  noteRemovedDefaults(removedPaths, draft)
  return remainingValues
}

function canRemoveAnyPath(): boolean {
  return true
}

function isVersionSpecific(path: Path): boolean {
  const lastKey = path.at(-1) ?? ''
  if (versionSpecificKeysAtAnyDepth.includes(lastKey)) return true
  return versionSpecificPaths.includes(path.join('.'))
}

/** Adds a note for each removed image, and a summary if several defaults were removed. */
function noteRemovedDefaults(removedPaths: readonly Path[], draft: ConversionDraft): void {
  const imagePaths = removedPaths.filter((path) => path.at(-1) === 'image')
  for (const path of imagePaths) {
    draft.noteDropped(
      path,
      t`This image is a default of the old chart. The new chart has its own image, with a newer Kubernetes version.`,
    )
  }
  if (removedPaths.length > 1) {
    draft.noteCaution(
      t`${removedPaths.length} values only repeat defaults of the old chart and were removed.`,
    )
  }
}

/**
 * Removes each value that equals an old default, if `canRemove` allows it. Below the top level, empty values
 * are removed too, but they are not listed in `removedPaths`.
 */
function removeMatchingDefaults(
  values: JsonObject,
  defaults: DefaultsTree,
  canRemove: (path: Path) => boolean,
  parentPath: Path = [],
): RemovalResult {
  // A feature that the user turned on keeps all of its values.
  if (isEnabledByUser(values, defaults)) return { remainingValues: values, removedPaths: [] }
  const remainingValues: Record<string, Json> = {}
  const removedPaths: Path[] = []
  const isNested = parentPath.length > 0
  for (const [key, value] of Object.entries(values)) {
    if (isNested && isDeeplyEmpty(value)) continue
    const path = [...parentPath, key]
    const defaultsOfKey = Object.hasOwn(defaults, key) ? defaults[key] : undefined
    if (isAmongDefaults(value, defaultsOfKey) && canRemove(path)) {
      removedPaths.push(path)
    } else if (isObject(value) && isSubtree(defaultsOfKey)) {
      const section = removeMatchingDefaults(value, defaultsOfKey, canRemove, path)
      removedPaths.push(...section.removedPaths)
      if (!isEmptyLegacyValue(section.remainingValues))
        setOwnProperty(remainingValues, key, section.remainingValues)
    } else {
      setOwnProperty(remainingValues, key, value)
    }
  }
  return { remainingValues, removedPaths }
}

/** Checks whether a section has `enabled: true`, although the default was false in every old chart. */
function isEnabledByUser(section: JsonObject, defaults: DefaultsTree): boolean {
  if (section['enabled'] !== true) return false
  const defaultsInAllVersions = defaults['enabled']
  return isSameJson(defaultsInAllVersions, [false])
}

function isAmongDefaults(value: Json, defaults: DefaultsTree[string] | undefined): boolean {
  return Array.isArray(defaults) && defaults.some((oldDefault) => isSameJson(oldDefault as Json, value))
}

/** Checks whether a value is empty, or is a map with only empty values, such as `{ a: { b: '' } }`. */
function isDeeplyEmpty(value: Json): boolean {
  return isObject(value) ? Object.values(value).every(isDeeplyEmpty) : isEmptyLegacyValue(value)
}

function isSubtree(defaults: DefaultsTree[string] | undefined): defaults is DefaultsTree {
  return defaults !== undefined && !Array.isArray(defaults)
}
