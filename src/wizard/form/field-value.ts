import {
  type ChartSetting,
  getAtPath,
  type Json,
  type Path,
  toSetOrUnsetEdit,
  type Edit,
} from '../../core/index.ts'
import type { FormState, FieldEntry, Lens } from './step.ts'

// Reads the value of a form field, and turns a new value into edits. Most fields edit a whole setting. A
// field with a lens edits one part of a map or list, such as one flag. A field may also have mirrors, which
// are further settings that get the same value.

/** How a field is connected to the values, apart from its own path. */
type FieldBinding = Pick<FieldEntry, 'lens' | 'listMirroredPaths'>

/** Returns the value of a field, or undefined if it is not set. */
export function readField({ lens }: FieldBinding, setting: ChartSetting, state: FormState): Json | undefined {
  if (lens) return lens.read(readWholeSetting(setting, state))
  // The minimal overrides leave out values that equal the chart default, so such a value counts as not set.
  return getAtPath(state.view.minimalOverrides, setting.path)
}

/**
 * Returns the whole map or list that a lens works on. Helm merges a map with its default, so the user's
 * override is enough for a map. Helm replaces a list, so a list is read from the effective values, and an
 * edit keeps its default items.
 */
function readWholeSetting({ path, type }: ChartSetting, { config, view }: FormState): Json | undefined {
  return getAtPath(type === 'object' ? config.overrides : view.effectiveValues, path)
}

/** Returns the edits that give a field and its mirrors a new value. The value undefined resets them. */
export function buildFieldEdits(
  field: FieldBinding,
  setting: ChartSetting,
  state: FormState,
  value: Json | undefined,
): readonly Edit[] {
  const { lens } = field
  const paths = [setting.path, ...resolveMirrorPaths(field, state)]
  if (!lens) return paths.map((path) => buildEdit(path, value))

  // `readWholeSetting` needs the type of a setting, but we know only the paths of the mirrors. So a field
  // with mirrors edits each override as it is, without default items.
  const hasMirrors = field.listMirroredPaths !== undefined
  if (hasMirrors) return paths.map((path) => buildOverridePartEdit(path, lens, state, value))

  const newWholeSetting = lens.write(readWholeSetting(setting, state), value)
  return [buildEdit(setting.path, newWholeSetting)]
}

/**
 * Returns the edits that give a field with a lens a new value, but never copy the default items of a list.
 *
 * The summary needs this to reproduce the user's overrides exactly. For example, if the user's list has only
 * one flag, the reproduced list must not gain the default flags.
 */
export function buildLensOverrideEdits(
  field: FieldBinding & Pick<FieldEntry, 'path'>,
  state: FormState,
  value: Json | undefined,
): readonly Edit[] {
  const { lens } = field
  const paths = [field.path.split('.'), ...resolveMirrorPaths(field, state)]
  // No caller passes a field without a lens, but the type allows it.
  if (!lens) return paths.map((path) => buildEdit(path, undefined))
  return paths.map((path) => buildOverridePartEdit(path, lens, state, value))
}

function resolveMirrorPaths(
  { listMirroredPaths }: FieldBinding,
  { config, view }: FormState,
): readonly Path[] {
  const dottedPaths = listMirroredPaths?.(config, view) ?? []
  return dottedPaths.map((dottedPath) => dottedPath.split('.'))
}

/**
 * Builds the edit that changes one part of the user's override at `path`, and keeps the rest of that
 * override.
 */
function buildOverridePartEdit(path: Path, lens: Lens, { config }: FormState, value: Json | undefined): Edit {
  const oldOverride = getAtPath(config.overrides, path)
  return buildEdit(path, lens.write(oldOverride, value))
}

function buildEdit(path: Path, newValue: Json | undefined): Edit {
  return toSetOrUnsetEdit({ path, after: newValue })
}
