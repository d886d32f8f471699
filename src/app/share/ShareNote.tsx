import { useEffect, useId, useMemo, useRef, useState } from 'react'
import { useForm, useWatch } from 'react-hook-form'
import * as z from 'zod/mini'
import { listCurrentMarks } from '../../core/exchange/share/index.ts'
import { formatMissingContent, noteLimits, reduceToAddress } from '../../core/index.ts'
import { Button, classNames, IconButton } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { StatusRegion } from '../../ui/Text.tsx'
import { stopClickPropagation, writeClipboard } from '../../ui/write-clipboard.ts'
import { InputNotes } from '../base/components/ValuesToCorrect.tsx'
import { useValuesToCorrect } from '../base/state/invalid-inputs.ts'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { useWizard } from '../base/state/store.ts'
import { LinkText, MarkedText } from './LinkText.tsx'
import { buildLinkUrl, countUserComments, defaultLinkChoices, previewLink } from './make-link.ts'
import { messages } from './messages.ts'
import styles from './ShareNote.module.css'

// The small dialog that the Share button opens. It shows the link, and offers to add a note. A link with
// "free text" (values or comments that could contain a password) is shown for review before it is copied; any
// other link is copied at once.

const schema = z.object({ note: z.string(), hasComments: z.boolean() })

/** Closes the dialog on Escape and on a click outside, and then restores the previous focus. */
function useDismissal(dialog: React.RefObject<HTMLElement | null>, onClose: () => void): void {
  useEffect(() => {
    const previousFocus = document.activeElement
    const cleanup = new AbortController()
    const onKey = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') onClose()
    }
    const onPointer = ({ target }: PointerEvent): void => {
      if (target instanceof Node && !dialog.current?.contains(target)) onClose()
    }
    document.addEventListener('keydown', onKey, { signal: cleanup.signal })
    document.addEventListener('pointerdown', onPointer, { signal: cleanup.signal })
    const element = dialog.current
    return () => {
      cleanup.abort()
      // An element that is removed loses the focus to the body.
      const focused = document.activeElement
      if ((focused === document.body || element?.contains(focused)) && previousFocus instanceof HTMLElement)
        previousFocus.focus()
    }
  }, [dialog, onClose])
}

/** The last attempt to copy. It says nothing about a link that has changed since. */
interface CopyAttempt {
  readonly fragment: string
  readonly isCopied: boolean
}

interface ShareNoteProps {
  /** Whether the click that opened the dialog has copied the link. */
  readonly isCopied: Promise<boolean>
  readonly onClose: () => void
}

export default function ShareNote({ isCopied, onClose }: ShareNoteProps): React.JSX.Element {
  const config = useWizard((state) => state.config)
  const view = useWizard((state) => state.view)
  const inputs = useValuesToCorrect()
  const { control, register, handleSubmit } = useForm({
    resolver: createSchemaResolver(schema),
    defaultValues: defaultLinkChoices,
  })
  const [typedNote, hasComments] = useWatch({ control, name: ['note', 'hasComments'] })
  const [attempt, setAttempt] = useState<CopyAttempt | null>(null)
  const frame = useRef<HTMLDialogElement>(null)
  const titleId = useId()
  const leadId = useId()
  const link = useMemo(
    () => previewLink({ config, view }, { note: typedNote, hasComments }),
    [config, view, typedNote, hasComments],
  )
  // `obstacle` says why there can be no link, `omitted` lists the secrets that were replaced, and `note` is
  // the note as the link has it.
  const { fragment, limitErrorMessage, replacedSecrets, freeText, note } = link
  // What the shorter link in the address bar leaves out.
  const { missing } = useMemo(() => reduceToAddress(config), [config])
  const [initialLink] = useState(link)
  useDismissal(frame, onClose)
  // A link with free text waits for review. Any other was copied by the click that opened the dialog.
  useEffect(() => {
    if (initialLink.freeText.length > 0) frame.current?.focus()
    else void isCopied.then((isDone) => setAttempt({ fragment: initialLink.fragment, isCopied: isDone }))
  }, [initialLink, frame, isCopied])
  const copy = handleSubmit(() =>
    writeClipboard(buildLinkUrl(fragment)).then(
      () => setAttempt({ fragment, isCopied: true }),
      () => setAttempt({ fragment, isCopied: false }),
    ),
  )
  const commentCount = countUserComments(config)
  const isWide = initialLink.freeText.length > 0 || inputs.length > 0
  const hasText = freeText.length > 0
  const copyResult = attempt?.fragment === fragment ? attempt.isCopied : null
  let outcome: string | null = null
  if (copyResult !== null) outcome = copyResult ? messages.copied() : messages.notCopied()
  const status = limitErrorMessage === null ? outcome : messages.tooLarge()
  return (
    <dialog
      ref={frame}
      open
      tabIndex={-1}
      aria-labelledby={titleId}
      aria-describedby={leadId}
      className={classNames(styles['note'], isWide && styles['wide'])}
    >
      <h2 id={titleId}>
        {copyResult && <Icon name="check" />}
        <span>{status ?? (hasText ? messages.checkFirst() : messages.share())}</span>
        <IconButton icon="close" label={messages.close()} onClick={onClose} />
      </h2>
      <StatusRegion
        text={status !== null && inputs.length > 0 ? messages.lacksInput(status) : (status ?? '')}
      />
      <InputNotes inputs={inputs} onLeave={onClose} isForLink />
      {limitErrorMessage === null ? (
        <>
          <p id={leadId}>{hasText ? messages.readable() : messages.lead()}</p>
          {(hasText || replacedSecrets.length + listCurrentMarks(config).length > 0) && (
            <LinkText freeText={freeText} replacedSecrets={replacedSecrets} />
          )}
          {config.invalidText !== null && <p>{messages.unreadText()}</p>}
          {missing && <p>{messages.notInAddress(formatMissingContent(missing))}</p>}
          <form onSubmit={(event) => void copy(event)}>
            {commentCount > 0 && (
              <label className={styles['option']}>
                <input type="checkbox" {...register('hasComments')} />
                {messages.withComments(commentCount)}
              </label>
            )}
            <label>
              {messages.note()}
              <input autoComplete="off" maxLength={noteLimits.note} {...register('note')} />
            </label>
            {note !== typedNote.trim() && (
              <p>
                {messages.noteInLink()} <MarkedText text={note} />
              </p>
            )}
            <label>
              {messages.link()}
              <input readOnly value={buildLinkUrl(fragment)} onFocus={({ target }) => target.select()} />
            </label>
            <Button
              type="submit"
              variant={initialLink.freeText.length > 0 ? 'primary' : 'plain'}
              onClick={stopClickPropagation}
            >
              {note === '' ? messages.copyLink() : messages.copyWithNote()}
            </Button>
          </form>
        </>
      ) : (
        <p id={leadId}>
          {limitErrorMessage} {messages.passFileOn()}
        </p>
      )}
    </dialog>
  )
}
