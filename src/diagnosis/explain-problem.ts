import { t, translate } from '../i18n/index.ts'
import type { Cause, Symptom, VclusterRole } from './symptoms/symptom.ts'
import { buildCauseAnswer, type CauseAnswer } from './answers.ts'
import type { ProblemInvestigation, ParsedDiagnosisInput } from './case.ts'
import { collectProblemDetails } from './causes/problem-details.ts'
import { doesCauseAssumeVcluster } from './vcluster-assumptions.ts'
import type { DiagnosedMessage, MessageSubject, SeenSymptom } from './diagnosis.ts'
import type { ParsedOutput } from './evidence/evidence.ts'
import { extractExcerpt } from './excerpt.ts'
import { fillNamePlaceholders, resolvePlaceholderValues } from './command-placeholders.ts'
import { containsCommandOutput } from './known-output.ts'
import { suggestNextCommand } from './next-output.ts'
import { warnIfAboutOtherCluster } from './notes.ts'
import type { ObservedProblem } from './causes/problems.ts'
import { collectValuesFileFacts } from './causes/file-facts.ts'
import { findChangeScopeOfTemplate } from './command-context.ts'
import { identifyDiagnosedCluster } from './diagnosed-cluster.ts'
import { selectCauses, type SelectedCauses } from './select-causes.ts'
import type { SubjectOfLine } from './evidence/subject.ts'

// Explains one problem. A problem is a symptom of one object in the pasted text, and that object is its
// "subject". The explanation has an "answer" for each possible cause: its title, how to confirm it, and how
// to repair it. The explanation also names the command whose output the user should paste next.
//
// There are two candidates for that command:
// - The "check" of a cause confirms this one cause.
// - The "general command" shows more about the problem, whatever its cause is.

export interface ProblemExplanation {
  /** The symptom, with an answer for each possible cause. */
  readonly recognizedMessage: DiagnosedMessage
  /** The command whose output would show more. */
  readonly nextCommand: string
  /** True if no cause can be named with confidence, for example because the likeliest one is only a guess. */
  readonly isCauseUnknown: boolean
  /** A warning that the pasted text is about another cluster than the user has named. */
  readonly conflict: string | null
}

export function explainProblem(
  problem: ObservedProblem,
  parsedInput: ParsedDiagnosisInput,
): ProblemExplanation {
  const investigation = startInvestigation(problem, parsedInput)
  const fileFacts = collectValuesFileFacts(investigation)
  const causes = selectCauses(investigation, fileFacts)
  const generalCommand = suggestGeneralCommand(investigation)
  const mainAnswer = replaceCheckIfAlreadyPasted(
    buildCauseAnswer(causes.mainCause, investigation, fileFacts),
    generalCommand,
    investigation,
  )
  const otherAnswers = causes.otherCauses.map((cause) => buildCauseAnswer(cause, investigation, fileFacts))
  return {
    recognizedMessage: describeMessage(investigation, [mainAnswer, ...otherAnswers]),
    nextCommand: isMainCheckUseful(mainAnswer, causes, investigation)
      ? mainAnswer.check.command
      : generalCommand,
    isCauseUnknown: causes.isCauseUnknown,
    conflict: warnIfAboutOtherCluster(investigation),
  }
}

/**
 * Collects all that is known about a problem in one object, which the functions below share:
 * - `input` is what the user has given us, and `outputWithClusters` is the pasted text after parsing.
 * - `problemDetails.problem` is the problem. If it had no named subject, it may now have a guessed pod.
 * - `diagnosedCluster` says which virtual cluster the subject belongs to.
 */
function startInvestigation(
  problem: ObservedProblem,
  parsedInput: ParsedDiagnosisInput,
): ProblemInvestigation {
  const { input, outputWithClusters, referenceData } = parsedInput
  const problemDetails = collectProblemDetails(problem, outputWithClusters, input.values, referenceData)
  const diagnosedCluster = identifyDiagnosedCluster(problemDetails, outputWithClusters, input)
  return { ...parsedInput, problemDetails, diagnosedCluster }
}

/** Returns the lines and objects of the pasted text. */
function getParsedOutput({ outputWithClusters }: ProblemInvestigation): ParsedOutput {
  return outputWithClusters.evidence
}

function suggestGeneralCommand({
  outputWithClusters,
  problemDetails,
  diagnosedCluster,
}: ProblemInvestigation): string {
  const { subject, lineIndex } = problemDetails.problem
  const cluster = diagnosedCluster.cluster ?? subject.cluster
  return suggestNextCommand(outputWithClusters, { ...subject, cluster }, lineIndex)
}

/**
 * Replaces the check of an answer with the general command, if the user has pasted the output of the check
 * but not that of the general command. A note then says what to look for in the pasted output.
 */
