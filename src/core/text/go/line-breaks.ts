import { EVENT_ID, SCALAR_STYLE, CHOMPING_MODE, type Event, type ScalarEvent } from 'js-yaml'
import { HelmError } from './helm-error.ts'

// Treats line breaks and blank lines as Go's YAML parser does, which Helm uses. For Go, the "Unicode breaks"
// U+0085, U+2028 and U+2029 end a line, but for js-yaml they do not, so most of this file corrects js-yaml's
// results for such texts. "Folding" is how YAML joins the lines of a string.

const unicodeBreak = String.raw`[\u0085\u2028\u2029]`
const breakCharacter = String.raw`[\n\r\u0085\u2028\u2029]`
const anyLineBreak = String.raw`(?:\r\n|${breakCharacter})`
/** The line breaks that remain after `normalizeBreak`. */
const normalizedBreak = String.raw`[\n\u2028\u2029]`

const unicodeBreakPattern = new RegExp(unicodeBreak)
const allUnicodeBreaksPattern = new RegExp(unicodeBreak, 'g')
const lineBreakPattern = new RegExp(anyLineBreak, 'g')
const normalizedBreakPattern = new RegExp(normalizedBreak, 'g')
/**
 * Matches a "run": one or more line breaks, with the spaces and tabs around them. The lookbehind makes a
 * match start only at the first of several spaces, which keeps the search linear.
 */
const breakRunPattern = new RegExp(String.raw`(?<![ \t])(?:[ \t]*${anyLineBreak})+[ \t]*`, 'g')
/** Matches line breaks between two lines that are not indented, which are the ones that a `>` block folds. */
const foldableBreaksPattern = new RegExp(String.raw`(?<=\S)${normalizedBreak}+(?=\S)`, 'g')
/** Matches all line breaks at the end of a text. */
const finalBreaksPattern = new RegExp(`(?<firstBreak>${normalizedBreak})${normalizedBreak}*$`)
/** Matches `---` or `...` at the start of a line. */
const documentMarkerPattern = new RegExp(String.raw`(?:^|${breakCharacter})(?:---|\.\.\.)(?:\s|$)`)
const leadingBlankLinesPattern = /^(?:[ \t]*\r?\n)+/
/** Matches whitespace at the end of a text. The lookbehind keeps the search linear. */
const trailingWhitespacePattern = /(?<![ \t\r\n])[ \t\r\n]+$/

/** How each line break is written in a double-quoted YAML string. */
const escapesByBreak = new Map([
  ['\n', '\\n'],
  ['\u2028', '\\L'],
  ['\u2029', '\\P'],
])

export const hasUnicodeBreaks = (text: string): boolean => unicodeBreakPattern.test(text)

/**
 * Replaces the Unicode breaks with newlines, so that js-yaml can parse the text. All offsets stay the same.
 */
export const replaceUnicodeBreaks = (text: string): string => text.replaceAll(allUnicodeBreaksPattern, '\n')

/** Removes blank lines at the start. The first line with text keeps its indentation. */
export const trimLeadingBlankLines = (text: string): string => text.replace(leadingBlankLinesPattern, '')

/**
 * Removes spaces, tabs and newlines at the end. `trimEnd` would also remove no-break spaces and byte order
 * marks, which are text in YAML.
 */
export const trimTrailingAsciiWhitespace = (text: string): string =>
  text.replace(trailingWhitespacePattern, '')

/**
 * Undoes `replaceUnicodeBreaks` in the parser events, so that each string is read as in Go. An event holds no
 * text, only offsets into the source. So each corrected string is appended to the source as the content of a
 * double-quoted string, and its event gets the new offsets.
 * @throws HelmError if a Unicode break ends the document within a string
 */
export function restoreUnicodeBreaks(
  events: readonly Event[],
  originalText: string,
): { readonly events: Event[]; readonly source: string } {
  let extendedText = `${originalText}\n`
  const correctedEvents = events.map((event) => {
    if (event.type !== EVENT_ID.SCALAR) return event
    const quotedContent = correctScalar(event, originalText)
    if (quotedContent === null) return event
    const valueStart = extendedText.length
    extendedText += quotedContent
    const valueEnd = extendedText.length
    // With `fast`, js-yaml would copy the content without decoding its escapes.
    return { ...event, valueStart, valueEnd, style: SCALAR_STYLE.DOUBLE_QUOTED, fast: false }
  })
  return { events: correctedEvents, source: extendedText }
}

/**
 * Returns a scalar as Go reads it, written as the content of a double-quoted string. Returns null if js-yaml
 * reads the same.
 */
