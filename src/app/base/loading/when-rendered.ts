// Retries an action, such as focusing an element, until the part of the page that it needs is rendered.

/** Ends the retries of the latest call, because only one call waits at a time. */
let cancelPreviousWait = (): void => {}

/**
 * Calls `attempt` now and after each change of the document, until it returns true. Loading can take any
 * time, so there is no limit: only the user's next input, or a newer call, ends the wait.
 */
export function retryUntilRendered(attempt: () => boolean): void {
  cancelPreviousWait()
  if (attempt()) return
  const inputEvents = ['keydown', 'pointerdown']
  const observer = new MutationObserver(() => {
    if (attempt()) stop()
  })
  function stop(): void {
    observer.disconnect()
    for (const type of inputEvents) removeEventListener(type, stop, { capture: true })
  }
  for (const type of inputEvents) addEventListener(type, stop, { capture: true })
  observer.observe(document.body, { childList: true, subtree: true, attributes: true })
  cancelPreviousWait = stop
}
