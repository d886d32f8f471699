import type { Path } from '../../../core/text/json.ts'
import { memoizePerObject } from '../../../core/text/once-for.ts'
import {
  isTracedTrue,
  getTracedItems,
  getStringOrEmpty,
  getTracedString,
  type TracedValue,
  type TracedScalar,
} from '../traced.ts'

// Reads the files that a kustomization lists under `configurations`. They name the fields of custom resources
// that Kustomize must also change when it sets a namespace or renames an object.

export type GroupVersionKind = Readonly<Record<'group' | 'version' | 'kind', string>>

/** Selects objects by group, version and kind. A part that is null matches every object. */
type TypePattern = Readonly<Record<keyof GroupVersionKind, string | null>>

/** A field of some kinds of objects. */
export interface FieldSpec extends TypePattern {
  readonly path: Path
  readonly createsIfMissing: boolean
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
    references: concatUnique(a.references, b.references),
    prefixes: concatUnique(a.prefixes, b.prefixes),
    suffixes: concatUnique(a.suffixes, b.suffixes),
    namespaces: concatUnique(a.namespaces, b.namespaces),
  }
}

const serialize = memoizePerObject((item: object) => JSON.stringify(item))

/**
 * Joins two lists without duplicates, because each tenant may bring its own copy of the same configuration.
 */
const concatUnique = <T extends object>(firstList: readonly T[], secondList: readonly T[]): readonly T[] => [
  ...new Map([...firstList, ...secondList].map((item) => [serialize(item), item])).values(),
]

/** Reads a file of `configurations`. */
export const readConfiguration = (file: TracedValue): Configuration => ({
  references: getTracedItems(file, ['nameReference']).map((item) => ({
    ...readTypePattern(item),
    fields: getTracedItems(item, ['fieldSpecs']).map(readFieldSpec),
  })),
  prefixes: getTracedItems(file, ['namePrefix']).map(readFieldSpec),
  suffixes: getTracedItems(file, ['nameSuffix']).map(readFieldSpec),
  namespaces: getTracedItems(file, ['namespace']).map(readFieldSpec),
})

const readTypePattern = (item: TracedValue): TypePattern => ({
  group: getTracedString(item, ['group'])?.value ?? null,
  version: getTracedString(item, ['version'])?.value ?? null,
  kind: getTracedString(item, ['kind'])?.value ?? null,
})

const readFieldSpec = (item: TracedValue): FieldSpec => ({
  ...readTypePattern(item),
  path: getStringOrEmpty(item, ['path'])
    .split('/')
    .filter((key) => key !== ''),
  createsIfMissing: isTracedTrue(item, ['create']),
})

/** Checks whether an object has the type of a field or reference. */
export const fitsType = ({ group, version, kind }: TypePattern, type: GroupVersionKind): boolean =>
  (group ?? type.group) === type.group &&
  (version ?? type.version) === type.version &&
  (kind ?? type.kind) === type.kind

/**
 * Returns the tree with each scalar at a path changed. A path leads through all items of a list. `[]` at the
 * end of a key marks a list.
 */
export function mapField(
  node: TracedValue,
  [key, ...rest]: Path,
  change: (scalar: TracedScalar) => TracedScalar,
): TracedValue {
  if (node.kind === 'list') {
    const items = node.items.map((item) => {
      if (key !== undefined) return mapField(item, [key, ...rest], change)
      return item.kind === 'scalar' ? change(item) : item
    })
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
