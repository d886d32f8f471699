/** Whether an element takes text. Cards and segments are radio buttons. */
const isEditable = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.isContentEditable || target.matches('input:not([type=radio], [type=checkbox]), textarea'))

let untouched: EventTarget | null = null

/** Focuses a control after an action. Until the user types there, Ctrl+Z takes that action back. */
export function focusAfterAction(control: HTMLElement): void {
  control.focus({ preventScroll: true })
  untouched = control
  control.addEventListener('input', () => (untouched = null), { once: true })
}

export const hasOwnUndo = (target: EventTarget | null): boolean => isEditable(target) && target !== untouched

/** Whether a slash was typed outside text fields, code panes and dialogs. */
export const isSlash = ({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean =>
  key === '/' &&
  !(ctrlKey || metaKey || altKey) &&
  !isEditable(target) &&
  !(target instanceof HTMLElement && target.closest('dialog, [role="textbox"]'))
