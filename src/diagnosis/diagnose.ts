import { t } from '../i18n/index.ts'
import { removePasteMarks } from '../core/text/paste/clean-output.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { findFallbackSymptom } from './choices.ts'
import { summariseClusterState } from './cluster-state.ts'
import { findClustersInOutput } from './evidence/clusters.ts'
import { removeOtherClusters } from './evidence/owned-objects.ts'
import { addRequestedCluster } from './evidence/owner.ts'
import { findMissingControlPlane, findStateProblems } from './causes/state-problems.ts'
import type { Diagnosis, SeenSymptom } from './diagnosis.ts'
import type { DiagnosisReferenceData } from './reference-data.ts'
import { parsePastedOutput } from './evidence/evidence.ts'
import { repairOcrErrors } from './evidence/failure-patterns.ts'
import { findDeploymentMode } from './evidence/deployment-mode.ts'
import { findUnexplainedFailures } from './causes/failures.ts'
import { describeSymptom, explainProblem } from './findings.ts'
import {
  findProblems,
  type ObservedProblem,
  createProblemAtLine,
  type OutputWithClusters,
} from './causes/problems.ts'
import type { DiagnosisInput } from './question.ts'
import { findSymptomMatches } from './causes/symptom-matches.ts'
import { describeUnknownFailure, type UnknownFailure, readFailure } from './unknown-failure.ts'
import { diagnoseWithoutFailure } from './health.ts'
import { isEarlierStage } from './symptoms/stages.ts'
import { explainPolicyTimeouts } from './notes.ts'
import type { SymptomMatch } from './causes/match-collector.ts'

// The main flow of a diagnosis. It parses the output that a user has pasted, finds known symptoms (error
// messages or states), ranks them, and explains the most important one. Each symptom has a stage, which
// orders causes before their consequences.

/** A log of this length is read within seconds. */
const maxCharacters = 20 * 1024 * 1024

/**
 * Finds out what a text proves about a broken cluster. Keeps nothing of it, and leaves secrets out of the
 * answer.
 */
export function diagnoseInput(question: DiagnosisInput, facts: DiagnosisReferenceData): Diagnosis {
  const diagnosis = diagnoseText(question, facts)
  return diagnosis.kind === 'cause' || diagnosis.kind === 'unknown'
    ? { ...diagnosis, state: [...diagnosis.state, ...explainPolicyTimeouts(question)] }
    : diagnosis
}

function diagnoseText(question: DiagnosisInput, facts: DiagnosisReferenceData): Diagnosis {
  const { text, values, choice = '' } = question
  if (text.length > maxCharacters)
    return {
      kind: 'too-long',
      message: t`the text is longer than 20 MiB: it has ${text.length} characters. Use only its end.`,
    }
  const context = readContext(question)
  const run = { input: question, parsedOutput: context, referenceData: facts }
  // 1. Find the known symptoms, and the last failure that none of them explains.
  const symptomMatches = findSymptomsWithOcrRepair(context, values)
  const { fatal: fatalLine, last: lastFailureLine } = findUnexplainedFailures(
    context.evidence,
    symptomMatches,
  )
  const failure = readFailure(fatalLine ?? lastFailureLine, run)
  // 2. Turn them into problems (a symptom of one object), the most likely root cause first.
  const stateProblems = [
    ...findStateProblems(symptomMatches, context),
    ...reportMissingControlPlane(failure, context),
  ]
  const problems = prependRejectedConfig(
    findProblems(symptomMatches, stateProblems, context),
    failure,
    context,
  )
  const [mainProblem] = problems
  // 3. Choose the answer. An unknown fatal line after the main problem outweighs it, unless that problem is
  //    of a stage before normal operation.
  const isOutweighed =
    mainProblem &&
    fatalLine !== null &&
    fatalLine > mainProblem.lastLineIndex &&
    !isEarlierStage(mainProblem.symptom.precedenceGroup, 'operation')
  if (mainProblem && !isOutweighed) return describeKnownProblem(mainProblem, problems, run)
  if (failure) return describeUnknownFailure(failure, describeProblems(problems, context), run)
  const fallbackSymptom = findFallbackSymptom(choice)
  return fallbackSymptom === undefined
    ? diagnoseWithoutFailure(symptomMatches, run)
    : describeKnownProblem(createProblemAtLine(fallbackSymptom, 0, context), [], run)
}

