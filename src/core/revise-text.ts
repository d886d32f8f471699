import { applyEditToValues } from './apply.ts'
import type { Config, ConfigPatch, Edit } from './config.ts'
import { asMap, setOwnProperty, type JsonObject, isObject, type Json } from './text/json.ts'
import { memoizePerObject } from './text/memoize-per-object.ts'
import { minimiseOverrides } from './text/values/coalesce.ts'
import { patchValuesText } from './text/values/patch/patch-text.ts'
import { parseValuesDocumentCached } from './text/values/read-document.ts'
import { getAtPath, isSameJson, diffValues } from './text/values/tree.ts'
import { readValues } from './text/values/yaml.ts'
import { toSetOrUnsetEdit } from './config.ts'

// Keeps the text in the values editor and the overrides of a config in step. It writes changed overrides into
// the user's text, and turns typed text into a change of the config.

/**
 * The values that one key has in the text, the overrides and the chart defaults. Undefined means that the key
 * is missing there.
 */
interface KeyValues {
  readonly inText: Json
  readonly inOverrides: Json | undefined
  readonly inDefaults: Json | undefined
}

/**
 * Edits a values file as little as possible, so that it has the effect of `overrides`. Comments, order,
 * quotes, blank lines and line endings are kept. Returns the same text if it already has that effect, or
 * cannot be parsed.
 * @param chartDefaults if given, keys that repeat one of these defaults stay in the text, but none are added
 */
export function writeOverridesIntoText(
  text: string,
  overrides: JsonObject,
  chartDefaults: JsonObject = {},
): string {
  const document = parseValuesDocumentCached(text)
  if (!document) return text
  const hasSameEffect = isSameJson(
    minimiseOverrides(chartDefaults, document.values),
    minimiseOverrides(chartDefaults, overrides),
  )
  if (hasSameEffect) return text
  const renamedText = patchValuesText(text, renameReplacedKeys(document.values, overrides, chartDefaults))
  return patchValuesText(renamedText, reviseMap(document.values, overrides, chartDefaults))
}

/**
 * Gives the values of the text the keys that have taken their places in a free-form map. A patch recognises
 * a rename only by an equal value, but an edited row may have a new value too. A new key at the end of a map
 * proves nothing, because every added key goes there.
 */
function renameReplacedKeys(
  valuesInText: JsonObject,
  overrides: JsonObject,
  defaults: JsonObject,
): JsonObject {
  const listFreeKeys = (map: JsonObject) => Object.keys(map).filter((key) => !Object.hasOwn(defaults, key))
  const [oldKeys, newKeys] = [listFreeKeys(valuesInText), listFreeKeys(overrides)]
  const lastKeptIndex = oldKeys.findLastIndex((key, index) => key === newKeys[index])
  const newKeysByOldKey = new Map(
    oldKeys.slice(0, lastKeptIndex + 1).map((key, index) => [key, newKeys[index]]),
  )
  return Object.fromEntries(
    Object.entries(valuesInText).map(([key, value]) => {
      const override = getAtPath(overrides, [key])
      if (isObject(value) && isObject(override))
        return [key, renameReplacedKeys(value, override, asMap(getAtPath(defaults, [key])))]
      const newKey = newKeysByOldKey.get(key) ?? key
      const isReplaced =
        override === undefined && typeof value !== 'object' && !Object.hasOwn(valuesInText, newKey)
      return [isReplaced ? newKey : key, value]
    }),
  )
}

/**
 * Returns the new content for a map of the text, which is the whole file or a nested map.
 *
 * For example, the text has `{a: 1, b: 2}`, the overrides are `{c: 3}` and the defaults are `{a: 1, b: 0}`.
 * The result is `{a: 1, c: 3}`: `a` stays because it repeats its default, `b` is no longer overridden, and
 * `c` is new.
 */
function reviseMap(valuesInText: JsonObject, overrides: JsonObject, defaults: JsonObject): JsonObject {
  const content: Record<string, Json> = {}
  for (const [key, inText] of Object.entries(valuesInText)) {
    const value = chooseKeyValue({
      inText,
      inOverrides: getAtPath(overrides, [key]),
      inDefaults: getAtPath(defaults, [key]),
    })
    if (value !== undefined) setOwnProperty(content, key, value)
  }
  for (const [key, value] of Object.entries(minimiseOverrides(defaults, overrides))) {
    const isNewKey = !Object.hasOwn(valuesInText, key)
    if (isNewKey) setOwnProperty(content, key, value)
  }
  return content
}