function replaceCheckIfAlreadyPasted(
  answer: CauseAnswer,
  generalCommand: string,
  investigation: ProblemInvestigation,
): CauseAnswer {
  const parsedOutput = getParsedOutput(investigation)
  const { command, expected } = answer.check
  if (!containsCommandOutput(command, parsedOutput)) return answer
  if (containsCommandOutput(generalCommand, parsedOutput)) return answer
  const notes = [...answer.notes]
  if (expected !== null) notes.unshift(t`Compare with the output that you already have: ${expected}`)
  return { ...answer, check: { command: generalCommand, expected: null }, notes }
}

/**
 * Describes a message in the pasted text: which symptom it shows, which object it is about, and the answers.
 */
function describeMessage(
  investigation: ProblemInvestigation,
  answers: DiagnosedMessage['answers'],
): DiagnosedMessage {
  const { problemDetails, diagnosedCluster } = investigation
  const { symptom, lineIndex, subject } = problemDetails.problem
  const symptomDescription = describeSymptom(symptom, lineIndex, getParsedOutput(investigation), subject)
  const about: MessageSubject = {
    name: subject.name ?? null,
    namespace: diagnosedCluster.namespace ?? null,
    role: subject.role,
    cluster: diagnosedCluster.cluster?.name ?? null,
  }
  return { ...symptomDescription, about, answers }
}

/** Says what a symptom means, with the excerpt of the pasted text that shows it. */
export function describeSymptom(
  symptom: Symptom,
  lineIndex: number,
  parsedOutput: ParsedOutput,
  subject: SubjectOfLine,
): SeenSymptom {
  const names = resolvePlaceholderValues({
    subject,
    cluster: subject.cluster ?? null,
    namespace: subject.namespace,
  })
  return {
    symptom: symptom.id,
    means: fillNamePlaceholders(translate(symptom.meaning), names),
    excerpt: extractExcerpt(lineIndex, symptom.patterns, parsedOutput),
  }
}

/** A printed command has the word `NAME` where the user must fill in a name. */
const unknownNamePattern = /\bNAME\b/

/** Returns true if the check of the main cause is the best command to ask for next. */
function isMainCheckUseful(
  mainAnswer: CauseAnswer,
  { mainCause, guessedCause }: SelectedCauses,
  investigation: ProblemInvestigation,
): boolean {
  const commandTemplate = mainCause.cause.checkCommand
  const { command } = mainAnswer.check
  if (guessedCause && assumesVclusterWithoutEvidence(guessedCause, investigation)) return false
  const isReadOnly = findChangeScopeOfTemplate(commandTemplate) === 'nothing'
  if (!isReadOnly) return false
  // An `argocd` command needs the name of the Argo CD Application, which is unknown.
  if (commandTemplate.startsWith('argocd ')) return false
  // Some checks make sense only for a virtual cluster. If the subject may be other software, the answer puts
  // the condition "Only if this belongs to a virtual cluster" before such a check. The next command cannot
  // carry a condition.
  const isCheckUnderCondition = mainAnswer.condition?.includesCheck === true
  if (isCheckUnderCondition) return false
  if (containsCommandOutput(command, getParsedOutput(investigation))) return false
  if (showsLessThanDescribingRelease(commandTemplate, investigation)) return false
  // The general command can use the name of the subject, so it is better than a check that lacks a name.
  const isSubjectNameKnown = investigation.problemDetails.problem.subject.name !== undefined
  if (isSubjectNameKnown && unknownNamePattern.test(command)) return false
  return true
}

/**
 * Checks whether a cause is about a virtual cluster, although the message could come from any cluster and
 * nothing points to a virtual one.
 */
function assumesVclusterWithoutEvidence(cause: Cause, { problemDetails }: ProblemInvestigation): boolean {
  if (!problemDetails.problem.symptom.alsoOccursWithoutVcluster) return false
  return !problemDetails.involvesVirtualCluster && doesCauseAssumeVcluster(cause)
}

/**
 * Matches `kubectl describe` or `kubectl get` for pods, their controllers or volume claims, without
 * `--output`.
 */
const podStateCommandPattern =
  /^kubectl (?:describe|get) (?:pod|statefulset|deployment|replicaset|pvc)(?!.*--output)/

/** An object with one of these roles may have been created by the chart. */
const rolesInRelease: readonly VclusterRole[] = ['control-plane', 'etcd', 'unknown']

/**
 * Checks whether a command looks at only some objects of a known release. One `kubectl describe` of the whole
 * release then shows more.
 */
function showsLessThanDescribingRelease(
  commandTemplate: string,
  { problemDetails, diagnosedCluster }: ProblemInvestigation,
): boolean {
  const { role, isInsideVirtualCluster } = problemDetails.problem.subject
  if (!diagnosedCluster.cluster || isInsideVirtualCluster) return false
  return rolesInRelease.includes(role) && podStateCommandPattern.test(commandTemplate)
}
