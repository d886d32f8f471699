import { useEffect, useId, useRef } from 'react'
import { IconButton } from './Button.tsx'
import styles from './Dialog.module.css'
import { messages } from './messages.ts'

interface DialogProps {
  readonly title: string
  /** Called on Escape, the close button and a click outside. Mount the dialog to open it. */
  readonly onClose: () => void
  /** Buttons at the bottom, with the primary one last. */
  readonly actions?: React.ReactNode
  readonly isWide?: boolean
  readonly children: React.ReactNode
}

/** A native modal dialog that is open while mounted. Closing it restores the focus. */
export function Dialog({ title, onClose, actions, isWide, children }: DialogProps): React.JSX.Element {
  const dialogRef = useRef<HTMLDialogElement>(null)
  const titleId = useId()
  useEffect(() => {
    const previousFocus = document.activeElement
    dialogRef.current?.showModal()
    return () => {
      if (previousFocus instanceof HTMLElement) previousFocus.focus()
    }
  }, [])
  return (
    <dialog
      ref={dialogRef}
      aria-labelledby={titleId}
      className={styles['dialog']}
      data-wide={isWide || undefined}
      onCancel={(event) => {
        event.preventDefault()
        onClose()
      }}
      onPointerDown={(event) => {
        // The content covers the dialog, so only a click on the backdrop has the dialog itself as its target.
        if (event.target === dialogRef.current) onClose()
      }}
    >
      <div className={styles['box']}>
        <div className={styles['head']}>
          <h2 id={titleId}>{title}</h2>
          <IconButton icon="close" label={messages.closeDialog()} onClick={onClose} />
        </div>
        <div className={styles['body']}>{children}</div>
        {actions && <div className={styles['foot']}>{actions}</div>}
      </div>
    </dialog>
  )
}
