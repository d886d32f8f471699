import type { Path } from '../../core/index.ts'
import { useLastFocusedField } from '../base/state/last-focused-field.ts'
import { getWizardState, subscribeBeforePaint } from '../base/state/store.ts'

const userInputEvents = ['pointerdown', 'keydown']

/**
 * Calls `listener` with the path of a form field when the user focuses it. Returns a function to unsubscribe.
 *
 * After a change of the config, the page may move the focus itself, for example away from the button of a
 * fix. That is ignored, so that the output keeps showing the change.
 */
export function subscribeToUserFieldFocus(listener: (path: Path) => void): () => void {
  let lastConfig = getWizardState().config
  let hasConfigChangedSinceInput = false
  const onUserInput = (): void => {
    hasConfigChangedSinceInput = false
  }
  for (const event of userInputEvents) document.addEventListener(event, onUserInput, { capture: true })
  const unsubscribeFromConfig = subscribeBeforePaint(({ config }) => {
    if (config !== lastConfig) hasConfigChangedSinceInput = true
    lastConfig = config
  })
  const unsubscribeFromFocus = useLastFocusedField.subscribe(({ path }) => {
    // If the config has changed since the last click or key press, we assume that the page moved the focus.
    if (hasConfigChangedSinceInput) return
    if (path && path.length > 0) listener(path)
  })
  return () => {
    for (const event of userInputEvents) document.removeEventListener(event, onUserInput, { capture: true })
    unsubscribeFromConfig()
    unsubscribeFromFocus()
  }
}
