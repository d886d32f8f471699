import { hasExternalPlaceholder } from '../../../core/text/values/placeholders.ts'
import { getStringOrEmpty, type TracedValue } from '../../trace/traced.ts'

// Types and helpers for the tables that classify the fields of an installer's object, such as a Flux
// HelmRelease. When such an object changes, the role of each changed field decides what the upgrade plan
// tells the user.

/** How the upgrade plan treats a field. A field that its table does not list is `unchecked`. */
export type FieldRole =
  // We compute the release's name or values from the field, and compare those instead of the field.
  | 'input'
  // The field refers to other files. It counts as `input` if we have the whole folder, or else as `origin`.
  | 'folder-input'
  // We compute the chart version from the field. If the field is removed, the effect is unknown.
  | 'version'
  // The field decides about removals, rollbacks or automatic syncs. The plan mentions a change.
  | 'policy'
  // The field selects the host cluster. After a change, the release is installed again.
  | 'host'
  // The field says where the chart or the files come from, such as a repository URL. We assume that it points
  // to the vCluster chart and the opened files, so the effect of a change is unknown.
  | 'origin'
  // The field cannot affect a running release, so it is ignored.
  | 'harmless'
  // The plan lists the field under "Not checked". The effect of a change is unknown.
  | 'unchecked'

/**
 * A role for the field and everything below it, a function that chooses the role, or a table of its own
 * fields.
 */
export type FieldRoleSpec = FieldRole | ((value: TracedValue, key: string) => FieldRole) | FieldTable

/**
 * The roles of the fields of a map, or of each item of a list. `*` stands for all other keys.
 *
 * Argo CD writes its sync options as a list of texts. The text `Replace=true` counts as a field `Replace`
 * with the value `true`.
 */
export interface FieldTable {
  readonly [key: string]: FieldRoleSpec
}

/** Builds a table in which all of the given fields have the same role. */
export const assignRoleToFields = (roleSpec: FieldRoleSpec, fieldNames: readonly string[]): FieldTable =>
  Object.fromEntries(fieldNames.map((fieldName) => [fieldName, roleSpec]))

/**
 * Makes a field `harmless` while it has one of `harmlessValues`, usually its default. With any other value,
 * it has `roleOtherwise`. Values are compared as text, so the boolean false is `'false'`.
 */
export const harmlessOnlyFor =
  (harmlessValues: readonly string[], roleOtherwise: FieldRole = 'unchecked'): FieldRoleSpec =>
  (value) =>
    harmlessValues.includes(readFieldText(value)) ? 'harmless' : roleOtherwise

/** Makes a boolean field `harmless` while it is false, and `unchecked` otherwise. */
export const harmlessIfFalse = harmlessOnlyFor(['false'])

/**
 * Gives `role` to a field with a name or version, unless its value is a placeholder that another tool fills
 * in. We cannot compute anything from a placeholder, so the field is then `origin`: a change has an unknown
 * effect.
 */
export const roleUnlessPlaceholder =
  (role: 'input' | 'version'): FieldRoleSpec =>
  (value) =>
    hasExternalPlaceholder(readFieldText(value)) ? 'origin' : role

function readFieldText(value: TracedValue): string {
  const rootPath = [] as const
  return getStringOrEmpty(value, rootPath)
}
