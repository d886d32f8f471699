import { applyEditToValues } from './apply.ts'
import type { Config, ConfigPatch } from './config.ts'
import { setOwnProperty, type JsonObject, isObject, type Json } from './text/json.ts'
import { minimiseOverrides } from './text/values/coalesce.ts'
import { patchValuesText } from './text/values/patch-text.ts'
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
  return patchValuesText(text, chooseSectionContent(document.values, overrides, chartDefaults))
}

/**
 * Returns the values that a section of the text should contain. For example, if the text has `{a: 1, b: 2}`,
 * the overrides are `{c: 3}` and the defaults are `{a: 1, b: 0}`, the result is `{a: 1, c: 3}`.
 */
function chooseSectionContent(
  valuesInText: JsonObject,
  overrides: JsonObject,
  defaults: JsonObject,
): JsonObject {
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
  // Without a default, the text needs exactly what the overrides have.
  if (inDefaults === undefined) return inOverrides

  if (inOverrides === undefined) {
    // The key is not overridden, so the text keeps only what repeats the defaults.
    if (isObject(inDefaults) && isObject(inText)) return reviseSection(inText, {}, inDefaults)
    // In Helm, a null deletes the default, so it never merely repeats it.
    const repeatsDefault = inText !== null && isSameJson(inText, inDefaults)
    return repeatsDefault ? inText : undefined
  }

  // Helm merges only two maps. Any other override replaces the default, and is written as it is.
  const isMergedWithDefault = isObject(inDefaults) && isObject(inOverrides)
  if (!isMergedWithDefault) return inOverrides
  if (isObject(inText)) return reviseSection(inText, inOverrides, inDefaults)

  // The text has no section here, but a value such as null. The new section has only what differs from the
  // defaults.
  const newSection = minimiseOverrides(inDefaults, inOverrides)
  return isEmpty(newSection) ? undefined : newSection
}

/**
 * Returns the new content of a section of the text, or undefined if it loses all its keys and is to be
 * removed.
 */
function reviseSection(
  valuesInText: JsonObject,
  overrides: JsonObject,
  defaults: JsonObject,
): JsonObject | undefined {
  const content = chooseSectionContent(valuesInText, overrides, defaults)
  const hasLostAllKeys = isEmpty(content) && !isEmpty(valuesInText)
  return hasLostAllKeys ? undefined : content
}

function isEmpty(map: JsonObject): boolean {
  return Object.keys(map).length === 0
}

/**
 * Builds the change of the config after the user has typed `typedText` over `shownText` in the editor.
 * Invalid text is stored next to the last valid text. When it is valid again, it is merged with the edits
 * made in the form in the meantime, and the typed text wins conflicts.
 */
export function buildTypedTextPatch(config: Config, typedText: string, shownText: string): ConfigPatch {
  // The cached parser saves time, because the same text is parsed again when the overrides are written into
  // it.
  const typedDocument = parseValuesDocumentCached(typedText)
  const wasInvalid = config.invalidText !== null
  if (typedDocument) {
    const overrides = wasInvalid ? mergeTextChanges(config, typedDocument.values) : typedDocument.values
    return { text: typedText, invalidText: null, overrides }
  }
  if (wasInvalid) return { invalidText: typedText }
  // The last valid text is the one that was shown: unlike `config.text`, it includes the edits made in the
  // form.
  return { text: shownText, invalidText: typedText }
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
