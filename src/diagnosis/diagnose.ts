import { t } from '../i18n/index.ts'
import { splitLinesWithoutPasteMarks } from '../core/text/paste/clean-output.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { findFallbackSymptomId } from './choices.ts'
import { findClustersInOutput } from './evidence/clusters.ts'
import { removeOtherClusters } from './evidence/object-membership.ts'
import { addRequestedCluster } from './evidence/owner.ts'
import type { Diagnosis } from './diagnosis.ts'
import type { DiagnosisReferenceData } from './reference-data.ts'
import { parsePastedOutput } from './evidence/evidence.ts'
import { repairOcrErrors } from './evidence/failure-patterns.ts'
import { findDeploymentMode } from './evidence/deployment-mode.ts'
import { findUnexplainedFailures } from './causes/failures.ts'
import { describeSymptoms, diagnoseProblem } from './diagnose-problem.ts'
import { createProblemAtLine, type OutputWithClusters } from './causes/problems.ts'
import type { DiagnosisInput } from './input.ts'
import { findSymptomMatches } from './causes/symptom-matches.ts'
import { describeUnknownFailure, readUnknownFailure } from './unknown-failure.ts'
import { diagnoseWithoutFailure } from './health.ts'
import { chooseMainProblem, rankProblems } from './rank-problems.ts'
import { explainPolicyTimeouts } from './notes.ts'
import type { SymptomMatch } from './causes/match-collector.ts'
import { diagnoseTrial } from './trial/diagnose-trial.ts'
import { readTrialAnswer } from './trial/read-answer.ts'

// The main flow of a diagnosis: it parses the output that a user has pasted, and explains what went wrong.
//
// - The `evidence` is the pasted text after parsing.
// - A symptom is an error message or state that we know, such as a crash loop.
// - A problem is a symptom of one object, such as the crash loop of one pod.
// - A failure is a line that reports an error. It is "unknown" or "unexplained" if it matches no symptom.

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
  const trial = readTrialAnswer(input.text)
  if (!trial) return diagnoseOutput(input, referenceData)
  // What follows a trial without rejections is about the installation, and matters more.
  if (trial.rejections.length === 0) {
    const later = diagnoseOutput({ ...input, text: trial.laterText }, referenceData)
    if (later.kind !== 'unknown' || later.recognizedMessage || later.message) return later
  }
  return diagnoseTrial(trial, input, referenceData)
}

function diagnoseOutput(input: DiagnosisInput, referenceData: DiagnosisReferenceData): Diagnosis {
  const diagnosis = diagnoseParsedInput({
    input,
    outputWithClusters: parseOutputWithClusters(input),
    referenceData,
  })
  // The text shows a known cause, or an unknown cause, or else a healthy cluster.
  const mayBeBroken = diagnosis.kind === 'cause' || diagnosis.kind === 'unknown'
  if (!mayBeBroken) return diagnosis
  // `state` is a list of sentences about the cluster. If the text mentions a timeout, we add sentences on the
  // traffic that the user's network policy blocks.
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
  const deploymentMode = findDeploymentMode(input, evidence, clustersNamedInText)
  return { evidence, clustersNamedInText, knownClusters, requestedCluster, deploymentMode }
}

/**
 * Explains the first of these that exists:
 * 1. The main problem, which is the likely root cause.
 * 2. The unknown failure.
 * 3. The symptom that the user has chosen from the list.
 * 4. What the text shows without any failure.
 */
function diagnoseParsedInput(parsedInput: ParsedDiagnosisInput): Diagnosis {
  const { input, outputWithClusters } = parsedInput
  const symptomMatches = findSymptomsWithOcrRepair(outputWithClusters, input.values)
  const { mostRelevantLineIndex, lastFatalLineIndex } = findUnexplainedFailures(
    outputWithClusters.evidence,
    symptomMatches,
  )
  const unknownFailure = readUnknownFailure(mostRelevantLineIndex, parsedInput)
  const problems = rankProblems(symptomMatches, unknownFailure, outputWithClusters)
  // There is no main problem if an unknown failure is fatal, and is the more likely root cause.
  const mainProblem = chooseMainProblem(problems, lastFatalLineIndex)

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
 * Diagnoses the symptom that the user chose from a list before pasting the text. This applies only to
 * symptoms without an error message, which no text can show. Returns null for any other choice, or for none.
 */
function diagnoseSymptomChoice(parsedInput: ParsedDiagnosisInput): Diagnosis | null {
  const symptomId = findFallbackSymptomId(parsedInput.input.symptomChoiceId ?? '')
  if (symptomId === undefined) return null
  // No line shows the symptom, so the problem points to the first line.
  const firstLineIndex = 0
  const problem = createProblemAtLine(symptomId, firstLineIndex, parsedInput.outputWithClusters)
  return diagnoseProblem(problem, [], parsedInput)
}
