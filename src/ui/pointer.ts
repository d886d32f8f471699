// Tells touch from other input, and keeps a double click from acting twice.

/** Whether the main pointer is a finger. The style sheets use the same query. */
export const isTouchScreen = (): boolean => window.matchMedia('(pointer: coarse)').matches

let isLastGestureTouch = false

if (typeof document !== 'undefined') {
  const noteGesture = (event: Event): void => {
    isLastGestureTouch = (event as Partial<PointerEvent>).pointerType === 'touch'
  }
  for (const type of ['pointerdown', 'keydown']) document.addEventListener(type, noteGesture, true)
}

/** A tablet may have a keyboard, and a laptop a touch screen, so the device does not tell this. */
export const wasLastGestureTouch = (): boolean => isLastGestureTouch

/**
 * Ignores the clicks that continue the present one, which may have put another control under the pointer. The
 * next single click counts.
 */
export function ignoreRestOfDoubleClick(): void {
  setListening(true)
}

/** Returns the click handler for a button that changes the layout, as a fix does. */
export const actOnce = (action: () => void) => (): void => {
  ignoreRestOfDoubleClick()
  action()
}

function setListening(isListening: boolean): void {
  // A field takes the focus, and a select opens, at `mousedown`.
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    window[isListening ? 'addEventListener' : 'removeEventListener'](type, handleMouse as EventListener, true)
}

function handleMouse(event: MouseEvent): void {
  if (event.detail > 1) {
    event.preventDefault()
    event.stopPropagation()
  } else if (event.type === 'mousedown') {
    setListening(false)
  }
}
