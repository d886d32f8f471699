import type { Path } from '../../core/text/json.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import type { RepeatedKeyLines } from '../../core/text/merge/repeated-keys.ts'
import { findRepeatedKeys, type YamlNode } from '../../core/text/values/syntax/nodes.ts'
import { findLineIndex, indexTextPositions, findLineSeparator } from '../../core/text/values/positions.ts'
import { parseYamlRoots } from '../../core/text/values/syntax/read-nodes.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import {
  type ScalarSpellingFinder,
  createScalarSpellingFinder,
} from '../../core/text/values/scalar-spelling.ts'

// Indexes the YAML in a file by line, so that we can find and edit the key that sets a value.

/**
 * A piece of YAML in a file: a document, or a literal block (`|`) inside one, as in a ConfigMap or an inline
 * patch.
 */
export interface UnparsedYamlBlock {
  /** The YAML without the indentation that it has in the file. */
  readonly text: string
  /** That indentation, which is 0 for a document. */
  readonly indent: number
  /** Offsets in the file; the end is exclusive. */
  readonly start: number
  readonly end: number
}

/** Such a piece of YAML after it has been parsed. */
export interface YamlBlock extends UnparsedYamlBlock {
  readonly root: YamlNode
  /** Converts an offset in `text` to a line of the file, from 1. */
  readonly offsetToFileLine: (offset: number) => number
  /** Looks up how an unquoted value is spelled in `text`. */
  readonly findSourceSpelling: ScalarSpellingFinder
}

/** A key or list item. */
interface Entry {
  readonly block: YamlBlock
  readonly path: Path
  readonly line: number
}

/** The index of a file is cached for this object, so callers should pass the same object each time. */
interface TextFile {
  readonly text: string
}

/** Limits the report for one block, because nobody would read more. */
const maxRepeatedKeys = 50

/** Matches the start of each line that is not empty. */
const nonEmptyLineStartPattern = /^(?=.)/gm

/** Lists all keys and list items of a file, in order, including those in its literal blocks. */
const listEntries = memoizePerObject((file: TextFile): readonly Entry[] => {
  const entries: Entry[] = []
  let end = 0
  for (const { text, linesBefore } of splitDocuments(file.text)) {
    const start = file.text.indexOf(text, end)
    end = start + text.length
    const document = parseBlock({ text, indent: 0, start, end }, linesBefore)
    if (document) collectEntries(document, document.root, [], entries)
  }
  return entries
})

const groupEntriesByLine = memoizePerObject((file: TextFile) =>
  groupItems(listEntries(file), ({ line }) => String(line)),
)

const groupEntriesByLineAndKey = memoizePerObject((file: TextFile) =>
  groupItems(listEntries(file), ({ line, path }) => formatLineAndLastKey(line, path)),
)

/**
 * Lists all blocks of a file that have entries, in order. A file without any is one empty block, to which
 * values can be added.
 */
export const listYamlBlocks = memoizePerObject((file: TextFile): readonly UnparsedYamlBlock[] => {
  const blocks = new Set(listEntries(file).map(({ block }) => block))
  return blocks.size > 0 ? [...blocks] : [{ text: file.text, indent: 0, start: 0, end: file.text.length }]
})

/** Lists the keys and list items that begin on a line, the outermost first. */
export function listEntriesOnLine(file: TextFile, line: number): readonly Entry[] {
  return groupEntriesByLine(file).get(String(line)) ?? []
}

/**
 * Finds the key on `line` whose full path ends with `pathEnding`. For example, `sync.toHost` is at
 * `spec.values.sync.toHost` in a HelmRelease, which gives the `leadingKeys` `spec` and `values`.
 */
export function findBlockOfKey(
  file: TextFile,
  line: number,
  pathEnding: Path,
): { readonly block: YamlBlock; readonly leadingKeys: Path } | null {
  const candidates = groupEntriesByLineAndKey(file).get(formatLineAndLastKey(line, pathEnding)) ?? []
  const entry = candidates.find(({ path }) => isSameJson(path.slice(-pathEnding.length), pathEnding))
  return entry ? { block: entry.block, leadingKeys: entry.path.slice(0, -pathEnding.length) } : null
}

