import { isSameJson, type ChartSetting, type Json } from '../../../core/index.ts'
import { findRowShape } from '../../../wizard/form/find-row-shape.ts'
import type { FieldEntry } from '../../../wizard/form/step.ts'
import { canShowAsRows } from '../codecs/rows-fit.ts'

// Decides which kind of control edits a setting. It depends on the `ChartSetting` (the type and default from
// the chart's schema), on the `FieldEntry` (how the form presents the setting), and on the current value.

/** A text area, for plain text or for YAML, can stand in for any other control. */
export type TextAreaKind = 'multiline' | 'yaml'

export type ControlKind =
  | 'switch'
  | 'options' // buttons or a drop-down, to select one option
  | 'checkboxes'
  | 'stepper' // a number with plus and minus buttons
  | 'text' // one line of text, or a number
  | 'rows' // a row of inputs for each item of a list or entry of a map
  | TextAreaKind

/** Matches the last key in the path of a string that holds a whole file. */
const fileContentKeyPattern =
  /^(manifests|manifestsTemplate|values|config|overwriteConfig|overwriteManifests)$/

/** Matches the paths of maps for which the schema has no type. */
const untypedMapPattern = /^global$|Selector$|\.registry\.config$/

/** Returns the usual control for a setting, regardless of its current value. */
export function chooseControlKind(setting: ChartSetting, entry: FieldEntry): ControlKind {
  const { type } = setting
  // A field with a lens edits only a part of the value, so the type of the setting does not matter.
  if (entry.lens) return entry.lens.rowShape ? 'rows' : 'text'
  if (type === 'boolean') return 'switch'
  // Such a setting has more than two states, such as true, false and `auto`.
  if (type === 'string|boolean') return 'options'
  if (type === 'integer' || type === 'number') return entry.hasStepper ? 'stepper' : 'text'
  if (type === 'any' && untypedMapPattern.test(setting.path.join('.'))) return 'yaml'
  if (type === 'string' || type === 'any') return chooseStringControlKind(setting, entry)
  if (type === 'array' && entry.options) return 'checkboxes'
  return findRowShape(setting) ? 'rows' : 'yaml'
}

function chooseStringControlKind(setting: ChartSetting, entry: FieldEntry): ControlKind {
  if (entry.options) return 'options'
  const canHoldGoTemplate = entry.isGoTemplateWhen !== undefined
  const holdsFile = fileContentKeyPattern.test(setting.path.at(-1) ?? '')
  const hasMultilineSample = isMultilineText(setting.default) || isMultilineText(entry.example)
  return canHoldGoTemplate || holdsFile || hasMultilineSample ? 'multiline' : 'text'
}

/**
 * Returns the text area for a value that is too complex for its usual control, or null. A scalar of the wrong
 * type keeps its control, which shows an error.
 */
export function chooseFallbackTextArea(
  usualKind: ControlKind,
  setting: ChartSetting,
  value: Json | undefined,
): TextAreaKind | null {
  if (value === undefined || canShowValue(usualKind, setting, value)) return null
  return usualKind === 'text' && isMultilineText(value) ? 'multiline' : 'yaml'
}

function canShowValue(kind: ControlKind, setting: ChartSetting, value: Json): boolean {
  if (kind === 'yaml') return true
  if (kind === 'rows' || kind === 'checkboxes') return canShowCollection(kind, setting, value)
  // The other controls show one scalar, and only a text area has room for several lines.
  const isListOrMap = typeof value === 'object' && value !== null
  if (isListOrMap) return false
  return kind === 'multiline' || !isMultilineText(value)
}

function canShowCollection(kind: 'rows' | 'checkboxes', setting: ChartSetting, value: Json): boolean {
  // In Helm, null deletes the default. These controls would still list the items of the default, which is
  // right only if there are none.
  if (value === null) return isEmptyCollection(setting.default)
  if (kind === 'checkboxes') return Array.isArray(value) && value.every((item) => typeof item === 'string')
  const rowShape = findRowShape(setting)
  return rowShape ? canShowAsRows(rowShape, value, setting.default) : false
}

function isEmptyCollection(value: Json | undefined): boolean {
  return value === undefined || value === null || isSameJson(value, []) || isSameJson(value, {})
}

function isMultilineText(value: Json | undefined): boolean {
  return typeof value === 'string' && value.includes('\n')
}
