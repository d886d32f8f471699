import { withoutFileHeader } from './file-header.ts'
import type { Path } from '../json.ts'
import { keysIn } from './keys-in.ts'
import { type Comment, type Document, rememberedDocument } from './read-document.ts'

/** A comment of one or more lines, and the setting that it explains. */
export interface SettingComment {
  /** The next setting, or the one on the same line. Null at the end of the file. */
  readonly path: Path | null
  readonly text: string
}

/** The text of a comment line, without its leading `#`. */
const wordsOf = (comment: string): string => comment.replace(/^#+ ?/, '').trimEnd()

interface Block {
  readonly start: number
  end: number
  readonly lines: string[]
  /** Whether the comment is on lines of its own, and does not follow a value. */
  readonly isAlone: boolean
}

/** The comments, with those on consecutive lines together. */
function blocksIn({ source, comments }: Document): readonly Block[] {
  const blocks: Block[] = []
  for (const { start, end, isAlone, lineStart } of comments) {
    const words = wordsOf(source.slice(start, end))
    const last = blocks.at(-1)
    const follows = last?.isAlone && isAlone && /^\r?\n?$/.test(source.slice(last.end, lineStart))
    if (last && follows) {
      last.lines.push(words)
      last.end = end
    } else blocks.push({ start, end, isAlone, lines: [words] })
  }
  return blocks
}

/** The most lines that a generated comment takes. */
const maxLines = 4

/** The comment lines of a text, and each run of up to `maxLines` of them joined: wizard versions up to 1.1 wrote such a run on one line. */
function knownLines(text: string): ReadonlySet<string> {
  const lines = text.split('\n').map((line) => wordsOf(/(?:^|\s)(#.*)/.exec(line)?.[1] ?? '').trim())
  return new Set(
    lines.flatMap((_, index) =>
      Array.from({ length: maxLines }, (__, more) => lines.slice(index, index + more + 1).join(' ')),
    ),
  )
}

/** The comments of a values file. `known`: a text whose comments are left out, such as a generated file. Empty for an unreadable text. */
export function commentsIn(text: string, known = ''): readonly SettingComment[] {
  const document = text.includes('#') ? rememberedDocument(withoutFileHeader(text)) : null
  if (!document) return []
  const places = [...keysIn(document.root)]
  const old = knownLines(known)
  return blocksIn(document).flatMap(({ start, end, lines, isAlone }) => {
    const words = lines
      .filter((line) => !old.has(line.trim()) && !/^For vCluster [\d.]{1,12}$/.test(line))
      .join('\n')
      .trim()
    const place = isAlone ? places.find(({ at }) => at > end) : places.findLast(({ at }) => at < start)
    return words === '' ? [] : [{ path: place?.path ?? null, text: words }]
  })
}

/**
 * The comments on lines of their own, each with the path of the key or list item that follows it. A comment may be wrapped, so a line is
 * listed alone, and again extended by each of the next comment lines, up to `maxLines`.
 */
export function explainedKeys(
  document: Document,
): readonly { readonly comment: Comment; readonly path: Path }[] {
  const places = keysIn(document.root)
  let next = places.next()
  return document.comments.flatMap((comment, index) => {
    if (!comment.isAlone) return []
    while (next.done !== true && next.value.at < comment.end) next = places.next()
    if (next.done === true) return []
    const { path, at } = next.value
    return document.comments
      .slice(index, index + maxLines)
      .flatMap(({ end }) => (end <= at ? [{ comment: { ...comment, end }, path }] : []))
  })
}
