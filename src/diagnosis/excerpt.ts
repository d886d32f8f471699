import type { ParsedOutput } from './evidence/evidence.ts'
import { maskEscapedYaml, maskSecrets } from './mask-secrets.ts'

// Cuts the part that shows a symptom (a known error message) out of the pasted text, and masks the secrets in
// it.

/** A text in which the characters from `start` up to `end` are highlighted. Both are 0 if nothing is. */
interface HighlightedText {
  readonly text: string
  readonly start: number
  readonly end: number
}

/** The relevant part of the pasted text, without secrets. The symptom is highlighted. */
export interface Excerpt extends HighlightedText {
  /** The number of its line in the pasted text, from 1. */
  readonly line: number
}

const maxCharactersBeforeHighlight = 260
const maxCharactersAfterHighlight = 400
/**
 * Secrets are masked in a wider range than is shown, because a secret that was cut in two might not be
 * recognised.
 */
const maskedMarginCharacters = 2000
/** A terminal or a mail may have wrapped one message into this many lines. */
const maxWrappedLines = 3

/** Returns the excerpt of a line, with the first match of the patterns highlighted. */
export function extractExcerpt(
  lineIndex: number,
  patterns: readonly RegExp[],
  pastedOutput: ParsedOutput,
): Excerpt {
  const lines = pastedOutput.messageLines
    .slice(lineIndex, lineIndex + maxWrappedLines)
    .map((line) => maskEscapedYaml(line.trim()))
  const maskedText = maskAroundHighlight(highlightFirstMatch(lines, patterns))
  const lineNumber = (pastedOutput.originalLineIndexes[lineIndex] ?? 0) + 1
  return { ...shortenAroundHighlight(maskedText), line: lineNumber }
}

/**
 * Looks for a match in the first line, and then in all lines joined, as if the message had been wrapped
 * within a word or at a space.
 */
function highlightFirstMatch(lines: readonly string[], patterns: readonly RegExp[]): HighlightedText {
  const [firstLine = ''] = lines
  for (const text of [firstLine, lines.join(''), lines.join(' ')]) {
    for (const pattern of patterns) {
      const match = pattern.exec(text)
      if (match) return { text, start: match.index, end: match.index + match[0].length }
    }
  }
  return { text: firstLine, start: 0, end: 0 }
}

/** Masks the secrets near the highlight, and finds the highlighted part again in the result. */
function maskAroundHighlight({ text, start, end }: HighlightedText): HighlightedText {
  const nearbyText = text.slice(Math.max(0, start - maskedMarginCharacters), end + maskedMarginCharacters)
  const maskedText = maskAndCollapseSpaces(nearbyText)
  const maskedHighlight = maskAndCollapseSpaces(text.slice(start, end))
  const newStart = maskedText.indexOf(maskedHighlight)
  // The highlight is lost if it overlaps a secret that is recognised only in the longer text.
  if (newStart < 0) return { text: maskedText, start: 0, end: 0 }
  return { text: maskedText, start: newStart, end: newStart + maskedHighlight.length }
}

function maskAndCollapseSpaces(text: string): string {
  return maskSecrets(text).replaceAll(/\s+/g, ' ').trim()
}

/** Replaces the text that is far from the highlight with "…". */
function shortenAroundHighlight({ text, start, end }: HighlightedText): HighlightedText {
  const keptStart = Math.max(0, start - maxCharactersBeforeHighlight)
  const keptEnd = end + maxCharactersAfterHighlight
  const leadingEllipsis = keptStart > 0 ? '…' : ''
  const trailingEllipsis = keptEnd < text.length ? '…' : ''
  const textBefore = leadingEllipsis + text.slice(keptStart, start)
  const highlight = text.slice(start, end)
  const textAfter = text.slice(end, keptEnd) + trailingEllipsis
  return {
    text: textBefore + highlight + textAfter,
    start: textBefore.length,
    end: textBefore.length + highlight.length,
  }
}
