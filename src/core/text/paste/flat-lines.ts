import type { Path } from '../json.ts'
import { inputLimits } from '../values/limits.ts'
import { scanLineKey, scanLineValue } from '../values/syntax/scan-line.ts'
import { anyShape, canHold, isCollectionShape, type Shape } from './shape.ts'

// Indents a text in which every line is at the left margin. A line often fits several of the blocks above it,
// and only later lines tell which one is right. So this is a beam search: it follows the most likely readings
// side by side, and takes the one with the lowest cost.

/** A line with a dash, a key or both. */
interface FlatLine {
  readonly index: number
  /** The width of `- `, or 0. */
  readonly dashWidth: number
  readonly key: string | undefined
  readonly value: string
  /** Nothing tells where a value of several lines ends, or how its own lines were indented. */
  readonly isValueContinued: boolean
}

/** A map or list to which later lines may belong. Readings share these, so adding a line makes a copy. */
interface Level {
  readonly shape: Shape
  readonly parent: Level | null
  readonly path: Path
  readonly column: number
  readonly content: 'empty' | 'map' | 'list'
  readonly keys: KeyChain | null
  /** People rarely go on to configure what they have turned off. */
  readonly isDisabled?: boolean
}

interface KeyChain {
  readonly key: string
  readonly previous: KeyChain | null
}

/** One way to read the text up to a line. */
interface Reading {
  readonly previous: Reading | null
  readonly line: FlatLine
  /** The level to which the line belongs. */
  readonly owner: Level
  readonly deepest: Level
  readonly cost: number
  /** Another reading that leads to the same levels at nearly the same cost. */
  readonly rival?: Reading
}

/** A line that has two readings. In the paths, `[]` stands for a list item. */
export interface AmbiguousLine {
  /** From 1. */
  readonly line: number
  readonly key: string
  readonly path: Path
  readonly otherPath: Path
}

export type IndentedLines =
  | {
      readonly ok: true
      readonly lines: readonly string[]
      readonly ambiguousLines: readonly AmbiguousLine[]
      /** Some ambiguous line is in a block whose structure is unknown. */
      readonly isGuess: boolean
      /** The number of lines that do not fit their block, or that leave the block above them empty. */
      readonly forcedLineCount: number
    }
  | { readonly ok: false; readonly line: number }

/** A key that the chart or Kubernetes defines costs nothing. */
const costs = { inDisabledBlock: 0.5, freeKey: 1, unusual: 2, repeatedSection: 3, emptyBlock: 5, misfit: 8 }
const maxRivalExtraCost = 1
const beamWidth = 12
/** The work for a line grows with the number of open levels. Real files have up to 16. */
const maxDepth = 24
const indentStep = 2

