import { EVENT_ID, SCALAR_STYLE, CHOMPING_MODE, type Event, type ScalarEvent } from 'js-yaml'
import { HelmError } from './helm-error.ts'

// Treats line breaks and blank lines as Go's YAML parser does, which Helm uses. For Go, the "Unicode breaks"
// U+0085, U+2028 and U+2029 end a line, but for js-yaml they do not. So a text with Unicode breaks is read in
// three steps:
//
// 1. `replaceUnicodeBreaks` turns the Unicode breaks into newlines.
// 2. The caller parses that text with js-yaml. The result is a list of events, with one event for each
//    scalar.
// 3. `restoreUnicodeBreaks` reads the affected scalars again from the original text, as Go would.
//
// "Folding" is how YAML joins the lines of a scalar.

const unicodeBreakPattern = /[\u0085\u2028\u2029]/
const allUnicodeBreaksPattern = new RegExp(unicodeBreakPattern, 'g')

/** Any character that ends a line for Go: LF, CR or a Unicode break. */
const breakCharacter = String.raw`[\n\r\u0085\u2028\u2029]`
/** Matches each line break, and counts CRLF as one. */
const lineBreakPattern = new RegExp(String.raw`(?:\r\n|${breakCharacter})`, 'g')
/**
 * Matches a "run": one or more line breaks, with the spaces and tabs around them. The lookbehind makes a
 * match start only at the first of several spaces, which keeps the search linear.
 */
const breakRunPattern = new RegExp(String.raw`(?<![ \t])(?:[ \t]*${lineBreakPattern.source})+[ \t]*`, 'g')
/** Matches `---` or `...` at the start of a line. */
const documentMarkerPattern = new RegExp(String.raw`(?:^|${breakCharacter})(?:---|\.\.\.)(?:\s|$)`)
const leadingBlankLinesPattern = /^(?:[ \t]*\r?\n)+/
/** Matches whitespace at the end of a text. The lookbehind keeps the search linear. */
const trailingWhitespacePattern = /(?<![ \t\r\n])[ \t\r\n]+$/

/** Returns a line break as Go reads it. U+2028 and U+2029 are preserved, and any other becomes a newline. */
function normalizeBreak(lineBreak: string): string {
  return lineBreak === '\u2028' || lineBreak === '\u2029' ? lineBreak : '\n'
}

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
 * Corrects the events of all scalars that have Unicode breaks in `originalText`. An event holds no value,
 * only offsets into the source text. So each corrected value is appended to the source text, escaped as in a
 * double-quoted scalar. The event then gets the offsets of the appended value.
 * @throws HelmError if a double-quoted scalar is invalid, for example because `---` follows a Unicode break
 */
export function restoreUnicodeBreaks(
  events: readonly Event[],
  originalText: string,
): { readonly events: Event[]; readonly source: string } {
  let extendedText = `${originalText}\n`
  const correctedEvents = events.map((event) => {
    if (event.type !== EVENT_ID.SCALAR) return event
    const escapedValue = correctScalar(event, originalText)
    if (escapedValue === null) return event
    const valueStart = extendedText.length
    extendedText += escapedValue
    const valueEnd = extendedText.length
    // `fast` is a flag of js-yaml's events. If it stayed true, js-yaml would copy the content without
    // decoding its escapes.
    return { ...event, valueStart, valueEnd, style: SCALAR_STYLE.DOUBLE_QUOTED, fast: false }
  })
  return { events: correctedEvents, source: extendedText }
}

/**
 * Returns the value of a scalar as Go reads it, escaped for use between double quotes. Returns null if the
 * scalar needs no correction.
 */
function correctScalar(event: ScalarEvent, originalText: string): string | null {
  // A missing value, as in `key:`, has no place in the source, so its offset is negative.
  const isEmptyValue = event.valueStart < 0
  if (isEmptyValue) return null
  const rawValue = originalText.slice(event.valueStart, event.valueEnd)
  if (!hasUnicodeBreaks(rawValue)) return null
  if (event.style !== SCALAR_STYLE.DOUBLE_QUOTED)
    return escapeForQuotes(readPlainSingleQuotedOrBlockScalar(rawValue, event))
  const escapedValue = foldQuotedLines(rawValue)
  if (escapedValue === null) throw new HelmError('manifest', 'a document marker inside of a text')
  return escapedValue
}

/** Escapes a text for use between double quotes. It does not add the quotes. */
function escapeForQuotes(text: string): string {
  return JSON.stringify(text).slice(1, -1)
}

/** Reads a scalar that is not double-quoted. In these styles, a backslash is an ordinary character. */
function readPlainSingleQuotedOrBlockScalar(rawValue: string, event: ScalarEvent): string {
  if (event.style === SCALAR_STYLE.LITERAL_BLOCK) return readBlockLines(rawValue, event)
  if (event.style === SCALAR_STYLE.FOLDED_BLOCK) {
    // A `>` block folds only the line breaks between two lines that are not indented.
    const foldableBreaksPattern = /(?<=\S)[\n\u2028\u2029]+(?=\S)/g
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
  const finalBreaksPattern = /(?<firstBreak>[\n\u2028\u2029])[\n\u2028\u2029]*$/
  if (chomping === CHOMPING_MODE.CLIP) return lines.replace(finalBreaksPattern, '$<firstBreak>')
  return lines.replace(finalBreaksPattern, '')
}

function removeIndentation(lines: string, width: number): string {
  if (width <= 0) return lines
  const indentationPattern = new RegExp(`(?<=^|${breakCharacter}) {1,${width}}`, 'g')
  return lines.replace(indentationPattern, '')
}

/**
 * Folds the content of a double-quoted scalar. The line breaks that remain are written as escapes such as
 * `\n`, so the result is one line. A backslash before a line break joins the lines without a space.
 *
 * Returns null if the content has several lines and is invalid YAML. That is the case if a document marker
 * such as `---` ends the scalar early, or if the content has the forbidden character U+0000.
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

/** Writes normalized line breaks as the escapes of a double-quoted scalar. */
function escapeBreaks(text: string): string {
  return text.replaceAll('\n', '\\n').replaceAll('\u2028', '\\L').replaceAll('\u2029', '\\P')
}

/**
 * Folds a run of line breaks. The first break is dropped if it is a newline. If no break is left, the result
 * is a space. For example, one newline becomes a space, and three newlines become two.
 */
function foldBreakRun(run: string): string {
  const lineBreaks = listBreaks(run)
  const keptBreaks = lineBreaks[0] === '\n' ? lineBreaks.slice(1) : lineBreaks
  return keptBreaks.length === 0 ? ' ' : keptBreaks.join('')
}

function listBreaks(run: string): readonly string[] {
  return (run.match(lineBreakPattern) ?? []).map(normalizeBreak)
}
