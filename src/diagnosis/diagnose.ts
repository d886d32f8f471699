import { t } from '../i18n/index.ts'
import { splitLinesWithoutPasteMarks } from '../core/text/paste/clean-output.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { findFallbackSymptomId } from './choices.ts'
import { summariseClusterState } from './cluster-state.ts'
import { findClustersInOutput } from './evidence/clusters.ts'
import { removeOtherClusters } from './evidence/object-membership.ts'
import { addRequestedCluster } from './evidence/owner.ts'
import type { Diagnosis, InconclusiveDiagnosis, KnownCauseDiagnosis, SeenSymptom } from './diagnosis.ts'
import type { DiagnosisReferenceData } from './reference-data.ts'
import { parsePastedOutput } from './evidence/evidence.ts'
import { repairOcrErrors } from './evidence/failure-patterns.ts'
import { findDeploymentMode } from './evidence/deployment-mode.ts'
import { findUnexplainedFailures } from './causes/failures.ts'
import { describeSymptom, explainProblem } from './explain-problem.ts'
import { type ObservedProblem, createProblemAtLine, type OutputWithClusters } from './causes/problems.ts'
import type { DiagnosisInput } from './input.ts'
import { findSymptomMatches } from './causes/symptom-matches.ts'
import { describeUnknownFailure, readUnknownFailure } from './unknown-failure.ts'
import { diagnoseWithoutFailure } from './health.ts'
import { chooseMainProblem, rankProblems } from './rank-problems.ts'
import { isMerelyResultOfFault, explainPolicyTimeouts } from './notes.ts'
import type { SymptomMatch } from './causes/match-collector.ts'

// The main flow of a diagnosis: it parses the output that a user has pasted, and explains the most important
// fault in it.
//
// - The `evidence` is the pasted text after parsing.
// - A symptom is an error message or state that we know.
// - A problem is a symptom of one object.
// - An unknown failure is a line that reports a fault, but matches no symptom.

/** A log of this length is read within seconds. */
const maxCharacters = 20 * 1024 * 1024

/**
 * Finds out what a text proves about a broken cluster. It keeps nothing of the text, and leaves secrets out
 * of the answer.
 */
export function diagnoseInput(input: DiagnosisInput, referenceData: DiagnosisReferenceData): Diagnosis {
  if (input.text.length > maxCharacters) {
    return {
      kind: 'too-long',
      message: t`the text is longer than 20 MiB: it has ${input.text.length} characters. Use only its end.`,
    }
  }
  const diagnosis = explainMainFault({
    input,
    outputWithClusters: parseOutputWithClusters(input),
    referenceData,
  })
  // Only these two kinds of diagnosis have `state`, a list of sentences about the state of the cluster.
  if (diagnosis.kind !== 'cause' && diagnosis.kind !== 'unknown') return diagnosis
  // A network policy can cause timeouts. If the text has one, add sentences on what the user's policy blocks.
  return { ...diagnosis, state: [...diagnosis.state, ...explainPolicyTimeouts(input)] }
}

/** Parses the pasted text, and finds out which virtual clusters it is about. */
function parseOutputWithClusters(input: DiagnosisInput): OutputWithClusters {
  let evidence = parsePastedOutput(splitLinesWithoutPasteMarks(input.text))
  const clustersNamedInText = findClustersInOutput(evidence)
  // The user may say which virtual cluster they ask about. The text need not name that cluster.
  const { name, namespace } = input.release ?? {}
  const requestedCluster = name === undefined ? null : { name, namespace }
  // The known clusters combine both sources. An object in the text may belong to any of them.
  let knownClusters = clustersNamedInText
  if (requestedCluster) {
    knownClusters = addRequestedCluster(clustersNamedInText, requestedCluster, evidence)
    evidence = removeOtherClusters(evidence, knownClusters, requestedCluster)
  }
  const deploymentMode = findDeploymentMode(input.values, evidence, clustersNamedInText)
  return { evidence, clustersNamedInText, knownClusters, requestedCluster, deploymentMode }
}

/**
 * Explains the first of these that exists:
 * 1. The main problem, which is the likely root cause.
 * 2. The unknown failure.
 * 3. The symptom that the user has chosen from the list.
 * 4. What the text shows without any failure.
 */
