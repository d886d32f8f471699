import type { Path } from '../../core/text/json.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import type { FileLine, TracedValue, TracedMap } from '../evaluate/traced.ts'
import type { FieldRole, FieldRoleSpec, FieldTable } from './tables/field-table.ts'

// Describes what installs a release, in a form that is the same for Flux, Argo CD, Terraform and Helmfile, so
// that two versions of a repository can be compared. It also lists the fields of that description that need
// their own comparison.

/** An object, block or section that takes part in installing a release. */
export interface InstallerObject {
  readonly kind: string
  readonly name: string
  /**
   * Pairs the object with its counterpart in the other version of the repository. The fields of objects with
   * the same key are compared together.
   */
  readonly pairingKey: string
  /** Says how a change of each field is treated. */
  readonly fieldRoles: FieldTable
  readonly content: TracedMap
  /** The path of `content`, if it is only a part of the object. */
  readonly contentPath?: Path
  /**
   * Whether this object applies, generates or calls the release's own object, directly or through other
   * owners.
   */
  readonly isOwner?: boolean
  /**
   * Several owners may apply this object, as when two Kustomizations include its folder.
   * `InstallerDefinition.objects` follows only one of them, but this list has the pairing keys of all.
   */
  readonly directOwnerKeys?: readonly string[] | undefined
  /**
   * Set if another object refers to this one, as a HelmRelease refers to its HelmRepository. If both versions
   * of the repository have this object, only its content matters, and not its name.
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
  /** The release's own object comes first, and its owners follow in order, the nearest first. */
  readonly objects: readonly [InstallerObject, ...InstallerObject[]]
  /** Whether the whole folder was evaluated, and not only one file. */
  readonly isWholeFolderEvaluated: boolean
  /** The addresses that Terraform's `moved` blocks rename. */
  readonly movedAddresses?: readonly string[]
  /** The name that the user knows for a file in `content`. */
  readonly getFileName: (path: string) => string
}

/**
 * A field whose change does not already show in the release's name, version or values, so it needs its own
 * comparison.
 */
export interface InstallerField {
  readonly object: InstallerObject
  /** The path without list indexes, such as `spec.syncPolicy.syncOptions.Replace`. */
  readonly dottedPath: string
  /** The path as it is written, with the key of an item such as `Replace=true` as its last part. */
  readonly path: Path
  /** Whether the field is written as a text such as `Replace=true`, and not as a key with a value. */
  readonly isOptionOrFinalizer: boolean
  readonly role: Exclude<FieldRole, 'input' | 'folder-input' | 'harmless'>
  readonly value: TracedValue
  readonly location: FileLine
}

/**
 * Lists the fields that need their own comparison: those that are not harmless, and whose effect does not
 * already show in the release's name, version or values.
 */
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

/** Descends as far as the tables go, and yields the fields that are set. */
function* walkLeaves(node: FieldNode): Generator<FieldNode> {
  if (isUnset(node.value)) return
  const children = typeof node.roleSpec === 'object' ? listChildren(node, node.roleSpec) : null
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
  // The table expects fields below this value, but the value has none, so we know nothing about its effect.
  if (typeof roleSpec === 'object') return 'unchecked'
  const fieldName = pathWithoutIndexes.at(-1) ?? ''
  const role = typeof roleSpec === 'function' ? roleSpec(value, fieldName) : roleSpec
  // A `folder-input` refers to other files. If those files were not evaluated, a change has an unknown
  // effect, like that of a repository URL, whose role is `origin`.
  if (role === 'folder-input') return definition.isWholeFolderEvaluated ? null : 'origin'
  // The effect of an input already shows in the release's name, version or values.
  return role === 'input' || role === 'harmless' ? null : role
}

/**
 * Lists the entries of a map, the items of a list, or the options in a text such as
 * `Prune=false,Replace=true`. Returns null for other texts.
 */
function listChildren(parent: FieldNode, table: FieldTable): readonly FieldNode[] | null {
  const { value, path, pathWithoutIndexes } = parent
  const createChild = (key: string, childValue: TracedValue): FieldNode => ({
    value: childValue,
    roleSpec: (Object.hasOwn(table, key) ? table[key] : table['*']) ?? 'unchecked',
    path: [...path, key],
    pathWithoutIndexes: [...pathWithoutIndexes, key],
    isOptionOrFinalizer: false,
  })
  if (value.kind === 'map') return [...value.entries].map(([key, child]) => createChild(key, child))
  if (value.kind === 'list') {
    // The table of a list applies to each of its items. An item such as `Replace=true` gets no index, because
    // its name, `Replace`, is added to the path later.
    return value.items.map((item, index) => ({
      ...parent,
      value: item,
      path: item.kind === 'scalar' ? path : [...path, String(index)],
      isOptionOrFinalizer: false,
    }))
  }

  const children: FieldNode[] = []
  for (const text of String(value.value).split(',')) {
    const option = parseOption(text.trim())
    if (!option) return null
    children.push({
      ...createChild(option.name, { ...value, value: option.setting }),
      isOptionOrFinalizer: true,
    })
  }
  return children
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
