import type { ProblemDetails } from './causes/problem-details.ts'
import type { ErrorFacts } from './error-facts.ts'
import type { DiagnosisContext } from './causes/problems.ts'
import type { DiagnosisInput } from './question.ts'
import type { DiagnosedCluster } from './target-cluster.ts'

// The state that is passed around while a diagnosis looks for the cause of a problem in pasted output.

/** Everything that is known before one of the problems in the output is chosen. */
export interface DiagnosisRun {
  readonly question: DiagnosisInput
  readonly context: DiagnosisContext
  readonly facts: ErrorFacts
}

/**
 * One chosen problem and its virtual cluster, with the input. Each possible cause is checked against this.
 */
export interface DiagnosisCase extends DiagnosisRun {
  readonly details: ProblemDetails
  readonly target: DiagnosedCluster
}

/** The ways in which the text falls short of proving a cause. */
export interface ProofStatus {
  /** The cause speaks of a virtual cluster, although nothing in the text belongs to one. */
  readonly isAssumed: boolean
  /**
   * The repair steps were cut off before a command that changes something, because the text does not prove
   * the cause.
   */
  readonly isWithheld: boolean
}