function readContext({ text, values, release = {} }: DiagnosisInput): OutputWithClusters {
  const wholeEvidence = parsePastedOutput(removePasteMarks(text))
  const clustersInText = findClustersInOutput(wholeEvidence)
  const { name, namespace } = release
  const requestedCluster = name === undefined ? null : { name, namespace }
  const clusters = requestedCluster
    ? addRequestedCluster(clustersInText, requestedCluster, wholeEvidence)
    : clustersInText
  const evidence = requestedCluster
    ? removeOtherClusters(wholeEvidence, clusters, requestedCluster)
    : wholeEvidence
  return {
    evidence,
    clustersNamedInText: clustersInText,
    knownClusters: clusters,
    requestedCluster,
    deploymentMode: findDeploymentMode(values, evidence, clustersInText),
  }
}

/**
 * Reports that the control plane has no pod, unless the text has an unknown message: that may be the reason,
 * so it comes first.
 */
function reportMissingControlPlane(
  failure: UnknownFailure | null,
  context: OutputWithClusters,
): readonly ObservedProblem[] {
  const missingPod = findMissingControlPlane(context)
  if (!missingPod) return []
  if (failure === null || failure.line === missingPod.lineIndex) return [missingPod]
  // A table row of an object shows only a state. An event or a line outside a table is a message.
  const row = context.evidence.rowObjectsByLine.get(failure.line)
  const isMessage = row === undefined || row.kind === 'event'
  return isMessage ? [] : [missingPod]
}

/**
 * Finds the symptoms in a text. If there are none, the text may come from a screenshot, so it tries again
 * after repairing the characters that OCR confuses.
 */
function findSymptomsWithOcrRepair(
  { evidence, deploymentMode }: OutputWithClusters,
  values: DiagnosisInput['values'],
): readonly SymptomMatch[] {
  const symptomMatches = findSymptomMatches(evidence, values, deploymentMode)
  if (symptomMatches.some(({ symptom }) => symptom.precedenceGroup !== 'harmless')) return symptomMatches
  const lines = evidence.faultCandidateLines.map(repairOcrErrors)
  const isChanged = lines.some((line, index) => line !== evidence.faultCandidateLines[index])
  const repairedMatches = isChanged
    ? findSymptomMatches({ ...evidence, faultCandidateLines: lines }, values, deploymentMode)
    : []
  const seenSymptoms = new Set(symptomMatches.map(({ symptom }) => symptom))
  return [...symptomMatches, ...repairedMatches.filter(({ symptom }) => !seenSymptoms.has(symptom))]
}

/**
 * Puts a rejected configuration first. The control plane checks its settings before it starts, so no later
 * problem can be the cause.
 */
function prependRejectedConfig(
  problems: readonly ObservedProblem[],
  failure: UnknownFailure | null,
  context: OutputWithClusters,
): readonly ObservedProblem[] {
  // A problem of a stage before the backing store happens even before that check. `known` is the message in
  // vCluster's source.
  const hasEarlierProblem = problems[0] && isEarlierStage(problems[0].symptom.precedenceGroup, 'store')
  return failure?.known?.from === 'start-check' && !hasEarlierProblem
    ? [createProblemAtLine('config-refused', failure.line, context), ...problems]
    : problems
}

function describeKnownProblem(
  mainProblem: ObservedProblem,
  problems: readonly ObservedProblem[],
  run: ParsedDiagnosisInput,
): Diagnosis {
  const { parsedOutput } = run
  const { finding, next, conflict, isUnproven } = explainProblem(mainProblem, {
    ...run,
    parsedOutput: {
      ...parsedOutput,
      deploymentMode: mainProblem.symptom.onlyInDeploymentMode ?? parsedOutput.deploymentMode,
    },
  })
  const otherSymptoms = describeProblems(problems, parsedOutput).filter(
    ({ symptom }) => symptom !== finding.symptom,
  )
  const sharedFields = {
    state: summariseClusterState(parsedOutput),
    also: otherSymptoms,
    otherClusterNote: conflict,
  }
  const { precedenceGroup } = mainProblem.symptom
  return isUnproven || precedenceGroup === 'consequence' || precedenceGroup === 'waiting'
    ? {
        kind: 'unknown',
        recognizedMessage: finding,
        message: null,
        setting: null,
        reason: null,
        next,
        choices: [],
        ...sharedFields,
      }
    : { kind: 'cause', recognizedMessage: finding, ...sharedFields }
}

const describeProblems = (
  problems: readonly ObservedProblem[],
  { evidence }: OutputWithClusters,
): readonly SeenSymptom[] =>
  problems.map(({ symptom, lineIndex, subject }) => describeSymptom(symptom, lineIndex, evidence, subject))
