import type { Path } from '../../core/text/json.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import type { FileLine, TracedValue, TracedMap } from '../evaluate/traced.ts'
import type { FieldRole, FieldTable } from './tables/field-table.ts'
import { type FieldNode, type LeafField, walkLeaves } from './walk-fields.ts'

// Describes what installs a release, in a form that is the same for Flux, Argo CD, Terraform and Helmfile, so
// that two versions of a repository can be compared.
//
// The "release object", such as a HelmRelease, defines the release. An "owner", such as a Flux Kustomization,
// applies, generates or calls the release object or another owner.
//
// A table gives each field of these objects a role, such as `version` for the field that decides the chart
// version. This file lists the fields whose role calls for a comparison.

/** An object, block or section that takes part in installing a release. */
export interface InstallerObject {
  readonly kind: string
  readonly name: string
  /**
   * Pairs the object with its counterpart in the other version of the repository. The fields of objects with
   * the same key are compared together.
   */
  readonly pairingKey: string
  /** The table with the role of each field. */
  readonly fieldRoles: FieldTable
  readonly content: TracedMap
  /** The path of `content`, if it is only a part of the object. */
  readonly contentPath?: Path
  /** Whether this object is an owner. */
  readonly isOwner?: boolean
  /**
   * The pairing keys of all owners that apply this object directly. There can be several, as when two
   * Kustomizations include the same folder.
   */
  readonly directOwnerKeys?: readonly string[] | undefined
  /**
   * The field of another object that refers to this one. For a HelmRepository, that is the `sourceRef` of the
   * HelmRelease.
   */
  readonly referringField?: {
    /** The pairing key of the referring object. */
    readonly key: string
    /** The dotted path of the reference in the referring object. */
    readonly field: string
  }
}

/** Everything that decides how one release is installed. */
export interface InstallerDefinition {
  readonly tool: 'Flux' | 'Argo CD' | 'Terraform' | 'Helmfile'
  /** The release object comes first. One chain of its owners follows, the nearest owner first. */
  readonly objects: readonly [InstallerObject, ...InstallerObject[]]
  /** Whether the whole folder was evaluated, and not only one file. */
  readonly isWholeFolderEvaluated: boolean
  /** The addresses that Terraform's `moved` blocks rename. */
  readonly movedAddresses?: readonly string[]
  /** Turns the file path in the location of a field into the file name that the user knows. */
  readonly getFileName: (path: string) => string
}

/**
 * A field that must be compared. Argo CD writes its sync options as texts such as `Replace=true`. Such an
 * option counts as a field `Replace` with the value `true`. A finalizer counts as a field, too.
 */
export interface InstallerField {
  readonly object: InstallerObject
  /**
   * The path without list indexes, such as `spec.sources.repoURL` or `spec.syncPolicy.syncOptions.Replace`.
   */
  readonly dottedPath: string
  /** The path with list indexes. An option or a finalizer has its name in place of an index. */
  readonly path: Path
  /** Whether the field is an option or a finalizer, and not a key with a value. */
  readonly isOptionOrFinalizer: boolean
  readonly role: Exclude<FieldRole, 'input' | 'folder-input' | 'harmless'>
  readonly value: TracedValue
  readonly location: FileLine
}

/** Lists the fields of all objects that must be compared. */
export function listInstallerFields(definition: InstallerDefinition): readonly InstallerField[] {
  const fields: InstallerField[] = []
  for (const object of definition.objects) {
    const root: FieldNode = {
      value: object.content,
      roleSpec: object.fieldRoles,
      pathWithoutIndexes: [],
      path: object.contentPath ?? [],
      isOptionOrFinalizer: false,
    }
    for (const leaf of walkLeaves(root)) {
      const role = resolveRole(leaf, definition)
      if (role === null) continue
      const { value, path, pathWithoutIndexes, isOptionOrFinalizer } = leaf
      fields.push({
        object,
        dottedPath: formatPath(pathWithoutIndexes),
        path,
        isOptionOrFinalizer,
        role,
        value,
        location: value.location,
      })
    }
  }
  return fields
}

/** Returns the role of a field, or null if the field needs no comparison. */
function resolveRole(
  { roleSpec, value, pathWithoutIndexes }: LeafField,
  definition: InstallerDefinition,
): InstallerField['role'] | null {
  const fieldName = pathWithoutIndexes.at(-1) ?? ''
  const role = typeof roleSpec === 'function' ? roleSpec(value, fieldName) : roleSpec
  // The field cannot affect a running release.
  if (role === 'harmless') return null
  // The release's name or values are computed from the field, and those results are compared instead.
  if (role === 'input') return null
  // The field refers to other files. If we have evaluated them, their results are compared instead. Otherwise
  // the field points to content that we cannot see, as a repository URL does. The role for that is `origin`.
  if (role === 'folder-input') return definition.isWholeFolderEvaluated ? null : 'origin'
  return role
}

/**
 * Converts a value to a text that does not depend on the order of keys, or on quotes around a number or a
 * boolean.
 */
export function serialiseValue(value: TracedValue): string {
  if (value.kind === 'scalar') return JSON.stringify(String(value.value))
  if (value.kind === 'list') return `[${value.items.map(serialiseValue).join()}]`
  const entries = [...value.entries].map(([key, child]) => `${JSON.stringify(key)}:${serialiseValue(child)}`)
  return `{${entries.toSorted().join()}}`
}
