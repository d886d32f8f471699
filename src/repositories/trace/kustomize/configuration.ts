import type { Path } from '../../../core/text/json.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import {
  isTracedTrue,
  getTracedItems,
  getStringOrEmpty,
  getTracedString,
  type TracedValue,
  type TracedList,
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

/**
 * The fields that refer by name to objects of one type. The group, version and kind are those of the named
 * object.
 */
export interface NameReference extends TypePattern {
  readonly fields: readonly FieldSpec[]
}

/** Additional fields that Kustomize changes, from `configurations`. */
export interface TransformerConfiguration {
  readonly nameReferences: readonly NameReference[]
  readonly namePrefixFields: readonly FieldSpec[]
  readonly nameSuffixFields: readonly FieldSpec[]
  readonly namespaceFields: readonly FieldSpec[]
}

export const noConfiguration: TransformerConfiguration = {
  nameReferences: [],
  namePrefixFields: [],
  nameSuffixFields: [],
  namespaceFields: [],
}

/** Reads one of the files under `configurations`. */
export function readConfiguration(document: TracedValue): TransformerConfiguration {
  return {
    nameReferences: getTracedItems(document, ['nameReference']).map(readNameReference),
    namePrefixFields: getTracedItems(document, ['namePrefix']).map(readFieldSpec),
    nameSuffixFields: getTracedItems(document, ['nameSuffix']).map(readFieldSpec),
    namespaceFields: getTracedItems(document, ['namespace']).map(readFieldSpec),
  }
}

function readNameReference(item: TracedValue): NameReference {
  return { ...readTypePattern(item), fields: getTracedItems(item, ['fieldSpecs']).map(readFieldSpec) }
}

/** Reads an item such as `{ kind: HelmRelease, path: spec/valuesFrom/name }`. */
function readFieldSpec(item: TracedValue): FieldSpec {
  const keys = getStringOrEmpty(item, ['path']).split('/')
  return {
    ...readTypePattern(item),
    path: keys.filter((key) => key !== ''),
    createsIfMissing: isTracedTrue(item, ['create']),
  }
}

function readTypePattern(item: TracedValue): TypePattern {
  return {
    group: getTracedString(item, ['group'])?.value ?? null,
    version: getTracedString(item, ['version'])?.value ?? null,
    kind: getTracedString(item, ['kind'])?.value ?? null,
  }
}

export function mergeConfigurations(
  first: TransformerConfiguration,
  second: TransformerConfiguration,
): TransformerConfiguration {
  // Most folders have no configuration, or share that of their base, so there is nothing to copy.
  if (first === noConfiguration || first === second) return second
  if (second === noConfiguration) return first
  return {
    nameReferences: concatUnique(first.nameReferences, second.nameReferences),
    namePrefixFields: concatUnique(first.namePrefixFields, second.namePrefixFields),
    nameSuffixFields: concatUnique(first.nameSuffixFields, second.nameSuffixFields),
    namespaceFields: concatUnique(first.namespaceFields, second.namespaceFields),
  }
}

const serializeOnce = memoizePerObject((item: object) => JSON.stringify(item))

/**
 * Joins two lists without duplicates, because many folders may each have a copy of the same configuration.
 */
function concatUnique<T extends object>(firstList: readonly T[], secondList: readonly T[]): readonly T[] {
  const itemsByJson = new Map<string, T>()
  for (const item of [...firstList, ...secondList]) itemsByJson.set(serializeOnce(item), item)
  return [...itemsByJson.values()]
}

export function matchesGroupVersionKind(pattern: TypePattern, objectType: GroupVersionKind): boolean {
  const matchesPart = (part: keyof GroupVersionKind): boolean =>
    pattern[part] === null || pattern[part] === objectType[part]
  return matchesPart('group') && matchesPart('version') && matchesPart('kind')
}

type ScalarUpdate = (scalar: TracedScalar) => TracedScalar

/**
 * Returns the tree with each scalar at a path updated. Where the path meets a list, it continues in every
 * item, so `volumes/name` and `volumes[]/name` mean the same. If nothing changes, the result is the same
 * object.
 */
export function updateScalarsAtPath(node: TracedValue, path: Path, update: ScalarUpdate): TracedValue {
  if (node.kind === 'list') return updateListItems(node, path, update)
  const [firstSegment, ...remainingPath] = path
  if (firstSegment === undefined) return updateIfScalar(node, update)
  if (node.kind !== 'map') return node

  const key = firstSegment.replace(/\[\]$/, '')
  const oldChild = node.entries.get(key)
  if (!oldChild) return node
  const newChild = updateScalarsAtPath(oldChild, remainingPath, update)
  return newChild === oldChild ? node : { ...node, entries: new Map(node.entries).set(key, newChild) }
}

function updateListItems(list: TracedList, path: Path, update: ScalarUpdate): TracedList {
  const isEndOfPath = path.length === 0
  const items = list.items.map((item) =>
    isEndOfPath ? updateIfScalar(item, update) : updateScalarsAtPath(item, path, update),
  )
  const isUnchanged = items.every((item, index) => item === list.items[index])
  return isUnchanged ? list : { ...list, items }
}

function updateIfScalar(node: TracedValue, update: ScalarUpdate): TracedValue {
  return node.kind === 'scalar' ? update(node) : node
}
