import { type Event, parseEvents, YAMLException } from 'js-yaml'

// Go's YAML parser, which Helm uses, accepts two things that js-yaml rejects:
// - Text in brackets or quotes continues on a line with less indentation than its parent. Formatters often
//   write a closing bracket like that.
// - A comment follows a quote or bracket without a space.
//
// This file repairs such texts by inserting spaces until js-yaml can parse them. Then it converts the offsets
// in the result back to the original text.

type ParserOptions = Parameters<typeof parseEvents>[1]

interface Insertion {
  /** The offset in the repaired text. */
  readonly offset: number
  readonly length: number
}

interface RepairedText {
  readonly text: string
  /** The spaces that were inserted into the original text, in order. */
  readonly insertions: readonly Insertion[]
}

/** A text that needs more repairs counts as invalid. */
const maxRepairs = 200
/** Each repair parses the whole text again, so a long text gets fewer repairs. */
const maxReparsedCharacters = 5_000_000

/** More indentation than the parent of any real line has, so that inserting it once is enough. */
const deepIndentation = ' '.repeat(100)

/** Matches a `]` or `}` that starts a line, with its indentation. */
const closingBracketLinePattern = /(?<=[\r\n])[ \t]*[\]}]/g
/** Matches a quote or closing bracket and the `#` directly after it. */
const attachedCommentPattern = /^["'\]}]#/

const eventOffsetFields = [
  'start',
  'valueStart',
  'valueEnd',
  'anchorStart',
  'anchorEnd',
  'tagStart',
  'tagEnd',
]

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

/**
 * Repairs one error after another, until the text is valid. Otherwise it throws the error that it could not
 * repair.
 */
function parseWithRepairs(originalText: string, options: ParserOptions, firstError: YAMLException): Event[] {
  const repairLimit = Math.min(maxRepairs, maxReparsedCharacters / originalText.length)
  let repairedText: RepairedText = { text: originalText, insertions: [] }
  let latestError = firstError
  let errorToReport = locateError(firstError, repairedText)
  for (let repairCount = 0; repairCount < repairLimit; repairCount++) {
    const nextText = repairError(repairedText, latestError)
    if (!nextText) break
    repairedText = nextText
    try {
      return parseRepairedText(repairedText, options)
    } catch (error) {
      if (!(error instanceof YAMLException)) throw error
      latestError = error
    }
    // Another error in the same line only shows that the repair did not help, so the earlier one is reported.
    const locatedError = locateError(latestError, repairedText)
    if (locatedError.line > errorToReport.line) errorToReport = locatedError
  }
  const errorOffset = Math.min(errorToReport.originalOffset, originalText.length)
  return YAMLException.throwAt(originalText, errorOffset, errorToReport.reason)
}

function parseRepairedText(repairedText: RepairedText, options: ParserOptions): Event[] {
  return parseEvents(repairedText.text, options).map((event) => restoreEventOffsets(event, repairedText))
}

interface LocatedError {
  readonly reason: string
  readonly line: number
  readonly originalOffset: number
}

function locateError({ mark, reason }: YAMLException, repairedText: RepairedText): LocatedError {
  return {
    reason,
    line: mark?.line ?? 0,
    originalOffset: toOriginalOffset(repairedText, mark?.position ?? 0),
  }
}

/** Returns null if spaces cannot repair the error. */
function repairError(repairedText: RepairedText, { mark, reason }: YAMLException): RepairedText | null {
  const errorOffset = mark?.position ?? 0
  if (reason === 'deficient indentation') return repairIndentation(repairedText, errorOffset)
  const charactersAroundError = repairedText.text.slice(errorOffset - 1, errorOffset + 1)
  const isAttachedComment = attachedCommentPattern.test(charactersAroundError)
  return isAttachedComment ? insertSpaces(repairedText, [errorOffset], ' ') : null
}

/** Repairs a line that js-yaml finds too little indented, in the first of three ways that applies. */
function repairIndentation(repairedText: RepairedText, errorOffset: number): RepairedText {
  const { text, insertions } = repairedText
  const lineStart = text.lastIndexOf('\n', errorOffset - 1) + 1
  const lineBeforeError = text.slice(lineStart, errorOffset)
  const hasTab = lineBeforeError.includes('\t')

  // 1. The error is in the middle of a line with tabs. Within brackets, a tab separates like a space, but
  //    js-yaml does not count it as indentation. Replacing the tabs with spaces moves no offset.
  const isErrorAfterText = lineBeforeError.trim() !== ''
  if (hasTab && isErrorAfterText) {
    const lineWithSpaces = lineBeforeError.replaceAll('\t', ' ')
    return { text: text.slice(0, lineStart) + lineWithSpaces + text.slice(errorOffset), insertions }
  }

  // 2. Indent all closing brackets of the file at once. This is tried only before any other insertion, so
  //    that it happens at most once.
  if (insertions.length === 0) {
    const textWithIndentedBrackets = indentAllClosingBrackets(repairedText, errorOffset)
    if (textWithIndentedBrackets) return textWithIndentedBrackets
  }

  // 3. Indent only this line. A tab does not count as indentation, so the spaces must come before it.
  const insertionOffset = hasTab ? lineStart : errorOffset
  return insertSpaces(repairedText, [insertionOffset], deepIndentation)
}

/**
 * Indents all lines that start with a closing bracket. Returns null if the error is not at such a bracket.
 *
 * A formatter writes all closing brackets of a file alike, so this saves one parse for each bracket. It is
 * harmless for a line within a string, because values are read from the original text.
 */
function indentAllClosingBrackets(repairedText: RepairedText, errorOffset: number): RepairedText | null {
  const bracketLines = findClosingBracketLines(repairedText.text)
  const isErrorAtClosingBracket = bracketLines.some(({ bracketOffset }) => bracketOffset === errorOffset)
  if (!isErrorAtClosingBracket) return null
  const lineStarts = bracketLines.map((line) => line.start)
  return insertSpaces(repairedText, lineStarts, deepIndentation)
}

function findClosingBracketLines(text: string): readonly { start: number; bracketOffset: number }[] {
  return Array.from(text.matchAll(closingBracketLinePattern), (match) => {
    const indentationLength = match[0].length - 1
    return { start: match.index, bracketOffset: match.index + indentationLength }
  })
}

/** Inserts the spaces at each of the offsets, which must be in ascending order. */
function insertSpaces(repairedText: RepairedText, offsets: readonly number[], spaces: string): RepairedText {
  // Each earlier insertion moves to the right by the spaces that are now inserted before it.
  const insertions = repairedText.insertions.map(({ offset, length }) => {
    const newInsertionsBefore = offsets.filter((newOffset) => newOffset <= offset).length
    return { offset: offset + newInsertionsBefore * spaces.length, length }
  })
  let text = ''
  let copiedLength = 0
  for (const offset of offsets) {
    text += repairedText.text.slice(copiedLength, offset)
    insertions.push({ offset: text.length, length: spaces.length })
    text += spaces
    copiedLength = offset
  }
  text += repairedText.text.slice(copiedLength)
  return { text, insertions: insertions.toSorted((a, b) => a.offset - b.offset) }
}

function toOriginalOffset({ insertions }: RepairedText, repairedOffset: number): number {
  let insertedLength = 0
  for (const { offset, length } of insertions) {
    if (offset < repairedOffset) insertedLength += Math.min(length, repairedOffset - offset)
  }
  return repairedOffset - insertedLength
}

function restoreEventOffsets(event: Event, repairedText: RepairedText): Event {
  const fields = Object.entries(event).map(([name, value]) => {
    // A negative offset means that the event lacks this part.
    const isOffset = eventOffsetFields.includes(name) && Number(value) >= 0
    return [name, isOffset ? toOriginalOffset(repairedText, Number(value)) : value]
  })
  return Object.fromEntries(fields) as Event
}
