import type { ParsedDiagnosisInput } from './case.ts'
import type { ObservedProblem, OutputWithClusters } from './causes/problems.ts'
import { summariseClusterState } from './cluster-state.ts'
import type { InconclusiveDiagnosis, KnownCauseDiagnosis, SeenSymptom } from './diagnosis.ts'
import { describeSymptom, explainProblem } from './explain-problem.ts'
import { isMerelyResultOfFault } from './notes.ts'

// Builds the diagnosis for a pasted text in which we have recognised a problem. A problem is a symptom of one
// object, such as the crash loop of one pod. The main problem is the one that the diagnosis explains.
//
// A diagnosis is printed as JSON, so its fields have short names that cannot change.

/**
 * Explains the main problem, and lists the other symptoms. The diagnosis has the kind `cause` if the text
 * proves the cause. If the cause is unknown, it has the kind `unknown`.
 */
export function diagnoseProblem(
  mainProblem: ObservedProblem,
  allProblems: readonly ObservedProblem[],
  parsedInput: ParsedDiagnosisInput,
): KnownCauseDiagnosis | InconclusiveDiagnosis {
  const { outputWithClusters } = parsedInput
  // A symptom that occurs only with Standalone, for example, proves that mode, whatever the rest of the text
  // suggests.
  const deploymentMode = mainProblem.symptom.onlyInDeploymentMode ?? outputWithClusters.deploymentMode
  const { recognizedMessage, conflict, isCauseUnknown, nextCommand } = explainProblem(mainProblem, {
    ...parsedInput,
    outputWithClusters: { ...outputWithClusters, deploymentMode },
  })
  const seenSymptoms = describeSymptoms(allProblems, outputWithClusters)
  const commonFields = {
    // Sentences such as "Control plane of lab: 1 of 1 ready".
    state: summariseClusterState(outputWithClusters),
    // The symptoms other than that of the main problem.
    also: seenSymptoms.filter((seenSymptom) => !haveSameSymptomId(seenSymptom, recognizedMessage)),
    // A warning if the user asks about another virtual cluster than the text shows.
    conflict,
  }

  // Some symptoms never prove a cause. For example, a crash loop is merely a result, and only the log of the
  // pod shows its cause.
  const isCauseProven = !isCauseUnknown && !isMerelyResultOfFault(mainProblem.symptom)
  if (isCauseProven) return { kind: 'cause', recognizedMessage, ...commonFields }
  return {
    kind: 'unknown',
    recognizedMessage,
    // An error message that we do not recognise, and the setting that it names. This one is recognised.
    message: null,
    setting: null,
    // The reason why a text has no error message at all. This text has one.
    reason: null,
    // The command whose output would show the cause.
    next: nextCommand,
    // The symptoms to choose from if the text is not the output of a program. This text needs none.
    choices: [],
    ...commonFields,
  }
}

/** Describes the symptom of each problem, with the excerpt of the pasted text that shows it. */
export function describeSymptoms(
  problems: readonly ObservedProblem[],
  { evidence }: OutputWithClusters,
): readonly SeenSymptom[] {
  return problems.map(({ symptom, lineIndex, subject }) =>
    describeSymptom(symptom, lineIndex, evidence, subject),
  )
}

function haveSameSymptomId({ symptom: firstId }: SeenSymptom, { symptom: secondId }: SeenSymptom): boolean {
  return firstId === secondId
}
