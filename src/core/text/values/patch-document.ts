import { type JsonArray, isObject, type Json, type JsonObject } from '../json.ts'
import { type YamlNode, type YamlChild, findSourceLine } from './nodes.ts'
import { isSuccessorSection } from './moved-values.ts'
import type { YamlComment } from './read-document.ts'
import { isSameJson } from './tree.ts'
import {
  type PatchState,
  insertBlockLines,
  removeBlockChildren,
  getChildPlace,
  dropAnchors,
  insertFlowChildren,
  removeFlowChildren,
  type ValuePlace,
} from './edit-children.ts'
import { type BlockValueLines, formatBlockValue, formatFlowValue, detectFlowStyle } from './format-value.ts'

// Walks the syntax tree of a YAML text, and collects the text replacements ("splices") that change its values
// while keeping its formatting and comments. `patchValue` at the end is the entry point. `patching` holds the
// state of one attempt, and a `place` is a value with its position. "Flow" style uses braces and brackets;
// "block" style uses indentation. A written value has a `head`, which follows the colon or dash, and a `tail`
// of lines below. `place.after` is the offset after that colon or dash. `patching.anchors` has the value of
// each anchor after the edit, or undefined if it is removed.

/**
 * One step of converting a list: an old item is kept or changed, removed (`to` null), or a new one is added
 * (`from` null).
 */
interface Step {
  readonly from: number | null
  readonly to: number | null
}

/** Above this limit, the items between the common start and end are matched by order alone. */
const maxPairs = 250_000

/** Returns the steps that convert one list to another, in order, with as many unchanged items as possible. */
function alignLists(before: JsonArray, after: JsonArray): readonly Step[] {
  let start = 0
  while (start < before.length && start < after.length && isSameJson(before[start], after[start])) start++
  let end = 0
  const shorter = Math.min(before.length, after.length) - start
  while (end < shorter && isSameJson(before.at(-1 - end), after.at(-1 - end))) end++
  const steps: Step[] = listIndexes(start).map((index) => ({ from: index, to: index }))
  const oldMiddle = before.slice(start, before.length - end)
  const newMiddle = after.slice(start, after.length - end)
  for (const { from, to } of alignMiddle(oldMiddle, newMiddle))
    steps.push({ from: from === null ? null : from + start, to: to === null ? null : to + start })
  for (const index of listIndexes(end))
    steps.push({ from: before.length - end + index, to: after.length - end + index })
  return steps
}

const listIndexes = (length: number): readonly number[] => Array.from({ length }, (_, index) => index)

function alignMiddle(before: JsonArray, after: JsonArray): readonly Step[] {
  const steps: Step[] = []
  let [from, to] = [0, 0]
  // The extra pair at the end handles the items after the last unchanged one.
  for (const pair of [...findCommonSubsequence(before, after), { from: before.length, to: after.length }]) {
    // Items between two unchanged ones are matched by order: changes in place first, then removals and
    // additions.
    for (; from < pair.from && to < pair.to; from++, to++) steps.push({ from, to })
    for (; from < pair.from; from++) steps.push({ from, to: null })
    for (; to < pair.to; to++) steps.push({ from: null, to })
    if (pair.from < before.length) {
      steps.push({ from, to })
      from++
      to++
    }
  }
  return steps
}

/** Returns the longest common subsequence, as pairs of indices. */
function findCommonSubsequence(before: JsonArray, after: JsonArray): readonly { from: number; to: number }[] {
  if (before.length * after.length > maxPairs) return []
  // `lengths` is a table with the length of the common subsequence of the lists from each pair of indices on.
  const width = after.length + 1
  const lengths = new Uint32Array((before.length + 1) * width)
  const getLength = (from: number, to: number): number => lengths[from * width + to] ?? 0
  for (let from = before.length - 1; from >= 0; from--)
    for (let to = after.length - 1; to >= 0; to--)
      lengths[from * width + to] = isSameJson(before[from], after[to])
        ? getLength(from + 1, to + 1) + 1
        : Math.max(getLength(from + 1, to), getLength(from, to + 1))
  const pairs: { from: number; to: number }[] = []
  for (let from = 0, to = 0; from < before.length && to < after.length;) {
    if (isSameJson(before[from], after[to])) {
      pairs.push({ from, to })
      from++
      to++
    } else if (getLength(from + 1, to) >= getLength(from, to + 1)) from++
    else to++
  }
  return pairs
}

