import type { Path } from '../../core/text/json.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import type { FileLine, TracedValue, TracedMap } from '../evaluate/traced.ts'
import type { FieldRole, FieldRoleSpec, FieldTable } from './tables/field-table.ts'

// Describes what installs a release, in a form that is the same for Flux, Argo CD, Terraform and Helmfile, so
// that two versions of a repository can be compared.
//
// The "release object", such as a HelmRelease, defines the release. An "owner", such as a Flux Kustomization,
// applies, generates or calls the release object or another owner.
//
// A table gives each field of these objects a role. This file lists the fields whose role calls for a
// comparison:
// - `version`, `policy` and `host`: the field decides the chart version, the handling of removals and syncs,
//   or the host cluster.
// - `origin`: the field points to content that we cannot see, as a repository URL does.
// - `unchecked`: we know nothing about the effect of a change.
//
// The other roles need no comparison:
// - `harmless`: the field cannot affect a running release.
// - `input`: the release's name or values are computed from the field, and are compared instead.
// - `folder-input`: like `input`, but the field refers to other files, which must have been evaluated.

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
  /** The name that the user knows for a file in `content`. */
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

/** A value in an object, with what the object's table says about it. */
interface FieldNode {
  readonly value: TracedValue
  /** A role, a function that chooses the role, or a table for the fields below it. */
  readonly roleSpec: FieldRoleSpec
  readonly path: Path
  readonly pathWithoutIndexes: Path
  readonly isOptionOrFinalizer: boolean
}

function isTable(roleSpec: FieldRoleSpec): roleSpec is FieldTable {
  return typeof roleSpec === 'object'
}

/** Descends as far as the tables go, and yields the fields that are set. */
function* walkLeaves(node: FieldNode): Generator<FieldNode> {
  if (isUnset(node.value)) return
  const children = isTable(node.roleSpec) ? listChildren(node, node.roleSpec) : null
  if (children === null) {
    yield node
    return
  }
  for (const child of children) yield* walkLeaves(child)
}

function isUnset(value: TracedValue): boolean {
  if (value.kind === 'list') return value.items.length === 0
  return value.kind === 'scalar' && (value.value ?? '') === ''
}

/** Returns the role of a field, or null if it needs no comparison. */
function resolveRole(
  { roleSpec, value, pathWithoutIndexes }: FieldNode,
  definition: InstallerDefinition,
): InstallerField['role'] | null {
  // A table expects fields below this value, but the value has none.
  if (isTable(roleSpec)) return 'unchecked'
  const fieldName = pathWithoutIndexes.at(-1) ?? ''
  const role = typeof roleSpec === 'function' ? roleSpec(value, fieldName) : roleSpec
  // If the other files were not evaluated, we cannot see their content.
  if (role === 'folder-input') return definition.isWholeFolderEvaluated ? null : 'origin'
  return role === 'input' || role === 'harmless' ? null : role
}

/**
 * Lists the entries of a map, the items of a list, or the options in a text. Returns null for a text without
 * options.
 */
function listChildren(parent: FieldNode, table: FieldTable): readonly FieldNode[] | null {
  const { value } = parent
  if (value.kind === 'map')
    return [...value.entries].map(([key, child]) => createChild(parent, table, key, child))
  if (value.kind === 'list') return value.items.map((item, index) => createListItem(parent, item, index))

  // A text such as `Prune=false,Replace=true` is treated like the map `{Prune: false, Replace: true}`.
  const children: FieldNode[] = []
  for (const text of String(value.value).split(',')) {
    const option = parseOption(text.trim())
    if (!option) return null
    const child = createChild(parent, table, option.name, { ...value, value: option.setting })
    children.push({ ...child, isOptionOrFinalizer: true })
  }
  return children
}

function createChild(parent: FieldNode, table: FieldTable, key: string, value: TracedValue): FieldNode {
  return {
    value,
    // The entry `*` of a table stands for all keys that the table does not list.
    roleSpec: (Object.hasOwn(table, key) ? table[key] : table['*']) ?? 'unchecked',
    path: [...parent.path, key],
    pathWithoutIndexes: [...parent.pathWithoutIndexes, key],
    isOptionOrFinalizer: false,
  }
}

/** The table of a list applies to each of its items, so an item keeps the `roleSpec` of the list. */
function createListItem(list: FieldNode, item: TracedValue, index: number): FieldNode {
  // A text gets no index, so that `syncOptions: [Replace=true]` ends up with the path `syncOptions.Replace`.
  const path = item.kind === 'scalar' ? list.path : [...list.path, String(index)]
  return { ...list, value: item, path, isOptionOrFinalizer: false }
}

/** Matches a capitalised option, such as `Replace=true`. */
const optionPattern = /^(?<name>[A-Z]\w*)=(?<setting>.*)/

/** Matches a finalizer, such as `resources-finalizer.argocd.argoproj.io/background`. */
const finalizerPattern = /^[\w.-]+\.(?:io|com|sh)(?:\/[\w-]+)?$/

/**
 * Parses an option or a finalizer. Any other text gives null: it may be secret, so it must not become the
 * name of a field.
 */
function parseOption(text: string): { readonly name: string; readonly setting: string } | null {
  const { name, setting = '' } = optionPattern.exec(text)?.groups ?? {}
  if (name !== undefined) return { name, setting }
  return finalizerPattern.test(text) ? { name: text, setting: text } : null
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
