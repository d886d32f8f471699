import { navigate } from '../routing/route.ts'

// The page imports dropped or pasted files and text as a configuration. This file holds the state for two
// exceptions: the visible view can register its own handler, and a text that is no configuration can be
// passed on to the troubleshooting view.

/** The content of a drop or paste. */
export interface DroppedContent {
  readonly files: readonly File[]
  readonly folders: readonly FileSystemDirectoryEntry[]
  readonly text: string
}

type DropHandler = (dropped: DroppedContent) => void

const troubleshootingRoute = 'broken'

let viewDropHandler: DropHandler | null = null

/** The text that waits for the troubleshooting view to open. */
let textToDiagnose = ''

/**
 * Lets the visible view handle everything that is dropped, or pasted outside text fields. Returns a function
 * that removes the handler.
 */
export function registerViewDropHandler(handler: DropHandler): () => void {
  viewDropHandler = handler
  return () => {
    if (viewDropHandler === handler) viewDropHandler = null
  }
}

export const getViewDropHandler = (): DropHandler | null => viewDropHandler

/** Opens the troubleshooting view with a text that is not a configuration. */
export function openTroubleshootingWithText(text: string): void {
  textToDiagnose = text
  navigate(troubleshootingRoute)
}

/** Returns the text that was passed to `openTroubleshootingWithText`, and clears it. */
export function takeTextToDiagnose(): string {
  const text = textToDiagnose
  textToDiagnose = ''
  return text
}

/**
 * Checks whether the page handles a drop or paste. It always handles files. It handles text from outside the
 * page, unless the target is a text field.
 */
export function shouldHandleTransfer(
  data: DataTransfer | null,
  target: EventTarget | null,
  isFromThisPage: boolean,
): boolean {
  const types = data?.types ?? []
  if (types.includes('Files')) return true
  return types.includes('text/plain') && !isFromThisPage && !isTextField(target)
}

function isTextField(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false
  return target.isContentEditable || target.matches('input, textarea, [role="textbox"]')
}
