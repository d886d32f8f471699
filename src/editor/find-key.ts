import type { Editor } from './create-editor.ts'

/**
 * Makes Ctrl+F open the editor's search from anywhere in its region of the page. The browser's search would
 * see only the lines that are drawn.
 */
export function bindFindKey(editor: Editor): void {
  const region = editor.getContainerDomNode().closest('section')
  // Monaco chooses its own keys in the same way.
  const isMac = navigator.userAgent.includes('Macintosh')
  const openSearch = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, altKey, shiftKey, target } = event
    const isFindKey =
      key.toLowerCase() === 'f' && metaKey === isMac && ctrlKey !== isMac && !altKey && !shiftKey
    if (!isFindKey || event.defaultPrevented || (target as Element).closest('dialog')) return
    event.preventDefault()
    editor.focus()
    editor.trigger('keyboard', 'actions.find', null)
  }
  region?.addEventListener('keydown', openSearch)
  editor.onDidDispose(() => region?.removeEventListener('keydown', openSearch))
}
