import type { Paste } from '../core/exchange/paste/place-paste.ts'
import type { Editor } from './create-editor.ts'
import { stripBomAndCrlf } from './text.ts'

/** Returns true if it has dealt with the paste, so that the editor must not insert it. */
export type PasteHandler = (paste: Paste) => boolean

/** Offers each paste to `handlePaste` before Monaco inserts it. */
export function interceptPaste(editor: Editor, handlePaste: PasteHandler): { readonly dispose: () => void } {
  const trigger = editor.trigger.bind(editor)
  const offer = (clipboardText: string, isWholeLine: boolean): boolean => {
    const snippet = stripBomAndCrlf(clipboardText)
    const model = editor.getModel()
    const [selection, secondSelection] = editor.getSelections() ?? []
    if (!model || !selection || secondSelection) return false
    // Monaco pastes a line that was copied without a selection above the cursor's line.
    const shift = isWholeLine && selection.isEmpty() ? selection.startColumn - 1 : 0
    const start = model.getOffsetAt(selection.getStartPosition()) - shift
    const end = model.getOffsetAt(selection.getEndPosition()) - shift
    if (handlePaste({ text: model.getValue(), start, end, snippet })) {
      // The selection would stay around the new text, and the next key would replace it.
      editor.setPosition(selection.getEndPosition())
      return true
    }
    if (!clipboardText.includes('\r\r\n')) return false
    // Monaco would insert a blank line for each extra CR.
    trigger('keyboard', 'paste', { text: snippet })
    return true
  }
  const handleEvent = (event: ClipboardEvent): void => {
    const read = (type: string): string => event.clipboardData?.getData(type) ?? ''
    const isWholeLine = read('vscode-editor-data').includes('"isFromEmptySelection":true')
    if (!editor.hasTextFocus() || !offer(read('text/plain'), isWholeLine)) return
    event.preventDefault()
    event.stopPropagation()
  }
  document.addEventListener('paste', handleEvent, { capture: true })

  // Paste in Monaco's context menu fires no event: it reads the clipboard and calls `trigger`.
  editor.trigger = (
    source,
    handlerId,
    payload?: { readonly text?: string; readonly pasteOnNewLine?: boolean },
  ) => {
    if (handlerId !== 'paste' || !offer(payload?.text ?? '', payload?.pasteOnNewLine === true))
      trigger(source, handlerId, payload)
  }
  return {
    dispose: () => {
      document.removeEventListener('paste', handleEvent, { capture: true })
      editor.trigger = trigger
    },
  }
}