const contentPattern = /^(?!---|\.\.\.)\s*[^\s#]/

export function parseFlatLines(lines: readonly string[]): readonly FlatLine[] {
  return lines.flatMap((text, index) => {
    if (!contentPattern.test(text)) return []
    const dashWidth = /^-(?: +|$)/.exec(text)?.[0].length ?? 0
    const key = scanLineKey(text, dashWidth, text.length)
    const valueOffset = key ? key.colonOffset + 1 : Math.min(dashWidth, 1)
    const { start, end, continuation } = scanLineValue(text, valueOffset, text.length)
    const value = text.slice(start, end)
    return [{ index, dashWidth, key: key?.text, value, isValueContinued: continuation !== null }]
  })
}

/** Checks whether no line is indented, although a key follows a line that opens a block. */
export function isFlatText(lines: readonly string[]): boolean {
  if (lines.some((line) => /^\s+[^\s#]/.test(line))) return false
  return parseFlatLines(lines).some((line, index, all) => {
    const next = all[index + 1]
    if (!next) return false
    if (line.isValueContinued) return line.key !== undefined
    return next.dashWidth === 0
      ? line.value === '' || line.dashWidth > 0
      : line.value === '' && line.dashWidth > 0
  })
}

/**
 * For example, `sync:`, `toHost:` and `pods:` get 0, 2 and 4 spaces. A failure has the line that fits
 * nowhere.
 */
export function indentFlatLines(lines: readonly string[], shape: Shape): IndentedLines {
  if (lines.length > inputLimits.flatLines) return { ok: false, line: inputLimits.flatLines + 1 }
  const root: Level = { shape, parent: null, path: [], column: 0, content: 'empty', keys: null }
  let readings: readonly (Reading | null)[] = [null]
  const seenKeys = new Set<string | undefined>()
  for (const line of parseFlatLines(lines)) {
    const isKeyNew = !seenKeys.has(line.key)
    seenKeys.add(line.key)
    readings = keepLikeliest(readings.flatMap((reading) => extendReading(reading, root, line, isKeyNew)))
    if (readings.length === 0 || line.isValueContinued) return { ok: false, line: line.index + 1 }
  }
  const [best, second] = readings
  return applyReading(lines, best && second ? addRival(best, second) : (best ?? null))
}

/** The deepest level comes first, so that it wins at equal cost. */
function extendReading(previous: Reading | null, root: Level, line: FlatLine, isKeyNew: boolean): Reading[] {
  const readings: Reading[] = []
  let cost = previous?.cost ?? 0
  for (let owner: Level | null = previous?.deepest ?? root; owner; owner = owner.parent) {
    const added = line.dashWidth > 0 ? addItem(owner, line) : addKey(owner, line, isKeyNew)
    if (added && owner.path.length < maxDepth)
      readings.push({ previous, line, owner, deepest: added.deepest, cost: cost + added.cost })
    if (owner.content === 'empty') cost += costs.emptyBlock
  }
  return readings
}

/** Readings that put a line into the same level continue alike, so only the cheapest one is followed. */
function keepLikeliest(readings: readonly Reading[]): readonly Reading[] {
  const readingsByOwner = new Map<Level, Reading>()
  for (const reading of readings.toSorted((a, b) => a.cost - b.cost)) {
    const best = readingsByOwner.get(reading.owner)
    readingsByOwner.set(reading.owner, best ? addRival(best, reading) : reading)
  }
  return [...readingsByOwner.values()].slice(0, beamWidth)
}

function addRival(best: Reading, rival: Reading): Reading {
  return !best.rival && rival.cost - best.cost <= maxRivalExtraCost ? { ...best, rival } : best
}

type Addition = Pick<Reading, 'deepest' | 'cost'> | null

function addItem(level: Level, line: FlatLine): Addition {
  const { entry } = level.shape
  if (!entry || level.content === 'map' || !canHold(level.shape, 'list')) return null
  const list: Level = level.content === 'list' ? level : { ...level, content: 'list' }
  const item = openLevel(list, '[]', entry, Math.max(line.dashWidth, indentStep))
  if (line.key !== undefined) return addKey(item, line, true)
  return { deepest: line.value === '' ? item : list, cost: rateValue(line.value, entry) }
}

function addKey(level: Level, { key, value }: FlatLine, isKeyNew: boolean): Addition {
  const { shape } = level
  if (key === undefined || level.content === 'list' || !canHold(shape, 'map')) return null
  const field = shape.fields.get(key)
  // A field that Kubernetes lacks cannot open a block, which would take all later lines.
  const child = field ?? shape.entry ?? (shape.isOpen && value !== '' ? anyShape : undefined)
  if (!child) return null
  let cost = rateValue(value, child) + (field ? 0 : rateFreeKey(key, value, shape))
  if (field?.isOnlyInOtherVersions && !shape.isOnlyInOtherVersions) cost += costs.unusual
  if (!isKeyNew && hasKey(level.keys, key)) {
    // Two examples may have been copied together.
    if (level.parent || value !== '') return null
    cost += costs.repeatedSection
  }
  if (level.isDisabled && value === '') cost += costs.inDisabledBlock
  const isDisabled = key === 'enabled' && value === 'false'
  const map: Level = { ...level, isDisabled, content: 'map', keys: { key, previous: level.keys } }
  return { deepest: value === '' ? openLevel(map, key, child, indentStep) : map, cost }
}

function openLevel(parent: Level, key: string, shape: Shape, indent: number): Level {
  const path = [...parent.path, key]
  return { shape, parent, path, column: parent.column + indent, content: 'empty', keys: null }
}

function hasKey(keys: KeyChain | null, key: string): boolean {
  for (let link = keys; link; link = link.previous) if (link.key === key) return true
  return false
}

function rateValue(value: string, shape: Shape): number {
  if (/^(?:|null|~|\*.*)$/.test(value)) return 0
  if (value.startsWith('[')) return canHold(shape, 'list') ? 0 : costs.misfit
  if (value.startsWith('{')) return canHold(shape, 'map') ? 0 : costs.misfit
  return isCollectionShape(shape) ? costs.misfit : 0
}

/** `topologyKey: zone` and `enabled: true` are unlikely labels, and `size: large` is not a resource. */
function rateFreeKey(key: string, value: string, { entry }: Shape): number {
  if (!entry) return costs.misfit
  const isUnusual =
    (entry.kind === 'string' && (/^[a-z]+[A-Z]/.test(key) || /^(?:true|false|\d+)$/.test(value))) ||
    (entry.kind === 'quantity' && !/^(?:cpu|memory|storage|pods|services)$|[./-]/.test(key))
  return isUnusual ? costs.unusual : costs.freeKey
}

function applyReading(lines: readonly string[], last: Reading | null): IndentedLines {
  const indented = [...lines]
  const doubts = new Map<number, AmbiguousLine>()
  let isGuess = false
  let forcedLineCount = 0
  for (let reading = last; reading; reading = reading.previous) {
    // Comments go with the line below them.
    for (let index = reading.line.index; index > (reading.previous?.line.index ?? -1); index--) {
      const text = lines[index]?.trimStart() ?? ''
      if (index === reading.line.index || text.startsWith('#'))
        indented[index] = ' '.repeat(reading.owner.column) + text
    }
    if (reading.cost - (reading.previous?.cost ?? 0) >= costs.emptyBlock) forcedLineCount++
    if (!reading.rival) continue
    const [{ line, owner }, other] = findFork(reading, reading.rival)
    const key = line.key ?? '-'
    doubts.set(line.index, { line: line.index + 1, key, path: owner.path, otherPath: other.owner.path })
    isGuess ||= owner.shape.kind === 'any' && !owner.shape.fields.has(key)
  }
  const ambiguousLines = [...doubts.values()].toSorted((a, b) => a.line - b.line)
  return { ok: true, lines: indented, ambiguousLines, isGuess, forcedLineCount }
}

/** Returns both readings at the first line in which they differ. */
function findFork(first: Reading, second: Reading): readonly [Reading, Reading] {
  let [a, b] = [first, second]
  while (a.previous && b.previous && a.previous !== b.previous) [a, b] = [a.previous, b.previous]
  return [a, b]
}
