import { useLayoutEffect, useRef } from 'react'
import { translate } from '../../../i18n/index.ts'
import { wizardStepOutlines } from '../../../wizard/steps/index.ts'
import { setLastFocusedField } from '../state/last-focused-field.ts'
import { clearRecentAnswerLog } from '../state/recent-answers.ts'

// Handles what happens when the user moves from one step of the wizard to another.

const productName = 'vCluster Wizard'

/**
 * Returns the ref for the heading of a step. When the step opens, this sets the document title and focuses
 * the heading, so that screen readers start there.
 * @param customTitle the title of a view that is shown in place of the step
 */
export function useStepHeadingRef(
  stepId: string,
  customTitle?: string,
): React.RefObject<HTMLHeadingElement | null> {
  const headingRef = useRef<HTMLHeadingElement>(null)
  const step = wizardStepOutlines.find(({ id }) => id === stepId)
  const stepTitle = customTitle ?? (step && translate(step.title))
  const documentTitle = stepTitle && `${stepTitle} - ${productName}`
  useLayoutEffect(() => {
    if (!documentTitle) return undefined
    // On a newly opened page, the title is still the bare product name. The focus stays at the top then.
    const hasNavigated = document.title !== productName && document.title !== documentTitle
    document.title = documentTitle
    if (hasNavigated) focusHeading(headingRef.current)
    return clearStepActivity
  }, [documentTitle])
  return headingRef
}

function focusHeading(heading: HTMLElement | null): void {
  // The caret of the old step would land before the heading. Orca follows it silently, and skips the heading.
  const selection = getSelection()
  if (heading?.closest('main')?.contains(selection?.anchorNode ?? null)) selection?.removeAllRanges()
  heading?.focus()
}

/**
 * Clears what the page has recorded about the user's activity on the step that closes. The config is not
 * affected.
 */
function clearStepActivity(): void {
  setLastFocusedField(null)
  clearRecentAnswerLog()
}
