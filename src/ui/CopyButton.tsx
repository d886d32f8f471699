import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { Button, type ButtonProps } from './Button.tsx'
import styles from './CopyButton.module.css'
import { copyNames, copyText } from './messages.ts'
import { isLoading, whenLoaded } from './pending-loads.ts'
import { StatusRegion, VisuallyHidden } from './Text.tsx'
import { keepClick, writeClipboard } from './write-clipboard.ts'

interface CopyButtonProps {
  /** Called after a click, once nothing is loading. */
  readonly text: () => string | Promise<string>
  /** Follows the word "Copy" for screen readers: `values.yaml`. */
  readonly what?: string
  /** Without one, it is a blue word at its text. Among other buttons, it looks like them. */
  readonly variant?: 'plain' | 'primary'
  readonly size?: 'medium' | 'small'
  /** Replaces the word "Copy". */
  readonly label?: string
  readonly disabled?: boolean
}

type Outcome = 'idle' | 'copied' | 'failed'

/** Returns a function that waits for all loads, and gives the props of that time. It rejects if the button is gone by then. */
function useLoadedProps<Props>(props: Props): () => Promise<Props> {
  const latest = useRef<Props | null>(null)
  useLayoutEffect(() => {
    latest.current = props
    return () => {
      latest.current = null
    }
  })
  return async () => {
    await whenLoaded()
    if (latest.current === null) throw new Error('The text is no longer shown')
    return latest.current
  }
}

/** Copies a text and confirms it for a moment. */
export function CopyButton(props: CopyButtonProps): React.JSX.Element {
  const { text, what, variant, size = 'small', label = copyText.idle(), disabled } = props
  const [outcome, setOutcome] = useState<Outcome>('idle')
  const loadedProps = useLoadedProps(props)
  useEffect(() => {
    if (outcome === 'idle') return undefined
    const timer = setTimeout(() => setOutcome('idle'), 2500)
    return () => clearTimeout(timer)
  }, [outcome])
  const copy = (event: React.MouseEvent): void => {
    keepClick(event)
    // The write starts during the click, even if its text comes later.
    writeClipboard(isLoading() ? loadedProps().then((loaded) => loaded.text()) : text()).then(
      () => setOutcome('copied'),
      () => setOutcome('failed'),
    )
  }
  return (
    <>
      <Button
        variant={variant ?? 'quiet'}
        size={size}
        onClick={copy}
        disabled={disabled}
        aria-label={what && copyNames[outcome](what)}
        className={variant ? undefined : styles['word']}
      >
        <span className={styles['label']} data-idle={label} data-copied={copyText.copied()}>
          {outcome === 'idle' ? label : copyText[outcome]()}
        </span>
      </Button>
      <VisuallyHidden>
        <StatusRegion text={outcome === 'idle' ? '' : copyText[outcome]()} />
      </VisuallyHidden>
    </>
  )
}

/** Passes text or bytes to the browser as a download. Nothing is sent anywhere. */
export function download(name: string, data: BlobPart, type = 'application/yaml'): void {
  const url = URL.createObjectURL(new Blob([data], { type }))
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  // The browser has read the data by the next task. Until then, the URL must stay valid.
  setTimeout(() => URL.revokeObjectURL(url), 0)
}

interface DownloadButtonProps extends Omit<ButtonProps, 'onClick'> {
  readonly fileName: string
  /** Called after a click, once nothing is loading. */
  readonly text: () => string
}

/** Saves a text as a file without a server. */
export function DownloadButton({ fileName, text, ...rest }: DownloadButtonProps): React.JSX.Element {
  const loadedProps = useLoadedProps({ fileName, text })
  const save = async (): Promise<void> => {
    // The page reports a failed load itself.
    const loaded = await loadedProps().catch(() => null)
    if (loaded) download(loaded.fileName, loaded.text())
  }
  return <Button icon="download" {...rest} onClick={() => void save()} />
}

/** Commands to run together, and the expected output. */
export interface CommandBox {
  readonly text: string
  readonly note?: string | undefined
}

/** Command options. Splitting a text by this pattern yields them at odd indices. */
const flags = /(?<=\s)(--?[a-z][\w-]*)/

/** Prevents line breaks after the hyphens of an option, which would make it look like a different one. */
const wordOrFlag = (part: string, index: number): React.ReactNode =>
  index % 2 === 0 ? (
    part
  ) : (
    // Parts have no other identity than their position.
    // oxlint-disable-next-line react/no-array-index-key
    <span key={index} className={styles['flag']}>
      {part}
    </span>
  )

/** Enough of a command to identify it. */
function firstLine(text: string): string {
  const line = text.split('\n', 1)[0] ?? ''
  return line.replace(/ \\$/, '')
}

/** Commands with a copy button and the expected output. */
export function CommandBlock({ text, note }: CommandBox): React.JSX.Element {
  return (
    <div className={styles['command']}>
      <pre>{text.split(flags).map(wordOrFlag)}</pre>
      <div className={styles['copy']}>
        <CopyButton text={() => text} what={copyNames.command(firstLine(text))} />
      </div>
      {note !== undefined && note !== '' && <p className={styles['note']}>{note}</p>}
    </div>
  )
}

/** One step of a procedure. */
export interface CommandStep {
  readonly title: string
  /** Explanations and commands in order. Each command has its own copy button, because the next one may have to wait for it. */
  readonly parts: readonly StepPart[]
}

interface StepTable {
  readonly head: readonly string[]
  readonly rows: readonly (readonly string[])[]
}

type StepPart = string | { readonly warning: string } | CommandBox | StepTable

function TableView({ head, rows }: StepTable): React.JSX.Element {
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

/** The same command can occur in several branches of a step, so the position is the key. */
function partView(part: StepPart, index: number): React.JSX.Element {
  if (typeof part === 'string') return <p key={index}>{part}</p>
  if ('rows' in part) return <TableView key={index} {...part} />
  if (!('warning' in part)) return <CommandBlock key={index} {...part} />
  return (
    <p key={index} className={styles['warning']}>
      {part.warning}
    </p>
  )
}

/** A numbered procedure with commands to copy. */
export function CommandSteps({ steps }: { readonly steps: readonly CommandStep[] }): React.JSX.Element {
  return (
    <ol className={styles['steps']}>
      {steps.map(({ title, parts }, index) => (
        <li key={`${index} ${title}`}>
          <h2>{title}</h2>
          {parts.map(partView)}
        </li>
      ))}
    </ol>
  )
}
