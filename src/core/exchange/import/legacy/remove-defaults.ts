import { t } from '../../../../i18n/index.ts'
import { setOwnProperty, isObject, type Json, type JsonObject, type Path } from '../../../text/json.ts'
import { isSameJson } from '../../../text/values/tree.ts'
import { createCautionNote } from '../result.ts'
import legacyDefaults from './defaults.json' with { type: 'json' }
import type { ConversionDraft } from './draft.ts'
import { hasNoLegacyEffect } from './value-types.ts'

// Removes values that only repeat a default of a chart before 0.20, so that they are not converted into
// overrides for the new chart.

/** A tree of old settings. Each leaf lists the defaults that the setting had in any version. */
type Defaults = { readonly [key: string]: Defaults | readonly Json[] }

/**
 * Settings that every old chart shipped with version-specific values, which no current chart can use. Images
 * of Kubernetes are not among them: they pin its version.
 */
const obsoleteSettings: readonly string[] = ['syncer.image', 'command', 'baseArgs', 'volumeMounts']
/** A file that repeats at least this many defaults is taken for a copy of the old chart's values file. */
const minDefaultsInCopy = 25

const isObsoleteSetting = (path: Path): boolean =>
  obsoleteSettings.includes(path.at(-1) ?? '') || obsoleteSettings.includes(path.join('.'))

/**
 * Removes all old defaults from a copy of the old chart's values file, because nobody chose them. In any
 * other file they are pinned on purpose, so only the obsolete ones are removed. Source: the values of
 * charts/* at v0.10 to v0.19.
 */
export function removeLegacyDefaults(legacyValues: JsonObject, draft: ConversionDraft): JsonObject {
  const withoutAnyDefaults = stripDefaults(legacyValues, legacyDefaults, () => true)
  const isCopy = withoutAnyDefaults.removedPaths.length >= minDefaultsInCopy
  const { values, removedPaths } = isCopy
    ? withoutAnyDefaults
    : stripDefaults(legacyValues, legacyDefaults, isObsoleteSetting)
  for (const path of removedPaths) if (path.at(-1) === 'image') draft.noteDropped(path, explainDroppedImage())
  const message = t`${removedPaths.length} values only repeat defaults of the old chart and were removed.`
  if (removedPaths.length > 1) draft.notes.push(createCautionNote(message))
  return values
}

/**
 * Removes each value that equals an old default, if `mayRemove` allows it. Also drops nested empty values.
 */
function stripDefaults(
  values: JsonObject,
  defaults: Defaults,
  mayRemove: (path: Path) => boolean,
  parentPath: Path = [],
): { readonly values: JsonObject; readonly removedPaths: readonly Path[] } {
  // A feature that the user turned on keeps all of its values.
  const isEnabledByUser = values['enabled'] === true && isSameJson(defaults['enabled'], [false])
  if (isEnabledByUser) return { values, removedPaths: [] }
  const remainingValues: Record<string, Json> = {}
  const removedPaths: Path[] = []
  for (const [key, value] of Object.entries(values)) {
    if (parentPath.length > 0 && !hasContent(value)) continue
    const path = [...parentPath, key]
    const keyDefaults = Object.hasOwn(defaults, key) ? defaults[key] : undefined
    if (isAmongDefaults(value, keyDefaults) && mayRemove(path)) {
      removedPaths.push(path)
    } else if (isObject(value) && isSubtree(keyDefaults)) {
      const section = stripDefaults(value, keyDefaults, mayRemove, path)
      removedPaths.push(...section.removedPaths)
      if (!hasNoLegacyEffect(section.values)) setOwnProperty(remainingValues, key, section.values)
    } else {
      setOwnProperty(remainingValues, key, value)
    }
  }
  return { values: remainingValues, removedPaths }
}

const isAmongDefaults = (value: Json, defaults: Defaults[string] | undefined): boolean =>
  Array.isArray(defaults) && defaults.some((oldDefault) => isSameJson(oldDefault as Json, value))

const hasContent = (value: Json): boolean =>
  isObject(value) ? Object.values(value).some(hasContent) : !hasNoLegacyEffect(value)

const isSubtree = (defaults: Defaults[string] | undefined): defaults is Defaults =>
  defaults !== undefined && !Array.isArray(defaults)

const explainDroppedImage = (): string =>
  t`This image is a default of the old chart. The new chart has its own image, with a newer Kubernetes version.`
