import { Fragment } from 'react'
import styles from './Commands.module.css'
import { t } from '../i18n/index.ts'
import { CopyButton } from './ExportButtons.tsx'
import { copyButtonAriaLabels } from './messages.ts'
import { Prose } from './Prose.tsx'

// Shows shell commands with a copy button, alone or as the numbered steps of a procedure.

/** Commands to run together. */
export interface CommandBlockProps {
  readonly text: string
  /** The name by which instructions refer to the commands. */
  readonly title?: string | undefined
  /** Describes the expected output. */
  readonly note?: string | undefined
  /** Says that the commands need another shell. */
  readonly shellNote?: string | undefined
}

/** Matches an option such as `-n` or `--dry-run`. The group keeps the options in the result of `split`. */
const optionPattern = /(?<=\s)(?<option>--?[a-z][\w-]*)/

/**
 * Shows commands, and prevents line breaks inside an option. A break would make `--dry-run` look like
 * `--dry-` and `run`.
 */
function renderCode(text: string): React.JSX.Element {
  return <pre>{text.split(optionPattern).map(renderTextOrOption)}</pre>
}

/**
 * In a text that was split by `optionPattern`, plain text and options alternate, starting with plain text.
 */
function renderTextOrOption(part: string, index: number): React.ReactNode {
  const isPlainText = index % 2 === 0
  if (isPlainText) return part
  return (
    // Parts have no other identity than their position.
    // oxlint-disable-next-line react/no-array-index-key
    <span key={index} className={styles['flag']}>
      {part}
    </span>
  )
}

/**
 * Returns the first line of a command, which is enough to identify it, without a backslash that continues it.
 */
function getFirstLine(text: string): string {
  const line = text.split('\n', 1)[0] ?? ''
  return line.replace(/ \\$/, '')
}

function renderNote(note: string | undefined): React.ReactNode {
  return (
    note && (
      <p className={styles['note']}>
        <Prose text={note} />
      </p>
    )
  )
}

/** Commands with a copy button and the expected output. */
export const CommandBlock = ({ title, text, note, shellNote }: CommandBlockProps): React.JSX.Element => (
  <div className={styles['command']}>
    {title && <p className={styles['title']}>{title}</p>}
    {renderCode(text)}
    <div className={styles['copy']}>
      <CopyButton
        getText={() => text}
        contentName={copyButtonAriaLabels.command(title ?? getFirstLine(text))}
      />
    </div>
    {renderNote(shellNote)}
    {renderNote(note)}
  </div>
)

/** Commands that are folded under a name, so that they do not push the other steps out of view. */
type FoldedScriptProps = CommandBlockProps & ScriptFold

export interface ScriptFold {
  /** Says what the script does. */
  readonly title: string
  /** The commands of the script that change something. They stay visible while the script is folded. */
  readonly mutatingCommands: readonly string[]
  /** Stands for those commands if they are too many. */
  readonly sentence?: string
  /** The lines that set a variable, such as `SIZE='20Gi'`. */
  readonly declarations?: readonly string[]
}

const renderExcerpt = (caption: string, lines: readonly string[]): React.ReactNode =>
  lines.length > 0 && (
    <figure className={styles['excerpt']}>
      <figcaption>{caption}</figcaption>
      {lines.map((line, index) => (
        // A script may run the same command twice.
        // oxlint-disable-next-line react/no-array-index-key
        <Fragment key={index}>{renderCode(line)}</Fragment>
      ))}
    </figure>
  )

/** A folded script. Its copy button always copies the whole script. */
export const FoldedScript = ({
  title,
  text,
  mutatingCommands,
  sentence,
  declarations = [],
  note,
}: FoldedScriptProps): React.JSX.Element => (
  <div className={`${styles['command']} ${styles['script']}`}>
    <details>
      <summary>
        <span>{title}</span> <small>{t`${text.split('\n').length} lines`}</small>
      </summary>
      {renderCode(text)}
    </details>
    <div className={styles['copy']}>
      <CopyButton getText={() => text} contentName={copyButtonAriaLabels.command(title)} />
    </div>
    {renderExcerpt(t`To fill in`, declarations)}
    {renderExcerpt(t`Lines that change something`, mutatingCommands)}
    {sentence && <p className={styles['excerpt']}>{sentence}</p>}
    {renderNote(note)}
  </div>
)

/** One step of a procedure. */
export interface CommandStep {
  readonly title: string
  /** Extra content that is shown at the end of the title line. */
  readonly aside?: React.ReactNode
  /**
   * Explanations and commands in order. Each command has its own copy button, because the next one may have
   * to wait for it.
   */
  readonly parts: readonly StepPart[]
  /** Extra content that is shown below the parts. */
  readonly ending?: React.ReactNode
}

interface StepTable {
  readonly head: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

/** A paragraph of text, a warning, commands, a folded script or a table. */
type StepPart = string | { readonly warning: string } | CommandBlockProps | FoldedScriptProps | StepTable

function StepTableView({ head, rows }: StepTable): React.JSX.Element {
  return (
    <table className={styles['table']}>
      <thead>
        <tr>
          {head.map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row[0]}>
            {head.map((title, column) => (
              <td key={title}>{row[column]}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** A step can contain the same command twice, so the position is the key. */
function renderStepPart(part: StepPart, index: number): React.JSX.Element {
  if (typeof part === 'string') return <p key={index}>{part}</p>
  if ('rows' in part) return <StepTableView key={index} {...part} />
  if ('mutatingCommands' in part) return <FoldedScript key={index} {...part} />
  if ('warning' in part) {
    return (
      <p key={index} className={styles['warning']}>
        {part.warning}
      </p>
    )
  }
  return <CommandBlock key={index} {...part} />
}

/** A numbered procedure with commands to copy. */
export function CommandSteps({ steps }: { readonly steps: readonly CommandStep[] }): React.JSX.Element {
  return (
    <ol className={styles['steps']}>
      {steps.map(({ title, aside, parts, ending }, index) => (
        <li key={`${index} ${title}`}>
          <div className={styles['head']}>
            <h2>{title}</h2>
            {aside}
          </div>
          {parts.map(renderStepPart)}
          {ending}
        </li>
      ))}
    </ol>
  )
}
