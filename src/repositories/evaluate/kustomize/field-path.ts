import { Regex } from '../../../core/text/go/regex/regex.ts'
import { toYaml } from '../../../core/text/go/to-yaml.ts'
import { parseEmbeddedYaml, parseTracedYaml } from '../read-traced.ts'
import {
  type FileLine,
  getTracedValue,
  getTracedItems,
  type PathWithIndexes,
  toPlainJson,
  setTraced,
  getTracedString,
  type TracedValue,
  listTracedChildren,
  type TracedScalar,
  traceJson,
} from '../traced.ts'
import { BuildError } from './resource.ts'

// Reads and writes the field paths of Kustomize's `replacements`. Values are "traced": the `at` of each is
// its file and line.

/** Splits a field path such as `spec.list.[name=x].value` or `data.[a.b]` into its keys. */
export function splitFieldPath(path: string): readonly string[] {
  // A key is a text in brackets, or runs up to the next dot that no backslash escapes.
  const keys = path.match(/\[[^\]]*\]|(?:\\.|[^.[\\])+/g) ?? []
  return keys.map((key) => {
    const isBracketedName = /^\[[^=]*\]$/.test(key)
    return isBracketedName ? key.slice(1, -1) : key.replaceAll(/\\(.)/g, '$1')
  })
}

/**
 * Parses a key such as `[name=x]`, which selects items of a list. Without a field, the item itself is
 * compared.
 */
function parseFilter(key: string): { readonly field: readonly string[]; readonly value: string } | null {
  const [, field, value = ''] = /^\[([^=]*)=(.*)\]$/.exec(key) ?? []
  if (field === undefined) return null
  return { field: field === '' ? [] : [field], value }
}

export const getField = (root: TracedValue, path: readonly string[]): TracedValue | undefined =>
  path.reduce<TracedValue | undefined>((node, key) => {
    const filter = parseFilter(key)
    return filter
      ? getTracedItems(node, []).find((item) => getTracedString(item, filter.field)?.value === filter.value)
      : getTracedValue(node, [key])
  }, root)

interface FieldChange {
  readonly change: (current: TracedValue | undefined) => TracedValue
  /** The line to give to missing fields that are created on the way. Null if all fields must exist. */
  readonly created: FileLine | null
}

/** Returns the tree with a change applied to every field that a path leads to. */
export function changeField(
  root: TracedValue,
  path: readonly string[],
  { change, created }: FieldChange,
): TracedValue {
  const write = (node: TracedValue | undefined, keys: readonly string[]): TracedValue => {
    const [key, ...rest] = keys
    if (key === undefined) return change(node)
    const embeddedDocument = node?.kind === 'scalar' ? parseEmbeddedDocument(node) : null
    if (embeddedDocument) return serializeDocument(write(embeddedDocument, keys))
    const steps = listMatchingSteps(node, key)
    const filter = parseFilter(key)
    if (node && key === '*' && steps.length === 0) return node
    if (steps.length === 0 && filter && created) {
      // No item matches the filter, so a matching one is appended.
      const item = setTraced(undefined, filter.field, traceJson(filter.value, created))
      return setTraced(node, [getTracedItems(node, []).length], write(item, rest))
    }
    const isOutOfRange = steps.some(
      (step) => typeof step === 'number' && step > getTracedItems(node, []).length,
    )
    const isAbsent = steps.some((step) => !getTracedValue(node, [String(step)]))
    if (steps.length === 0 || isOutOfRange || (isAbsent && !created))
      throw new BuildError(`a replacement finds no field ${path.join('.')}`)
    return steps.reduce<TracedValue>(
      (result, step) => setTraced(result, [step], write(getTracedValue(node, [String(step)]), rest)),
      node ?? traceJson(null, created ?? root.location),
    )
  }
  return write(root, path)
}

/**
 * Lists the children that one key of a path selects. It can be a map key, an index, `*`, or a filter whose
 * value is a regular expression.
 */
function listMatchingSteps(node: TracedValue | undefined, key: string): PathWithIndexes {
  if (node?.kind === 'map') return key === '*' ? [...node.entries.keys()] : [key]
  const items = getTracedItems(node, [])
  if (key === '*') return [...items.keys()]
  const filter = parseFilter(key)
  if (!filter) {
    if (/^\d+$/.test(key)) return [Number(key)]
    return node?.kind === 'list' ? [] : [key]
  }
  const pattern = new Regex(filter.value)
  return items.flatMap((item, index) => {
    const text = getTracedString(item, filter.field)
    return text && pattern.matches(text.value) ? [index] : []
  })
}

/** Since Kustomize 5.8, a path continues in a string with YAML, such as the values in a ConfigMap. */
function parseEmbeddedDocument(scalar: TracedScalar): TracedValue | null {
  const result = parseEmbeddedYaml(scalar)
  const [document] = result.ok ? result.documents : []
  return document && document.kind !== 'scalar' ? document : null
}

/** Converts a document back to a YAML string whose lines still point to the user's files. */
function serializeDocument(document: TracedValue): TracedScalar {
  const value = toYaml(toPlainJson(document))
  const sourceByLine = new Map<number, FileLine>()
  const visit = (printedNode: TracedValue, originalNode: TracedValue | undefined): void => {
    if (originalNode) sourceByLine.set(printedNode.location.line, originalNode.location)
    for (const [key, child] of listTracedChildren(printedNode))
      visit(child, getTracedValue(originalNode, [key]))
  }
  const result = parseTracedYaml(value, (line) => ({ file: '', line }))
  for (const printedNode of result.ok ? result.documents : []) visit(printedNode, document)
  return {
    kind: 'scalar',
    value,
    location: document.location,
    locateLine: (line) => sourceByLine.get(line) ?? document.location,
  }
}
