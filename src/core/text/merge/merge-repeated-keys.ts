import { asMap, type Path } from '../json.ts'
import { findRepeatedKeys, findSourceLine, type YamlChild, type YamlNode } from '../values/syntax/nodes.ts'
import { parseValuesDocumentCached, type ValuesDocument } from '../values/read-document.ts'
import type { TextReplacement } from '../values/patch/edit-children.ts'
import { assembleFileText, spliceDocument } from '../values/patch/splice-document.ts'
import { getAtPath, setAtPath } from '../values/tree.ts'
import { finishMerge, listEntries, listEntryEdits } from './merge-text.ts'
import { joinValues, listMergeChanges } from './merge-values.ts'

// Merges each repetition of a key into its first occurrence. The repetitions first get keys of their own,
// so that the parser returns the values of all occurrences, with their aliases resolved.

/** Each repetition parses the text again, so their number times its length is limited. */
const maxParsedCharacters = 1_000_000
const temporaryKeyPrefix = 'repeated-key-to-merge-'

interface Repetition {
  readonly parent: YamlNode
  readonly parentPath: Path
  readonly child: YamlChild
}

export interface RepairedKeys {
  readonly text: string
  readonly hasAddedDashes: boolean
  readonly hasMergedKeys: boolean
  /** The settings whose earlier value is lost. */
  readonly replacedPaths: readonly Path[]
}

/** Returns null if the text is unreadable, repeats no key in its first document, or repeats too many. */
export function mergeRepeatedKeys(writtenText: string): RepairedKeys | null {
  const text = addMissingDashes(writtenText)
  const hasAddedDashes = text !== writtenText
  const original = parseValuesDocumentCached(text)
  if (!original?.root || text.includes(temporaryKeyPrefix)) return null
  const repeatedKeys = findRepeatedKeys(original.root)
  const replacedPaths: Path[] = []
  if (repeatedKeys.length === 0)
    return hasAddedDashes ? { text, hasAddedDashes, hasMergedKeys: false, replacedPaths } : null
  if (repeatedKeys.length * text.length > maxParsedCharacters) return null
  const renamings = repeatedKeys.map(({ path, laterKeyNode: { start, end } }, index) => ({
    start,
    end,
    text: temporaryKeyPrefix + String(index),
    key: path.at(-1) ?? '',
  }))
  const realKeys = new Map(renamings.map((renaming) => [renaming.text, renaming.key]))
  let document = parseValuesDocumentCached(
    spliceDocument({ ...original, textAfterFirstDocument: '' }, renamings),
  )
  // An alias of a block with a repetition may become a copy, which then needs a round of its own.
  for (let round = 0; document?.root && round <= 2 * repeatedKeys.length; round++) {
    const repetition = findInnermostRepetition(document.root, [])
    if (!repetition)
      return {
        text: assembleFileText(original, document.source),
        hasAddedDashes,
        hasMergedKeys: true,
        replacedPaths,
      }
    const key = realKeys.get(repetition.child.key) ?? ''
    const merged = mergeRepetition(document, repetition, key)
    for (const path of merged.replacedPaths)
      replacedPaths.push(path.map((part) => realKeys.get(part) ?? part))
    document = parseValuesDocumentCached(merged.text)
  }
  return null
}

/** Where the first key of a list item repeats, another item begins. Merging would delete the first one. */
function addMissingDashes(text: string): string {
  const document = parseValuesDocumentCached(text)
  if (!document?.root) return text
  const { source } = document
  const listEdits = ({ kind, isFlow, children }: YamlNode): readonly TextReplacement[] =>
    children.flatMap(({ start, value }) => {
      const isItem = kind === 'list' && !isFlow && value.kind === 'map' && !value.isFlow
      const [first, ...others] = isItem ? value.children : []
      const edits = others
        .filter(({ key }) => key === first?.key)
        .map((entry) => {
          const dash = findSourceLine(source, entry.start).start + start - findSourceLine(source, start).start
          return { start: dash, end: dash + 1, text: '-' }
        })
      return [...edits, ...listEdits(value)]
    })
  const edits = listEdits(document.root)
  return edits.length > 0 ? spliceDocument(document, edits) : text
}

function findInnermostRepetition(parent: YamlNode, parentPath: Path): Repetition | null {
  for (const [index, child] of parent.children.entries()) {
    const inner = findInnermostRepetition(child.value, [
      ...parentPath,
      child.keyNode ? child.key : String(index),
    ])
    if (inner) return inner
    if (child.key.startsWith(temporaryKeyPrefix)) return { parent, parentPath, child }
  }
  return null
}

function mergeRepetition(
  document: ValuesDocument,
  { parent, parentPath, child }: Repetition,
  key: string,
): Pick<RepairedKeys, 'text' | 'replacedPaths'> {
  const map = asMap(getAtPath(document.values, parentPath))
  const { [child.key]: laterValue = null, ...rest } = map
  const mergedMap = { ...rest, [key]: joinValues(getAtPath(map, [key]), laterValue, child.value) }
  const values = parentPath.length === 0 ? mergedMap : setAtPath(document.values, parentPath, mergedMap)
  const entries = listEntries({ document, node: parent, value: map })
  const earlier = entries.find(({ id }) => id === key)
  const later = entries.find(({ id }) => id === child.key)
  const edits =
    earlier && later
      ? [...listEntryEdits(earlier, later), { start: later.start, end: later.end, text: '' }]
      : []
  const replacedPaths = listMergeChanges(rest, mergedMap)
    .filter(({ before }) => before !== undefined && before !== null)
    .map(({ path }) => [...parentPath, ...path])
  return { text: finishMerge(document, document, edits, values), replacedPaths }
}