function explainMainFault(parsedInput: ParsedDiagnosisInput): Diagnosis {
  const { input, outputWithClusters } = parsedInput
  const symptomMatches = findSymptomsWithOcrRepair(outputWithClusters, input.values)
  const failureLines = findUnexplainedFailures(outputWithClusters.evidence, symptomMatches)
  const unknownFailure = readUnknownFailure(failureLines.mostRelevantLineIndex, parsedInput)
  const problems = rankProblems(symptomMatches, unknownFailure, outputWithClusters)
  // There is no main problem if an unknown fatal error is the more likely root cause.
  const mainProblem = chooseMainProblem(problems, failureLines.lastFatalLineIndex)

  if (mainProblem) return diagnoseProblem(mainProblem, problems, parsedInput)
  if (unknownFailure) {
    return describeUnknownFailure(unknownFailure, describeSymptoms(problems, outputWithClusters), parsedInput)
  }
  return diagnoseSymptomChoice(parsedInput) ?? diagnoseWithoutFailure(symptomMatches, parsedInput)
}

/**
 * Finds the symptoms in a text. If it finds none, or only harmless ones, it searches again with typical OCR
 * errors repaired. For example, a text that was copied from a screenshot may have `CrashLoopBack0ff` with a
 * zero.
 */
function findSymptomsWithOcrRepair(
  { evidence, deploymentMode }: OutputWithClusters,
  values: DiagnosisInput['values'],
): readonly SymptomMatch[] {
  const matches = findSymptomMatches(evidence, values, deploymentMode)
  if (matches.some(({ symptom }) => symptom.rankedAs !== 'harmless')) return matches
  const repairedLines = evidence.messageLines.map(repairOcrErrors)
  const isAnyLineRepaired = repairedLines.some((line, index) => line !== evidence.messageLines[index])
  if (!isAnyLineRepaired) return matches
  const repairedEvidence = { ...evidence, messageLines: repairedLines }
  const matchesAfterRepair = findSymptomMatches(repairedEvidence, values, deploymentMode)
  const seenSymptoms = new Set(matches.map(({ symptom }) => symptom))
  return [...matches, ...matchesAfterRepair.filter(({ symptom }) => !seenSymptoms.has(symptom))]
}

/**
 * Some faults have no error message. This reports such a fault if the user chose it from the list of symptoms
 * before pasting the text.
 */
function diagnoseSymptomChoice(parsedInput: ParsedDiagnosisInput): Diagnosis | null {
  const symptomId = findFallbackSymptomId(parsedInput.input.symptomChoiceId ?? '')
  if (symptomId === undefined) return null
  const firstLineIndex = 0
  const problem = createProblemAtLine(symptomId, firstLineIndex, parsedInput.outputWithClusters)
  return diagnoseProblem(problem, [], parsedInput)
}

/**
 * Explains the main problem, and lists the other symptoms. The diagnosis has the kind `cause` if the text
 * proves the cause, and otherwise the kind `unknown`.
 */
function diagnoseProblem(
  mainProblem: ObservedProblem,
  allProblems: readonly ObservedProblem[],
  parsedInput: ParsedDiagnosisInput,
): KnownCauseDiagnosis | InconclusiveDiagnosis {
  const { outputWithClusters } = parsedInput
  // A symptom that occurs only with Standalone, for example, proves that mode, whatever the rest of the text
  // suggests.
  const deploymentMode = mainProblem.symptom.onlyInDeploymentMode ?? outputWithClusters.deploymentMode
  const explanation = explainProblem(mainProblem, {
    ...parsedInput,
    outputWithClusters: { ...outputWithClusters, deploymentMode },
  })
  // `recognizedMessage` describes the main problem's symptom. `conflict` is a warning for the case that the
  // user asks about another virtual cluster than the text shows.
  const { recognizedMessage, conflict } = explanation
  const mainSymptomId = recognizedMessage.symptom
  const otherSymptoms = describeSymptoms(allProblems, outputWithClusters).filter(
    ({ symptom: symptomId }) => symptomId !== mainSymptomId,
  )
  const commonFields = { state: summariseClusterState(outputWithClusters), also: otherSymptoms, conflict }
  const isCauseProven = !explanation.isCauseUnknown && !isMerelyResultOfFault(mainProblem.symptom)
  if (isCauseProven) return { kind: 'cause', recognizedMessage, ...commonFields }

  // For example, a crash loop is a known symptom, but only the log shows its cause. So `next` has the command
  // that the user should run. The empty fields are only for a text without any known symptom.
  return {
    kind: 'unknown',
    recognizedMessage,
    message: null,
    setting: null,
    reason: null,
    next: explanation.nextCommand,
    choices: [],
    ...commonFields,
  }
}

function describeSymptoms(
  problems: readonly ObservedProblem[],
  { evidence }: OutputWithClusters,
): readonly SeenSymptom[] {
  return problems.map(({ symptom, lineIndex, subject }) =>
    describeSymptom(symptom, lineIndex, evidence, subject),
  )
}
