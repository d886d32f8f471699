import { type Event, parseEvents, YAMLException } from 'js-yaml'

// Go's YAML parser, which Helm uses, accepts three things that js-yaml rejects:
// - Text in brackets or quotes continues on a line with less indentation than its parent. For example,
//   formatters often put a closing bracket at the start of a line.
// - A line within brackets is indented with tabs.
// - A comment follows a quote or bracket without a space.
//
// This file repairs such texts with spaces until js-yaml can parse them. The text with the repairs so far is
// called a draft. At the end, the offsets in the result are converted back to the original text.

type ParserOptions = Parameters<typeof parseEvents>[1]

interface Insertion {
  /** The offset in the draft. */
  readonly offset: number
  readonly length: number
}

interface Draft {
  readonly text: string
  /** The spaces that were inserted into the original text, in order. */
  readonly insertions: readonly Insertion[]
}

/** An error in a draft, with its place in the original text. */
interface LocatedError {
  readonly reason: string
  readonly line: number
  readonly originalOffset: number
}

/**
 * Returns the parser events of a YAML text that Go accepts, with offsets into that text.
 * @throws YAMLException
 */
export function readYamlEvents(text: string, options: ParserOptions = {}): Event[] {
  try {
    return parseEvents(text, options)
  } catch (error) {
    if (error instanceof YAMLException) return parseWithRepairs(text, options, error)
    throw error
  }
}

/** A text that needs more repairs counts as invalid. */
const maxRepairs = 200
/** Each repair parses the whole text again, so a long text gets fewer repairs. */
const maxReparsedCharacters = 5_000_000

/** Repairs one error after another, until the text is valid. Throws if an error cannot be repaired. */
function parseWithRepairs(originalText: string, options: ParserOptions, firstError: YAMLException): Event[] {
  const repairLimit = Math.min(maxRepairs, maxReparsedCharacters / originalText.length)
  let draft: Draft = { text: originalText, insertions: [] }
  let currentError = firstError
  const errorHistory = [locateError(firstError, draft)]
  for (let repairCount = 0; repairCount < repairLimit; repairCount++) {
    const nextDraft = repairError(draft, currentError)
    if (!nextDraft) break
    draft = nextDraft
    const eventsOrError = tryParseDraft(draft, options)
    if (!(eventsOrError instanceof YAMLException)) return eventsOrError
    currentError = eventsOrError
    errorHistory.push(locateError(currentError, draft))
  }
  return throwUnrepairedError(originalText, errorHistory)
}

function tryParseDraft(draft: Draft, options: ParserOptions): Event[] | YAMLException {
  try {
    return parseEvents(draft.text, options).map((event) => restoreEventOffsets(event, draft))
  } catch (error) {
    if (error instanceof YAMLException) return error
    throw error
  }
}

function locateError({ mark, reason }: YAMLException, draft: Draft): LocatedError {
  return {
    reason,
    line: mark?.line ?? 0,
    originalOffset: toOriginalOffset(draft, mark?.position ?? 0),
  }
}

/**
 * Throws the first error of the last line that the parser reached. Further errors in that line only show that
 * the repairs did not help.
 */
function throwUnrepairedError(originalText: string, errorHistory: readonly LocatedError[]): never {
  const { originalOffset, reason } = errorHistory.reduce((chosen, error) =>
    error.line > chosen.line ? error : chosen,
  )
  return YAMLException.throwAt(originalText, Math.min(originalOffset, originalText.length), reason)
}

