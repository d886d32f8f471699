import { useLayoutEffect, useRef } from 'react'
import { translate } from '../../../i18n/index.ts'
import { steps } from '../../../wizard/steps/index.ts'
import { setLastFocusedField } from '../state/last-focused-field.ts'
import { forgetAnswers } from '../state/recent-answers.ts'

const productName = 'vCluster Wizard'

/**
 * Sets the document title, and returns a ref for the step's heading. When the step changes, the heading takes
 * the focus, so that screen readers start there, and the field in use is reset. `customTitle` is the title of
 * a view that replaces the step.
 */
export function useStepTitle(id: string, customTitle?: string): React.RefObject<HTMLHeadingElement | null> {
  const step = steps.find((candidate) => candidate.id === id)
  const heading = useRef<HTMLHeadingElement>(null)
  const name = customTitle ?? (step && translate(step.title))
  const title = name && `${name} - ${productName}`
  useLayoutEffect(() => {
    if (!title) return undefined
    // On a newly opened page, the title is still the bare product name. The focus stays at the top then.
    const hasNavigated = document.title !== productName && document.title !== title
    document.title = title
    if (hasNavigated) heading.current?.focus()
    return () => {
      setLastFocusedField(null)
      forgetAnswers()
    }
  }, [title])
  return heading
}
