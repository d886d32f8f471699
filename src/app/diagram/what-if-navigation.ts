import { useEffect, useRef } from 'react'
import { wizardStepOutlines } from '../../wizard/steps/index.ts'
import { navigate, useView } from '../base/routing/route.ts'
import { whatIfViewId, useWhatIfState } from '../base/state/what-if.ts'

// Leads the user from the "What if" page back to the page that they came from, and returns the keyboard focus
// to the button that opened it.

const stepIds = wizardStepOutlines.map(({ id }) => id)
const [firstStepId = ''] = stepIds

/** This is not React state, because setting it must not render anything before the URL has changed. */
let shouldFocusWhatIfButton = false

/** Returns the ID of the form step or other page that the URL shows. */
export function useCurrentPageId(): string {
  return useView(stepIds)
}

/** Returns to the page from which "What if" was opened, or else to the first step. */
export function closeWhatIf(): void {
  const { returnViewId, returnTitle } = useWhatIfState.getState()
  // Only the "What if" button of the diagram saves the document title when it opens the page.
  const wasOpenedByButton = returnTitle !== ''
  shouldFocusWhatIfButton = wasOpenedByButton
  // A step moves the focus to its heading if it finds the title of another page in `document.title`.
  // Restoring the title first prevents that, so the button can keep the focus.
  if (wasOpenedByButton) document.title = returnTitle
  const isOriginKnown = returnViewId !== ''
  navigate(isOriginKnown ? returnViewId : firstStepId)
}

/**
 * Returns the ref for the "What if" button. When the page that it opened closes, this ends the simulated
 * failure and focuses the button.
 */
export function useFocusAfterWhatIfCloses(currentPageId: string): React.RefObject<HTMLButtonElement | null> {
  const buttonRef = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    const isOnWhatIfPage = currentPageId === whatIfViewId
    if (isOnWhatIfPage || !shouldFocusWhatIfButton) return
    shouldFocusWhatIfButton = false
    useWhatIfState.setState({ failure: null })
    buttonRef.current?.focus()
  }, [currentPageId])
  return buttonRef
}
