/** While the user types, the file is often wrong for a moment. A problem is shown only after this pause. */
const typingPauseMs = 700

/**
 * Someone who reads the suggestions has not finished the word, so that is no pause. Returns a function to
 * cancel.
 */
export function runAtTypingPause(callback: () => void): () => void {
  const timer = setInterval(() => {
    if (globalThis.document?.querySelector('.suggest-widget.visible')) return
    clearInterval(timer)
    callback()
  }, typingPauseMs)
  return () => clearInterval(timer)
}
