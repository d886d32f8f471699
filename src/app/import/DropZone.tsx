import { useEffect, useState } from 'react'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { waitForRemainingTranslations } from '../../i18n/languages.ts'
import { shouldHandleTransfer } from '../base/state/dropped.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

// Imports a file or text that is dropped or pasted anywhere on the page.

const DropHint = createLazyComponent(() => import('./DropHint.tsx'), { fallback: null })

/**
 * Shows a hint while something is dragged over the page. This component is not loaded lazily: without its
 * listeners, the browser would leave the page to display a dropped file.
 */
export function DropZone(): React.JSX.Element | null {
  const [isHintShown, setHintShown] = useState(false)
  useEffect(() => {
    const unmountController = new AbortController()
    const { signal } = unmountController
    listenForDrags(setHintShown, signal)
    window.addEventListener('paste', importPastedContent, { signal })
    return () => unmountController.abort()
  }, [])
  if (!isHintShown) return null
  return (
    <LazyPart shouldHideInlineError>
      <DropHint />
    </LazyPart>
  )
}

function listenForDrags(setHintShown: (isShown: boolean) => void, signal: AbortSignal): void {
  // This is true while text is dragged within the page, usually to another field.
  let isDragFromThisPage = false

  function handleDragOverOrDrop(event: DragEvent): void {
    const { dataTransfer, target } = event
    if (!shouldHandleTransfer(dataTransfer, target, isDragFromThisPage)) {
      setHintShown(false)
      return
    }
    const canImport = !isDialogOpen()
    const isDrop = event.type === 'drop'
    setHintShown(canImport && !isDrop)
    // Prevent the default even if nothing can be imported, because the browser would navigate to the dropped
    // file.
    event.preventDefault()
    event.stopPropagation()
    if (!dataTransfer) return
    dataTransfer.dropEffect = canImport ? 'copy' : 'none'
    if (isDrop && canImport) importTransfer(dataTransfer)
  }

  function handleDragLeave(event: DragEvent): void {
    const hasLeftWindow = event.relatedTarget === null
    if (hasLeftWindow) setHintShown(false)
  }

  const options = { capture: true, signal }
  window.addEventListener('dragstart', () => (isDragFromThisPage = true), options)
  window.addEventListener('dragend', () => (isDragFromThisPage = false), options)
  window.addEventListener('dragover', handleDragOverOrDrop, options)
  window.addEventListener('drop', handleDragOverOrDrop, options)
  window.addEventListener('dragleave', handleDragLeave, options)
}

function importPastedContent(event: ClipboardEvent): void {
  const { clipboardData, target } = event
  if (!clipboardData || isDialogOpen()) return
  // We cannot know where pasted content was copied, so it always counts as coming from outside.
  const isFromThisPage = false
  if (!shouldHandleTransfer(clipboardData, target, isFromThisPage)) return
  event.preventDefault()
  importTransfer(clipboardData)
}

/**
 * Imports the dropped or pasted files, folders and text. They are read from `data` at once, because the
 * browser empties `data` after the event, and the import code may load later.
 */
function importTransfer(data: DataTransfer): void {
  const folders = [...data.items]
    .map((item) => item.webkitGetAsEntry())
    .filter((entry): entry is FileSystemDirectoryEntry => entry?.isDirectory === true)
  const content = { files: [...data.files], folders, text: data.getData('text/plain') }
  const importCodeLoading = import('./take-files.ts')
  const translationsLoading = waitForRemainingTranslations().catch(reportLoadFailure)
  void Promise.all([importCodeLoading, translationsLoading]).then(
    ([{ openDroppedContent }]) => openDroppedContent(content),
    reportLoadFailure,
  )
}

/** Nothing is imported while a dialog is open, because the user must answer the dialog first. */
function isDialogOpen(): boolean {
  return document.querySelector('dialog[open]') !== null
}
