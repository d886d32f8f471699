import { measureIndent } from '../../core/text/basics.ts'
import { findEndOfField } from './configuration-lines.ts'

// Splits the output of `kubectl describe` into its fields.

/** Consecutive lines of the pasted text. */
export interface LineBlock {
  /** The index of the first line in the whole text. */
  readonly start: number
  readonly lines: readonly string[]
}

/** A line such as `State:  Waiting`, with the lines that are nested in it. */
export interface DescribedField extends LineBlock {
  /** The text after the colon. */
  readonly value: string
}

export type DescribedFields = ReadonlyMap<string, DescribedField>

/** Matches the start of a field, such as `Restart Count:  `. */
const fieldLabelPattern = /^\s*(?<name>[A-Z][\w -]{0,40}):(?:\s+|$)/

/**
 * Returns the fields with the same indentation as the first line, by their names. If a name occurs twice, the
 * first field counts.
 */
export function parseDescribedFields({ start, lines }: LineBlock): DescribedFields {
  const fields = new Map<string, DescribedField>()
  const fieldIndent = measureIndent(lines[0] ?? '')
  for (const [offset, line] of lines.entries()) {
    if (measureIndent(line) !== fieldIndent) continue
    const name = fieldLabelPattern.exec(line)?.groups?.['name']
    if (name === undefined || fields.has(name)) continue
    fields.set(name, {
      value: line.replace(fieldLabelPattern, '').trim(),
      start: start + offset,
      lines: lines.slice(offset, findEndOfField(lines, offset)),
    })
  }
  return fields
}

/** Returns the fields below the first line of a block, such as those below the name of a container. */
export function parseNestedFields({ start, lines }: LineBlock): DescribedFields {
  return parseDescribedFields({ start: start + 1, lines: lines.slice(1) })
}

/** Returns the entries of a field such as `Containers:`, each with its nested lines. */
export function listNestedBlocks({ start, lines }: LineBlock): readonly LineBlock[] {
  const blocks: LineBlock[] = []
  let offset = 1
  while (offset < lines.length) {
    const endOffset = findEndOfField(lines, offset)
    blocks.push({ start: start + offset, lines: lines.slice(offset, endOffset) })
    offset = endOffset
  }
  return blocks
}
