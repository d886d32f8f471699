import type { OffsetRange } from '../../text/values/positions.ts'
import { couldBeLiteralSecret, looksLikeRandomPassword } from './names.ts'
import { outlineStructure } from './outline-structure.ts'
import { type SecretReason, type SecretSpan, findSecretsInJoinedParts } from './spans.ts'
import { classifyScalars } from './walk.ts'

// Finds the secrets in the comments of a YAML text, so that they can be redacted. Comments often keep an old
// password, or lines that were commented out. A "span" is the range of one secret in the text.

const trailingCommentPattern = /^[ \t]+#.*/
const commentWordPattern = /[^\s#]\S*/g
const maxTrailingCommentLength = 300

/**
 * Finds secrets in the comment after a secret value. Such a comment often names the previous secret:
 * `password: abc # was Tr0ub4dor`.
 */
export function findTrailingCommentSecrets(
  text: string,
  valueEnd: number,
  reason: SecretReason,
): SecretSpan[] {
  const textAfterValue = text.slice(valueEnd, valueEnd + maxTrailingCommentLength)
  const comment = trailingCommentPattern.exec(textAfterValue)?.[0] ?? ''
  const spans: SecretSpan[] = []
  for (const match of comment.matchAll(commentWordPattern)) {
    const [word] = match
    const isUrl = word.includes('://')
    if (!looksLikeRandomPassword(word) || isUrl) continue
    const start = valueEnd + match.index
    spans.push({ start, end: start + word.length, reason })
  }
  return spans
}

/**
 * Finds the secrets in all comments of a YAML text.
 * @param scalarRanges the ranges of all keys and values. A `#` in such a range starts no comment.
 * @param findSecrets searches a text for secrets
 */
export function findSecretsInComments(
  text: string,
  scalarRanges: readonly OffsetRange[],
  findSecrets: (blockText: string) => readonly SecretSpan[],
): readonly SecretSpan[] {
  const comments = findComments(text, scalarRanges)

  // Some secrets can be recognised from the comments alone, such as `# password: abc`. To find them, the
  // comments on consecutive lines are joined without their `#` marks, and searched as one text.
  const spansInBlocks = groupCommentBlocks(text, comments).flatMap((block) =>
    findSecretsInJoinedParts(text, block, findSecrets),
  )
  // Other secrets need the surrounding YAML as context, such as `# value: abc` below `name: DB_PASSWORD`.
  const spansInContext = findSecretsByUncommenting(text, comments)
  return [...spansInBlocks, ...spansInContext]
}

/** Matches a `#` at the start of the text, or after a space, a quote or a closing bracket. */
const commentStartPattern = /(?<=^|[\s"'\]}])#/g

/** Each comment reaches from its `#` to the start of the next line. */
function findComments(text: string, scalarRanges: readonly OffsetRange[]): readonly OffsetRange[] {
  if (!text.includes('#')) return []
  const scalars = scalarRanges.toSorted((a, b) => a.start - b.start)
  const comments: OffsetRange[] = []
  let scalarIndex = 0
  for (const { index: start } of text.matchAll(commentStartPattern)) {
    scalarIndex = skipRangesBefore(start, scalars, scalarIndex)
    const scalar = scalars[scalarIndex]
    const isInScalar = scalar !== undefined && scalar.start <= start
    const isInPreviousComment = start < (comments.at(-1)?.end ?? 0)
    if (isInScalar || isInPreviousComment) continue
    const lineBreakIndex = text.indexOf('\n', start)
    comments.push({ start, end: lineBreakIndex < 0 ? text.length : lineBreakIndex + 1 })
  }
  return comments
}

/**
 * Returns the index of the first range that ends after the offset. Starting at `startIndex` keeps repeated
 * calls linear.
 */
function skipRangesBefore(offset: number, sortedRanges: readonly OffsetRange[], startIndex: number): number {
  let index = startIndex
  while ((sortedRanges[index]?.end ?? Infinity) <= offset) index++
  return index
}

/**
 * Matches the first character after the `#` marks of a comment, or the end of a comment that has only marks.
 */
const endOfMarksPattern = /[^#]|$/

/**
 * Groups the comments on consecutive lines into blocks, and leaves out their `#` marks. A comment after a
 * value, as in `a: 1 # note`, is a block of its own.
 */
function groupCommentBlocks(
  text: string,
  comments: readonly OffsetRange[],
): readonly (readonly OffsetRange[])[] {
  const blocks: OffsetRange[][] = []
  let previousCommentEnd = 0
  let isPreviousCommentWholeLine = false
  for (const { start, end } of comments) {
    const markLength = text.slice(start, end).search(endOfMarksPattern)
    const content = { start: start + markLength, end }

    // A comment continues the block if the previous comment fills its line, and only white space is between
    // them.
    const textBetweenComments = text.slice(previousCommentEnd, start)
    const continuesBlock = isPreviousCommentWholeLine && textBetweenComments.trim() === ''
    if (continuesBlock) blocks.at(-1)?.push(content)
    else blocks.push([content])

    const textLeftOfComment = textBetweenComments.slice(textBetweenComments.lastIndexOf('\n') + 1)
    isPreviousCommentWholeLine = textLeftOfComment.trim() === ''
    previousCommentEnd = end
  }
  return blocks
}

/** Matches a comment that looks like YAML: `# - item`, `# key: value`, or an indented line. */
const commentedOutYamlPattern = /^#(?:[ \t]*(?:- |[\w./-]+: )| {2,}\S)/
/**
 * Matches a place where the context decides whether a value is a secret: a variable's value, a Secret's data,
 * or a flag in a list.
 */
const contextDependentValuePattern = /\b(?:value|data|stringData):|- +["']?--/
/**
 * Editors comment out a line by adding `#` with or without a space. The line gets its old indentation back
 * only if the right mark is removed, so both marks are tried.
 */
const commentMarks = ['#', '# ']

/**
 * Finds secrets in commented-out YAML, in three steps:
 * 1. Remove the comment marks, so that the commented-out lines become part of the YAML again.
 * 2. Search the resulting text.
 * 3. Keep only the secrets that are in a comment of the original text.
 */
function findSecretsByUncommenting(text: string, comments: readonly OffsetRange[]): SecretSpan[] {
  const yamlComments = comments.filter(({ start, end }) =>
    commentedOutYamlPattern.test(text.slice(start, end)),
  )
  if (yamlComments.length === 0 || !contextDependentValuePattern.test(text)) return []
  return commentMarks.flatMap((mark) => {
    const uncommentedParts = listPartsBetweenMarks(text, yamlComments, mark)
    const spans = findSecretsInJoinedParts(text, uncommentedParts, findSecretsRevealedByContext)
    return restrictSpansToComments(text, spans, yamlComments)
  })
}

/**
 * Splits the text into the parts that remain if `mark` is cut from the start of each comment. If a comment
 * does not start with `mark`, only its `#` is cut.
 */
function listPartsBetweenMarks(
  text: string,
  comments: readonly OffsetRange[],
  mark: string,
): readonly OffsetRange[] {
  const parts: OffsetRange[] = []
  let partStart = 0
  for (const comment of comments) {
    parts.push({ start: partStart, end: comment.start })
    const markLength = text.startsWith(mark, comment.start) ? mark.length : 1
    partStart = comment.start + markLength
  }
  parts.push({ start: partStart, end: text.length })
  return parts
}

/**
 * Finds the values that other lines reveal as secrets, such as the `value` of a variable named `DB_PASSWORD`.
 */
function findSecretsRevealedByContext(text: string): SecretSpan[] {
  const spans: SecretSpan[] = []
  for (const scalar of outlineStructure(text).flatMap((root) => classifyScalars(root))) {
    const { node, secretReason } = scalar
    // A line such as `# password: abc` needs no context. The search of the comment blocks has already found
    // it.
    const isRevealedByOwnKey = secretReason === 'name says secret'
    if (secretReason === null || isRevealedByOwnKey) continue
    if (couldBeLiteralSecret(scalar.text))
      spans.push({ start: node.start, end: node.end, reason: secretReason })
  }
  return spans
}

/**
 * Keeps the spans that start in a comment. A span that continues over several comments is split into one span
 * for each comment.
 */
function restrictSpansToComments(
  text: string,
  spans: readonly SecretSpan[],
  comments: readonly OffsetRange[],
): SecretSpan[] {
  const restrictedSpans: SecretSpan[] = []
  let firstCommentIndex = 0
  for (const span of spans) {
    firstCommentIndex = skipRangesBefore(span.start, comments, firstCommentIndex)
    const firstComment = comments[firstCommentIndex]
    const startsInComment = firstComment !== undefined && span.start >= firstComment.start
    if (!startsInComment) continue

    let indexAfterLastComment = firstCommentIndex + 1
    while ((comments[indexAfterLastComment]?.start ?? Infinity) < span.end) indexAfterLastComment++
    const commentsOfSpan = comments.slice(firstCommentIndex, indexAfterLastComment)
    for (const comment of commentsOfSpan) restrictedSpans.push(clipSpanToComment(text, span, comment))
  }
  return restrictedSpans
}

/** Matches the first character of a comment that is neither a mark nor a space. */
const commentContentPattern = /[^#\s]/

/** Shortens a span to the part that is within a comment, without the comment's marks and line break. */
function clipSpanToComment(text: string, span: SecretSpan, comment: OffsetRange): SecretSpan {
  const commentText = text.slice(comment.start, comment.end)
  const contentStart = comment.start + commentText.search(commentContentPattern)
  const contentEnd = comment.start + commentText.trimEnd().length
  return { ...span, start: Math.max(span.start, contentStart), end: Math.min(span.end, contentEnd) }
}
