import { asMap, type JsonObject, type Path } from '../../text/json.ts'
import { mergeRepeatedKeys } from '../../text/merge/merge-repeated-keys.ts'
import { finishMerge, listBlockEdits } from '../../text/merge/merge-text.ts'
import { joinValues, listMergeChanges } from '../../text/merge/merge-values.ts'
import { computeEffectiveValues } from '../../text/values/coalesce.ts'
import { splitDocuments } from '../../text/values/documents.ts'
import { findSourceLine, type YamlChild, type YamlNode } from '../../text/values/syntax/nodes.ts'
import { parseValuesDocumentCached, type ValuesDocument } from '../../text/values/read-document.ts'
import { spliceDocument } from '../../text/values/patch/splice-document.ts'
import { getAtPath, type PathChange } from '../../text/values/tree.ts'
import { listStartingPointCommentReplacements } from './starting-point-comments.ts'

// Helm uses only the last of two equal keys, so a pasted `controlPlane:` would cancel the one in the file.

export interface Paste {
  /** The editor's text before the paste, without a byte order mark. */
  readonly text: string
  /** The offsets of the selection. */
  readonly start: number
  readonly end: number
  readonly snippet: string
}

export interface MergedPaste {
  readonly text: string
  readonly changes: readonly PathChange[]
}

/**
 * Merges a snippet that repeats a top-level key outside the selection, and removes the selection. Returns
 * null for anything else, which is to be pasted as text.
 */
export function mergePaste(paste: Paste, chartDefaults: JsonObject): MergedPaste | null {
  const snippet = parseValuesDocumentCached(mergeRepeatedKeys(paste.snippet) ?? paste.snippet)
  if (!snippet?.root || getColumn(snippet.source, snippet.root.start) > 0) return null
  if (splitDocuments(paste.snippet).length > 1) return null
  const file = parseValuesDocumentCached(paste.text.slice(0, paste.start) + paste.text.slice(paste.end))
  const keys = Object.keys(snippet.values)
  if (!file?.root || !keys.some((key) => Object.hasOwn(file.values, key))) return null

  const { path, isInBlockString } = locateCursor(file, paste.start)
  // `deploy:` is a top-level key, but also one of `etcd:`.
  const fitsAtCursor =
    path.length > 0 &&
    countKnownKeys(snippet.values, asMap(getAtPath(chartDefaults, path))) >
      countKnownKeys(snippet.values, chartDefaults)
  if (isInBlockString || fitsAtCursor) return null

  const values = asMap(joinValues(file.values, snippet.values, snippet.root))
  const edits = listBlockEdits(
    { document: file, node: file.root, value: file.values },
    { document: snippet, node: snippet.root, value: snippet.values },
  )
  const merged = parseValuesDocumentCached(finishMerge(file, snippet, edits, values))
  if (!merged) return null
  const oldValues = (parseValuesDocumentCached(paste.text) ?? file).values
  const commentUpdates = listStartingPointCommentReplacements(merged, {
    valuesBefore: computeEffectiveValues(chartDefaults, oldValues),
    valuesAfter: computeEffectiveValues(chartDefaults, values),
  })
  return { text: spliceDocument(merged, commentUpdates), changes: listMergeChanges(oldValues, merged.values) }
}

const getColumn = (source: string, offset: number): number => offset - findSourceLine(source, offset).start

function countKnownKeys(values: JsonObject, defaults: JsonObject): number {
  return Object.keys(values)
    .filter((key) => Object.hasOwn(defaults, key))
    .reduce((count, key) => count + 1 + countKnownKeys(asMap(values[key]), asMap(defaults[key])), 0)
}

/** `path` has the keys above the cursor that are indented less than it. */
function locateCursor(
  { source, root }: ValuesDocument,
  offset: number,
): { readonly path: Path; readonly isInBlockString: boolean } {
  const column = getColumn(source, offset)
  const path: string[] = []
  let node: YamlNode | null = root
  while (node) {
    const child: YamlChild | undefined = node.children.findLast(({ start }) => start < offset)
    if (!child) break
    const isBelowKey = getColumn(source, child.start) < column
    if (isBelowKey) path.push(child.key)
    node = child.value
    if (node.kind === 'block-scalar' && offset > node.start) {
      const continuesString = isBelowKey && source.slice(node.end, offset).trim() === ''
      return { path, isInBlockString: offset <= node.end || continuesString }
    }
  }
  return { path, isInBlockString: false }
}
