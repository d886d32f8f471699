import type { Path } from '../../core/text/json.ts'
import type { TracedValue } from '../trace/traced.ts'
import type { FieldRoleSpec, FieldTable } from './tables/field-table.ts'

// Walks an installer's object, such as a HelmRelease, together with the table that gives each field a role.
// The table is nested like the object. For example, `{ spec: { interval: 'harmless' } }` gives the field
// `spec.interval` the role `harmless`.
//
// Argo CD writes its sync options as texts such as `Replace=true`. Such an option counts as a field `Replace`
// with the value `true`. A finalizer counts as a field, too.

/** A value in an object, with what the object's table says about it. */
export interface FieldNode {
  readonly value: TracedValue
  /** A role, a function that chooses the role, or a table for the fields below the value. */
  readonly roleSpec: FieldRoleSpec
  readonly path: Path
  readonly pathWithoutIndexes: Path
  readonly isOptionOrFinalizer: boolean
}

/** A field with a role, or with a function that chooses its role. */
export interface LeafField extends FieldNode {
  readonly roleSpec: Exclude<FieldRoleSpec, FieldTable>
}

/** Descends as far as the table goes, and yields the fields that are set. */
export function* walkLeaves(node: FieldNode): Generator<LeafField> {
  const { value, roleSpec } = node
  if (isUnset(value)) return
  if (!isTable(roleSpec)) {
    yield { ...node, roleSpec }
    return
  }
  const children = listChildren(node, roleSpec)
  if (children === null) {
    // The table expects fields below this value, but the value is a plain text. So no role applies to it.
    yield { ...node, roleSpec: 'unchecked' }
    return
  }
  for (const child of children) yield* walkLeaves(child)
}

function isTable(roleSpec: FieldRoleSpec): roleSpec is FieldTable {
  return typeof roleSpec === 'object'
}

function isUnset(value: TracedValue): boolean {
  if (value.kind === 'list') return value.items.length === 0
  return value.kind === 'scalar' && (value.value ?? '') === ''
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
