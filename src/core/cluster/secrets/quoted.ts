import { secretPlaceholder } from '../../text/values/placeholders.ts'
import type { SecretSpan } from './spans.ts'

// Searches a quoted YAML or JSON string for secrets. Escapes would hide them, so the search runs on the
// unescaped text, and the positions are mapped back to the string as it is written.

const controlCharactersByLetter: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' }

/** Matches the written form of one character between double quotes. */
const doubleQuotedCharacterPattern = new RegExp(
  [
    String.raw`\r?\n +`, // A line break with its indentation, which YAML folds into a space.
    '|', // Or:
    String.raw`(?:\\\r?\n *)?`, // an optional line continuation, which stands for nothing,
    String.raw`(?:\\u[\da-f]{4}|\\?[^])`, // followed by a Unicode escape, a short escape or a plain character.
  ].join(''),
  'gi',
)

/**
 * Matches the written form of one character between single quotes: a line break with its indentation (unless
 * a blank line precedes it), a doubled quote, or a plain character.
 */
const singleQuotedCharacterPattern = /(?<!\n)\r?\n +|''|[^]/g

/** Matches a backslash, a line break and the indentation, if a character follows them. */
const lineContinuationPattern = /^\\\r?\n *(?=[^])/
const foldedLineBreakPattern = /^\r?\n +/

/**
 * Runs `findSecrets` on the unescaped string. `escapedText` is the string as written, without its quotes, and
 * the returned spans are offsets in `escapedText`.
 */
export function findSecretsInQuotedString(
  escapedText: string,
  quote: string,
  findSecrets: (unescapedText: string) => readonly SecretSpan[],
): readonly SecretSpan[] {
  const isDoubleQuoted = quote === '"'
  const characterPattern = isDoubleQuoted ? doubleQuotedCharacterPattern : singleQuotedCharacterPattern
  const writtenCharacters = escapedText.match(characterPattern) ?? []
  const spans = findSecrets(writtenCharacters.map(unescapeCharacter).join(''))
  if (spans.length === 0) return []

  // Each written character became one character of the unescaped text. So an offset in the unescaped text is
  // also an index into `escapedOffsets`.
  const escapedOffsets = listStartOffsets(writtenCharacters)
  return spans.map(({ start, end, reason, replacement = secretPlaceholder }) => ({
    start: escapedOffsets[start] ?? 0,
    end: escapedOffsets[end] ?? 0,
    reason,
    replacement: isDoubleQuoted ? escapeForDoubleQuotes(replacement) : replacement,
  }))
}

function unescapeCharacter(writtenCharacter: string): string {
  const withoutContinuation = writtenCharacter.replace(lineContinuationPattern, '')
  const sequence = withoutContinuation.replace(foldedLineBreakPattern, ' ')
  if (sequence.length === 1) return sequence

  // A short escape, such as `\n` or `''`, has two characters. Anything longer is a Unicode escape.
  if (sequence.length === 2) {
    const escapedCharacter = sequence.slice(1)
    return controlCharactersByLetter[escapedCharacter] ?? escapedCharacter
  }
  const hexDigits = sequence.slice(2)
  return String.fromCodePoint(Number.parseInt(hexDigits, 16))
}

/** Returns where each written character starts, and where the last one ends: `[0, 1, 3]` for `a` and `\n`. */
function listStartOffsets(writtenCharacters: readonly string[]): readonly number[] {
  const offsets = [0]
  let offset = 0
  for (const writtenCharacter of writtenCharacters) {
    offset += writtenCharacter.length
    offsets.push(offset)
  }
  return offsets
}

function escapeForDoubleQuotes(text: string): string {
  const textWithQuotes = JSON.stringify(text)
  return textWithQuotes.slice(1, -1)
}
