import { type JsonArray, isObject, type Json, type JsonObject } from '../json.ts'
import { type YamlNode, type Child, lineAt } from './nodes.ts'
import { isSuccessor } from './moved-values.ts'
import type { Comment } from './read-document.ts'
import { equals } from './tree.ts'
import {
  type Patching,
  insertBlockLines,
  removeBlockChildren,
  childPlace,
  dropAnchors,
  insertFlowChildren,
  removeFlowChildren,
  flowStyle,
  type WritingPlace,
  writeFlow,
  writeValue,
  type WrittenValue,
} from './write-document.ts'

/** One step of converting a list: an old item is kept or changed, removed (`to` null), or a new one is added (`from` null). */
interface Step {
  readonly from: number | null
  readonly to: number | null
}

/** Above this limit, the items between the common start and end are matched by order alone. */
const maxPairs = 250_000

/** The steps that convert one list to another, in order, with as many unchanged items as possible. */
function alignLists(before: JsonArray, after: JsonArray): readonly Step[] {
  let start = 0
  while (start < before.length && start < after.length && equals(before[start], after[start])) start++
  let end = 0
  const shorter = Math.min(before.length, after.length) - start
  while (end < shorter && equals(before.at(-1 - end), after.at(-1 - end))) end++
  const steps: Step[] = range(start).map((index) => ({ from: index, to: index }))
  const old = before.slice(start, before.length - end)
  const current = after.slice(start, after.length - end)
  for (const { from, to } of middle(old, current))
    steps.push({ from: from === null ? null : from + start, to: to === null ? null : to + start })
  for (const index of range(end))
    steps.push({ from: before.length - end + index, to: after.length - end + index })
  return steps
}

const range = (length: number): readonly number[] => Array.from({ length }, (_, index) => index)

function middle(before: JsonArray, after: JsonArray): readonly Step[] {
  const steps: Step[] = []
  let [from, to] = [0, 0]
  for (const pair of [...samePairs(before, after), { from: before.length, to: after.length }]) {
    // Items between two unchanged ones are matched by order: changes in place first, then removals and additions.
    while (from < pair.from && to < pair.to) steps.push({ from: from++, to: to++ })
    while (from < pair.from) steps.push({ from: from++, to: null })
    while (to < pair.to) steps.push({ from: null, to: to++ })
    if (pair.from < before.length) steps.push({ from: from++, to: to++ })
  }
  return steps
}

/** The longest common subsequence, as pairs of indices. */
function samePairs(before: JsonArray, after: JsonArray): readonly { from: number; to: number }[] {
  if (before.length * after.length > maxPairs) return []
  const width = after.length + 1
  const lengths = new Uint32Array((before.length + 1) * width)
  const length = (from: number, to: number): number => lengths[from * width + to] ?? 0
  for (let from = before.length - 1; from >= 0; from--)
    for (let to = after.length - 1; to >= 0; to--)
      lengths[from * width + to] = equals(before[from], after[to])
        ? length(from + 1, to + 1) + 1
        : Math.max(length(from + 1, to), length(from, to + 1))
  const pairs: { from: number; to: number }[] = []
  for (let from = 0, to = 0; from < before.length && to < after.length;) {
    if (equals(before[from], after[to])) pairs.push({ from: from++, to: to++ })
    else if (length(from + 1, to) >= length(from, to + 1)) from++
    else to++
  }
  return pairs
}

/**
 * The keys that the `<<` of a map provides after the attempt. Null if the anchors known so far do not determine them, or if a key before
 * the `<<` overrides it.
 */
function inheritedKeys(patching: Patching, node: YamlNode): JsonObject | null {
  const [merge, ...others] = node.children.filter((child) => child.isMerge)
  if (!merge) return {}
  if (others.length > 0) return null
  const { value } = merge
  const sources = value.kind === 'list' ? value.children.map((child) => child.value) : [value]
  const entries: [string, Json][] = []
  for (const source of sources) {
    const map = source.kind === 'alias' ? patching.anchors.get(source.anchor ?? '') : undefined
    if (!isObject(map)) return null
    entries.unshift(...Object.entries(map))
  }
  const inherited = Object.fromEntries(entries)
  const isOverridden = node.children.some(
    (child) => child.start < merge.start && Object.hasOwn(inherited, child.key),
  )
  return isOverridden ? null : inherited
}

