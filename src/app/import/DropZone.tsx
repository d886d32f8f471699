import { useEffect, useState } from 'react'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { waitForLocale } from '../../i18n/languages.ts'
import { shouldHandleTransfer } from '../base/state/dropped.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

// Imports a file or text that is dropped or pasted anywhere on the page.

const DropHint = createLazyComponent(() => import('./DropHint.tsx'), { fallback: null })

/**
 * Copies the content first, because the browser empties `data` after the event, which may be before the
 * import code has loaded.
 */
function importTransfer(data: DataTransfer): void {
  const folders = [...data.items]
    .map((item) => item.webkitGetAsEntry())
    .filter((entry): entry is FileSystemDirectoryEntry => entry?.isDirectory === true)
  const dropped = { files: [...data.files], folders, text: data.getData('text/plain') }
  void Promise.all([import('./take-files.ts'), waitForLocale().catch(reportLoadFailure)]).then(
    ([{ openDroppedContent }]) => openDroppedContent(dropped),
    reportLoadFailure,
  )
}

/** An open dialog must be answered first. */
const isNoDialogOpen = (): boolean => !document.querySelector('dialog[open]')

function onPaste(event: ClipboardEvent): void {
  const { clipboardData, target } = event
  if (!clipboardData || !isNoDialogOpen()) return
  // Only a drag can be told to come from this page.
  const isFromThisPage = false
  if (!shouldHandleTransfer(clipboardData, target, isFromThisPage)) return
  event.preventDefault()
  importTransfer(clipboardData)
}

/**
 * Shows a hint while something is dragged over the page. It is part of the first load: without its listeners,
 * the browser would leave the page for a dropped file.
 */
export function DropZone(): React.JSX.Element | null {
  const [isOver, setIsOver] = useState(false)
  useEffect(() => {
    const cleanup = new AbortController()
    const { signal } = cleanup
    // True while text is dragged within the page, usually to another field.
    let isDragFromThisPage = false
    const onDrag = (event: DragEvent): void => {
      const { dataTransfer, target, type } = event
      const isHandled = shouldHandleTransfer(dataTransfer, target, isDragFromThisPage)
      const isDrop = isHandled && type === 'drop'
      setIsOver(isHandled && isNoDialogOpen() && !isDrop)
      if (!isHandled) return
      // Always prevent the default: the browser would navigate to the dropped file.
      event.preventDefault()
      event.stopPropagation()
      if (dataTransfer) dataTransfer.dropEffect = isNoDialogOpen() ? 'copy' : 'none'
      if (isDrop && isNoDialogOpen() && dataTransfer) importTransfer(dataTransfer)
    }
    const listen = (
      type: 'dragstart' | 'dragend' | 'dragover' | 'dragleave' | 'drop',
      handler: (event: DragEvent) => void,
    ): void => window.addEventListener(type, handler, { capture: true, signal })
    listen('dragstart', () => {
      isDragFromThisPage = true
    })
    listen('dragend', () => {
      isDragFromThisPage = false
    })
    listen('dragover', onDrag)
    listen('drop', onDrag)
    listen('dragleave', (event) => {
      // There is no related target when the pointer leaves the window.
      if (event.relatedTarget === null) setIsOver(false)
    })
    window.addEventListener('paste', onPaste, { signal })
    return () => cleanup.abort()
  }, [])
  return isOver ? (
    <LazyPart shouldHideInlineError>
      <DropHint />
    </LazyPart>
  ) : null
}
