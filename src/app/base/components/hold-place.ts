/** Does nothing at first: no finding can appear before the code of the form has loaded. */
let anchorEventTarget = (_event: React.SyntheticEvent, _controlSelector: string): void => {}

export async function loadScrollAnchoring(): Promise<void> {
  anchorEventTarget = (await import('./scroll-anchor.ts')).anchorEventTarget
}

/** Matches the buttons inside the row of a setting, which has the path of that setting in `data-path`. */
const settingButtonSelector = '[data-path] button'

/**
 * Spread these props on an element to keep its controls from moving on the screen while they are in use.
 * Clicks are handled too, because a radio button changes the page at its click, before its input event.
 */
export const scrollAnchoringHandlers = {
  onInputCapture: (event: React.SyntheticEvent): void => anchorEventTarget(event, 'input, select, textarea'),
  onClickCapture: (event: React.SyntheticEvent): void =>
    anchorEventTarget(event, `input, textarea, ${settingButtonSelector}`),
}
