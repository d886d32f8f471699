import { isSameJson, type ChartSetting, type Json } from '../../core/index.ts'
import { findRowShape } from '../../wizard/form/rows.ts'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { fitsRows } from './rows-codec.ts'

// Decides which kind of control edits a setting. `facts` is what the chart's schema says about the setting,
// and `entry` is the definition of its field.

/** Text areas, which can replace any other control. */
export type BoxKind = 'lines' | 'yaml'

export type ControlKind = 'switch' | 'options' | 'stepper' | 'text' | 'checks' | 'rows' | BoxKind

/** Last keys of strings that hold a whole file. */
const fileKeyPattern = /^(manifests|manifestsTemplate|values|config|overwriteConfig|overwriteManifests)$/

const hasLines = (value: Json | undefined): boolean => typeof value === 'string' && value.includes('\n')

function chooseTextKind({ path, default: fallback }: ChartSetting, entry: FieldEntry): ControlKind {
  if (entry.options) return 'options'
  const isFile =
    entry.isTemplateWhen || fileKeyPattern.test(path.at(-1) ?? '') || [fallback, entry.example].some(hasLines)
  return isFile ? 'lines' : 'text'
}

/** Returns the usual control for a field, regardless of its current value. */
export function chooseControlKind(facts: ChartSetting, entry: FieldEntry): ControlKind {
  const { type } = facts
  if (entry.lens) return entry.lens.rowShape ? 'rows' : 'text'
  if (type === 'boolean') return 'switch'
  if (type === 'string|boolean') return 'options'
  if (type === 'integer' || type === 'number') return entry.hasStepper ? 'stepper' : 'text'
  if (type === 'string' || type === 'any') return chooseTextKind(facts, entry)
  if (type === 'array' && entry.options) return 'checks'
  return findRowShape(facts) ? 'rows' : 'yaml'
}

function canShowValue(kind: ControlKind, value: Json, facts: ChartSetting): boolean {
  if (kind !== 'rows' && kind !== 'checks') {
    // The other controls show one scalar, and only a text area has room for several lines.
    if (value === null) return true
    return typeof value !== 'object' && (kind === 'lines' || !hasLines(value))
  }
  // Null deletes the default, but without a value these controls list the default. So they can show null only
  // if the default is empty.
  if (value === null) return [null, [], {}].some((empty) => isSameJson(facts.default ?? null, empty))
  if (kind === 'checks') return Array.isArray(value) && value.every((item) => typeof item === 'string')
  const shape = findRowShape(facts)
  return shape ? fitsRows(shape, value, facts.default) : false
}

/**
 * Returns the text area for a value that is too complex for its control, or null. A scalar of the wrong type
 * keeps its control, which shows an error.
 */
export function chooseFallbackBox(
  kind: ControlKind,
  facts: ChartSetting,
  value: Json | undefined,
): BoxKind | null {
  if (value === undefined || kind === 'yaml' || canShowValue(kind, value, facts)) return null
  return kind === 'text' && hasLines(value) ? 'lines' : 'yaml'
}