/** Lists the keys that appear again in their map, with the line of the repetition. */
export function listRepeatedBlockKeys(block: YamlBlock): readonly RepeatedKeyLines[] {
  const repeatedKeys = findRepeatedKeys(block.root).slice(0, maxRepeatedKeys)
  return repeatedKeys.map(({ path, earlierKeyNode, laterKeyNode }) => ({
    path,
    earlierLine: block.offsetToFileLine(earlierKeyNode.start),
    line: block.offsetToFileLine(laterKeyNode.start),
  }))
}

/** Replaces some blocks in the text of a file. If blocks overlap, only the outer one is replaced. */
export function replaceBlocks(
  fileText: string,
  newTextByBlock: ReadonlyMap<UnparsedYamlBlock, string>,
): string {
  const replacementsInOrder = [...newTextByBlock].toSorted(([a], [b]) => a.start - b.start)
  let newFileText = ''
  let previousBlockEnd = 0
  for (const [block, newText] of replacementsInOrder) {
    if (block.start < previousBlockEnd) continue
    const indentedText = newText.replaceAll(nonEmptyLineStartPattern, ' '.repeat(block.indent))
    newFileText += fileText.slice(previousBlockEnd, block.start) + indentedText
    previousBlockEnd = block.end
  }
  return newFileText + fileText.slice(previousBlockEnd)
}

function formatLineAndLastKey(line: number, path: Path): string {
  return `${line} ${path.at(-1)}`
}

/**
 * Returns null if the text has no YAML.
 * @param linesBefore the number of lines in the file before the block
 */
function parseBlock(unparsedBlock: UnparsedYamlBlock, linesBefore: number): YamlBlock | null {
  const { text } = unparsedBlock
  const [root] = parseYamlRoots(text)
  if (!root) return null
  const { lineStarts } = indexTextPositions(text)
  return {
    ...unparsedBlock,
    root,
    offsetToFileLine: (offset) => linesBefore + findLineIndex(lineStarts, offset) + 1,
    findSourceSpelling: createScalarSpellingFinder(text),
  }
}

/**
 * Appends all keys and list items below a node to `entries`. It descends into the literal blocks of a
 * document, but not into literal blocks within those.
 */
function collectEntries(block: YamlBlock, node: YamlNode, path: Path, entries: Entry[]): void {
  for (const [index, { key, keyNode, start, value }] of node.children.entries()) {
    const isMapEntry = Boolean(keyNode)
    const childPath = [...path, isMapEntry ? key : String(index)]
    entries.push({ block, path: childPath, line: block.offsetToFileLine(start) })
    collectEntries(block, value, childPath, entries)
  }
  const isDocument = block.indent === 0
  const literalBlock = isDocument ? parseLiteralBlock(block, node) : null
  if (literalBlock) collectEntries(literalBlock, literalBlock.root, [], entries)
}

/**
 * Parses the content of a node that is written with `|`. Returns null for any other node, and for one without
 * content.
 */
function parseLiteralBlock(document: YamlBlock, node: YamlNode): YamlBlock | null {
  const indicatorOffset = node.startAfterAnchorAndTag
  if (node.kind !== 'block-scalar' || document.text[indicatorOffset] !== '|') return null
  const lineBreakOffset = document.text.indexOf(
    findLineSeparator(document.text.slice(indicatorOffset, node.end)),
    indicatorOffset,
  )
  const indent = node.blockScalarColumn
  const hasContent = indent > 0 && lineBreakOffset !== -1
  if (!hasContent) return null

  const contentStart = lineBreakOffset + 1
  const indentationPattern = new RegExp(`^ {1,${indent}}`, 'gm')
  const text = document.text.slice(contentStart, node.end).replaceAll(indentationPattern, '')
  // The content starts below the line with the `|`. The number of that line is thus the count of lines before
  // it.
  const linesBefore = document.offsetToFileLine(indicatorOffset)
  return parseBlock(
    { text, indent, start: document.start + contentStart, end: document.start + node.end },
    linesBefore,
  )
}
