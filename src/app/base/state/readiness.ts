import { type Readiness, assessReadiness } from '../../../core/index.ts'
import { createSharedSelector, useWizard, type WizardState } from './store.ts'
import { useReportedInvalidInputs } from './invalid-inputs.ts'

// Computes how ready the configuration is to be installed, from its findings and from the number of form
// fields with invalid text.

type ReadinessSelector = (state: WizardState) => Readiness

/** All components share these memoised selectors, so that the readiness is computed once per state. */
const selectorsByInvalidFieldCount = new Map<number, ReadinessSelector>()

/** Returns the readiness. All parts of the page that show it use this hook, so that they agree. */
export function useReadiness(): Readiness {
  const invalidFieldCount = useReportedInvalidInputs().length
  return useWizard(getReadinessSelector(invalidFieldCount))
}

function getReadinessSelector(invalidFieldCount: number): ReadinessSelector {
  const cachedSelector = selectorsByInvalidFieldCount.get(invalidFieldCount)
  if (cachedSelector) return cachedSelector
  const selector: ReadinessSelector = createSharedSelector(({ view, config }) =>
    assessReadiness(view, config, invalidFieldCount),
  )
  selectorsByInvalidFieldCount.set(invalidFieldCount, selector)
  return selector
}
