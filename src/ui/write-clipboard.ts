// Writes text to the clipboard, with workarounds for Safari and for pages without HTTPS.

/** Copies with the command of old browsers, the only way on pages that are not served over HTTPS. */
function copyWithExecCommand(text: string): void {
  const textArea = document.createElement('textarea')
  textArea.value = text
  textArea.readOnly = true
  textArea.style.position = 'fixed'
  textArea.style.opacity = '0'
  // Inside an open dialog, only its own elements can be selected.
  const focusedElement = document.activeElement
  const container = focusedElement?.closest('dialog') ?? document.body
  container.append(textArea)
  textArea.select()
  const isCopied = document.execCommand('copy')
  textArea.remove()
  if (focusedElement instanceof HTMLElement) focusedElement.focus({ preventScroll: true })
  if (!isCopied) throw new Error('The browser does not allow copying')
}

/**
 * Copies a text. Safari allows that only during the click, so a text that takes longer is passed as a
 * promise.
 * @throws Error if the browser does not allow it
 */
export async function writeClipboard(text: string | Promise<string>): Promise<void> {
  // Missing on pages that are not served over HTTPS.
  const clipboard = navigator.clipboard as Clipboard | undefined
  if (!clipboard) return copyWithExecCommand(await text)
  if (typeof text === 'string') return clipboard.writeText(text)
  if (!('ClipboardItem' in globalThis)) return clipboard.writeText(await text)
  const blob = text.then((resolvedText) => new Blob([resolvedText], { type: 'text/plain' }))
  // If `text` rejects, only some browsers reject the write, so the blob is awaited as well.
  await Promise.all([blob, clipboard.write([new ClipboardItem({ 'text/plain': blob })])])
}

/**
 * Keeps the click on a copy button from reaching the body. In WebKit, the Monaco editor writes to the
 * clipboard for each click that reaches the body, which cancels our write.
 */
export const stopClickPropagation = (event: React.MouseEvent): void => event.stopPropagation()