function correctScalar(event: ScalarEvent, originalText: string): string | null {
  // A missing value, as in `key:`, has no place in the source, so its offset is negative.
  const isEmptyValue = event.valueStart < 0
  if (isEmptyValue) return null
  const rawValue = originalText.slice(event.valueStart, event.valueEnd)
  if (!hasUnicodeBreaks(rawValue)) return null
  if (event.style !== SCALAR_STYLE.DOUBLE_QUOTED) return escapeForQuotes(readUnescapedScalar(rawValue, event))
  const quotedContent = foldQuotedLines(rawValue)
  if (quotedContent === null) throw new HelmError('manifest', 'a document marker inside of a text')
  return quotedContent
}

/** Escapes a text for use between double quotes. It does not add the quotes. */
function escapeForQuotes(text: string): string {
  return JSON.stringify(text).slice(1, -1)
}

/** Reads a scalar in any of the styles that have no backslash escapes. */
function readUnescapedScalar(rawValue: string, event: ScalarEvent): string {
  if (event.style === SCALAR_STYLE.LITERAL_BLOCK) return readBlockLines(rawValue, event)
  if (event.style === SCALAR_STYLE.FOLDED_BLOCK) {
    return readBlockLines(rawValue, event).replace(foldableBreaksPattern, foldBreakRun)
  }
  const foldedValue = rawValue.replace(breakRunPattern, foldBreakRun)
  return event.style === SCALAR_STYLE.SINGLE_QUOTED ? foldedValue.replaceAll("''", "'") : foldedValue
}

/**
 * Returns the lines of a `|` or `>` block without their indentation. The chomping mode says how many final
 * line breaks stay: all (keep), one (clip) or none.
 */
function readBlockLines(rawValue: string, { indent, chomping }: ScalarEvent): string {
  const lines = removeIndentation(rawValue, indent).replace(lineBreakPattern, normalizeBreak)
  if (chomping === CHOMPING_MODE.KEEP) return lines
  if (chomping === CHOMPING_MODE.CLIP) return lines.replace(finalBreaksPattern, '$<firstBreak>')
  return lines.replace(finalBreaksPattern, '')
}

function removeIndentation(lines: string, width: number): string {
  if (width <= 0) return lines
  const indentationPattern = new RegExp(`(?<=^|${breakCharacter}) {1,${width}}`, 'g')
  return lines.replace(indentationPattern, '')
}

/**
 * Folds the content of a double-quoted YAML string to one line. A backslash before a line break joins the
 * lines without a space. Returns null if a string of several lines is invalid YAML: a document marker such as
 * `---` ends it early, or it contains U+0000, which YAML forbids.
 */
export function foldQuotedLines(content: string): string | null {
  const firstBreakOffset = content.search(lineBreakPattern)
  if (firstBreakOffset < 0) return content
  if (content.includes('\u0000') || documentMarkerPattern.test(content.slice(firstBreakOffset))) return null
  let foldedContent = ''
  let lineStart = 0
  for (const match of content.matchAll(breakRunPattern)) {
    const [run] = match
    const line = content.slice(lineStart, match.index)
    // A backslash escapes the break only if no space or tab is between them.
    const hasSpaceBeforeBreak = /^[ \t]/.test(run)
    const isBreakEscaped = !hasSpaceBeforeBreak && endsInUnescapedBackslash(line)
    if (isBreakEscaped) {
      const lineWithoutBackslash = line.slice(0, -1)
      const breaksAfterEscapedOne = listBreaks(run).slice(1)
      foldedContent += lineWithoutBackslash + escapeBreaks(breaksAfterEscapedOne.join(''))
    } else {
      foldedContent += line + escapeBreaks(foldBreakRun(run))
    }
    lineStart = match.index + run.length
  }
  return foldedContent + content.slice(lineStart)
}

function endsInUnescapedBackslash(line: string): boolean {
  let backslashCount = 0
  while (line.charAt(line.length - 1 - backslashCount) === '\\') backslashCount++
  return backslashCount % 2 === 1
}

function escapeBreaks(text: string): string {
  return text.replaceAll(normalizedBreakPattern, (lineBreak) => escapesByBreak.get(lineBreak) ?? lineBreak)
}

/**
 * Folds a run of line breaks: one newline becomes a space, and three become two. The first break only stays
 * if it is U+2028 or U+2029.
 */
function foldBreakRun(run: string): string {
  const lineBreaks = listBreaks(run)
  const keptBreaks = lineBreaks[0] === '\n' ? lineBreaks.slice(1) : lineBreaks
  return keptBreaks.length === 0 ? ' ' : keptBreaks.join('')
}

function listBreaks(run: string): readonly string[] {
  return (run.match(lineBreakPattern) ?? []).map(normalizeBreak)
}

/** Go preserves U+2028 and U+2029, and reads any other line break as a newline. */
function normalizeBreak(lineBreak: string): string {
  return lineBreak === '\u2028' || lineBreak === '\u2029' ? lineBreak : '\n'
}
