import { asList, isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { finishMerge, listBlockEdits } from '../../text/merge/merge-text.ts'
import { isJoinableList, joinLists, joinValues, listMergeChanges } from '../../text/merge/merge-values.ts'
import { computeEffectiveValues } from '../../text/values/coalesce.ts'
import { spliceDocument } from '../../text/values/patch/splice-document.ts'
import { parseValuesDocumentCached, type ValuesDocument } from '../../text/values/read-document.ts'
import { findChildrenAlongPath, findYamlNode } from '../../text/values/syntax/nodes.ts'
import { getAtPath, type PathChange, setAtPath } from '../../text/values/tree.ts'
import { listStartingPointCommentReplacements } from '../values-file/starting-point-comments.ts'
import type { SnippetPlace } from './places.ts'
import { nestSnippet, snippetKey } from './snippet.ts'

export interface MergedPaste {
  /** The whole file. */
  readonly text: string
  readonly place: SnippetPlace
  readonly changes: readonly PathChange[]
}

export interface MergeTarget {
  /** The file without the selection. */
  readonly file: ValuesDocument
  /** The values with the selection. */
  readonly oldValues: JsonObject
  readonly chartDefaults: JsonObject
}

/** Returns null if the result would exceed the limits of a file. */
export function mergeSnippet(
  { file, oldValues, chartDefaults }: MergeTarget,
  place: SnippetPlace,
): MergedPaste | null {
  const merged = mergeIntoFile(file, place)
  if (!merged) return null
  const commentUpdates = listStartingPointCommentReplacements(merged, {
    valuesBefore: computeEffectiveValues(chartDefaults, oldValues),
    valuesAfter: computeEffectiveValues(chartDefaults, merged.values),
  })
  const text = spliceDocument(merged, file.root ? commentUpdates : [])
  return { text, place, changes: listChanges(oldValues, merged.values, place.path) }
}

function mergeIntoFile(file: ValuesDocument, { path, text, value }: SnippetPlace): ValuesDocument | null {
  if (!file.root)
    return parseValuesDocumentCached(file.source + nestSnippet(text, path) + file.textAfterFirstDocument)
  // The lines go into the deepest block that the file has, below the keys that it lacks.
  const blocks = findChildrenAlongPath(file.root, path).filter(
    (child) => !child.value.isFlow && child.value.children.length > 0,
  )
  const missingPath = [snippetKey, ...path.slice(blocks.length)]
  const snippet = parseValuesDocumentCached(nestSnippet(text, missingPath))
  const node = snippet?.root?.children[0]?.value
  if (!snippet?.root || !node) return null

  const present = getAtPath(file.values, path)
  const joined = isObject(value)
    ? joinValues(present, value, findYamlNode(snippet.root, missingPath))
    : joinItems(present, value)
  const edits = listBlockEdits(
    {
      document: file,
      node: blocks.at(-1)?.value ?? file.root,
      value: getAtPath(file.values, path.slice(0, blocks.length)) ?? null,
    },
    { document: snippet, node, value: snippet.values[snippetKey] ?? null },
  )
  return parseValuesDocumentCached(finishMerge(file, snippet, edits, setAtPath(file.values, path, joined)))
}

/** Items without names are all appended, because a command may have the same word twice. */
function joinItems(present: Json | undefined, items: Json): Json {
  return isJoinableList(items) ? joinLists(asList(present), items) : [...asList(present), ...asList(items)]
}

/**
 * The place is compared by itself, so that a key added to a list item does not count as replacing the item.
 */
function listChanges(oldValues: JsonObject, values: JsonObject, path: Path): readonly PathChange[] {
  const [before, after = null] = [oldValues, values].map((side) => getAtPath(side, path))
  if (path.length === 0 || before === undefined) return listMergeChanges(oldValues, values)
  const inside = listMergeChanges(before === null ? {} : { [snippetKey]: before }, { [snippetKey]: after })
  return [
    ...inside.map((change) => ({ ...change, path: [...path, ...change.path.slice(1)] })),
    ...listMergeChanges(setAtPath(oldValues, path, after), values),
  ]
}
