import type { Paste } from '../core/exchange/values-file/merge-paste.ts'
import type { Editor } from './create-editor.ts'
import { stripBomAndCrlf } from './text.ts'

/** Returns true if it has dealt with the paste, so that the editor must not insert it. */
export type PasteHandler = (paste: Paste) => boolean

/** Offers each paste to `handlePaste` before Monaco inserts it. */
export function interceptPaste(editor: Editor, handlePaste: PasteHandler): { readonly dispose: () => void } {
  const trigger = editor.trigger.bind(editor)
  const offer = (clipboardText: string): boolean => {
    const snippet = stripBomAndCrlf(clipboardText)
    const model = editor.getModel()
    const [selection, secondSelection] = editor.getSelections() ?? []
    if (!model || !selection || secondSelection) return false
    const start = model.getOffsetAt(selection.getStartPosition())
    const end = model.getOffsetAt(selection.getEndPosition())
    if (handlePaste({ text: model.getValue(), start, end, snippet })) return true
    if (!clipboardText.includes('\r\r\n')) return false
    // Monaco would insert a blank line for each extra CR.
    trigger('keyboard', 'paste', { text: snippet })
    return true
  }
  const handleEvent = (event: ClipboardEvent): void => {
    if (!editor.hasTextFocus() || !offer(event.clipboardData?.getData('text/plain') ?? '')) return
    event.preventDefault()
    event.stopPropagation()
  }
  document.addEventListener('paste', handleEvent, { capture: true })

  // Paste in Monaco's context menu fires no event: it reads the clipboard and calls `trigger`.
  editor.trigger = (source, handlerId, payload?: { readonly text?: string }) => {
    if (handlerId !== 'paste' || !offer(payload?.text ?? '')) trigger(source, handlerId, payload)
  }
  return {
    dispose: () => {
      document.removeEventListener('paste', handleEvent, { capture: true })
      editor.trigger = trigger
    },
  }
}
