import { t } from '../../../i18n/index.ts'
import { type Hunk, computeHunks } from '../../../repositories/edit/report/diff-hunks.ts'
import type { ChangedFile } from '../../../repositories/edit/report/markdown.ts'
import { splitCodeLine } from '../../../ui/code-line.ts'
import styles from './FileDiffs.module.css'

// Shows the changes that the wizard proposes for the user's files: as diffs, or as instructions for editing
// them by hand.

interface DiffLine {
  /** What stands before the text: `+` or `-` for a changed line, otherwise its number in the old file. */
  readonly gutter: string
  readonly text: string
}

const gapAfterGutter = '  '

/** A diff of each file: the changed lines with their context. */
export const FileDiffs = ({ files }: { readonly files: readonly ChangedFile[] }): React.JSX.Element => (
  <>
    {files.map((file) => (
      <FileDiff key={file.name} {...file} />
    ))}
  </>
)

function FileDiff({ name, before, after }: ChangedFile): React.JSX.Element {
  const hunks = computeHunks(before, after)
  const countLines = (sign: '+' | '-'): number =>
    hunks.flatMap(({ lines }) => lines).filter((line) => line.startsWith(sign)).length
  return (
    // Scrollable regions must be focusable with the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section className={styles['file']} aria-label={t`Changes in ${name}`} tabIndex={0}>
      <p>
        <bdi>{name}</bdi>
        <small>{`+${countLines('+')} −${countLines('-')}`}</small>
      </p>
      {hunks.map((hunk) => (
        <pre key={hunk.oldStart}>
          {listDiffLines(hunk).map(({ gutter, text }, index) => (
            // The same line can appear several times.
            // oxlint-disable-next-line react/no-array-index-key
            <span key={index} className={styles['line']} data-sign={gutter}>
              <span className={styles['margin']}>{gutter}</span>
              <ColouredCode text={`${gapAfterGutter}${text}\n`} />
            </span>
          ))}
        </pre>
      ))}
    </section>
  )
}

/**
 * Splits the lines of a hunk in a unified diff, which start with `+`, `-` or a space, into gutter and text.
 */
function listDiffLines({ oldStart, lines }: Hunk): readonly DiffLine[] {
  const diffLines: DiffLine[] = []
  let oldLineNumber = oldStart
  for (const line of lines) {
    const sign = line.slice(0, 1)
    // A line that starts with a backslash is the remark "No newline at end of file".
    if (sign === '\\') continue
    const isUnchanged = sign === ' '
    diffLines.push({ gutter: isUnchanged ? String(oldLineNumber) : sign, text: line.slice(1).trimEnd() })
    const isInOldFile = sign !== '+'
    if (isInOldFile) oldLineNumber++
  }
  return diffLines
}

/** One line with the colours that the editor gives to keys and comments. */
function ColouredCode({ text }: { readonly text: string }): React.JSX.Element {
  const { indent, key, rest, isComment } = splitCodeLine(text)
  return (
    <span className={isComment ? styles['comment'] : undefined}>
      {indent}
      {key && <span className={styles['key']}>{key}</span>}
      {rest}
    </span>
  )
}

/** Instructions for editing the files manually, shown if no automatic edit could be verified. */
export const ManualEditInstructions = ({
  sentences,
}: {
  readonly sentences: readonly string[]
}): React.JSX.Element => (
  <div className={styles['instructions']}>
    <p>{t`There is no patch for this change. Edit your files manually:`}</p>
    <ul>
      {sentences.map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  </div>
)
