import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { findChildForSegment } from '../values/pattern-tree.ts'
import { walkSettingKeys } from '../values/walk-keys.ts'
import { readValues } from '../values/yaml.ts'
import { kubernetesSchedulingShape } from './kubernetes-shape.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult } from './paste-repair.ts'

// Restores the indentation of a values file that lost it when it was copied, by looking up where each key
// belongs in the chart. `Lifetimes` is the tree of all chart settings: `below` has a node's children, with
// `*` for any key and `[]` for list items.

/**
 * Puts each key below the nearest open map that has it in the chart. Returns null if the text is indented or
 * is not a values file.
 */
export function restoreIndentation(
  lines: readonly string[],
  tree: KnownSettingsTree,
): PasteRepairResult | null {
  const start = lines.findIndex((line) => !isBlankLine(line) && !/^\s*(?:#|---)/.test(line))
  const restored = restoreFirstLineIndent(lines, start, tree) ?? restoreAllIndents(lines, start, tree)
  if (!restored) return null
  if (restored === 'unknown')
    return {
      problemForUser: {
        message: t`The text has lost its indentation, and the structure of the chart is not enough to restore it. Copy it again from the file or from the page's raw view.`,
        line: start + 1,
      },
    }
  const line = restored.findIndex((restoredLine, index) => restoredLine !== lines[index]) + 1
  const message = t`The text has lost its indentation. It can be restored from the structure of the chart; check the result before you use it.`
  return { lines: restored, repairedProblem: { message, line } }
}

/**
 * Repairs a selection that began after the indentation of its first line, so that only this line lacks it.
 */
function restoreFirstLineIndent(
  lines: readonly string[],
  first: number,
  tree: KnownSettingsTree,
): readonly string[] | null {
  const [line = '', ...others] = lines
    // `first` is -1 if the text has no content.
    .slice(Math.max(first, 0))
    .filter((candidate) => !isBlankLine(candidate))
  if (!/^\S/.test(line) || !isKeyLine(line)) return null
  const margin = others.reduce((smallest, otherLine) => Math.min(smallest, otherLine.search(/\S/)), Infinity)
  if (margin === 0 || margin === Infinity || hasOnlyChartSettings(lines, tree)) return null
  const restored = lines.map((textLine, index) =>
    index === first ? ' '.repeat(margin) + textLine : textLine,
  )
  return hasOnlyChartSettings(restored, tree) ? restored : null
}

/** Checks whether the text is a values file with settings of the charts only. */
function hasOnlyChartSettings(lines: readonly string[], tree: KnownSettingsTree): boolean {
  const parsed = readValues(lines.join('\n'))
  if (!parsed.ok) return false
  for (const { node } of walkSettingKeys(parsed.values, tree)) if (!node) return false
  return true
}

/** Matches `key: value`, with a plain, double-quoted or single-quoted key. */
const entryPattern = /^(?:([\w./-]+)|"([^"]+)"|'([^']+)')\s*:(?:\s+(.*))?$/

interface Entry {
  readonly key: string
  readonly value: string
}

function readEntry(line: string): Entry | null {
  const [, plain, double, single, value = ''] = entryPattern.exec(line) ?? []
  const key = plain ?? double ?? single
  return key === undefined ? null : { key, value: value.startsWith('#') ? '' : value }
}

/** An open map or list, and the keys found in it so far. */
interface Level {
  readonly node: KnownSettingsTree
  readonly keys: Set<string>
  isList: boolean
}

/** Stands for a value whose structure is defined by Kubernetes, and not by the chart. */
const schemalessNode: KnownSettingsTree = { data: null, children: new Map() }

/**
 * Indents a text in which every line is at the left margin. Returns `unknown` if that cannot be done with
 * certainty.
 */
function restoreAllIndents(
  lines: readonly string[],
  start: number,
  tree: KnownSettingsTree,
): readonly string[] | 'unknown' | null {
  const isFlat = lines.every((line) => !/^\s+[^\s#]/.test(line))
  const entries = lines.filter((line) => !isBlankLine(line) && !line.startsWith('#')).map(readEntry)
  // Only a key that belongs below the one before it proves that there was an indentation.
  const hasLostIndentation = entries.some((lineEntry, index) => {
    const node = lineEntry?.value === '' ? tree.children.get(lineEntry.key) : undefined
    const next = entries[index + 1]
    return node !== undefined && next != null && node.children.has(next.key) && !tree.children.has(next.key)
  })
  if (!isFlat || start < 0 || !hasLostIndentation) return null
  const openLevels: Level[] = [{ node: tree, keys: new Set(), isList: false }]
  const indented = lines.map((line) =>
    isBlankLine(line) || /^(?:#|---)/.test(line) ? line : indentLine(line, openLevels),
  )
  const placedLines = indented.filter((line) => line !== null)
  return placedLines.length === lines.length && hasOnlyChartSettings(placedLines, tree)
    ? placedLines
    : 'unknown'
}

/** Indents one line and updates the open levels. Returns null if it is not certain where the line belongs. */
function indentLine(line: string, openLevels: Level[]): string | null {
  const [, dash = '', content = ''] = /^((?:- +)?)(.*)$/.exec(line) ?? []
  const isItem = dash !== ''
  if (isItem) {
    const hasList = openItem(openLevels)
    if (!hasList) return null
  }
  const entry = readEntry(content)
  if (!entry) {
    if (!isItem) return null
    // An item without a key is a scalar, so its level closes at once.
    openLevels.pop()
    return '  '.repeat(openLevels.length - 1) + line
  }
  const depth = isItem ? openLevels.length - 1 : findKeyDepth(entry.key, openLevels)
  const level = openLevels[depth]
  if (!level) return null
  const chartNode = findChildForSegment(level.node, entry.key) ?? schemalessNode
  const node =
    chartNode.children.size === 0
      ? (kubernetesSchedulingShape.children.get(entry.key) ?? chartNode)
      : chartNode
  level.keys.add(entry.key)
  // Close the deeper levels. A key without a value opens a new one.
  openLevels.splice(depth + 1)
  if (entry.value === '') openLevels.push({ node, keys: new Set(), isList: false })
  // The dash takes the place of the last indentation.
  return '  '.repeat(isItem ? depth - 1 : depth) + line
}

/** Opens an item of the deepest list; false if there is none. */
function openItem(openLevels: Level[]): boolean {
  const listDepth = openLevels.findLastIndex(
    ({ node, keys, isList }) =>
      isList || (keys.size === 0 && (node.children.has('[]') || node.children.size === 0)),
  )
  const list = openLevels[listDepth]
  if (!list) return false
  list.isList = true
  openLevels.splice(listDepth + 1)
  openLevels.push({ node: list.node.children.get('[]') ?? schemalessNode, keys: new Set(), isList: false })
  return true
}

/**
 * Finds the depth of the deepest open map that has the key by name, else of the deepest one that takes any
 * key. Returns -1 if that is not certain.
 */
function findKeyDepth(key: string, openLevels: readonly Level[]): number {
  const namedDepth = openLevels.findLastIndex(({ node, keys }) => node.children.has(key) && !keys.has(key))
  const isSchemaless = ({ node, isList, keys }: Level): boolean =>
    !isList && node.children.size === 0 && !keys.has(key)
  const schemalessDepths = openLevels.flatMap((level, depth) => (isSchemaless(level) ? [depth] : []))
  const lastSchemalessDepth = schemalessDepths.at(-1) ?? -1
  // A field of Kubernetes can have the name of a setting above it.
  if (
    namedDepth > 0 &&
    lastSchemalessDepth > namedDepth &&
    openLevels[lastSchemalessDepth - 1]?.isList === true
  )
    return -1
  if (namedDepth >= 0) return namedDepth
  const wildcardDepth = openLevels.findLastIndex(({ node, keys }) => node.children.has('*') && !keys.has(key))
  if (wildcardDepth > lastSchemalessDepth) return wildcardDepth
  // With several schemaless maps open, a key after the first could belong to any of them.
  return schemalessDepths.length > 1 && (openLevels[lastSchemalessDepth]?.keys.size ?? 0) > 0
    ? -1
    : lastSchemalessDepth
}
