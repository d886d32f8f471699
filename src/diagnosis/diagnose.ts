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
// A text often shows several problems. Each symptom has a rank (`rankedAs`), and the problem with the
// earliest rank is taken for the cause of the others. The ranks follow the start of a virtual cluster:
// 1. Failures up to the moment when the control plane checks its settings, such as a pod without a node.
// 2. From the rank `store-or-dependency-failure` on: later failures of the control plane.
// 3. From the rank `feature-failure` on: failures in a virtual cluster that runs, and vague messages.
// 4. The rank `harmless`: messages that need no action.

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
 * Makes the unknown failure the first problem if it says that the control plane has rejected its settings. A
 * problem that occurs even earlier in the start, such as a pod without a node, stays first.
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
  if (firstProblem && occursNoLaterThanSettingsCheck(firstProblem)) return problems
  return [createProblemAtLine('config-refused', unknownFailure.lineIndex, outputWithClusters), ...problems]
}

/** The control plane checks its settings just before it connects to its backing store. */
function occursNoLaterThanSettingsCheck({ symptom }: ObservedProblem): boolean {
  return isRankedBefore(symptom.rankedAs, 'store-or-dependency-failure')
}

/**
 * Checks whether an unknown fatal error matters more than a problem. That is the case if the problem lets the
 * virtual cluster run, and the fatal error comes later in the text.
 */
function isOutweighedByFatalLine(problem: ObservedProblem, fatalLineIndex: number | null): boolean {
  const keepsClusterFromRunning = isRankedBefore(problem.symptom.rankedAs, 'feature-failure')
  if (keepsClusterFromRunning) return false
  return fatalLineIndex !== null && fatalLineIndex > problem.lastLineIndex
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
  const mainSymptomId = recognizedMessage.symptom
  const otherSymptoms = describeSymptoms(allProblems, outputWithClusters).filter(
    ({ symptom: symptomId }) => symptomId !== mainSymptomId,
  )
  const commonFields = { state: summariseClusterState(outputWithClusters), also: otherSymptoms, conflict }
  const isInconclusive = explanation.isCauseUnknown || isMerelyResultOfFault(mainProblem.symptom)
  if (!isInconclusive) return { kind: 'cause', recognizedMessage, ...commonFields }
  // The kind `unknown` means that the cause is unknown. The symptom is known here, so the fields for a text
  // without a known symptom stay empty: `message`, `setting`, `reason` and `choices`.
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
