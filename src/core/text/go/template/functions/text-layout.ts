import { defineGoFunction, type GoFunctionTable } from '../function.ts'

// The functions of Helm's templates that change the naming style of a text, abbreviate it or wrap it. They
// come from the Go library sprig.

const ellipsis = '...'
// An abbreviation needs room for one character besides the dots.
const minWidthWithOneEllipsis = ellipsis.length + 1
const minWidthWithTwoEllipses = 2 * ellipsis.length + 1
/** Up to this many characters at the start are shown instead of being replaced with dots. */
const maxKeptStartLength = 4

const wordSeparatorPattern = /[-_\s]+/g
/** Matches the boundary in `myName` and `v2Name`. */
const beforeCapitalPattern = /(?<=[\p{Ll}\p{Nd}])(?=\p{Lu})/gu
/** Matches the boundary before `Server` in `HTTPServer`. */
const afterAcronymPattern = /(?<=\p{Lu})(?=\p{Lu}\p{Ll})/gu
/** Matches the boundary before a word that starts with digits, such as `2xx` in `Server2xx`. */
const numberedWordPattern = /(?<previousLetter>\p{L})(?<wordStart>\p{Nd}+\p{Ll})/gu
const initialPattern = /(?<=^|\s)\S/g

export const caseAndWrapFunctions: GoFunctionTable = {
  camelcase: defineGoFunction(['string'], ([text]) => toPascalCase(text)),
  snakecase: defineGoFunction(['string'], ([text]) => toDelimitedCase(text, '_')),
  kebabcase: defineGoFunction(['string'], ([text]) => toDelimitedCase(text, '-')),
  swapcase: defineGoFunction(['string'], ([text]) => Array.from(text, swapLetterCase).join('')),
  initials: defineGoFunction(['string'], ([text]) => text.match(initialPattern)?.join('') ?? ''),
  abbrev: defineGoFunction(['int', 'string'], ([width, text]) => abbreviateEnd(text, width)),
  abbrevboth: defineGoFunction(['int', 'int', 'string'], ([start, width, text]) =>
    abbreviateBothEnds(text, start, width),
  ),
  // As in Masterminds/goutils wordutils.go, a width below 1 counts as 1, and an empty line end as `\n`.
  wrap: defineGoFunction(['int', 'string'], ([width, text]) =>
    wrapText(text, { width: Math.max(width, 1), canBreakWords: false }).join('\n'),
  ),
  wrapWith: defineGoFunction(['int', 'string', 'string'], ([width, lineEnd, text]) =>
    wrapText(text, { width: Math.max(width, 1), canBreakWords: true }).join(lineEnd || '\n'),
  ),
}

/** Converts `some_words` to `SomeWords`. */
function toPascalCase(text: string): string {
  const words = text.split(wordSeparatorPattern)
  return words.map((word) => word.slice(0, 1).toUpperCase() + word.slice(1)).join('')
}

/** Converts `HTTPServer2xx` to `http_server_2xx`, if the delimiter is `_`. */
function toDelimitedCase(text: string, delimiter: string): string {
  const spacedWords = text
    .replace(beforeCapitalPattern, ' ')
    .replace(afterAcronymPattern, ' ')
    .replace(numberedWordPattern, '$<previousLetter> $<wordStart>')
  return spacedWords.toLowerCase().replace(wordSeparatorPattern, delimiter)
}

function swapLetterCase(letter: string): string {
  return letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase()
}

/** `abbrev 5 "hello world"` yields `he...`. The width includes the dots. */
function abbreviateEnd(text: string, width: number): string {
  if (width < minWidthWithOneEllipsis || text.length <= width) return text
  return text.slice(0, width - ellipsis.length) + ellipsis
}

/**
 * `abbrevboth 5 10 "1234 5678 9123"` yields `...5678...`: it shows the text from an offset on, in a width
 * that includes the dots.
 */
function abbreviateBothEnds(text: string, start: number, width: number): string {
  const minWidth = start > 0 ? minWidthWithTwoEllipses : minWidthWithOneEllipsis
  if (width < minWidth || text.length <= width) return text
  const widthAfterDots = width - ellipsis.length
  // Near the end of the text, the shown part starts earlier, so that it fills the width.
  const shownStart = Math.min(start, text.length - widthAfterDots)
  if (shownStart <= maxKeptStartLength) return abbreviateEnd(text, width)
  return ellipsis + abbreviateEnd(text.slice(shownStart), widthAfterDots)
}

interface WrapOptions {
  readonly width: number
  /** Whether a word that is longer than the width is cut. Otherwise, its line is too long. */
  readonly canBreakWords: boolean
}

/** Splits a text at spaces into lines of at most `width` characters. */
function wrapText(text: string, options: WrapOptions): readonly string[] {
  const lines: string[] = []
  let remainingText = text
  while (remainingText.length > options.width) {
    if (remainingText.startsWith(' ')) {
      remainingText = remainingText.slice(1)
      continue
    }
    const lineBreak = findLineBreak(remainingText, options)
    if (!lineBreak) break
    lines.push(remainingText.slice(0, lineBreak.lineEnd))
    remainingText = remainingText.slice(lineBreak.nextLineStart)
  }
  return [...lines, remainingText]
}

/** Returns where the first line ends, or null if the text cannot be broken. */
function findLineBreak(
  text: string,
  { width, canBreakWords }: WrapOptions,
): { lineEnd: number; nextLineStart: number } | null {
  const lastFittingSpace = text.lastIndexOf(' ', width)
  if (lastFittingSpace >= 0) return { lineEnd: lastFittingSpace, nextLineStart: lastFittingSpace + 1 }
  if (canBreakWords) return { lineEnd: width, nextLineStart: width }
  const nextSpace = text.indexOf(' ', width)
  return nextSpace < 0 ? null : { lineEnd: nextSpace, nextLineStart: nextSpace + 1 }
}
