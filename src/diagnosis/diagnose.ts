import { t } from '../i18n/index.ts'
import { splitLinesWithoutPasteMarks } from '../core/text/paste/clean-output.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { findFallbackSymptomId } from './choices.ts'
import { summariseClusterState } from './cluster-state.ts'
import { findClustersInOutput } from './evidence/clusters.ts'
import { removeOtherClusters } from './evidence/object-membership.ts'
import { addRequestedCluster } from './evidence/owner.ts'
import { findMissingControlPlane, findStateProblems } from './causes/state-problems.ts'
import type { Diagnosis, InconclusiveDiagnosis, KnownCauseDiagnosis, SeenSymptom } from './diagnosis.ts'
import type { DiagnosisReferenceData } from './reference-data.ts'
import { parsePastedOutput } from './evidence/evidence.ts'
import { repairOcrErrors } from './evidence/failure-patterns.ts'
import { findDeploymentMode } from './evidence/deployment-mode.ts'
import { findUnexplainedFailures } from './causes/failures.ts'
import { describeSymptom, explainProblem } from './explain-problem.ts'
import {
  findProblems,
  type ObservedProblem,
  createProblemAtLine,
  type OutputWithClusters,
} from './causes/problems.ts'
import type { DiagnosisInput } from './input.ts'
import { findSymptomMatches } from './causes/symptom-matches.ts'
import { describeUnknownFailure, type UnknownFailure, readUnknownFailure } from './unknown-failure.ts'
import { diagnoseWithoutFailure } from './health.ts'
import { isRankedBefore } from './symptoms/precedence-groups.ts'
import { isMerelyResultOfFault, explainPolicyTimeouts } from './notes.ts'
import type { SymptomMatch } from './causes/match-collector.ts'

// The main flow of a diagnosis: it parses the output that a user has pasted, and explains the most important
// fault in it.
//
// - The `evidence` is the pasted text after parsing.
// - A symptom is an error message or state that we know.
// - A problem is a symptom of one object.
// - An unknown failure is a line that reports a fault, but matches no symptom.
//
// Each symptom has a rank (`rankedAs`). The ranks roughly follow the start of a virtual cluster: from
// rejected input, over the start of the control plane and its backing store, to the features of a running
// cluster. The symptom with the earliest rank is taken for the cause of the others.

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
  // If the text has a timeout, more sentences say what the user's network policy blocks.
  return { ...diagnosis, state: [...diagnosis.state, ...explainPolicyTimeouts(input)] }
}

/**
 * Parses the pasted text. If the user has named a virtual cluster, the objects of all other virtual clusters
 * are removed.
 */
function parseOutputWithClusters(input: DiagnosisInput): OutputWithClusters {
  let evidence = parsePastedOutput(splitLinesWithoutPasteMarks(input.text))
  const clustersNamedInText = findClustersInOutput(evidence)
  let knownClusters = clustersNamedInText
  const { name, namespace } = input.release ?? {}
  const requestedCluster = name === undefined ? null : { name, namespace }
  if (requestedCluster) {
    knownClusters = addRequestedCluster(clustersNamedInText, requestedCluster, evidence)
    evidence = removeOtherClusters(evidence, knownClusters, requestedCluster)
  }
  const deploymentMode = findDeploymentMode(input.values, evidence, clustersNamedInText)
  return { evidence, clustersNamedInText, knownClusters, requestedCluster, deploymentMode }
}

/**
 * Explains the first of these that exists:
 * 1. The most important problem.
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
  const [mainProblem] = problems
  if (mainProblem && !isOutweighedByFatalLine(mainProblem, failureLines.lastFatalLineIndex)) {
    return diagnoseProblem(mainProblem, problems, parsedInput)
  }
  if (unknownFailure) {
    return describeUnknownFailure(unknownFailure, describeSymptoms(problems, outputWithClusters), parsedInput)
  }
  return diagnoseSymptomChoice(parsedInput) ?? diagnoseWithoutFailure(symptomMatches, parsedInput)
}

/**
 * Finds the symptoms in a text. If all are harmless, the text may come from a screenshot, so it tries again
 * after repairing the characters that OCR confuses.
 */
