import type { Path } from '../../core/text/json.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import type { FileLine, TracedValue, TracedMap } from '../trace/traced.ts'
import type { FieldRole, FieldTable } from './tables/field-table.ts'
import { type FieldNode, type LeafField, walkLeaves } from './walk-fields.ts'

// Describes what installs a release, in a form that is the same for Flux, Argo CD, Terraform and Helmfile, so
// that two versions of a repository can be compared.
//
// The "release object", such as a HelmRelease, defines the release. An "owner", such as a Flux Kustomization,
// applies, generates or calls the release object or another owner.
//
// Each field of these objects has a role, which says what a change of the field means. For example, the role
// `version` means that the field decides the chart version. This file lists the fields that must be compared.

/** An object, block or section that takes part in installing a release. */
export interface InstallerObject {
  readonly kind: string
  readonly name: string
  /**
   * Pairs the object with its counterpart in the other version of the repository. The fields of objects with
   * the same key are compared together.
   */
  readonly pairingKey: string
  /** The role of each field, in a table that is nested like `content`. */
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
   * Where another object refers to this one. For a HelmRepository, that is the `sourceRef` of the
   * HelmRelease.
   */
  readonly referencedBy?: IncomingReference
}

/** The place in which a reference to an object is written. */
interface IncomingReference {
  /** The pairing key of the object that contains the reference, such as the HelmRelease. */
  readonly key: string
  /** The dotted path of the reference in that object, such as `spec.chart.spec.sourceRef`. */
  readonly field: string
}

/** Everything that decides how one release is installed. */
export interface InstallerWithObjects {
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
 * The role of a field that is compared. Three roles need no comparison of the field itself:
 * - `harmless`: the field cannot affect a running release.
 * - `input`: the release's name or values are computed from the field. We compare those results instead.
 * - `folder-input`: the field refers to other files. We compare the results of those files instead.
 */
type ComparedRole = Exclude<FieldRole, 'harmless' | 'input' | 'folder-input'>

/** Returns the role with which a field is compared, or null if the field needs no comparison. */
function toComparedRole(role: FieldRole, definition: InstallerWithObjects): ComparedRole | null {
  if (role === 'harmless' || role === 'input') return null
  if (role !== 'folder-input') return role
  // If we have not evaluated the other files, we have to compare the field itself. It then gets the role
  // `origin`, which is for fields that point to content that we cannot see, such as a repository URL.
  return definition.isWholeFolderEvaluated ? null : 'origin'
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
  readonly role: ComparedRole
  readonly value: TracedValue
  readonly location: FileLine
}

/** Lists the fields of all objects that must be compared. */
export function listInstallerFields(definition: InstallerWithObjects): readonly InstallerField[] {
  const fields: InstallerField[] = []
  for (const object of definition.objects) {
    // `walkLeaves` descends through the content and the table of roles together. It yields each field that is
    // set, with the `roleSpec` that the table has for the field.
    const root: FieldNode = {
      value: object.content,
      roleSpec: object.fieldRoles,
      pathWithoutIndexes: [],
      path: object.contentPath ?? [],
      isOptionOrFinalizer: false,
    }
    for (const leaf of walkLeaves(root)) {
      const role = toComparedRole(resolveRole(leaf), definition)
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

/** Returns the role of a field. The table has either the role itself, or a function that chooses the role. */
function resolveRole({ roleSpec, value, pathWithoutIndexes }: LeafField): FieldRole {
  const fieldName = pathWithoutIndexes.at(-1) ?? ''
  return typeof roleSpec === 'function' ? roleSpec(value, fieldName) : roleSpec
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
