// Decides whether the global keyboard shortcuts (Ctrl+Z for undo, and the slash for search) apply, or whether
// the key belongs to the focused text field.

/**
 * Checks whether the user can type into an element. Checkboxes do not count, and neither do radio buttons,
 * which include cards and segmented controls.
 */
export const isEditable = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.isContentEditable || target.matches('input:not([type=radio], [type=checkbox]), textarea'))

/** Recognises Ctrl+Z, and Ctrl+Shift+Z or Ctrl+Y. */
export function readUndoShortcut(event: KeyboardEvent): 'undo' | 'redo' | null {
  const hasShortcutModifier = (event.ctrlKey || event.metaKey) && !event.altKey
  if (!hasShortcutModifier) return null
  // A Russian keyboard has no Z. The position cannot always count, because a German one swaps Y and Z.
  const isOtherScript = /^[^\p{ASCII}\p{Script=Latin}]$/u.test(event.key)
  const key = (isOtherScript ? event.code.replace('Key', '') : event.key).toLowerCase()
  if (key === 'z') return event.shiftKey ? 'redo' : 'undo'
  return key === 'y' ? 'redo' : null
}

/** Checks whether a slash was typed outside text fields, code panes and dialogs. */
export function isSearchShortcut({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean {
  const isPlainSlash = key === '/' && !ctrlKey && !metaKey && !altKey
  if (!isPlainSlash || isEditable(target)) return false
  const isInDialogOrCodePane =
    target instanceof HTMLElement && target.closest('dialog, [role="textbox"]') !== null
  return !isInDialogOrCodePane
}
