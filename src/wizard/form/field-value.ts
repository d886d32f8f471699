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
  const { lens, listMirroredPaths } = field
  const paths = [setting.path, ...resolveMirrorPaths(field, state)]
  if (!lens) return paths.map((path) => buildEdit(path, value))
  const hasMirrors = listMirroredPaths !== undefined
  if (hasMirrors) {
    // For example, one flag goes into the argument lists of several components. The lists can have different
    // other flags, so each list is edited on its own.
    return paths.map((path) => buildOverridePartEdit(path, lens, state, value))
  }
  const newWholeSetting = lens.write(readWholeSetting(setting, state), value)
  return [buildEdit(setting.path, newWholeSetting)]
}

/**
 * Returns the edits that write the part of a lens into the overrides of a setting and its mirrors. It never
 * copies default items of a list into the overrides. The summary uses it to repeat a value that it has read
 * from the user's overrides.
 *
 * It is meant for fields with a lens. For any other field, the edits reset the settings.
 */
export function buildLensOverrideEdits(
  field: FieldBinding & Pick<FieldEntry, 'path'>,
  state: FormState,
  value: Json | undefined,
): readonly Edit[] {
  const { lens } = field
  const paths = [field.path.split('.'), ...resolveMirrorPaths(field, state)]
  return paths.map((path) =>
    lens ? buildOverridePartEdit(path, lens, state, value) : buildEdit(path, undefined),
  )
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
