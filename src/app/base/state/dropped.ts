import { go } from '../routing/route.ts'

/** The content of a drop or paste. */
export interface Dropped {
  readonly files: readonly File[]
  readonly folders: readonly FileSystemDirectoryEntry[]
  readonly text: string
}

type Read = (dropped: Dropped) => void

let reader: Read | null = null

/** While a view is shown, passes it everything that is dropped, or pasted outside text fields. Returns a function to stop. */
export function readDropped(read: Read): () => void {
  reader = read
  return () => {
    if (reader === read) reader = null
  }
}

/** The view that reads it instead of the import; null if none does. */
export const droppedReader = (): Read | null => reader

let handed = ''

/** Opens the view that finds causes of errors with a text that is no configuration. */
export function diagnoseText(text: string): void {
  handed = text
  go('broken')
}

/** The text for that view, only once; empty if there is none. */
export function takeHanded(): string {
  const text = handed
  handed = ''
  return text
}

const isEditable = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.isContentEditable || target.matches('input, textarea, [role="textbox"]'))

/**
 * Whether the page handles a drop or paste: always for files, and for external text unless it targets a text field. `isInside`: the text
 * comes from this page.
 */
export function handlesTransfer(
  data: DataTransfer | null,
  target: EventTarget | null,
  isInside: boolean,
): boolean {
  const types = data?.types ?? []
  if (types.includes('Files')) return true
  return types.includes('text/plain') && !isInside && !isEditable(target)
}
