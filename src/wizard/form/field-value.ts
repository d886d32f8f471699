import { type ChartSetting, getAtPath, type Json, toSetOrUnsetEdit } from '../../core/index.ts'
import type { FormState, FieldEntry } from './step.ts'
import type { Edit } from '../../core/config.ts'

// Reads and writes the value of a form field. Most fields edit a whole setting. A field with a `lens` edits
// one part of a map or list, and a field with `mirrors` writes its value to further settings too.

type FieldBinding = Pick<FieldEntry, 'lens' | 'listMirroredPaths'>

/**
 * Returns the setting that a lens works on. Helm merges a map with its default but replaces a list, so a map
 * is read from the user's overrides, and a list from the effective values.
 */
const readWholeSetting = ({ path, type }: ChartSetting, { config, view }: FormState): Json | undefined =>
  getAtPath(type === 'object' ? config.overrides : view.effective, path)

/**
 * Returns the value of a field, or undefined if it is not set. `view.minimal` holds the values that differ
 * from the chart defaults.
 */
export const readField = (
  { lens }: FieldBinding,
  setting: ChartSetting,
  input: FormState,
): Json | undefined =>
  lens ? lens.read(readWholeSetting(setting, input)) : getAtPath(input.view.minimalOverrides, setting.path)

/** Returns the edits that give a field and its mirrors a new value. The value undefined resets them. */
export function writeField(
  { lens, listMirroredPaths }: FieldBinding,
  setting: ChartSetting,
  input: FormState,
  value: Json | undefined,
): readonly Edit[] {
  if (lens && listMirroredPaths)
    return writeLensValue({ path: setting.path.join('.'), lens, listMirroredPaths }, input, value)
  const newValue = lens ? lens.write(readWholeSetting(setting, input), value) : value
  const mirrorPaths = (listMirroredPaths?.(input.config, input.view) ?? []).map((path) => path.split('.'))
  return [setting.path, ...mirrorPaths].map((path) => toSetOrUnsetEdit({ path, after: newValue }))
}

/**
 * Returns the edits that write a value through a lens into a setting and its mirrors. Each of them keeps the
 * rest of its own value.
 */
export const writeLensValue = (
  { path, lens, listMirroredPaths }: FieldBinding & Pick<FieldEntry, 'path'>,
  { config, view }: FormState,
  value: Json | undefined,
): readonly Edit[] =>
  [path, ...(listMirroredPaths?.(config, view) ?? [])]
    .map((dottedPath) => dottedPath.split('.'))
    .map((keys) =>
      toSetOrUnsetEdit({ path: keys, after: lens?.write(getAtPath(config.overrides, keys), value) }),
    )
