import type { ProblemDetails } from './causes/problem-details.ts'
import type { DiagnosisReferenceData } from './reference-data.ts'
import type { OutputWithClusters } from './causes/problems.ts'
import type { DiagnosisInput } from './input.ts'
import type { DiagnosedCluster } from './diagnosed-cluster.ts'

// The state that is passed around while a diagnosis looks for the cause of a problem in pasted output.

/** Everything that is known before one of the problems in the output is chosen. */
export interface ParsedDiagnosisInput {
  readonly input: DiagnosisInput
  readonly outputWithClusters: OutputWithClusters
  readonly referenceData: DiagnosisReferenceData
}

/**
 * One chosen problem and its virtual cluster, with the input. Each possible cause is checked against this.
 */
export interface ProblemInvestigation extends ParsedDiagnosisInput {
  readonly problemDetails: ProblemDetails
  readonly diagnosedCluster: DiagnosedCluster
}

/** The ways in which the text falls short of proving a cause. */
export interface ProofGaps {
  /** The cause speaks of a virtual cluster, although nothing in the text belongs to one. */
  readonly isVirtualClusterAssumed: boolean
  /**
   * The repair steps were cut off before a command that changes something, because the text does not prove
   * the cause.
   */
  readonly hasWithheldRepairSteps: boolean
}
