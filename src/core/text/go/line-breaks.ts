import { EVENT_ID, SCALAR_STYLE, CHOMPING_MODE, type Event, type ScalarEvent } from 'js-yaml'
import { HelmError } from './helm-error.ts'

// Go's YAML parser, which Helm uses, treats U+0085, U+2028 and U+2029 as line breaks, but js-yaml does not.
// This file corrects js-yaml's results for such texts. "Folding" is how YAML joins the lines of a string.

const unicodeBreak = /[\u0085\u2028\u2029]/
const lineBreakPattern = /\r\n|[\n\r\u0085\u2028\u2029]/g
/** Matches one or more line breaks, with the spaces and tabs around them. */
const breakRunPattern =
  /(?<![ \t])[ \t]*(?:\r\n|[\n\r\u0085\u2028\u2029])(?:[ \t]*(?:\r\n|[\n\r\u0085\u2028\u2029]))*[ \t]*/g
const documentMarker = /(?:^|[\n\r\u0085\u2028\u2029])(?:---|\.\.\.)(?:\s|$)/

/**
 * Checks whether a text has one of the characters that end a line in Go's parser but not in js-yaml: U+0085,
 * U+2028, U+2029.
 */
export const hasUnicodeBreaks = (text: string): boolean => unicodeBreak.test(text)

/** Replaces these characters with newlines. All offsets stay the same. */
export const replaceUnicodeBreaks = (text: string): string => text.replaceAll(/[\u0085\u2028\u2029]/g, '\n')

/** Removes blank lines at the start; the first line keeps its indentation. */
export const trimBlankStart = (text: string): string => text.replace(/^(?:[ \t]*\r?\n)+/, '')

/**
 * Removes blank lines and spaces at the end. `trimEnd` would also remove no-break spaces and byte order
 * marks, which are text in YAML.
 */
export const trimBlankEnd = (text: string): string => text.replace(/(?<![ \t\r\n])[ \t\r\n]+$/, '')

/** Returns a line break as Go reads it: only U+2028 and U+2029 are preserved. */
const normalizeBreak = (lineBreak: string): string => (/[\u2028\u2029]/.test(lineBreak) ? lineBreak : '\n')

/**
 * Returns the result of folding consecutive line breaks with the spaces around them: the first is removed,
 * unless it is U+2028 or U+2029. If nothing remains, the result is a space.
 */
function foldRun(run: string): string {
  const [first = '', ...laterBreaks] = (run.match(lineBreakPattern) ?? []).map(normalizeBreak)
  const keptBreaks = (first === '\n' ? '' : first) + laterBreaks.join('')
  return keptBreaks === '' ? ' ' : keptBreaks
}

const escapeByBreak = new Map([
  ['\n', '\\n'],
  ['\u2028', '\\L'],
  ['\u2029', '\\P'],
])

/**
 * Folds the content of a double-quoted YAML string to one line: a single line break becomes a space, several
 * lose the first one, white space around them is removed, and a backslash before a line break joins the
 * lines. Null if a document marker ends the text early.
 */
export function foldQuotedLines(content: string): string | null {
  const start = content.search(/[\n\r\u0085\u2028\u2029]/)
  if (start < 0) return content
  // U+0000 is used below to mark a backslash that joins lines, so that both can be removed at the end.
  if (content.includes('\u0000') || documentMarker.test(content.slice(start))) return null
  return content
    .replace(breakRunPattern, (run, offset: number) => {
      const joinsLines = run.search(/[ \t]/) !== 0 && followsBackslash(content, offset)
      const keptBreaks = joinsLines
        ? (run.match(lineBreakPattern) ?? []).slice(1).map(normalizeBreak).join('')
        : foldRun(run)
      return (
        (joinsLines ? '\u0000' : '') +
        keptBreaks.replaceAll(/[\n\u2028\u2029]/g, (end) => escapeByBreak.get(end) ?? end)
      )
    })
    .replaceAll('\\\u0000', '')
}

/** Checks whether the previous character is a backslash that is not itself escaped. */
function followsBackslash(text: string, offset: number): boolean {
  let slashes = 0
  while (text.charAt(offset - 1 - slashes) === '\\') slashes++
  return slashes % 2 === 1
}

/**
 * Corrects the parser events of a text with Unicode line breaks, so that it is read as in Go. `events` come
 * from parsing the text with newlines in their place. Each string that differs is appended to the source, and
 * its event is pointed there.
 * @throws TemplateError('manifest') if such a line ends a document
 */
export function restoreUnicodeBreaks(
  events: readonly Event[],
  text: string,
): { readonly events: Event[]; readonly source: string } {
  let source = `${text}\n`
  const restored = events.map((event) => {
    if (event.type !== EVENT_ID.SCALAR) return event
    const content = rereadScalar(event, text)
    if (content === null) return event
    const valueStart = source.length
    source += content
    const position = { valueStart, valueEnd: source.length, style: SCALAR_STYLE.DOUBLE_QUOTED, fast: false }
    return { ...event, ...position }
  })
  return { events: restored, source }
}

/**
 * Returns the double-quoted content that represents the string as Go reads it, or null if js-yaml reads the
 * same.
 */
function rereadScalar(event: ScalarEvent, text: string): string | null {
  const sourceText = text.slice(Math.max(event.valueStart, 0), Math.max(event.valueEnd, 0))
  if (!hasUnicodeBreaks(sourceText)) return null
  if (event.style === SCALAR_STYLE.DOUBLE_QUOTED) return foldQuotedLines(sourceText) ?? throwDocumentEnd()
  if (event.style === SCALAR_STYLE.LITERAL_BLOCK) return escapeForQuotes(readLiteralBlock(sourceText, event))
  if (event.style === SCALAR_STYLE.FOLDED_BLOCK)
    return escapeForQuotes(
      readLiteralBlock(sourceText, event).replace(/(?<=\S)[\n\u2028\u2029]+(?=\S)/g, foldRun),
    )
  const folded = sourceText.replace(breakRunPattern, foldRun)
  return escapeForQuotes(event.style === SCALAR_STYLE.SINGLE_QUOTED ? folded.replaceAll("''", "'") : folded)
}

function throwDocumentEnd(): never {
  throw new HelmError('manifest', 'a document marker inside of a text')
}

const escapeForQuotes = (text: string): string => JSON.stringify(text).slice(1, -1)

/**
 * Removes the indentation of a block text. Its chomping mode says how many final line breaks stay: all
 * (keep), one (clip) or none.
 */
function readLiteralBlock(sourceText: string, { indent, chomping }: ScalarEvent): string {
  const margin = new RegExp(`(^|[\\n\\r\\u0085\\u2028\\u2029]) {1,${Math.max(indent, 1)}}`, 'g')
  const text = (indent > 0 ? sourceText.replace(margin, '$1') : sourceText).replace(
    lineBreakPattern,
    normalizeBreak,
  )
  if (chomping === CHOMPING_MODE.KEEP) return text
  return text.replace(/([\n\u2028\u2029])[\n\u2028\u2029]*$/, chomping === CHOMPING_MODE.CLIP ? '$1' : '')
}
