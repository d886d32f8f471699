import { isObject, type Json } from '../json.ts'

// Makes a Go template parse as YAML without rendering it. Each action (`{{ … }}`) is replaced by a numbered
// mask, such as `__MASK0_`, and is restored afterwards.

export interface MaskedTemplate {
  readonly yaml: string
  /** The text of each action, by the number of its mask. */
  readonly actions: readonly string[]
}

/**
 * To get valid YAML, masking also inserts a `#` or a space in some lines. This marker is written after each
 * inserted character, so that restoring can find and remove the character.
 */
const addedCharacterMarker = '__MASK_'
const addedCharacterPattern = /[ #]?__MASK_/g
const maskPattern = /__MASK(?<actionIndex>\d+)_/g

const textToMaskPattern = new RegExp(
  [
    // A comment of the template.
    /\{\{-? ?\/\*[^{}]*\}\}/,
    // An action. It may contain braces only within a string in double quotes.
    /\{\{(?:"(?:[^"\\\n]|\\.)*"|[^"\\{}])*\}\}/,
    // Text that happens to look like a mask is masked too, so that it is restored as it was.
    /__MASK/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)
/** Matches the indentation of a line that has nothing but masks and perhaps a comment. */
const indentBeforeOnlyMasksPattern = /^ *(?=(?:__MASK\d+_ *)+(?:#.*)?$)/gm
/** Matches a key with its colon, if a mask follows without a space. */
const keyBeforeMaskPattern = /^[ -]*["'\w]+:(?=__MASK)/gm

/**
 * Turns a template into YAML: `name: {{ $name }}-etcd` becomes `name: __MASK0_-etcd`. A line of only actions,
 * such as `{{- if $on }}`, is commented out, and an action right after a colon gets a space before it.
 */
export function maskTemplateActions(template: string): MaskedTemplate {
  const actions: string[] = []
  const replaceWithMask = (action: string): string => {
    const mask = `__MASK${actions.length}_`
    actions.push(action)
    return mask
  }
  const yaml = template
    .replace(textToMaskPattern, replaceWithMask)
    .replaceAll(indentBeforeOnlyMasksPattern, (indent) => `${indent}#${addedCharacterMarker}`)
    .replaceAll(keyBeforeMaskPattern, (keyWithColon) => `${keyWithColon} ${addedCharacterMarker}`)
  return { yaml, actions }
}

/** Reverses `maskTemplateActions`, for the whole text or for any part of it. */
export function restoreActionsInText(maskedText: string, actions: readonly string[]): string {
  return maskedText
    .replaceAll(addedCharacterPattern, '')
    .replace(maskPattern, (_, actionIndex) => actions[Number(actionIndex)] ?? '')
}

/** Restores the actions in all strings and keys of a value that was parsed from masked YAML. */
export function restoreActionsInValue(value: Json, actions: readonly string[]): Json {
  if (typeof value === 'string') return restoreActionsInText(value, actions)
  if (Array.isArray(value)) return value.map((item: Json) => restoreActionsInValue(item, actions))
  if (!isObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => [
      restoreActionsInText(key, actions),
      restoreActionsInValue(child, actions),
    ]),
  )
}

/** Lists the masks in a text, in their order. */
export function listActionMasks(maskedText: string): readonly string[] {
  return maskedText.match(maskPattern) ?? []
}
