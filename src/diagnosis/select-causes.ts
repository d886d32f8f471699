import type { ProblemInvestigation } from './case.ts'
import type { ValuesFileFacts } from './causes/file-facts.ts'
import { rankPossibleCauses, createFallbackCause, type LikelyCause } from './causes/likely-causes.ts'
import type { ObservedProblem } from './causes/problems.ts'
import type { Cause } from './symptoms/symptom.ts'
import { selectCausesForMode } from './without-host.ts'

// Selects the causes to show for a problem in pasted text. If we have no cause to name, we show a "fallback"
// in its place. A fallback says what the symptom means, and suggests a "check": a command whose output shows
// more.

export interface SelectedCauses {
  /** The cause that is shown first, or a fallback. */
  readonly mainCause: LikelyCause
  readonly otherCauses: readonly LikelyCause[]
  /** The likeliest cause, if it is only a guess and a fallback is shown in its place. Otherwise null. */
  readonly guessedCause: Cause | null
  /**
   * Whether the user still has to find the cause. This can be false even with a fallback, because the meaning
   * of some symptoms already explains the problem.
   */
  readonly isCauseUnknown: boolean
}

export function selectCauses(
  { problemDetails, outputWithClusters: pastedTextFacts }: ProblemInvestigation,
  fileFacts: ValuesFileFacts,
): SelectedCauses {
  const { problem } = problemDetails

  // 1. Rank the known causes of the symptom by how well they fit the values file and the pasted text.
  const rankedCauses = rankPossibleCauses(problemDetails, fileFacts)
  const areAllCausesRefuted = rankedCauses === null

  // 2. Keep the causes that are possible in the deployment mode. If no cause is left for Standalone or
  //    Docker, the result may instead contain a fallback that asks for their log.
  const [firstResult, ...otherCauses] = selectCausesForMode(
    pastedTextFacts.deploymentMode,
    rankedCauses ?? [],
    problem,
  )

  // 3. Decide what to show.
  if (areAllCausesRefuted) {
    const fallback = firstResult ?? createDefaultFallback(problem)
    return { mainCause: fallback, otherCauses: [], guessedCause: null, isCauseUnknown: true }
  }
  if (firstResult === undefined) {
    // No listed cause applies. The meaning of the symptom is explanation enough, unless many different faults
    // produce the symptom.
    const isCauseUnknown = problem.symptom.needsEvidenceToPickCause === true
    return { mainCause: createDefaultFallback(problem), otherCauses: [], guessedCause: null, isCauseUnknown }
  }
  if (firstResult.isGuess) {
    // We do not name a cause that is only a guess, but we suggest its check.
    const fallback = createFallbackCause(problem.symptom, firstResult.cause.checkCommand)
    return { mainCause: fallback, otherCauses: [], guessedCause: firstResult.cause, isCauseUnknown: true }
  }
  return { mainCause: firstResult, otherCauses, guessedCause: null, isCauseUnknown: false }
}

/**
 * Returns a fallback whose check shows the state of the subject, which is the object that has the problem.
 * Placeholders such as `$POD` are filled in later.
 */
function createDefaultFallback({ symptom, subject }: ObservedProblem): LikelyCause {
  const checkCommand =
    subject.kind === 'release'
      ? 'helm history $VC --namespace=$NS'
      : 'kubectl describe pod/$POD --namespace=$NS'
  return createFallbackCause(symptom, checkCommand)
}