/** Returns the new value for a key that the text has, or undefined if the key is to be removed. */
function chooseKeyValue({ inText, inOverrides, inDefaults }: KeyValues): Json | undefined {
  if (inOverrides === undefined) return keepRepeatedDefaults(inText, inDefaults)

  // Helm merges an override into a default only if both are maps. Any other override is written as it is.
  if (!isObject(inOverrides) || !isObject(inDefaults)) return inOverrides
  if (isObject(inText)) return reviseNestedMap(inText, inOverrides, inDefaults)

  // The text has no map to revise, but a value such as null. The new map gets only what differs from the
  // defaults.
  const newMap = minimiseOverrides(inDefaults, inOverrides)
  return isEmpty(newMap) ? undefined : newMap
}

/** Returns what remains of a key that is not overridden: only what repeats the default. */
function keepRepeatedDefaults(inText: Json, inDefaults: Json | undefined): Json | undefined {
  if (isObject(inText) && isObject(inDefaults)) return reviseNestedMap(inText, {}, inDefaults)
  // A null repeats nothing, because Helm deletes the default for it.
  if (inText === null || inDefaults === undefined) return undefined
  return isSameJson(inText, inDefaults) ? inText : undefined
}

/** Works like `reviseMap`, but removes a map that loses its last key. */
function reviseNestedMap(
  valuesInText: JsonObject,
  overrides: JsonObject,
  defaults: JsonObject,
): JsonObject | undefined {
  const revisedMap = reviseMap(valuesInText, overrides, defaults)
  const hasLostAllKeys = isEmpty(revisedMap) && !isEmpty(valuesInText)
  return hasLostAllKeys ? undefined : revisedMap
}

function isEmpty(map: JsonObject): boolean {
  return Object.keys(map).length === 0
}

const isTextOrNumber = (value: Json | undefined): boolean =>
  typeof value === 'number' || (typeof value === 'string' && value !== '')

/**
 * Lists the texts and numbers of the overrides that take the place of another one in the user's own text.
 * They stay there even as the default, so that a change touches one line and keeps its comment.
 */
export const listReplacedOwnValues = memoizePerObject(
  ({ text, start, overrides }: Config): readonly Edit[] => {
    if (text === start.text) return []
    return diffValues(parseValuesDocumentCached(text)?.values ?? {}, overrides)
      .filter(({ before, after }) => isTextOrNumber(before) && isTextOrNumber(after))
      .map(toSetOrUnsetEdit)
  },
)

/**
 * Builds the change of the config after the user has typed in the editor.
 *
 * While the typed text is invalid YAML, `config.invalidText` holds it, and `config.text` keeps the last valid
 * text.
 * @param textBeforeTyping what the editor showed before the user typed: `config.text`, with the edits from
 *   the form written into it
 */
export function buildTypedTextPatch(
  config: Config,
  typedText: string,
  textBeforeTyping: string,
): ConfigPatch {
  // The cache saves time, because `writeOverridesIntoText` parses the same text again.
  const typedDocument = parseValuesDocumentCached(typedText)
  const wasValid = config.invalidText === null
  if (!typedDocument) {
    // If the text has only just become invalid, what the editor showed before is the last valid text.
    return wasValid ? { text: textBeforeTyping, invalidText: typedText } : { invalidText: typedText }
  }
  // While the text was invalid, the user could still edit the form. Those edits stay, unless the typed text
  // changes the same setting.
  const overrides = wasValid ? typedDocument.values : mergeTextChanges(config, typedDocument.values)
  return { text: typedText, invalidText: null, overrides }
}

/** Applies to the overrides the changes that were made to the text since it was last valid. */
function mergeTextChanges(config: Config, typedValues: JsonObject): JsonObject {
  const lastValidFile = readValues(config.text)
  if (!lastValidFile.ok) return typedValues
  let overrides = config.overrides
  for (const difference of diffValues(lastValidFile.values, typedValues)) {
    overrides = applyEditToValues(overrides, toSetOrUnsetEdit(difference))
  }
  return overrides
}
