import { Regex } from '../../../core/text/go/regex/regex.ts'
import { toYaml } from '../../../core/text/go/to-yaml.ts'
import { readTracedScalar, readTracedText } from '../read-traced.ts'
import {
  type FileLine,
  getTraced,
  itemsIn,
  type KeyPath,
  plainJson,
  setTraced,
  textIn,
  type Traced,
  tracedChildren,
  type TracedScalar,
  traceJson,
} from '../traced.ts'
import { BuildError } from './resource.ts'

/** The keys of a field path: `spec.list.[name=x].value`, `data.[a.b]`. */
export const splitPath = (path: string): readonly string[] =>
  (path.match(/\[[^\]]*\]|(?:\\.|[^.[\\])+/g) ?? []).map((key) =>
    /^\[[^=]*\]$/.test(key) ? key.slice(1, -1) : key.replaceAll(/\\(.)/g, '$1'),
  )

/** The parts of `[name=x]`. Without a field, the item itself is compared. */
function filterIn(key: string): { readonly field: readonly string[]; readonly wanted: string } | null {
  const [, field, wanted = ''] = /^\[([^=]*)=(.*)\]$/.exec(key) ?? []
  return field === undefined ? null : { field: field === '' ? [] : [field], wanted }
}

export const getField = (root: Traced, path: readonly string[]): Traced | undefined =>
  path.reduce<Traced | undefined>((node, key) => {
    const filter = filterIn(key)
    return filter
      ? itemsIn(node, []).find((item) => textIn(item, filter.field)?.value === filter.wanted)
      : getTraced(node, [key])
  }, root)

interface FieldChange {
  readonly change: (current: Traced | undefined) => Traced
  /** The place of fields that are created on the way; null if they must exist. */
  readonly created: FileLine | null
}

/** The tree with every field changed that a path leads to. */
export function changeField(root: Traced, path: readonly string[], { change, created }: FieldChange): Traced {
  const write = (node: Traced | undefined, keys: readonly string[]): Traced => {
    const [key, ...rest] = keys
    if (key === undefined) return change(node)
    const inner = node?.kind === 'scalar' ? documentIn(node) : null
    if (inner) return asText(write(inner, keys))
    const steps = stepsFor(node, key)
    const filter = filterIn(key)
    if (node && key === '*' && steps.length === 0) return node
    if (steps.length === 0 && filter && created) {
      const item = setTraced(undefined, filter.field, traceJson(filter.wanted, created))
      return setTraced(node, [itemsIn(node, []).length], write(item, rest))
    }
    const isBeyond = steps.some((step) => typeof step === 'number' && step > itemsIn(node, []).length)
    const isAbsent = steps.some((step) => !getTraced(node, [String(step)]))
    if (steps.length === 0 || isBeyond || (isAbsent && !created))
      throw new BuildError(`a replacement finds no field ${path.join('.')}`)
    return steps.reduce<Traced>(
      (result, step) => setTraced(result, [step], write(getTraced(node, [String(step)]), rest)),
      node ?? traceJson(null, created ?? root.at),
    )
  }
  return write(root, path)
}

/** The children that a part of a path leads to: a key, an index, `*`, or the items in whose field a pattern is found. */
function stepsFor(node: Traced | undefined, key: string): KeyPath {
  if (node?.kind === 'map') return key === '*' ? [...node.entries.keys()] : [key]
  const items = itemsIn(node, [])
  if (key === '*') return [...items.keys()]
  const filter = filterIn(key)
  if (!filter) return /^\d+$/.test(key) ? [Number(key)] : node?.kind === 'list' ? [] : [key]
  const pattern = new Regex(filter.wanted, () => undefined)
  return items.flatMap((item, index) => {
    const text = textIn(item, filter.field)
    return text && pattern.matches(text.value) ? [index] : []
  })
}

/** Since Kustomize 5.8, a path continues in a string with YAML, such as the values in a ConfigMap. */
function documentIn(scalar: TracedScalar): Traced | null {
  const read = readTracedScalar(scalar)
  const [document] = read.ok ? read.documents : []
  return document && document.kind !== 'scalar' ? document : null
}

/** A document as a string whose values keep their places. */
function asText(document: Traced): TracedScalar {
  const value = toYaml(plainJson(document))
  const places = new Map<number, FileLine>()
  const visit = (printed: Traced, known: Traced | undefined): void => {
    if (known) places.set(printed.at.line, known.at)
    for (const [key, child] of tracedChildren(printed)) visit(child, getTraced(known, [key]))
  }
  const read = readTracedText(value, (line) => ({ file: '', line }))
  for (const printed of read.ok ? read.documents : []) visit(printed, document)
  return { kind: 'scalar', value, at: document.at, lines: (line) => places.get(line) ?? document.at }
}