/** Matches a quote or closing bracket and the `#` directly after it. */
const attachedCommentPattern = /^["'\]}]#/

/** Returns null if spaces cannot repair the error. */
function repairError(draft: Draft, { mark, reason }: YAMLException): Draft | null {
  const errorOffset = mark?.position ?? 0
  if (reason === 'deficient indentation') return repairIndentation(draft, errorOffset)
  const charactersAroundError = draft.text.slice(errorOffset - 1, errorOffset + 1)
  const isAttachedComment = attachedCommentPattern.test(charactersAroundError)
  return isAttachedComment ? insertSpaces(draft, [errorOffset], ' ') : null
}

/** More indentation than the parent of any real line has, so that inserting it once is enough. */
const deepIndentation = ' '.repeat(100)

/** Repairs a line that js-yaml finds too little indented, in the first of three ways that applies. */
function repairIndentation(draft: Draft, errorOffset: number): Draft {
  const { text, insertions } = draft
  const lineStart = text.lastIndexOf('\n', errorOffset - 1) + 1
  const lineBeforeError = text.slice(lineStart, errorOffset)
  const hasTab = lineBeforeError.includes('\t')

  // 1. If the error is in the middle of a line with tabs, replace each tab with a space. The text keeps its
  //    length, so there is no insertion to record.
  const isErrorAfterText = lineBeforeError.trim() !== ''
  if (hasTab && isErrorAfterText) {
    const lineWithSpaces = lineBeforeError.replaceAll('\t', ' ')
    return { text: text.slice(0, lineStart) + lineWithSpaces + text.slice(errorOffset), insertions }
  }

  // 2. Indent all closing brackets of the file at once. This is tried only before any other insertion, so
  //    that it happens at most once.
  if (insertions.length === 0) {
    const draftWithIndentedBrackets = indentAllClosingBrackets(draft, errorOffset)
    if (draftWithIndentedBrackets) return draftWithIndentedBrackets
  }

  // 3. Indent only this line. A tab does not count as indentation, so the spaces must come before it.
  const insertionOffset = hasTab ? lineStart : errorOffset
  return insertSpaces(draft, [insertionOffset], deepIndentation)
}

/**
 * Indents all lines that start with a closing bracket. Returns null if the error is not at such a bracket.
 *
 * A formatter writes all closing brackets of a file alike, so this saves one parse for each bracket. It is
 * harmless for a line within a string, because values are read from the original text.
 */
function indentAllClosingBrackets(draft: Draft, errorOffset: number): Draft | null {
  const bracketLines = findClosingBracketLines(draft.text)
  const isErrorAtClosingBracket = bracketLines.some(({ bracketOffset }) => bracketOffset === errorOffset)
  if (!isErrorAtClosingBracket) return null
  const lineStarts = bracketLines.map((line) => line.start)
  return insertSpaces(draft, lineStarts, deepIndentation)
}

/** Matches a `]` or `}` that starts a line, with its indentation. */
const closingBracketLinePattern = /(?<=[\r\n])[ \t]*[\]}]/g

function findClosingBracketLines(text: string): readonly { start: number; bracketOffset: number }[] {
  return Array.from(text.matchAll(closingBracketLinePattern), (match) => {
    const indentationLength = match[0].length - 1
    return { start: match.index, bracketOffset: match.index + indentationLength }
  })
}

/** Inserts the spaces at each of the offsets, which must be in ascending order. */
function insertSpaces(draft: Draft, offsets: readonly number[], spaces: string): Draft {
  // Each earlier insertion moves to the right by the spaces that are now inserted before it.
  const insertions = draft.insertions.map(({ offset, length }) => {
    const newInsertionsBefore = offsets.filter((newOffset) => newOffset <= offset).length
    return { offset: offset + newInsertionsBefore * spaces.length, length }
  })
  let text = ''
  let copiedLength = 0
  for (const offset of offsets) {
    text += draft.text.slice(copiedLength, offset)
    insertions.push({ offset: text.length, length: spaces.length })
    text += spaces
    copiedLength = offset
  }
  text += draft.text.slice(copiedLength)
  return { text, insertions: insertions.toSorted((a, b) => a.offset - b.offset) }
}

function toOriginalOffset({ insertions }: Draft, offsetInDraft: number): number {
  let insertedLength = 0
  for (const { offset, length } of insertions) {
    if (offset < offsetInDraft) insertedLength += Math.min(length, offsetInDraft - offset)
  }
  return offsetInDraft - insertedLength
}

const eventOffsetFields = [
  'start',
  'valueStart',
  'valueEnd',
  'anchorStart',
  'anchorEnd',
  'tagStart',
  'tagEnd',
]

function restoreEventOffsets(event: Event, draft: Draft): Event {
  const fields = Object.entries(event).map(([name, value]) => {
    // A negative offset means that the event lacks this part.
    const isOffset = eventOffsetFields.includes(name) && Number(value) >= 0
    return [name, isOffset ? toOriginalOffset(draft, Number(value)) : value]
  })
  return Object.fromEntries(fields) as Event
}
