import { focusAfterAction } from './shortcut-keys.ts'

/** Frames to wait for the page to show the change. */
const maxFrames = 20

const controls = 'input:checked, input:not([type=radio]), select, textarea'

/** The elements around the focus, from the inside out, up to the view. */
function placesAround(): readonly Element[] {
  const places: Element[] = []
  for (let one = document.activeElement; one && !one.matches('main, body'); one = one.parentElement)
    places.push(one)
  return places
}

function settle(places: readonly Element[], frames: number): void {
  const { activeElement: focused } = document
  if (focused === null || focused === document.body) {
    const near = places
      .filter((place) => place.isConnected)
      .map((place) => place.querySelector<HTMLElement>(controls))
      .find((control) => control !== null)
    const target = near ?? document.querySelector<HTMLElement>('main h1')
    if (target) focusAfterAction(target)
  } else if (frames > 0) requestAnimationFrame(() => settle(places, frames - 1))
}

/** Runs an action that may remove the focused button. The focus then moves to the nearest control, or to the heading. */
export function keepingFocus(act: () => void): void {
  const places = placesAround()
  act()
  requestAnimationFrame(() => settle(places, maxFrames))
}