/**
 * Returns the keys that the `<<` of a map provides after the attempt. Returns null if the anchors known so
 * far do not determine them, or if a key before the `<<` overrides it.
 */
function findInheritedKeys(patching: PatchState, node: YamlNode): JsonObject | null {
  const [merge, ...others] = node.children.filter((child) => child.isMerge)
  if (!merge) return {}
  if (others.length > 0) return null
  const { value } = merge
  const sources = value.kind === 'list' ? value.children.map((child) => child.value) : [value]
  const entries: [string, Json][] = []
  for (const source of sources) {
    const map = source.kind === 'alias' ? patching.valuesByAnchor.get(source.anchor ?? '') : undefined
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
function patchList(patching: PatchState, place: ValuePlace, oldValue: JsonArray, newValue: JsonArray): void {
  const { children } = place.node
  const removed = new Set<YamlChild>()
  // The new items, by the child that they follow; undefined stands for the start of the list.
  const added = new Map<YamlChild | undefined, Json[]>()
  let previousChild: YamlChild | undefined
  for (const { from, to } of alignLists(oldValue, newValue)) {
    const child = from === null ? undefined : children[from]
    const value = to === null ? undefined : newValue[to]
    if (!child) added.set(previousChild, [...(added.get(previousChild) ?? []), value ?? null])
    else if (value === undefined) {
      dropAnchors(patching, child.value)
      removed.add(child)
    } else {
      patchValue(patching, getChildPlace(patching, place, child), oldValue[from ?? 0] ?? null, value)
      previousChild = child
    }
  }
  removeChildren(patching, place, removed)
  for (const [child, values] of added) insertItems(patching, place, child, values)
}

function insertItems(
  patching: PatchState,
  { node }: ValuePlace,
  previousChild: YamlChild | undefined,
  values: readonly Json[],
): void {
  const { document } = patching
  if (!node.isFlow)
    return insertBlockLines(
      patching,
      node,
      previousChild,
      formatBlockValue(values, document.style, 'own-lines').linesBelow,
    )
  const style = detectFlowStyle(document, node)
  const childStyle = {
    ...style,
    newlineWithIndent: style.newlineWithIndent === null ? null : style.newlineWithIndent + style.indentStep,
  }
  insertFlowChildren(
    patching,
    node,
    previousChild,
    values.map((value) => formatFlowValue(value, childStyle)),
  )
}

/** Rewrites a whole value; comments on their own lines and the comment after the value are kept. */
function replaceValue(patching: PatchState, place: ValuePlace, newValue: Json): void {
  const { node } = place
  dropAnchors(patching, node)
  if (place.depth === 0) return replaceRoot(patching, node, newValue)
  if (place.isInFlow) return replaceInFlow(patching, place, newValue)
  const writtenValue = formatBlockValue(
    newValue,
    patching.document.style,
    place.isItem ? 'after-dash' : 'after-key',
    node.quote,
  )
  const isInline = !isBlock(node) && node.kind !== 'empty'
  if (
    isInline &&
    writtenValue.linesBelow.length === 0 &&
    findCommentsInRange(patching, node.startAfterAnchorAndTag, node.end).length === 0
  )
    replaceInline(patching, node, newValue, writtenValue.inlineText)
  else replaceLines(patching, place, newValue, writtenValue)
}

/** The anchor stays before the new value; a tag is dropped, because it could change the new value's type. */
function replaceInline(
  { replacements, valuesByAnchor }: PatchState,
  node: YamlNode,
  newValue: Json,
  text: string,
): void {
  replacements.push({ start: node.isTagged ? node.start : node.startAfterAnchorAndTag, end: node.end, text })
  if (node.anchor !== null && node.kind !== 'alias' && !node.isTagged)
    valuesByAnchor.set(node.anchor, newValue)
}

function replaceRoot({ document, replacements }: PatchState, node: YamlNode, newValue: Json): void {
  const { linesBelow } = formatBlockValue(newValue, document.style, 'own-lines')
  const text = linesBelow.length > 0 ? linesBelow.join(document.eol) : '{}'
  replacements.push({ start: node.start, end: node.end, text })
}

const isBlock = (node: YamlNode): boolean =>
  node.kind === 'block-scalar' || ((node.kind === 'map' || node.kind === 'list') && !node.isFlow)

function findCommentsInRange(patching: PatchState, start: number, end: number): readonly YamlComment[] {
  return patching.document.comments.filter((comment) => comment.start >= start && comment.start < end)
}

function replaceInFlow(patching: PatchState, place: ValuePlace, newValue: Json): void {
  const { document, replacements } = patching
  const { node } = place
  const line = document.eol + ' '.repeat(place.column)
  const keptComments = findCommentsInRange(patching, node.start, node.end).map(
    ({ start, end }) => document.source.slice(start, end) + line,
  )
  const scalar = typeof newValue === 'string' && node.quote === '"' ? { isJson: true } : {}
  const text = formatFlowValue(newValue, { ...detectFlowStyle(document, node), ...scalar })
  const separator = place.hasColon ? ' ' : ': '
  if (node.kind === 'empty') replacements.push({ start: node.end, end: node.end, text: separator + text })
  else replacements.push({ start: node.start, end: node.end, text: keptComments.join('') + text })
}

/** Replaces everything from the colon or dash to the end of the value's last line. */
function replaceLines(
  patching: PatchState,
  place: ValuePlace,
  newValue: Json,
  writtenValue: BlockValueLines,
): void {
  const { source, eol } = patching.document
  const { node, afterIndicatorOffset } = place
  // 1. Collect the comments in the old value. One that trails its first or last line stays behind the new
  //    head.
  const firstLine = findSourceLine(source, afterIndicatorOffset)
  const lastLine = findSourceLine(source, node.end)
  const comments = findCommentsInRange(patching, afterIndicatorOffset, lastLine.end)
  const closingComment = isBlock(node)
    ? undefined
    : comments.find(({ end, isAlone }) => end === lastLine.end && !isAlone)
  const trailingComment = comments.find(({ start }) => start < firstLine.end) ?? closingComment
  const trailingText = trailingComment
    ? source.slice(findTextEnd(source, trailingComment.start), trailingComment.end)
    : ''
  const standaloneComments = comments.filter(({ isAlone }) => isAlone)
  // 2. Arrange the new lines and the comments on lines of their own.
  const tail = indentTailLines(place, writtenValue)
  const isBelow = writtenValue.inlineText === ''
  const keptComments = standaloneComments.map(({ lineStart, start, end }) =>
    isBelow || tail.length === 0
      ? source.slice(lineStart, end)
      : ' '.repeat(place.column) + source.slice(start, end),
  )
  const lines = isBelow ? [...keptComments, ...tail] : [...tail, ...keptComments]
  // Before a map in a list, an anchor would belong to the first key.
  const keepsAnchor = node.anchor !== null && node.kind !== 'alias' && !(place.isItem && tail.length > 0)
  if (keepsAnchor) patching.valuesByAnchor.set(node.anchor, newValue)
  const head = formatHead(patching, place, writtenValue, keepsAnchor)
  patching.replacements.push({
    start: afterIndicatorOffset,
    end: lastLine.end,
    text: [head + trailingText, ...lines].join(eol),
  })
}

/** Returns the start of the white space before an offset. */
function findTextEnd(source: string, offset: number): number {
  let position = offset
  while (source[position - 1] === ' ' || source[position - 1] === '\t') position--
  return position
}

/** Formats the text after the colon or dash. For a value on one line, it keeps the old spaces before it. */
function formatHead(
  patching: PatchState,
  place: ValuePlace,
  writtenValue: BlockValueLines,
  keepsAnchor: boolean,
): string {
  const { node, afterIndicatorOffset } = place
  const gap = patching.document.source.slice(afterIndicatorOffset, node.start)
  const separator = writtenValue.linesBelow.length > 0 || gap === '' || /[^ ]/.test(gap) ? ' ' : gap
  const parts = [keepsAnchor ? `&${node.anchor}` : '', writtenValue.inlineText].filter(Boolean)
  return parts.length > 0 ? separator + parts.join(' ') : ''
}

/**
 * Returns the lines below, indented to match their parent; a block scalar keeps the column of the old one.
 */
function indentTailLines(place: ValuePlace, writtenValue: BlockValueLines): readonly string[] {
  const { node, column } = place
  const isLiteral = /^\|-?$/.test(writtenValue.inlineText)
  const writtenIndent = writtenValue.linesBelow.find((line) => line !== '')?.search(/[^ ]/) ?? 0
  const shift = isLiteral && node.blockScalarColumn > column ? node.blockScalarColumn - writtenIndent : column
  return writtenValue.linesBelow.map((line) => {
    if (line === '') return ''
    return shift < 0 ? line.slice(-shift) : ' '.repeat(shift) + line
  })
}

/** Changes a map key by key. */
function patchMap(patching: PatchState, place: ValuePlace, oldValue: JsonObject, newValue: JsonObject): void {
  const { node } = place
  const inherited = findKeptInheritance(patching, place, oldValue, newValue)
  const lastChildByKey = new Map(node.children.map((child) => [child.isMerge ? child : child.key, child]))
  const newKeyByOldKey = renameKeys(patching, place, oldValue, newValue)
  const isRemoved = (child: YamlChild): boolean =>
    child.isMerge ? inherited === null : !Object.hasOwn(newValue, child.key) && !newKeyByOldKey.has(child.key)
  const removed = new Set(node.children.filter(isRemoved))
  const isRoot = place.depth === 0 && !node.isFlow
  if (removed.size === node.children.length && !isRoot) return replaceValue(patching, place, newValue)
  for (const child of node.children) {
    // Of duplicate keys, only the last counts; the others may stay as long as they are readable.
    const isOverridden = !child.isMerge && lastChildByKey.get(child.key) !== child
    if (isOverridden && isDangling(patching, child.value)) removed.add(child)
    if (removed.has(child)) dropAnchors(patching, child.value)
    else if (!child.isMerge && !isOverridden)
      patchValue(
        patching,
        getChildPlace(patching, place, child),
        oldValue[child.key] ?? null,
        newValue[newKeyByOldKey.get(child.key) ?? child.key] ?? null,
      )
  }
  removeChildren(patching, place, removed)
  const renamedKeys = new Set(newKeyByOldKey.values())
  const added = Object.entries(newValue).filter(
    ([key, value]) =>
      !lastChildByKey.has(key) &&
      !renamedKeys.has(key) &&
      !(inherited && Object.hasOwn(inherited, key) && isSameJson(inherited[key], value)),
  )
  if (added.length > 0) insertEntries(patching, place, removed, Object.fromEntries(added))
}

/**
 * Renames a removed key to an added one if they have the same value, or share a part of it. This keeps the
 * comments next to the key.
 */
function renameKeys(
  { document, replacements }: PatchState,
  { node }: ValuePlace,
  oldValue: JsonObject,
  newValue: JsonObject,
): ReadonlyMap<string, string> {
  const newKeyByOldKey = new Map<string, string>()
  if (node.isFlow || node.children.some(({ isMerge }) => isMerge)) return newKeyByOldKey
  const removedChildren = node.children.filter(({ key }) => !Object.hasOwn(newValue, key))
  const addedKeys = Object.keys(newValue).filter(
    (key) => !Object.hasOwn(oldValue, key) && /^[a-z][\w-]*$/i.test(key),
  )
  for (const { key, start, afterIndicatorOffset } of removedChildren) {
    const isPlain = document.source.slice(start, afterIndicatorOffset) === `${key}:`
    const isUnused = (addedKey: string): boolean => ![...newKeyByOldKey.values()].includes(addedKey)
    const name =
      addedKeys.find((addedKey) => isSameJson(newValue[addedKey], oldValue[key]) && isUnused(addedKey)) ??
      addedKeys.find(
        (addedKey) => isSuccessorSection(oldValue[key], newValue[addedKey]) && isUnused(addedKey),
      )
    if (!isPlain || name === undefined || newKeyByOldKey.has(key)) continue
    newKeyByOldKey.set(key, name)
    replacements.push({ start, end: start + key.length, text: name })
  }
  return newKeyByOldKey
}

/** Checks whether a value refers to a removed anchor, or merges one that is no longer a map. */
function isDangling(patching: PatchState, node: YamlNode, isMerged = false): boolean {
  if (node.kind !== 'alias')
    return node.children.some((child) => isDangling(patching, child.value, isMerged || child.isMerge))
  const name = node.anchor ?? ''
  const anchored = patching.valuesByAnchor.get(name)
  return patching.valuesByAnchor.has(name) && (isMerged ? !isObject(anchored) : anchored === undefined)
}

/** Returns the keys that the map can still inherit, or null if its `<<` must be removed. */
function findKeptInheritance(
  patching: PatchState,
  { node }: ValuePlace,
  oldValue: JsonObject,
  newValue: JsonObject,
): JsonObject | null {
  if (!node.children.some((child) => child.isMerge)) return {}
  const isSame = !patching.hasChangedAnchors && isSameJson(oldValue, newValue)
  // Nothing is added, so the source of each key does not matter.
  if (isSame) return newValue
  const inherited = findInheritedKeys(patching, node)
  return inherited && Object.keys(inherited).every((key) => Object.hasOwn(newValue, key)) ? inherited : null
}

function removeChildren(patching: PatchState, { node }: ValuePlace, removed: ReadonlySet<YamlChild>): void {
  if (removed.size === 0) return
  if (node.isFlow) removeFlowChildren(patching, node, removed)
  else removeBlockChildren(patching, node, removed)
}

function insertEntries(
  patching: PatchState,
  { node }: ValuePlace,
  removed: ReadonlySet<YamlChild>,
  added: JsonObject,
): void {
  const { document } = patching
  if (!node.isFlow) {
    const { linesBelow } = formatBlockValue(added, document.style, 'own-lines')
    return insertBlockLines(patching, node, node.children.at(-1), linesBelow)
  }
  const style = detectFlowStyle(document, node)
  const childStyle = {
    ...style,
    newlineWithIndent: style.newlineWithIndent === null ? null : style.newlineWithIndent + style.indentStep,
  }
  const entry = ([key, value]: [string, Json]): string =>
    `${formatFlowValue(key, style)}: ${formatFlowValue(value, childStyle)}`
  const previousChild = node.children.findLast((child) => !removed.has(child))
  insertFlowChildren(patching, node, previousChild, Object.entries(added).map(entry))
}

/**
 * Changes the value at a place from `oldValue` to `newValue`. Parts that are equal in both are not touched.
 */
export function patchValue(patching: PatchState, place: ValuePlace, oldValue: Json, newValue: Json): void {
  const { node, depth } = place
  const isSame = isSameJson(oldValue, newValue)
  if (isSame && !patching.document.hasAliases) return
  if (node.kind === 'alias') return patchAlias(patching, place, oldValue, newValue)
  const mustRewrite = !isSame && (depth >= patching.wholeRewriteDepth || node.hasUnsupportedSyntax)
  const isPatched = !mustRewrite && patchInside(patching, place, oldValue, newValue)
  if (isPatched || isSame) recordAnchor(patching, place, newValue, isSame)
  else replaceValue(patching, place, newValue)
}

/** An alias is kept if its anchor will have the wanted value. */
function patchAlias(patching: PatchState, place: ValuePlace, oldValue: Json, newValue: Json): void {
  const name = place.node.anchor ?? ''
  const anchored = patching.valuesByAnchor.has(name) ? patching.valuesByAnchor.get(name) : oldValue
  if (anchored === undefined || !isSameJson(anchored, newValue)) replaceValue(patching, place, newValue)
}

/**
 * Edits a map or list child by child. Returns false if that is not possible, for example because the type
 * changes.
 */
function patchInside(patching: PatchState, place: ValuePlace, oldValue: Json, newValue: Json): boolean {
  const { node, depth } = place
  if (node.children.length === 0) return false
  if (node.kind === 'map' && isObject(oldValue) && isObject(newValue)) {
    if (Object.keys(newValue).length === 0 && (depth > 0 || node.isFlow)) return false
    patchMap(patching, place, oldValue, newValue)
    return true
  }
  if (node.kind !== 'list' || !Array.isArray(oldValue) || !Array.isArray(newValue) || newValue.length === 0)
    return false
  patchList(patching, place, oldValue as JsonArray, newValue as JsonArray)
  return true
}

function recordAnchor(patching: PatchState, { node }: ValuePlace, newValue: Json, isSame: boolean): void {
  if (node.anchor === null) return
  patching.valuesByAnchor.set(node.anchor, newValue)
  if (!isSame) patching.hasChangedAnchors = true
}
