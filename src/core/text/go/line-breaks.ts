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

export const hasUnicodeBreaks = (text: string): boolean => unicodeBreakPattern.test(text)

/**
 * Replaces the Unicode breaks with newlines, so that js-yaml can parse the text. All offsets stay the same.
 */
export const replaceUnicodeBreaks = (text: string): string => text.replaceAll(/[\u0085\u2028\u2029]/g, '\n')

/** Removes blank lines at the start. The first line with text keeps its indentation. */
export const trimLeadingBlankLines = (text: string): string => text.replace(/^(?:[ \t]*\r?\n)+/, '')

/** Matches whitespace at the end of a text. The lookbehind keeps the search linear. */
const trailingWhitespacePattern = /(?<![ \t\r\n])[ \t\r\n]+$/

/**
 * Removes spaces, tabs and newlines at the end. `trimEnd` would also remove no-break spaces and byte order
 * marks, which are text in YAML.
 */
export const trimTrailingAsciiWhitespace = (text: string): string =>
  text.replace(trailingWhitespacePattern, '')

const breakCharacterSource = String.raw`[\n\r\u0085\u2028\u2029]`

/** Matches each line break of Go: CRLF, LF, CR or a Unicode break. */
const lineBreakPattern = new RegExp(String.raw`\r\n|${breakCharacterSource}`, 'g')

/**
 * Matches a "run": one or more line breaks, with the spaces and tabs around them. The lookbehind makes a
 * match start only at the first of several spaces, which keeps the search linear.
 */
const breakRunPattern = new RegExp(String.raw`(?<![ \t])(?:[ \t]*${breakCharacterSource})+[ \t]*`, 'g')

/** Returns a line break as Go reads it. U+2028 and U+2029 are preserved, and any other becomes a newline. */
function normalizeBreak(lineBreak: string): string {
  return lineBreak === '\u2028' || lineBreak === '\u2029' ? lineBreak : '\n'
}

/**
 * Corrects all scalars that have Unicode breaks in `originalText`. Returns new events, and the source text
 * that belongs to them.
 *
 * We cannot store a corrected value in its event, because an event only points to a part of the source text.
 * Correcting the value in place would move everything behind it. So the corrected values are added at the end
 * of the source text, and their events point there.
 * @throws HelmError if a double-quoted scalar is invalid, for example because `---` follows a Unicode break
 */
export function restoreUnicodeBreaks(
  events: readonly Event[],
  originalText: string,
): { readonly events: Event[]; readonly source: string } {
  let source = `${originalText}\n`
  const correctedEvents = events.map((event) => {
    if (event.type !== EVENT_ID.SCALAR) return event
    const escapedValue = correctScalar(event, originalText)
    if (escapedValue === null) return event
    const newPosition = { valueStart: source.length, valueEnd: source.length + escapedValue.length }
    source += escapedValue
    // js-yaml decodes escapes only in a double-quoted scalar, and only if the flag `fast` is off.
    return { ...event, ...newPosition, style: SCALAR_STYLE.DOUBLE_QUOTED, fast: false }
  })
  return { events: correctedEvents, source }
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
  const isDoubleQuoted = event.style === SCALAR_STYLE.DOUBLE_QUOTED
  if (!isDoubleQuoted) return escapeForQuotes(readScalarWithoutEscapes(rawValue, event))
  const escapedValue = foldQuotedLines(rawValue)
  if (escapedValue === null) throw new HelmError('manifest', 'a document marker inside of a text')
  return escapedValue
}

/** Escapes a text for use between double quotes. It does not add the quotes. */
function escapeForQuotes(text: string): string {
  return JSON.stringify(text).slice(1, -1)
}

/** Reads a scalar in any of the styles in which a backslash is an ordinary character. */
function readScalarWithoutEscapes(rawValue: string, event: ScalarEvent): string {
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
  const indentationPattern = new RegExp(`(?<=^|${breakCharacterSource}) {1,${width}}`, 'g')
  return lines.replace(indentationPattern, '')
}

/** Matches `---` or `...` at the start of a line. */
const documentMarkerPattern = new RegExp(String.raw`(?:^|${breakCharacterSource})(?:---|\.\.\.)(?:\s|$)`)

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
