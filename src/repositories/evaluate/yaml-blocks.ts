import type { Path } from '../../core/text/json.ts'
import { onceFor } from '../../core/text/once-for.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'
import { groupBy } from '../../core/text/values/group-by.ts'
import { repeatedKeys, type YamlNode } from '../../core/text/values/nodes.ts'
import { lineIndexAt, positions } from '../../core/text/values/positions.ts'
import { rootsOf } from '../../core/text/values/read-nodes.ts'
import { equals } from '../../core/text/values/tree.ts'
import { type WrittenScalar, writtenIn } from '../../core/text/values/written.ts'

/** A YAML text in a file: a document, or a literal block in one, as in a ConfigMap or an inline patch. */
export interface YamlBlock {
  /** Without the indentation that it has in the file. */
  readonly text: string
  readonly indent: number
  /** Offsets in the file; the end is exclusive. */
  readonly start: number
  readonly end: number
  readonly root: YamlNode
  /** The line of the file, from 1, for an offset in `text`. */
  readonly lineAt: (offset: number) => number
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
 * @param above the number of lines in the file before the block
 */
function addEntries(extent: BlockExtent, above: number, entries: Entry[]): void {
  const { text } = extent
  const [root] = rootsOf(text)
  if (!root) return
  const { lineStarts } = positions(text)
  const lineAt = (offset: number): number => above + lineIndexAt(lineStarts, offset) + 1
  const block = { ...extent, root, lineAt, written: writtenIn(text) }
  const visit = (node: YamlNode, path: Path): void => {
    for (const [index, { key, keyNode, start, value }] of node.children.entries()) {
      const below = [...path, keyNode ? key : String(index)]
      entries.push({ block, path: below, line: lineAt(start) })
      visit(value, below)
    }
    if (extent.indent > 0 || node.kind !== 'block-scalar' || text[node.body] !== '|') return
    const first = text.indexOf('\n', node.body) + 1
    const indent = node.contentColumn
    if (indent <= 0 || first === 0) return
    const inner = text.slice(first, node.end).replaceAll(new RegExp(`^ {1,${indent}}`, 'gm'), '')
    const [start, end] = [extent.start + first, extent.start + node.end]
    addEntries({ text: inner, indent, start, end }, lineAt(node.body), entries)
  }
  visit(root, [])
}

interface TextFile {
  readonly text: string
}

const entriesOf = onceFor((file: TextFile): readonly Entry[] => {
  const entries: Entry[] = []
  let end = 0
  for (const { text, line } of splitDocuments(file.text)) {
    const start = file.text.indexOf(text, end)
    end = start + text.length
    addEntries({ text, indent: 0, start, end }, line, entries)
  }
  return entries
})

/** The entries of a file by their line and key. */
const indexOf = onceFor((file: TextFile) =>
  groupBy(entriesOf(file), ({ line, path }) => `${line} ${path.at(-1)}`),
)

/** The keys and list items that begin on a line, the outermost first. */
export const entriesOnLine = (file: TextFile, line: number): readonly Entry[] =>
  byLine(file).get(String(line)) ?? []

const byLine = onceFor((file: TextFile) => groupBy(entriesOf(file), ({ line }) => String(line)))

/** All blocks of a file that have entries, in order. A file without any is one empty block, to which values can be added. */
export const blocksOf = onceFor((file: TextFile): readonly BlockExtent[] => {
  const blocks = new Set(entriesOf(file).map(({ block }) => block))
  return blocks.size > 0 ? [...blocks] : [{ text: file.text, indent: 0, start: 0, end: file.text.length }]
})

/**
 * Finds the key on `line` whose path ends with `path`. Returns its block, and the keys before that ending as `at`.
 * For example, `sync.toHost` in a HelmRelease gives `at: ['spec', 'values']`.
 */
export function blockWith(
  file: TextFile,
  line: number,
  path: Path,
): { readonly block: YamlBlock; readonly at: Path } | null {
  const entry = indexOf(file)
    .get(`${line} ${path.at(-1)}`)
    ?.find((one) => equals(one.path.slice(-path.length), path))
  return entry ? { block: entry.block, at: entry.path.slice(0, -path.length) } : null
}

/** The most duplicate keys to report for one block; nobody would read more. */
const maxRepeated = 50

/** Keys that appear again in their map, with the line of the repetition. */
export const repeatedKeysOf = ({ root, lineAt }: YamlBlock): readonly Pick<Entry, 'path' | 'line'>[] =>
  repeatedKeys(root)
    .slice(0, maxRepeated)
    .map(({ path, next }) => ({ path, line: lineAt(next.start) }))

/** A file with new texts for some of its blocks. Of blocks that overlap, only the outer one is replaced. */
export function replaceBlocks(file: string, texts: ReadonlyMap<BlockExtent, string>): string {
  let [result, done] = ['', 0]
  for (const [{ start, end, indent }, text] of [...texts].toSorted(([a], [b]) => a.start - b.start)) {
    if (start < done) continue
    result += file.slice(done, start) + text.replaceAll(/^(?=.)/gm, ' '.repeat(indent))
    done = end
  }
  return result + file.slice(done)
}
