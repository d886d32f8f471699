import { type Readiness, readiness } from '../../core/index.ts'
import { steady, useWizard } from './store.ts'

export { listedFindings } from '../../core/index.ts'

const readinessIn = steady(({ view, config }) => readiness(view, config))

/** The overall status, which is the same in the step list, below the form, in Install and in the phone layout. */
export const useStanding = (): Readiness => useWizard(readinessIn)
