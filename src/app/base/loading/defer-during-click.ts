// Delays changes of the layout while the mouse button is down. Otherwise, the target of a click could move
// away from under the pointer. A tap causes the same events as a click.

let isMouseDown = false
let waitingActions: (() => void)[] = []

if (typeof document !== 'undefined') {
  document.addEventListener('mousedown', startWaiting, { capture: true })
  // The open list of a <select> may swallow `mouseup`, so a key press also ends the wait.
  for (const eventType of ['mouseup', 'keydown']) {
    document.addEventListener(eventType, runWaitingActions, { capture: true })
  }
}

/** Runs an action that moves fields: at once, or after the click that is in progress. */
export function deferDuringClick(action: () => void): void {
  if (isMouseDown) waitingActions.push(action)
  else action()
}

function startWaiting(): void {
  isMouseDown = true
}

function runWaitingActions(): void {
  // The timeout lets the `click` event, which follows `mouseup`, fire first.
  for (const action of waitingActions) setTimeout(action, 0)
  waitingActions = []
  isMouseDown = false
}
