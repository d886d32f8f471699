import { useEffect, useRef } from 'react'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { useWizard } from '../base/state/store.ts'
import { pasteAsText, tryMergePaste, undoMerge, useLastMerge } from './paste-snippet.ts'
import styles from './PasteNotice.module.css'
import { convertToLf } from '../../core/index.ts'
import { pasteWithRepairedLineEnds } from '../base/text/damaged-line-ends.ts'

/** Says what a merged paste has changed, until the next edit. It also merges what is pasted on a phone. */
export default function PasteNotice(): React.JSX.Element {
  const lastMerge = useLastMerge()
  const merge = useWizard(({ config }) => (config === lastMerge?.config ? lastMerge : null))
  useEffect(() => {
    document.addEventListener('paste', handlePlainEditorPaste)
    return () => document.removeEventListener('paste', handlePlainEditorPaste)
  }, [])
  const notice = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // On a small screen, the pane scrolls.
    if (merge) notice.current?.scrollIntoView({ block: 'nearest' })
  }, [merge])
  const takeBack = (action: typeof undoMerge): void => {
    if (merge) action(merge)
    // The button disappears, and the focus with it.
    document.querySelector<HTMLElement>('[data-values-editor] [aria-label^="values.yaml"]')?.focus()
  }
  return (
    <div ref={notice} className={merge ? styles['notice'] : undefined} data-testid="paste-notice">
      <div aria-live="polite" className={styles['sentence']}>
        {merge && (
          <>
            <strong>{t`Merged into your file.`}</strong> {merge.sentence}
          </>
        )}
      </div>
      <div className={styles['buttons']}>
        {merge?.canUndo && <Button onClick={() => takeBack(undoMerge)}>{t`Undo`}</Button>}
        {merge && <Button onClick={() => takeBack(pasteAsText)}>{t`Paste as text`}</Button>}
      </div>
    </div>
  )
}

function handlePlainEditorPaste(event: ClipboardEvent): void {
  const { target } = event
  if (!(target instanceof HTMLTextAreaElement)) return
  if (!target.closest('[data-values-editor]') || target.closest('.monaco-editor')) return
  const snippet = convertToLf(event.clipboardData?.getData('text/plain') ?? '')
  const paste = { text: target.value, start: target.selectionStart, end: target.selectionEnd, snippet }
  if (tryMergePaste(paste)) event.preventDefault()
  else pasteWithRepairedLineEnds(event)
}
