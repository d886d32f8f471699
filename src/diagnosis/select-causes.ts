import type { ProblemInvestigation } from './case.ts'
import type { ValuesFileFacts } from './causes/file-facts.ts'
import { rankPossibleCauses, createFallbackCause, type LikelyCause } from './causes/likely-causes.ts'
import type { ObservedProblem } from './causes/problems.ts'
import type { Cause } from './symptoms/symptom.ts'
import { selectCausesForMode } from './without-host.ts'

// Selects the causes to show for a problem in pasted text. If we cannot name a cause, we show a "fallback" in
// its place. A fallback only suggests a "check": a command whose output shows more.

export interface SelectedCauses {
  /** The cause that is shown first, or a fallback. */
  readonly mainCause: LikelyCause
  readonly otherCauses: readonly LikelyCause[]
  /** The likeliest cause, if it is only a guess and a fallback is shown in its place. Otherwise null. */
  readonly guessedCause: Cause | null
  readonly isCauseUnknown: boolean
}

export function selectCauses(
  investigation: ProblemInvestigation,
  fileFacts: ValuesFileFacts,
): SelectedCauses {
  const { problem } = investigation.problemDetails
  const { deploymentMode } = investigation.outputWithClusters

  // 1. The symptom has known causes, but the values file and the pasted text speak against all of them.
  const rankedCauses = rankPossibleCauses(investigation.problemDetails, fileFacts)
  const areAllCausesRefuted = rankedCauses === null
  if (areAllCausesRefuted) {
    const mainCause = findFallbackOfDeploymentMode(investigation) ?? createDefaultFallback(problem)
    return { mainCause, otherCauses: [], guessedCause: null, isCauseUnknown: true }
  }

  // 2. We know of no cause for this case. The meaning of the symptom then serves as the explanation. That is
  //    enough, unless many different faults produce the symptom.
  const [likeliestCause, ...otherCauses] = selectCausesForMode(deploymentMode, rankedCauses, problem)
  if (likeliestCause === undefined) {
    const isCauseUnknown = problem.symptom.needsEvidenceToPickCause === true
    return { mainCause: createDefaultFallback(problem), otherCauses: [], guessedCause: null, isCauseUnknown }
  }

  // 3. The likeliest cause is only a guess. We do not name it, but suggest its check.
  if (likeliestCause.isGuess) {
    const mainCause = createFallbackCause(problem.symptom, likeliestCause.cause.checkCommand)
    return { mainCause, otherCauses: [], guessedCause: likeliestCause.cause, isCauseUnknown: true }
  }

  // 4. We can name the cause.
  return { mainCause: likeliestCause, otherCauses, guessedCause: null, isCauseUnknown: false }
}

/** Returns the fallback that Standalone and Docker may offer when no cause is left. It asks for their log. */
function findFallbackOfDeploymentMode({
  problemDetails,
  outputWithClusters,
}: ProblemInvestigation): LikelyCause | undefined {
  const noCausesLeft: readonly LikelyCause[] = []
  const [fallback] = selectCausesForMode(
    outputWithClusters.deploymentMode,
    noCausesLeft,
    problemDetails.problem,
  )
  return fallback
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
