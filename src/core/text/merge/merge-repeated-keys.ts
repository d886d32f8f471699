import { asMap, type Path } from '../json.ts'
import { findRepeatedKeys, type YamlChild, type YamlNode } from '../values/syntax/nodes.ts'
import { parseValuesDocumentCached, type ValuesDocument } from '../values/read-document.ts'
import { assembleFileText, spliceDocument } from '../values/patch/splice-document.ts'
import { getAtPath, setAtPath } from '../values/tree.ts'
import { finishMerge, listEntries, listEntryEdits } from './merge-text.ts'
import { joinValues } from './merge-values.ts'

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

/** Returns null if the text is unreadable, repeats no key in its first document, or repeats too many. */
export function mergeRepeatedKeys(text: string): string | null {
  const original = parseValuesDocumentCached(text)
  if (!original?.root || text.includes(temporaryKeyPrefix)) return null
  const repeatedKeys = findRepeatedKeys(original.root)
  if (repeatedKeys.length === 0 || repeatedKeys.length * text.length > maxParsedCharacters) return null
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
    if (!repetition) return assembleFileText(original, document.source)
    const key = realKeys.get(repetition.child.key) ?? ''
    document = parseValuesDocumentCached(mergeRepetition(document, repetition, key))
  }
  return null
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
): string {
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
  return finishMerge(document, document, edits, values)
}
