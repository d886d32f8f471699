// The first click of a double click can put another control under the pointer, which gets the second.

/** Ignores the clicks that continue the present one, wherever they land. The next single click counts. */
export function ignoreRestOfDoubleClick(): void {
  setListening(true)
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
