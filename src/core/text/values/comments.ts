import { removeFileHeader } from './file-header.ts'
import type { Path } from '../json.ts'
import { type YamlKeyLocation, walkYamlKeys } from './walk-yaml-keys.ts'
import { type YamlComment, type ValuesDocument, parseValuesDocumentCached } from './read-document.ts'

// Finds the comments of a values file, and the setting that each of them explains.

/** A comment of one or more lines, and the setting that it explains. */
export interface SettingComment {
  /** The next setting, or the one on the same line. Null at the end of the file. */
  readonly path: Path | null
  readonly text: string
}

/** Comments on consecutive lines, or a single comment behind a value. */
interface CommentBlock {
  readonly start: number
  end: number
  readonly lines: string[]
  /** False if the comment follows a value. */
  readonly isOnOwnLines: boolean
}

/** Comment lines that the wizard may have generated, with the path of the key or list item below them. */
interface CommentCandidate {
  readonly comment: YamlComment
  readonly path: Path
}

/** The wizard wraps a comment that it generates into at most this many lines. */
const maxGeneratedCommentLines = 4

const commentMarkPattern = /^#+ ?/
/** Matches the comment of a line, such as `# why` in `a: 1 # why`. */
const lineCommentPattern = /(?:^|\s)(?<comment>#.*)/
const singleLineBreakPattern = /^\r?\n?$/
/** Matches the title that the wizard gives to a file: `For vCluster 0.36`. */
const generatedTitlePattern = /^For vCluster [\d.]{1,12}$/

/**
 * Returns the comments of a values file, or an empty list if it is unreadable.
 * @param generatedText a text whose comments are left out, such as the file that the wizard would generate
 */
export function findSettingComments(text: string, generatedText = ''): readonly SettingComment[] {
  const document = text.includes('#') ? parseValuesDocumentCached(removeFileHeader(text)) : null
  if (!document) return []
  const keys = [...walkYamlKeys(document.root)]
  const generatedLines = collectGeneratedLines(generatedText)
  const isByUser = (line: string): boolean =>
    !generatedLines.has(line.trim()) && !generatedTitlePattern.test(line)
  const settingComments: SettingComment[] = []
  for (const block of groupComments(document)) {
    const userText = block.lines.filter(isByUser).join('\n').trim()
    if (userText === '') continue
    settingComments.push({ path: findExplainedKey(block, keys)?.path ?? null, text: userText })
  }
  return settingComments
}

/**
 * A comment on lines of its own explains the next key. A comment behind a value explains the key before it.
 */
function findExplainedKey(
  block: CommentBlock,
  keys: readonly YamlKeyLocation[],
): YamlKeyLocation | undefined {
  if (block.isOnOwnLines) return keys.find((key) => key.offset > block.end)
  return keys.findLast((key) => key.offset < block.start)
}

/** Returns the comments of a document, with those on consecutive lines together. */
function groupComments({ source, comments }: ValuesDocument): readonly CommentBlock[] {
  const blocks: CommentBlock[] = []
  for (const { start, end, isOnOwnLine, lineStart } of comments) {
    const commentText = stripCommentMark(source.slice(start, end))
    const lastBlock = blocks.at(-1)
    const continuesLastBlock =
      isOnOwnLine &&
      lastBlock?.isOnOwnLines &&
      singleLineBreakPattern.test(source.slice(lastBlock.end, lineStart))
    if (continuesLastBlock) {
      lastBlock.lines.push(commentText)
      lastBlock.end = end
    } else {
      blocks.push({ start, end, isOnOwnLines: isOnOwnLine, lines: [commentText] })
    }
  }
  return blocks
}

/**
 * Collects the comment lines of a generated text, each alone and joined with the lines after it: `# a` and
 * `# b` give `a`, `a b` and `b`. The joined forms are needed because versions up to 1.1 of the wizard did not
 * wrap comments.
 */
function collectGeneratedLines(generatedText: string): ReadonlySet<string> {
  const commentTexts = generatedText.split('\n').map(extractCommentText)
  const generatedLines = new Set<string>()
  for (const firstIndex of commentTexts.keys()) {
    for (let lineCount = 1; lineCount <= maxGeneratedCommentLines; lineCount++) {
      generatedLines.add(commentTexts.slice(firstIndex, firstIndex + lineCount).join(' '))
    }
  }
  return generatedLines
}

/** Returns the text of the comment on a line. It is empty if the line has no comment. */
function extractCommentText(line: string): string {
  const comment = lineCommentPattern.exec(line)?.groups?.['comment'] ?? ''
  return stripCommentMark(comment).trim()
}

function stripCommentMark(comment: string): string {
  return comment.replace(commentMarkPattern, '').trimEnd()
}

/**
 * Lists every range of comment lines above a key that could be one generated comment, so that the caller can
 * look each of them up. We cannot tell where a wrapped comment ends, so the ranges overlap: two lines above a
 * key give line 1, lines 1 to 2, and line 2.
 */
export function listCommentCandidatesAboveKeys({
  root,
  comments,
}: ValuesDocument): readonly CommentCandidate[] {
  const candidates: CommentCandidate[] = []
  // Keys and comments are both in the order of the text, so one pass over each is enough.
  const keys = walkYamlKeys(root)
  let nextKey = keys.next().value
  for (const [index, comment] of comments.entries()) {
    if (!comment.isOnOwnLine) continue
    while (nextKey && nextKey.offset < comment.end) nextKey = keys.next().value
    if (!nextKey) break
    for (const { end } of comments.slice(index, index + maxGeneratedCommentLines)) {
      if (end <= nextKey.offset) candidates.push({ comment: { ...comment, end }, path: nextKey.path })
    }
  }
  return candidates
}
