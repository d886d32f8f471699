import { createContext, use, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { Button, type ButtonProps } from './Button.tsx'
import styles from './CopyButton.module.css'
import { copyButtonAriaLabels, copyButtonLabels } from './messages.ts'
import { isLoading, waitForPendingLoads } from './pending-loads.ts'
import { StatusRegion, takeAnnouncementNumber, VisuallyHidden } from './Text.tsx'
import { stopClickPropagation, writeClipboard } from './write-clipboard.ts'

// Buttons that copy a text or save it as a file. If something is still loading that would change the text,
// they wait for it.

interface CopyButtonProps {
  /** Called after a click, once nothing is loading. */
  readonly getText: () => string | Promise<string>
  /** The name of the content, which screen readers read after the word "Copy": `values.yaml`. */
  readonly contentName?: string
  /** Without a variant, the button looks like a link. Set one to make it match other buttons. */
  readonly variant?: 'plain' | 'primary'
  readonly size?: 'medium' | 'small'
  /** Replaces the word "Copy". */
  readonly label?: string
  readonly disabled?: boolean
}

/** Provides a callback that runs after a button below it has copied or saved a text. */
export const OnExportContext = createContext((): void => {})

interface CopyAttempt {
  readonly outcome: 'copied' | 'failed'
  readonly announcementNumber: number
}

const outcomeDisplayMs = 2500

/**
 * Returns a function that waits for all loads and then returns the latest props. It rejects if the button is
 * unmounted by then.
 */
function useLoadedProps<Props>(props: Props): () => Promise<Props> {
  const latestProps = useRef<Props | null>(null)
  useLayoutEffect(() => {
    latestProps.current = props
    return () => {
      latestProps.current = null
    }
  })
  return async () => {
    await waitForPendingLoads()
    if (latestProps.current === null) throw new Error('The text is no longer shown')
    return latestProps.current
  }
}

/** Copies a text and confirms it for a moment. */
export function CopyButton(props: CopyButtonProps): React.JSX.Element {
  const { getText, contentName, variant, size = 'small', label = copyButtonLabels.idle(), disabled } = props
  const [attempt, setAttempt] = useState<CopyAttempt | null>(null)
  const outcome = attempt?.outcome ?? 'idle'
  const waitForProps = useLoadedProps(props)
  const onExport = use(OnExportContext)
  useEffect(() => {
    if (!attempt) return undefined
    const timer = setTimeout(() => setAttempt(null), outcomeDisplayMs)
    return () => clearTimeout(timer)
  }, [attempt])
  const report = (newOutcome: CopyAttempt['outcome']): void =>
    setAttempt({ outcome: newOutcome, announcementNumber: takeAnnouncementNumber() })
  const copy = (event: React.MouseEvent): void => {
    stopClickPropagation(event)
    const textToCopy = isLoading() ? waitForProps().then((loadedProps) => loadedProps.getText()) : getText()
    // Safari allows copying only during the click, so the write starts now, even if the text is still a
    // promise.
    writeClipboard(textToCopy).then(
      () => {
        report('copied')
        onExport()
      },
      () => report('failed'),
    )
  }
  const linkClassName = variant ? undefined : styles['word']
  return (
    <>
      <Button
        variant={variant ?? 'quiet'}
        size={size}
        onClick={copy}
        disabled={disabled}
        aria-label={contentName && copyButtonAriaLabels[outcome](contentName)}
        className={linkClassName}
      >
        {/* The style sheet reserves the width of both data attributes, so that nothing moves. */}
        <span className={styles['label']} data-idle={label} data-copied={copyButtonLabels.copied()}>
          {outcome === 'idle' ? label : copyButtonLabels[outcome]()}
        </span>
      </Button>
      <VisuallyHidden>
        <StatusRegion
          text={outcome === 'idle' ? '' : copyButtonLabels[outcome]()}
          announcementNumber={attempt?.announcementNumber}
        />
      </VisuallyHidden>
    </>
  )
}

/** Passes text or bytes to the browser as a download. Nothing is sent anywhere. */
export function downloadFile(name: string, data: BlobPart, type = 'application/yaml'): void {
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
  readonly getText: () => string
}

/** Saves a text as a file without a server. */
export function DownloadButton({ fileName, getText, ...rest }: DownloadButtonProps): React.JSX.Element {
  const waitForProps = useLoadedProps({ fileName, getText })
  const onExport = use(OnExportContext)
  const save = async (): Promise<void> => {
    // The page reports a failed load itself.
    const loadedProps = await waitForProps().catch(() => null)
    if (!loadedProps) return
    downloadFile(loadedProps.fileName, loadedProps.getText())
    onExport()
  }
  return <Button icon="download" {...rest} onClick={() => void save()} />
}
