import type { Path } from '../../json.ts'
import type { YamlComment } from '../read-document.ts'
import { commentWidth, unwrapComments, wrapComment } from './wrap-comment.ts'

// Reads and writes the text of a to-do comment, which marks a setting that the user still has to fill in. The
// comment has the keys of the setting, a marker and a description. A long description is wrapped onto
// "continuation lines":
//
//   # host: TO FILL IN, the address of the API
//   # spec.tls: TO FILL IN,
//   #   a long description

export const todoMarker = 'TO FILL IN'
/** Matches `# tls.host: TO FILL IN, the address`. The description is optional. */
const todoPattern = /^# ?(?<dottedKeys>[\w-]+(?:\.[\w-]+)*): TO FILL IN(?:, *(?<description>.*?))?\s*$/

/** Each continuation line starts with this prefix. */
const continuationPrefix = '#   '
/** The regular expression for one continuation line. Unlike commented-out YAML, such a line has no colon. */
const continuationLineSource = String.raw` *${continuationPrefix}\w[^:\r\n]*`
/** Matches one whole continuation line of a wrapped description. */
const continuationLinePattern = new RegExp(`^${continuationLineSource}$`)
/** Matches all continuation lines at the start of a text, each with the line break before it. */
const leadingContinuationLinesPattern = new RegExp(
  String.raw`^(?:\r?\n${continuationLineSource}(?=[\r\n]|$))+`,
)

/** What a to-do comment says, and where it is. */
export interface ParsedTodo {
  /** The keys that the comment names. They lead from the map around the comment to the setting. */
  readonly relativePath: Path
  readonly description: string
  readonly start: number
  readonly end: number
  readonly column: number
}

/**
 * Parses a comment with its continuation lines. Returns null unless it is a to-do comment on its own line.
 */
export function parseTodo(source: string, comment: YamlComment): ParsedTodo | null {
  if (!comment.isOnOwnLine) return null
  const { start, end, lineStart } = comment
  const { dottedKeys, description = '' } = todoPattern.exec(source.slice(start, end))?.groups ?? {}
  if (dottedKeys === undefined) return null
  // A wrapped description starts on the next line, so the first line ends with the marker and a comma.
  const isWrapped = source.endsWith(`${todoMarker},`, end)
  const continuationMatch = isWrapped ? leadingContinuationLinesPattern.exec(source.slice(end)) : null
  const continuationText = continuationMatch?.[0] ?? ''
  return {
    relativePath: dottedKeys.split('.'),
    description: description || unwrapComments(continuationText).trim(),
    start,
    end: end + continuationText.length,
    column: start - lineStart,
  }
}

/** Checks whether a line is the first line of a to-do comment, or looks like a continuation line. */
export function isTodoLine(line: string): boolean {
  return line.includes(todoMarker) || continuationLinePattern.test(line)
}

/**
 * Matches a description of only words and commas. Other descriptions are not wrapped, because their lines
 * might not be recognised as continuation lines.
 */
const wrappableDescriptionPattern = /^\w[\w ,]*$/

/** Formats the lines of a to-do comment that starts at a column, without their indentation. */
export function formatTodoComment(
  dottedKeys: string,
  description: string,
  column: number,
): readonly string[] {
  const keyAndMarker = `# ${dottedKeys}: ${todoMarker}`
  if (description === '') return [keyAndMarker]
  const singleLine = `${keyAndMarker}, ${description}`
  const shouldWrap =
    column + singleLine.length > commentWidth && wrappableDescriptionPattern.test(description)
  return shouldWrap
    ? [`${keyAndMarker},`, ...wrapComment(description, column, continuationPrefix)]
    : [singleLine]
}
