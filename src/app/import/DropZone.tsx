import { useEffect, useState } from 'react'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { lazyWithPreload } from '../base/loading/first-paint.tsx'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { localeReady } from '../../i18n/languages.ts'
import { handlesTransfer } from '../base/state/dropped.ts'

const DropHint = lazyWithPreload(() => import('./DropHint.tsx'), null)

/** The browser empties `data` after the event, which may be before its reader has loaded. */
function take(data: DataTransfer): void {
  const folders = [...data.items]
    .map((item) => item.webkitGetAsEntry())
    .filter((entry): entry is FileSystemDirectoryEntry => entry?.isDirectory === true)
  const dropped = { files: [...data.files], folders, text: data.getData('text/plain') }
  void Promise.all([import('./take-files.ts'), localeReady().catch(reportLoadFailure)]).then(
    ([{ takeDropped }]) => takeDropped(dropped),
    reportLoadFailure,
  )
}

/** An open dialog must be answered first. */
const isFree = (): boolean => !document.querySelector('dialog[open]')

function onPaste(event: ClipboardEvent): void {
  const { clipboardData, target } = event
  if (!clipboardData || !isFree() || !handlesTransfer(clipboardData, target, false)) return
  event.preventDefault()
  take(clipboardData)
}

/**
 * Imports a file or text that is dropped or pasted anywhere on the page, and shows a hint while it is dragged over. It is part of the first
 * load: without its listeners, the browser would leave the page for a dropped file.
 */
export function DropZone(): React.JSX.Element | null {
  const [isOver, setIsOver] = useState(false)
  useEffect(() => {
    const stop = new AbortController()
    const { signal } = stop
    // Text dragged within the page, usually to another field.
    let isInside = false
    const onDrag = (event: DragEvent): void => {
      const { dataTransfer, target, type } = event
      const ours = handlesTransfer(dataTransfer, target, isInside)
      const drops = ours && type === 'drop'
      setIsOver(ours && isFree() && !drops)
      if (!ours) return
      // Always prevent the default: the browser would navigate to the dropped file.
      event.preventDefault()
      event.stopPropagation()
      if (dataTransfer) dataTransfer.dropEffect = isFree() ? 'copy' : 'none'
      if (drops && isFree() && dataTransfer) take(dataTransfer)
    }
    const listen = (
      type: 'dragstart' | 'dragend' | 'dragover' | 'dragleave' | 'drop',
      act: (event: DragEvent) => void,
    ): void => window.addEventListener(type, act, { capture: true, signal })
    listen('dragstart', () => {
      isInside = true
    })
    listen('dragend', () => {
      isInside = false
    })
    listen('dragover', onDrag)
    listen('drop', onDrag)
    listen('dragleave', (event) => {
      if (event.relatedTarget === null) setIsOver(false)
    })
    window.addEventListener('paste', onPaste, { signal })
    return () => stop.abort()
  }, [])
  return isOver ? (
    <LazyPart quiet>
      <DropHint />
    </LazyPart>
  ) : null
}