function findSymptomsWithOcrRepair(
  { evidence, deploymentMode }: OutputWithClusters,
  values: DiagnosisInput['values'],
): readonly SymptomMatch[] {
  const matches = findSymptomMatches(evidence, values, deploymentMode)
  if (matches.some(({ symptom }) => symptom.rankedAs !== 'harmless')) return matches
  const repairedLines = evidence.faultCandidateLines.map(repairOcrErrors)
  const isAnyLineRepaired = repairedLines.some((line, index) => line !== evidence.faultCandidateLines[index])
  if (!isAnyLineRepaired) return matches
  const repairedEvidence = { ...evidence, faultCandidateLines: repairedLines }
  const matchesAfterRepair = findSymptomMatches(repairedEvidence, values, deploymentMode)
  const seenSymptoms = new Set(matches.map(({ symptom }) => symptom))
  return [...matches, ...matchesAfterRepair.filter(({ symptom }) => !seenSymptoms.has(symptom))]
}

/** Lists all problems in the pasted text, the most likely root cause first. */
function rankProblems(
  symptomMatches: readonly SymptomMatch[],
  unknownFailure: UnknownFailure | null,
  outputWithClusters: OutputWithClusters,
): readonly ObservedProblem[] {
  const stateProblems = [...findStateProblems(symptomMatches, outputWithClusters)]
  const missingPodProblem = findMissingControlPlane(outputWithClusters)
  if (missingPodProblem && !mayExplainMissingPod(unknownFailure, missingPodProblem, outputWithClusters)) {
    stateProblems.push(missingPodProblem)
  }
  const problems = findProblems(symptomMatches, stateProblems, outputWithClusters)
  return prependRejectedConfig(problems, unknownFailure, outputWithClusters)
}

/**
 * Checks whether an unknown error message may be the reason why the control plane has no pod. That message is
 * then reported instead.
 */
function mayExplainMissingPod(
  unknownFailure: UnknownFailure | null,
  missingPodProblem: ObservedProblem,
  { evidence }: OutputWithClusters,
): boolean {
  if (unknownFailure === null) return false
  // The line that shows that the pod is missing cannot also be the reason for it.
  if (unknownFailure.lineIndex === missingPodProblem.lineIndex) return false
  // The table row of an object shows only a state. An event or a line outside a table is a message.
  const rowObject = evidence.rowObjectsByLine.get(unknownFailure.lineIndex)
  return rowObject === undefined || rowObject.kind === 'event'
}

/**
 * Adds a problem at the front if the control plane has rejected its settings. The control plane checks its
 * settings before it connects to its backing store. So only a problem that ranks before the failures of the
 * store can matter more.
 */
function prependRejectedConfig(
  problems: readonly ObservedProblem[],
  unknownFailure: UnknownFailure | null,
  outputWithClusters: OutputWithClusters,
): readonly ObservedProblem[] {
  // `start-check` means that the message comes from the check of the settings at startup.
  const isConfigRejected = unknownFailure?.vclusterMessage?.origin === 'start-check'
  if (!isConfigRejected) return problems
  const [firstProblem] = problems
  const failsBeforeSettingsCheck =
    firstProblem !== undefined && isRankedBefore(firstProblem.symptom.rankedAs, 'store-or-dependency-failure')
  if (failsBeforeSettingsCheck) return problems
  return [createProblemAtLine('config-refused', unknownFailure.lineIndex, outputWithClusters), ...problems]
}

/**
 * Checks whether an unknown fatal error follows a problem, and matters more. It never matters more than a
 * problem that keeps the cluster from running at all. Such problems rank before the failures of single
 * features.
 */
function isOutweighedByFatalLine(problem: ObservedProblem, fatalLineIndex: number | null): boolean {
  const isFollowedByFatalLine = fatalLineIndex !== null && fatalLineIndex > problem.lastLineIndex
  const keepsClusterFromRunning = isRankedBefore(problem.symptom.rankedAs, 'feature-failure')
  return isFollowedByFatalLine && !keepsClusterFromRunning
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
 * Explains the main problem. The result is inconclusive if its cause is not proven, or the problem only
 * follows from another fault.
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
  const { recognizedMessage, conflict } = explanation
  const otherSymptoms = describeSymptoms(allProblems, outputWithClusters).filter(
    ({ symptom }) => symptom !== recognizedMessage.symptom,
  )
  const commonFields = { state: summariseClusterState(outputWithClusters), also: otherSymptoms, conflict }
  const isInconclusive = explanation.isCauseUnknown || isMerelyResultOfFault(mainProblem.symptom)
  if (!isInconclusive) return { kind: 'cause', recognizedMessage, ...commonFields }
  return {
    kind: 'unknown',
    recognizedMessage,
    // The empty fields are only filled in if the text has no message that we know.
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
