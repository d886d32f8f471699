import type { Path } from '../../../core/text/json.ts'
import { onceFor } from '../../../core/text/once-for.ts'
import { flagIn, itemsIn, stringIn, textIn, type Traced, type TracedScalar } from '../traced.ts'

export type GroupVersionKind = Readonly<Record<'group' | 'version' | 'kind', string>>

/** A part that is null fits every object. */
type TypePattern = Readonly<Record<keyof GroupVersionKind, string | null>>

/** A field of some kinds of objects. */
export interface FieldSpec extends TypePattern {
  readonly path: Path
  readonly isCreated: boolean
}

/** Fields that contain the name of another object. */
export interface NameReference extends TypePattern {
  readonly fields: readonly FieldSpec[]
}

/** Additional fields that Kustomize changes, from `configurations`. */
export interface Configuration {
  readonly references: readonly NameReference[]
  readonly prefixes: readonly FieldSpec[]
  readonly suffixes: readonly FieldSpec[]
  readonly namespaces: readonly FieldSpec[]
}

export const noConfiguration: Configuration = { references: [], prefixes: [], suffixes: [], namespaces: [] }

export function mergeConfigurations(a: Configuration, b: Configuration): Configuration {
  if (a === noConfiguration || a === b) return b
  if (b === noConfiguration) return a
  return {
    references: both(a.references, b.references),
    prefixes: both(a.prefixes, b.prefixes),
    suffixes: both(a.suffixes, b.suffixes),
    namespaces: both(a.namespaces, b.namespaces),
  }
}

const textOf = onceFor((item: object) => JSON.stringify(item))

/** Each tenant may bring its own copy of the same configuration. */
const both = <T extends object>(one: readonly T[], other: readonly T[]): readonly T[] => [
  ...new Map([...one, ...other].map((item) => [textOf(item), item])).values(),
]

/** Reads a file of `configurations`. */
export const readConfiguration = (file: Traced): Configuration => ({
  references: itemsIn(file, ['nameReference']).map((item) => ({
    ...typeIn(item),
    fields: itemsIn(item, ['fieldSpecs']).map(fieldSpec),
  })),
  prefixes: itemsIn(file, ['namePrefix']).map(fieldSpec),
  suffixes: itemsIn(file, ['nameSuffix']).map(fieldSpec),
  namespaces: itemsIn(file, ['namespace']).map(fieldSpec),
})

const typeIn = (item: Traced): TypePattern => ({
  group: textIn(item, ['group'])?.value ?? null,
  version: textIn(item, ['version'])?.value ?? null,
  kind: textIn(item, ['kind'])?.value ?? null,
})

const fieldSpec = (item: Traced): FieldSpec => ({
  ...typeIn(item),
  path: stringIn(item, ['path'])
    .split('/')
    .filter((key) => key !== ''),
  isCreated: flagIn(item, ['create']),
})

/** Whether an object has the type of a field or reference. */
export const fitsType = ({ group, version, kind }: TypePattern, type: GroupVersionKind): boolean =>
  (group ?? type.group) === type.group &&
  (version ?? type.version) === type.version &&
  (kind ?? type.kind) === type.kind

/** The tree with each scalar at a path changed. A path leads through all items of a list. `[]` at the end of a key marks a list. */
export function mapField(
  node: Traced,
  [key, ...rest]: Path,
  change: (scalar: TracedScalar) => TracedScalar,
): Traced {
  if (node.kind === 'list') {
    const items = node.items.map((item) =>
      key === undefined && item.kind !== 'scalar'
        ? item
        : mapField(item, key === undefined ? [] : [key, ...rest], change),
    )
    return items.every((item, index) => item === node.items[index]) ? node : { ...node, items }
  }
  if (key === undefined) return node.kind === 'scalar' ? change(node) : node
  if (node.kind !== 'map') return node
  const name = key.replace(/\[\]$/, '')
  const before = node.entries.get(name)
  const after = before && mapField(before, rest, change)
  return after === undefined || after === before
    ? node
    : { ...node, entries: new Map(node.entries).set(name, after) }
}