/** Changes a non-empty list to another: unchanged items are not touched, others are edited in place. */
function patchList(patching: Patching, place: WritingPlace, have: JsonArray, want: JsonArray): void {
  const { children } = place.node
  const removed = new Set<Child>()
  const added = new Map<Child | undefined, Json[]>()
  let behind: Child | undefined
  for (const { from, to } of alignLists(have, want)) {
    const child = from === null ? undefined : children[from]
    const value = to === null ? undefined : want[to]
    if (!child) added.set(behind, [...(added.get(behind) ?? []), value ?? null])
    else if (value === undefined) {
      dropAnchors(patching, child.value)
      removed.add(child)
    } else {
      patchValue(patching, childPlace(patching, place, child), have[from ?? 0] ?? null, value)
      behind = child
    }
  }
  removeChildren(patching, place, removed)
  for (const [child, values] of added) insert(patching, place, child, values)
}

function insert(
  patching: Patching,
  { node }: WritingPlace,
  behind: Child | undefined,
  values: readonly Json[],
): void {
  const { document } = patching
  if (!node.isFlow)
    return insertBlockLines(patching, node, behind, writeValue(values, document.style, 'line').tail)
  const style = flowStyle(document, node)
  const inner = { ...style, lineStart: style.lineStart === null ? null : style.lineStart + style.step }
  insertFlowChildren(
    patching,
    node,
    behind,
    values.map((value) => writeFlow(value, inner)),
  )
}

/** Rewrites a whole value; comments on their own lines and the comment after the value are kept. */
function replaceValue(patching: Patching, place: WritingPlace, want: Json): void {
  const { node } = place
  dropAnchors(patching, node)
  if (place.depth === 0) return replaceRoot(patching, node, want)
  if (place.isInFlow) return replaceInFlow(patching, place, want)
  const written = writeValue(want, patching.document.style, place.isItem ? 'item' : 'key', node.quote)
  const isInline = !isBlock(node) && node.kind !== 'empty'
  if (isInline && written.tail.length === 0 && commentsIn(patching, node.body, node.end).length === 0)
    replaceInline(patching, node, want, written.head)
  else replaceLines(patching, place, want, written)
}

/** The anchor stays before the new value; a tag is dropped, because it could change the new value's type. */
function replaceInline({ splices, anchors }: Patching, node: YamlNode, want: Json, text: string): void {
  splices.push({ start: node.isTagged ? node.start : node.body, end: node.end, text })
  if (node.anchor !== null && node.kind !== 'alias' && !node.isTagged) anchors.set(node.anchor, want)
}

function replaceRoot({ document, splices }: Patching, node: YamlNode, want: Json): void {
  const { tail } = writeValue(want, document.style, 'line')
  const text = tail.length > 0 ? tail.join(document.eol) : '{}'
  splices.push({ start: node.start, end: node.end, text })
}

const isBlock = (node: YamlNode): boolean =>
  node.kind === 'block-scalar' || ((node.kind === 'map' || node.kind === 'list') && !node.isFlow)

function commentsIn(patching: Patching, start: number, end: number): readonly Comment[] {
  return patching.document.comments.filter((comment) => comment.start >= start && comment.start < end)
}

function replaceInFlow(patching: Patching, place: WritingPlace, want: Json): void {
  const { document, splices } = patching
  const { node } = place
  const line = document.eol + ' '.repeat(place.column)
  const kept = commentsIn(patching, node.start, node.end).map(
    ({ start, end }) => document.source.slice(start, end) + line,
  )
  const scalar = typeof want === 'string' && node.quote === '"' ? { isJson: true } : {}
  const text = writeFlow(want, { ...flowStyle(document, node), ...scalar })
  const lead = place.hasColon ? ' ' : ': '
  if (node.kind === 'empty') splices.push({ start: node.end, end: node.end, text: lead + text })
  else splices.push({ start: node.start, end: node.end, text: kept.join('') + text })
}

