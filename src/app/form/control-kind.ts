import { type Field, isObject, type Json } from '../../core/index.ts'
import type { FieldEntry } from '../../wizard/step.ts'

export type ControlKind =
  | 'switch'
  | 'options'
  | 'number'
  | 'text'
  | 'suggest'
  | 'stepper'
  | 'list'
  | 'checks'
  | 'map'
  | 'yaml'

const isScalar = (value: Json): boolean => typeof value === 'string' || typeof value === 'number'
const isTextList = (value: Json): boolean =>
  Array.isArray(value) && value.every((item) => typeof item === 'string')
const isTextMap = (value: Json): boolean =>
  isObject(value) && Object.values(value).every((item) => typeof item === 'string')

/** Values that each control can display. YAML can display everything. */
const shows: Readonly<Record<Exclude<ControlKind, 'yaml'>, (value: Json) => boolean>> = {
  switch: (value) => typeof value === 'boolean',
  options: (value) => typeof value === 'string' || typeof value === 'boolean',
  number: isScalar,
  text: isScalar,
  suggest: isScalar,
  stepper: isScalar,
  list: isTextList,
  checks: isTextList,
  map: isTextMap,
}

function wanted({ type, of, default: fallback }: Field, entry: FieldEntry): ControlKind {
  const { options } = entry
  if (entry.lens) return 'text'
  if (type === 'boolean') return 'switch'
  if (type === 'string|boolean') return 'options'
  if (type === 'integer' || type === 'number') return entry.steps ? 'stepper' : 'number'
  if (type === 'array' && of === 'string') return options ? 'checks' : 'list'
  // Removing a default entry requires null, which only the YAML field can express.
  if (type === 'object' && of === 'string')
    return isObject(fallback) && Object.keys(fallback).length > 0 ? 'yaml' : 'map'
  if (type !== 'string' && type !== 'any') return 'yaml'
  if (options) return 'options'
  return entry.suggestions || entry.common ? 'suggest' : 'text'
}

/** Selects the control for a field. Falls back to YAML if no other control can display the current value. */
export function controlKind(facts: Field, entry: FieldEntry, value: Json | undefined): ControlKind {
  const kind = wanted(facts, entry)
  return kind === 'yaml' || value === undefined || shows[kind](value) ? kind : 'yaml'
}
