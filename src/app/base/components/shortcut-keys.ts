// Decides whether the global keyboard shortcuts (Ctrl+Z for undo, and the slash for search) apply, or whether
// the key belongs to the focused text field.

/**
 * Checks whether the user can type into an element. Checkboxes do not count, and neither do radio buttons,
 * which include cards and segmented controls.
 */
const isEditable = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.isContentEditable || target.matches('input:not([type=radio], [type=checkbox]), textarea'))

/** The control that `focusKeepingUndoShortcut` has focused, until the user types into it. */
let autoFocusedControl: EventTarget | null = null

/** Focuses a control after an action. Until the user types there, Ctrl+Z takes that action back. */
export function focusKeepingUndoShortcut(control: HTMLElement): void {
  control.focus({ preventScroll: true })
  autoFocusedControl = control
  control.addEventListener('input', () => (autoFocusedControl = null), { once: true })
}

/** Checks whether Ctrl+Z should be left to the browser, which undoes the typing in the element. */
export const hasOwnUndo = (target: EventTarget | null): boolean =>
  isEditable(target) && target !== autoFocusedControl

/** Checks whether a slash was typed outside text fields, code panes and dialogs. */
export function isSearchShortcut({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean {
  const isPlainSlash = key === '/' && !ctrlKey && !metaKey && !altKey
  if (!isPlainSlash || isEditable(target)) return false
  const isInDialogOrCodePane =
    target instanceof HTMLElement && target.closest('dialog, [role="textbox"]') !== null
  return !isInDialogOrCodePane
}