/** Replaces everything from the colon or dash to the end of the value's last line. */
function replaceLines(patching: Patching, place: WritingPlace, want: Json, written: WrittenValue): void {
  const { source, eol } = patching.document
  const { node, after } = place
  const first = lineAt(source, after)
  const last = lineAt(source, node.end)
  const comments = commentsIn(patching, after, last.end)
  const closing = isBlock(node)
    ? undefined
    : comments.find(({ end, isAlone }) => end === last.end && !isAlone)
  const note = comments.find(({ start }) => start < first.end) ?? closing
  const noteText = note ? source.slice(endOfText(source, note.start), note.end) : ''
  const alone = comments.filter(({ isAlone }) => isAlone)
  const tail = tailLines(place, written)
  const isBelow = written.head === ''
  const kept = alone.map(({ lineStart, start, end }) =>
    isBelow || tail.length === 0
      ? source.slice(lineStart, end)
      : ' '.repeat(place.column) + source.slice(start, end),
  )
  const lines = isBelow ? [...kept, ...tail] : [...tail, ...kept]
  // Before a map in a list, an anchor would belong to the first key.
  const keepsAnchor = node.anchor !== null && node.kind !== 'alias' && !(place.isItem && tail.length > 0)
  if (keepsAnchor) patching.anchors.set(node.anchor, want)
  const head = headText(patching, place, written, keepsAnchor)
  patching.splices.push({ start: after, end: last.end, text: [head + noteText, ...lines].join(eol) })
}

/** Start of the white space before an offset. */
function endOfText(source: string, offset: number): number {
  let at = offset
  while (source[at - 1] === ' ' || source[at - 1] === '\t') at--
  return at
}

function headText(
  patching: Patching,
  place: WritingPlace,
  written: WrittenValue,
  keepsAnchor: boolean,
): string {
  const { node, after } = place
  const gap = patching.document.source.slice(after, node.start)
  const lead = written.tail.length > 0 || gap === '' || /[^ ]/.test(gap) ? ' ' : gap
  const parts = [keepsAnchor ? `&${node.anchor}` : '', written.head].filter(Boolean)
  return parts.length > 0 ? lead + parts.join(' ') : ''
}

/** The lines below, indented to match their parent; a block scalar keeps the column of the old one. */
function tailLines(place: WritingPlace, written: WrittenValue): readonly string[] {
  const { node, column } = place
  const isLiteral = /^\|-?$/.test(written.head)
  const own = written.tail.find((line) => line !== '')?.search(/[^ ]/) ?? 0
  const shift = isLiteral && node.contentColumn > column ? node.contentColumn - own : column
  return written.tail.map((line) =>
    line === '' ? '' : shift < 0 ? line.slice(-shift) : ' '.repeat(shift) + line,
  )
}

/** Changes a map key by key. */
function patchMap(patching: Patching, place: WritingPlace, have: JsonObject, want: JsonObject): void {
  const { node } = place
  const merged = mergesFor(patching, place, have, want)
  const last = new Map(node.children.map((child) => [child.isMerge ? child : child.key, child]))
  const renamed = renames(patching, place, have, want)
  const goes = (child: Child): boolean =>
    child.isMerge ? merged === null : !Object.hasOwn(want, child.key) && !renamed.has(child.key)
  const removed = new Set(node.children.filter(goes))
  const isRoot = place.depth === 0 && !node.isFlow
  if (removed.size === node.children.length && !isRoot) return replaceValue(patching, place, want)
  for (const child of node.children) {
    // Of duplicate keys, only the last counts; the others may stay as long as they are readable.
    const isDead = !child.isMerge && last.get(child.key) !== child
    if (isDead && isDangling(patching, child.value)) removed.add(child)
    if (removed.has(child)) dropAnchors(patching, child.value)
    else if (!child.isMerge && !isDead)
      patchValue(
        patching,
        childPlace(patching, place, child),
        have[child.key] ?? null,
        want[renamed.get(child.key) ?? child.key] ?? null,
      )
  }
  removeChildren(patching, place, removed)
  const isNew = new Set(renamed.values())
  const added = Object.entries(want).filter(
    ([key, value]) =>
      !last.has(key) &&
      !isNew.has(key) &&
      !(merged && Object.hasOwn(merged, key) && equals(merged[key], value)),
  )
  if (added.length > 0) insertEntries(patching, place, removed, Object.fromEntries(added))
}

/** Pairs of removed and added keys with the same value, or a part of it. They are renamed in place to keep the comments next to them. */
function renames(
  { document, splices }: Patching,
  { node }: WritingPlace,
  have: JsonObject,
  want: JsonObject,
): ReadonlyMap<string, string> {
  const renamed = new Map<string, string>()
  if (node.isFlow || node.children.some(({ isMerge }) => isMerge)) return renamed
  const gone = node.children.filter(({ key }) => !Object.hasOwn(want, key))
  const come = Object.keys(want).filter((key) => !Object.hasOwn(have, key) && /^[a-z][\w-]*$/i.test(key))
  for (const { key, start, after } of gone) {
    const isPlain = document.source.slice(start, after) === `${key}:`
    const free = (other: string): boolean => ![...renamed.values()].includes(other)
    const name =
      come.find((other) => equals(want[other], have[key]) && free(other)) ??
      come.find((other) => isSuccessor(have[key], want[other]) && free(other))
    if (!isPlain || name === undefined || renamed.has(key)) continue
    renamed.set(key, name)
    splices.push({ start, end: start + key.length, text: name })
  }
  return renamed
}

