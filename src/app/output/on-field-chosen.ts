import type { Path } from '../../core/index.ts'
import { useLastFocusedField } from '../base/state/last-focused-field.ts'
import { getWizardState, subscribeBeforePaint } from '../base/state/store.ts'

const inputEvents = ['pointerdown', 'keydown']

/**
 * Calls `listener` with the path of a form field when the user moves to it. After an action, the page may
 * move the focus itself, for example away from the button of a fix. That does not count, so that the change
 * stays in view. Returns a function to unsubscribe.
 */
export function subscribeToFieldChoice(listener: (path: Path) => void): () => void {
  let { config } = getWizardState()
  let isAfterAction = false
  const onUserInput = (): void => {
    isAfterAction = false
  }
  for (const event of inputEvents) document.addEventListener(event, onUserInput, { capture: true })
  const stopActions = subscribeBeforePaint((state) => {
    if (state.config !== config) isAfterAction = true
    config = state.config
  })
  const stopFields = useLastFocusedField.subscribe(({ path }) => {
    if (path && path.length > 0 && !isAfterAction) listener(path)
  })
  return () => {
    for (const event of inputEvents) document.removeEventListener(event, onUserInput, { capture: true })
    stopActions()
    stopFields()
  }
}
