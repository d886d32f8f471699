import { type Field, get, type Json, toEdit } from '../../core/index.ts'
import type { QuestionInput, FieldEntry } from './step.ts'
import type { Edit } from '../../core/config.ts'

// Reads and writes the value of a form field. Most fields edit a whole setting. A field with a `lens` edits
// one part of a map or list, and a field with `mirrors` writes its value to further settings too.

type FieldBinding = Pick<FieldEntry, 'lens' | 'mirrors'>

/**
 * Returns the setting that a lens works on. Helm merges a map with its default but replaces a list, so a map
 * is read from the user's overrides, and a list from the effective values.
 */
const readWholeSetting = ({ path, type }: Field, { config, view }: QuestionInput): Json | undefined =>
  get(type === 'object' ? config.overrides : view.effective, path)

/**
 * Returns the value of a field, or undefined if it is not set. `view.minimal` holds the values that differ
 * from the chart defaults.
 */
export const readField = ({ lens }: FieldBinding, setting: Field, input: QuestionInput): Json | undefined =>
  lens ? lens.read(readWholeSetting(setting, input)) : get(input.view.minimal, setting.path)

/** Returns the edits that give a field and its mirrors a new value. The value undefined resets them. */
export function writeField(
  { lens, mirrors }: FieldBinding,
  setting: Field,
  input: QuestionInput,
  value: Json | undefined,
): readonly Edit[] {
  if (lens && mirrors) return writeLensValue({ path: setting.path.join('.'), lens, mirrors }, input, value)
  const newValue = lens ? lens.write(readWholeSetting(setting, input), value) : value
  const mirrorPaths = (mirrors?.(input.config, input.view) ?? []).map((path) => path.split('.'))
  return [setting.path, ...mirrorPaths].map((path) => toEdit({ path, after: newValue }))
}

/**
 * Returns the edits that write a value through a lens into a setting and its mirrors. Each of them keeps the
 * rest of its own value.
 */
export const writeLensValue = (
  { path, lens, mirrors }: FieldBinding & Pick<FieldEntry, 'path'>,
  { config, view }: QuestionInput,
  value: Json | undefined,
): readonly Edit[] =>
  [path, ...(mirrors?.(config, view) ?? [])]
    .map((dottedPath) => dottedPath.split('.'))
    .map((keys) => toEdit({ path: keys, after: lens?.write(get(config.overrides, keys), value) }))