/** Whether a value refers to a removed anchor, or merges one that is no longer a map. */
function isDangling(patching: Patching, node: YamlNode, isMerged = false): boolean {
  if (node.kind !== 'alias')
    return node.children.some((child) => isDangling(patching, child.value, isMerged || child.isMerge))
  const name = node.anchor ?? ''
  const anchored = patching.anchors.get(name)
  return patching.anchors.has(name) && (isMerged ? !isObject(anchored) : anchored === undefined)
}

/** The keys that the map can still inherit; null if its `<<` must be removed. */
function mergesFor(
  patching: Patching,
  { node }: WritingPlace,
  have: JsonObject,
  want: JsonObject,
): JsonObject | null {
  if (!node.children.some((child) => child.isMerge)) return {}
  const isSame = !patching.anchorsChanged && equals(have, want)
  // Nothing is added, so the source of each key does not matter.
  if (isSame) return want
  const inherited = inheritedKeys(patching, node)
  return inherited && Object.keys(inherited).every((key) => Object.hasOwn(want, key)) ? inherited : null
}

function removeChildren(patching: Patching, { node }: WritingPlace, removed: ReadonlySet<Child>): void {
  if (removed.size === 0) return
  if (node.isFlow) removeFlowChildren(patching, node, removed)
  else removeBlockChildren(patching, node, removed)
}

function insertEntries(
  patching: Patching,
  { node }: WritingPlace,
  removed: ReadonlySet<Child>,
  added: JsonObject,
): void {
  const { document } = patching
  if (!node.isFlow) {
    const { tail } = writeValue(added, document.style, 'line')
    return insertBlockLines(patching, node, node.children.at(-1), tail)
  }
  const style = flowStyle(document, node)
  const inner = { ...style, lineStart: style.lineStart === null ? null : style.lineStart + style.step }
  const entry = ([key, value]: [string, Json]): string =>
    `${writeFlow(key, style)}: ${writeFlow(value, inner)}`
  const behind = node.children.findLast((child) => !removed.has(child))
  insertFlowChildren(patching, node, behind, Object.entries(added).map(entry))
}

/** Changes the value at a place from `have` to `want`. Parts that are equal in both are not touched. */
export function patchValue(patching: Patching, place: WritingPlace, have: Json, want: Json): void {
  const { node, depth } = place
  const isSame = equals(have, want)
  if (isSame && !patching.document.hasAliases) return
  if (node.kind === 'alias') return patchAlias(patching, place, have, want)
  const isWhole = !isSame && (depth >= patching.maxDepth || node.isOpaque)
  if (!isWhole && patchInside(patching, place, have, want)) remember(patching, place, want, isSame)
  else if (isSame) remember(patching, place, want, isSame)
  else replaceValue(patching, place, want)
}

/** An alias is kept if its anchor will have the wanted value. */
function patchAlias(patching: Patching, place: WritingPlace, have: Json, want: Json): void {
  const name = place.node.anchor ?? ''
  const anchored = patching.anchors.has(name) ? patching.anchors.get(name) : have
  if (anchored === undefined || !equals(anchored, want)) replaceValue(patching, place, want)
}

/** Edits a map or list child by child; false if the type changes. */
function patchInside(patching: Patching, place: WritingPlace, have: Json, want: Json): boolean {
  const { node, depth } = place
  if (node.children.length === 0) return false
  if (node.kind === 'map' && isObject(have) && isObject(want)) {
    if (Object.keys(want).length === 0 && (depth > 0 || node.isFlow)) return false
    patchMap(patching, place, have, want)
    return true
  }
  if (node.kind !== 'list' || !Array.isArray(have) || !Array.isArray(want) || want.length === 0) return false
  patchList(patching, place, have as JsonArray, want as JsonArray)
  return true
}

function remember(patching: Patching, { node }: WritingPlace, want: Json, isSame: boolean): void {
  if (node.anchor === null) return
  patching.anchors.set(node.anchor, want)
  if (!isSame) patching.anchorsChanged = true
}
