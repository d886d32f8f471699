import type { Path } from '../../text/json.ts'
import type { ValuesDocument } from '../../text/values/read-document.ts'
import { findSourceLine, type YamlNode } from '../../text/values/syntax/nodes.ts'
import { groupItems } from '../../text/values/group-by.ts'
import type { MergedPaste } from './merge-snippet.ts'
import type { PastedSnippet } from './snippet.ts'

// A diff shows only a few lines after each change. If they end inside a list or a block string, a merge would
// replace that value with its beginning.

const hunkPattern = /^(@@ .*\n)((?:[-+ ].*(?:\n|$)|\n)+)/gm
/** Each hunk is searched in the whole file. */
const maxCompletedHunks = 100

/** Extends each hunk that fits the file to the end of the list or block string in which it stops. */
export function completeDiffContext(diff: string, { source, root }: ValuesDocument): string {
  if (!root) return diff
  const file = `\n${source}\n`
  let hunkCount = 0
  return diff.replaceAll(hunkPattern, (hunk, header: string, body: string) => {
    hunkCount += 1
    if (hunkCount > maxCompletedHunks) return hunk
    const lines = body.trimEnd().split('\n')
    const oldText = lines
      .filter((line) => !line.startsWith('+'))
      .map((line) => line.slice(1))
      .join('\n')
    const start = file.indexOf(`\n${oldText}\n`)
    if (start === -1 || file.includes(`\n${oldText}\n`, start + 1)) return hunk
    const end = start + oldText.length
    const cutValue = findCutValue(root, end)
    if (!cutValue) return hunk
    const restLines = source.slice(end + 1, findSourceLine(source, cutValue.end - 1).end).split('\n')
    return `${header}${[...lines, ...restLines.map((line) => ` ${line}`)].join('\n')}\n`
  })
}

/** Maps are merged key by key, so this finds the outermost other value that goes on after `offset`. */
function findCutValue(node: YamlNode, offset: number): YamlNode | null {
  if (node.kind !== 'map') return node
  const child = node.children.find(({ start, value }) => start < offset && offset < value.end)
  return child ? findCutValue(child.value, offset) : null
}

export const groupLines = (text: string) => groupItems(text.split('\n'), (line) => line.trim())

/** Finds a list or block string that would lose lines which the diff does not remove. */
export function findValueCutByDiff(
  { changes, text }: MergedPaste,
  { isDiff, diffRemovals }: PastedSnippet,
  oldText: string,
): Path | null {
  const replaced = changes.find(
    ({ before }) => Array.isArray(before) || (typeof before === 'string' && before.includes('\n')),
  )
  if (!isDiff || !replaced) return null
  const explainedLines = groupLines([text, ...diffRemovals].join('\n'))
  const losesLines = [...groupLines(oldText)].some(
    ([line, { length }]) => /^[^#]/.test(line) && length > (explainedLines.get(line)?.length ?? 0),
  )
  return losesLines ? replaced.path : null
}
