import { ignoreRestOfDoubleClick, wasLastGestureTouch } from '../../../ui/pointer.ts'

// Keeps the keyboard focus nearby when an action, such as a fix, removes the button that triggered it.

/** The number of animation frames to wait for the page to show the change. */
const maxFrames = 20

/** Matches the controls that hold a value. Of a group of radio buttons, it matches only the selected one. */
const valueControlSelector = 'input:checked, input:not([type=radio]), select, textarea'

/**
 * Runs an action that may remove the focused button. The focus then moves to the nearest control, or to the
 * heading, and whatever takes the button's place does not get the rest of a double click.
 */
export function runKeepingFocus(action: () => void): void {
  const ancestors = listFocusAncestors()
  action()
  ignoreRestOfDoubleClick()
  requestAnimationFrame(() => restoreLostFocus(ancestors, maxFrames))
}

/** Lists the focused element and its ancestors, innermost first, up to the main view. */
function listFocusAncestors(): readonly Element[] {
  const ancestors: Element[] = []
  let element = document.activeElement
  while (element && !element.matches('main, body')) {
    ancestors.push(element)
    element = element.parentElement
  }
  return ancestors
}

/** Checks in each frame whether the focus was lost, and then moves it to the nearest control. */
function restoreLostFocus(ancestors: readonly Element[], framesLeft: number): void {
  const isFocusLost = document.activeElement === null || document.activeElement === document.body
  if (isFocusLost) {
    const control = findNearestControl(ancestors)
    // After a tap, a focused field would raise the keyboard or a picker.
    const nearest = control && wasLastGestureTouch() ? makeRowFocusable(control) : control
    const target = nearest ?? document.querySelector<HTMLElement>('main h1')
    target?.focus({ preventScroll: true })
  } else if (framesLeft > 0) {
    requestAnimationFrame(() => restoreLostFocus(ancestors, framesLeft - 1))
  }
}

function findNearestControl(ancestors: readonly Element[]): HTMLElement | undefined {
  return ancestors
    .filter((ancestor) => ancestor.isConnected)
    .map((ancestor) => ancestor.querySelector<HTMLElement>(valueControlSelector))
    .find((control) => control !== null)
}

/** Returns the row of a control, which is focusable only until it is left. */
function makeRowFocusable(control: HTMLElement): HTMLElement | null {
  const row = control.closest<HTMLElement>('[data-path]') ?? control.parentElement
  row?.setAttribute('tabindex', '-1')
  row?.addEventListener('blur', () => row.removeAttribute('tabindex'), { once: true })
  return row
}
