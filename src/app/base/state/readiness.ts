import { type Readiness, assessReadiness } from '../../../core/index.ts'
import { createDeepEqualSelector, useWizard, type WizardState } from './store.ts'
import { useValuesToCorrect } from './invalid-inputs.ts'

// Computes the overall status of the configuration ("readiness") from its findings and from the number of
// form fields with invalid text.

export { listActionableFindings } from '../../../core/index.ts'

/**
 * There is one memoised selector for each number of invalid fields, so that the status is computed once per
 * state.
 */
const selectors: ((state: WizardState) => Readiness)[] = []
const getReadinessSelector = (invalidFieldCount: number): ((state: WizardState) => Readiness) =>
  (selectors[invalidFieldCount] ??= createDeepEqualSelector(({ view, config }) =>
    assessReadiness(view, config, invalidFieldCount),
  ))

/**
 * The overall status, which is the same in the step list, below the form, in Install and in the phone layout.
 */
export const useReadiness = (): Readiness => useWizard(getReadinessSelector(useValuesToCorrect().length))
