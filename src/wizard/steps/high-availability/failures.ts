import { installationOf, type WorstCase, worstCaseOf } from '../../../core/cluster/failures/index.ts'
import type { Outcome } from '../../form/step.ts'

/** The worst placement, if there are enough nodes. Null if nothing is rendered. */
function simulate({ config, view }: Outcome): WorstCase | null {
  const cluster = { ...config.cluster, nodes: null, zones: null }
  const installation = installationOf({ chart: config.chart, cluster }, view)
  return installation && worstCaseOf(installation)
}

/** How many failed nodes the API and DNS survive. */
export const toleratedFailures = (outcome: Outcome): number | null => simulate(outcome)?.failures ?? null

/** By the number of nodes that may fail. */
export const failureAnswers = ['none', 'one', 'two'] as const

/** Null if the virtual cluster does not run at all, or survives more than any answer says. */
export function failureAnswer(outcome: Outcome): string | null {
  const worst = simulate(outcome)
  return worst && worst.tone !== 'error' ? (failureAnswers[worst.failures] ?? null) : null
}
