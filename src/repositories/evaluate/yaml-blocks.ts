import type { Path } from '../../core/text/json.ts'
import { memoizePerObject } from '../../core/text/once-for.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { findRepeatedKeys, type YamlNode } from '../../core/text/values/nodes.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { parseYamlRoots } from '../../core/text/values/read-nodes.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import { type WrittenScalar, createWrittenScalarFinder } from '../../core/text/values/written.ts'

// Indexes the YAML in a file by line, so that we can find and edit the key that sets a value.

/**
 * A piece of YAML in a file: a document, or a literal block (`|`) inside one, as in a ConfigMap or an inline
 * patch.
 */
export interface YamlBlock {
  /** The YAML without the indentation that it has in the file. */
  readonly text: string
  readonly indent: number
  /** Offsets in the file; the end is exclusive. */
  readonly start: number
  readonly end: number
  readonly root: YamlNode
  /** Converts an offset in `text` to a line of the file, from 1. */
  readonly lineAt: (offset: number) => number
  /** Looks up how an unquoted value is spelled in `text`. */
  readonly written: WrittenScalar
}

/** A key or list item. */
interface Entry {
  readonly block: YamlBlock
  readonly path: Path
  readonly line: number
}

export type BlockExtent = Pick<YamlBlock, 'text' | 'indent' | 'start' | 'end'>

/**
 * Appends all keys and list items of a block to `entries`, including those in its literal blocks (`|`).
 * @param linesBefore the number of lines in the file before the block
 */
function addEntries(extent: BlockExtent, linesBefore: number, entries: Entry[]): void {
  const { text } = extent
  const [root] = parseYamlRoots(text)
  if (!root) return
  const { lineStarts } = indexTextPositions(text)
  const lineAt = (offset: number): number => linesBefore + findLineIndex(lineStarts, offset) + 1
  const block = { ...extent, root, lineAt, written: createWrittenScalarFinder(text) }
  const visit = (node: YamlNode, path: Path): void => {
    for (const [index, { key, keyNode, start, value }] of node.children.entries()) {
      const childPath = [...path, keyNode ? key : String(index)]
      entries.push({ block, path: childPath, line: lineAt(start) })
      visit(value, childPath)
    }
    // Descend into literal blocks, but only one level deep. `node.body` is the offset of the `|`.
    const isNested = extent.indent > 0
    const isLiteralBlock = node.kind === 'block-scalar' && text[node.startAfterAnchorAndTag] === '|'
    if (isNested || !isLiteralBlock) return
    const contentStart = text.indexOf('\n', node.startAfterAnchorAndTag) + 1
    const indent = node.blockScalarColumn
    const hasNoContent = indent <= 0 || contentStart === 0
    if (hasNoContent) return
    const innerText = text.slice(contentStart, node.end).replaceAll(new RegExp(`^ {1,${indent}}`, 'gm'), '')
    const [start, end] = [extent.start + contentStart, extent.start + node.end]
    addEntries({ text: innerText, indent, start, end }, lineAt(node.startAfterAnchorAndTag), entries)
  }
  visit(root, [])
}

interface TextFile {
  readonly text: string
}

const listEntries = memoizePerObject((file: TextFile): readonly Entry[] => {
  const entries: Entry[] = []
  let end = 0
  for (const { text, linesBefore } of splitDocuments(file.text)) {
    const start = file.text.indexOf(text, end)
    end = start + text.length
    addEntries({ text, indent: 0, start, end }, linesBefore, entries)
  }
  return entries
})

const indexByLineAndKey = memoizePerObject((file: TextFile) =>
  groupItems(listEntries(file), ({ line, path }) => `${line} ${path.at(-1)}`),
)

/** Lists the keys and list items that begin on a line, the outermost first. */
export const listEntriesOnLine = (file: TextFile, line: number): readonly Entry[] =>
  indexByLine(file).get(String(line)) ?? []

const indexByLine = memoizePerObject((file: TextFile) =>
  groupItems(listEntries(file), ({ line }) => String(line)),
)

/**
 * Lists all blocks of a file that have entries, in order. A file without any is one empty block, to which
 * values can be added.
 */
export const listYamlBlocks = memoizePerObject((file: TextFile): readonly BlockExtent[] => {
  const blocks = new Set(listEntries(file).map(({ block }) => block))
  return blocks.size > 0 ? [...blocks] : [{ text: file.text, indent: 0, start: 0, end: file.text.length }]
})

/**
 * Finds the key on `line` whose path ends with `path`. Returns its block, and the keys before that ending as
 * `at`. For example, `sync.toHost` in a HelmRelease gives `at: ['spec', 'values']`.
 */
export function findBlockOfKey(
  file: TextFile,
  line: number,
  path: Path,
): { readonly block: YamlBlock; readonly at: Path } | null {
  const entry = indexByLineAndKey(file)
    .get(`${line} ${path.at(-1)}`)
    ?.find((candidate) => isSameJson(candidate.path.slice(-path.length), path))
  return entry ? { block: entry.block, at: entry.path.slice(0, -path.length) } : null
}

/** Limits the report for one block, because nobody would read more. */
const maxRepeatedKeys = 50

/** Lists the keys that appear again in their map, with the line of the repetition. */
export const listRepeatedBlockKeys = ({ root, lineAt }: YamlBlock): readonly Pick<Entry, 'path' | 'line'>[] =>
  findRepeatedKeys(root)
    .slice(0, maxRepeatedKeys)
    .map(({ path, laterKeyNode: repetition }) => ({ path, line: lineAt(repetition.start) }))

/** Replaces some blocks in the text of a file. If blocks overlap, only the outer one is replaced. */
export function replaceBlocks(fileText: string, newTexts: ReadonlyMap<BlockExtent, string>): string {
  let [result, copiedLength] = ['', 0]
  for (const [{ start, end, indent }, text] of [...newTexts].toSorted(([a], [b]) => a.start - b.start)) {
    if (start < copiedLength) continue
    const indentedText = text.replaceAll(/^(?=.)/gm, ' '.repeat(indent))
    result += fileText.slice(copiedLength, start) + indentedText
    copiedLength = end
  }
  return result + fileText.slice(copiedLength)
}
