import { useEffect, useLayoutEffect, useRef } from 'react'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { ignoreRestOfDoubleClick } from '../../ui/pointer.ts'
import { useWizard } from '../base/state/store.ts'
import {
  choosePlace,
  pasteAsText,
  tryPlacePaste,
  undoPaste,
  useLastPaste,
  rememberCopiedText,
} from './paste-snippet.ts'
import styles from './PasteNotice.module.css'
import { convertToLf } from '../../core/index.ts'
import { pasteWithRepairedLineEnds } from '../base/text/damaged-line-ends.ts'
import { Prose } from '../../ui/Prose.tsx'

/** Says what a paste has done, until the next edit. It also places what is pasted on a phone. */
export default function PasteNotice(): React.JSX.Element {
  const lastPaste = useLastPaste()
  const paste = useWizard(({ config }) => (config === lastPaste?.config ? lastPaste : null))
  useLayoutEffect(() => {
    const listening = new AbortController()
    const { signal } = listening
    document.addEventListener('paste', handlePlainEditorPaste, { signal })
    document.addEventListener('copy', handleCopy, { signal })
    document.addEventListener('cut', handleCopy, { signal })
    return () => listening.abort()
  }, [])
  const notice = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // On a small screen, the pane scrolls.
    if (paste) notice.current?.scrollIntoView({ block: 'nearest' })
  }, [paste])
  const takeBack = (action: typeof undoPaste): void => {
    ignoreRestOfDoubleClick()
    if (paste) action(paste)
    // The button disappears, and the focus with it.
    document.querySelector<HTMLElement>('[data-values-editor] [aria-label^="values.yaml"]')?.focus()
  }
  const { result, wrappedSettings } = paste ?? {}
  return (
    <div ref={notice} className={paste ? styles['notice'] : undefined} data-testid="paste-notice">
      <div aria-live="polite" className={styles['sentence']}>
        {result && (
          <>
            <strong>
              <Prose text={result.headline} />
            </strong>{' '}
            <Prose text={result.sentence} />
            {result.choices.length > 0 && ` ${t`Move it to:`}`}
          </>
        )}
      </div>
      <div className={styles['buttons']}>
        {wrappedSettings && (
          <Button onClick={() => takeBack((last) => choosePlace(last, wrappedSettings.result))}>
            {wrappedSettings.count === 1
              ? t`Merge its setting`
              : t`Merge its ${wrappedSettings.count} settings`}
          </Button>
        )}
        {result?.choices.map((choice) => (
          <Button
            key={choice.result.headline + choice.name}
            onClick={() => takeBack((last) => choosePlace(last, choice.result))}
          >
            <Prose text={choice.name} />
          </Button>
        ))}
        {paste?.canUndo && <Button onClick={() => takeBack(undoPaste)}>{t`Undo`}</Button>}
        {result && result.kind !== 'inserted' && (
          <Button onClick={() => takeBack(pasteAsText)}>{t`Paste as text`}</Button>
        )}
      </div>
    </div>
  )
}

/** Monaco has put its text into the event by now. A plain text area leaves that to the browser. */
function handleCopy({ target, clipboardData }: ClipboardEvent): void {
  if (!(target instanceof Element) || !target.closest('[data-values-editor]')) return
  const selectedText =
    target instanceof HTMLTextAreaElement
      ? target.value.slice(target.selectionStart, target.selectionEnd)
      : ''
  rememberCopiedText(convertToLf(clipboardData?.getData('text/plain') || selectedText))
}

function handlePlainEditorPaste(event: ClipboardEvent): void {
  const { target } = event
  if (!(target instanceof HTMLTextAreaElement)) return
  if (!target.closest('[data-values-editor]') || target.closest('.monaco-editor')) return
  const snippet = convertToLf(event.clipboardData?.getData('text/plain') ?? '')
  const paste = { text: target.value, start: target.selectionStart, end: target.selectionEnd, snippet }
  if (tryPlacePaste(paste)) event.preventDefault()
  else pasteWithRepairedLineEnds(event)
}
