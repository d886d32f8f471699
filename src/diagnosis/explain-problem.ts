import { t, translate } from '../i18n/index.ts'
import type { Symptom } from './symptoms/symptom.ts'
import { adaptCausesToValues } from './adapt-causes.ts'
import { buildCauseAnswer, type CauseAnswer } from './answers.ts'
import type { ProblemInvestigation, ParsedDiagnosisInput } from './case.ts'
import { collectProblemDetails } from './causes/problem-details.ts'
import { isMainCheckUseful } from './commands/useful-check.ts'
import type { DiagnosedMessage, MessageSubject, SeenSymptom } from './diagnosis.ts'
import type { ParsedOutput } from './evidence/evidence.ts'
import { extractExcerpt } from './excerpt.ts'
import { fillNamePlaceholders, resolvePlaceholderValues } from './commands/command-placeholders.ts'
import { containsCommandOutput } from './commands/known-output.ts'
import { suggestNextCommand } from './commands/next-output.ts'
import { warnIfAboutOtherCluster } from './notes.ts'
import type { ObservedProblem } from './causes/problems.ts'
import { collectValuesFileFacts } from './causes/file-facts.ts'
import { identifyDiagnosedCluster } from './diagnosed-cluster.ts'
import { avoidCreatingOwnObjects } from './own-objects.ts'
import { selectCauses } from './select-causes.ts'
import type { SubjectOfLine } from './evidence/subject.ts'
import {
  buildAdmissionAnswer,
  buildMissingRightsAnswer,
  buildTenantLimitsAnswer,
} from './admission/installation.ts'
import { buildRestorePodAnswer } from './admission/restore-pod.ts'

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
  // 1. Collect the details of the problem, and find the virtual cluster that its subject belongs to.
  const { input: userInput, outputWithClusters, referenceData } = parsedInput
  const problemDetails = collectProblemDetails(problem, outputWithClusters, userInput.values, referenceData)
  const diagnosedCluster = identifyDiagnosedCluster(problemDetails, outputWithClusters, userInput)
  const investigation: ProblemInvestigation = { ...parsedInput, problemDetails, diagnosedCluster }

  // 2. Select the possible causes, and build an answer for each.
  const fileFacts = collectValuesFileFacts(investigation)
  const causes = avoidCreatingOwnObjects(
    adaptCausesToValues(selectCauses(investigation, fileFacts), problemDetails, fileFacts),
    investigation,
    fileFacts.errorLine,
  )
  const generalCommand = suggestGeneralCommand(investigation)
  const { evidence: parsedOutput } = outputWithClusters
  const mainAnswer = replaceCheckIfAlreadyPasted(
    buildRestorePodAnswer(causes.mainCause, investigation, fileFacts) ??
      buildMissingRightsAnswer(causes.mainCause, investigation, fileFacts) ??
      buildAdmissionAnswer(causes.mainCause, investigation, fileFacts) ??
      buildTenantLimitsAnswer(causes.mainCause, investigation, fileFacts) ??
      buildCauseAnswer(causes.mainCause, investigation, fileFacts),
    generalCommand,
    parsedOutput,
  )
  const otherAnswers = causes.otherCauses.map((cause) => buildCauseAnswer(cause, investigation, fileFacts))
  const recognizedMessage = describeMessage(investigation, parsedOutput, [mainAnswer, ...otherAnswers])

  // 3. Choose the command to ask for next.
  const shouldAskForCheck = isMainCheckUseful(mainAnswer, causes, investigation)
  return {
    recognizedMessage,
    nextCommand: shouldAskForCheck ? mainAnswer.check.command : generalCommand,
    isCauseUnknown: causes.isCauseUnknown,
    conflict: warnIfAboutOtherCluster(investigation),
  }
}

function suggestGeneralCommand({
  outputWithClusters,
  problemDetails,
  diagnosedCluster,
}: ProblemInvestigation): string {
  // If the problem had no named subject, its copy in the details may have a guessed pod as the subject.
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
  parsedOutput: ParsedOutput,
): CauseAnswer {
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
  { problemDetails, diagnosedCluster }: ProblemInvestigation,
  parsedOutput: ParsedOutput,
  answers: DiagnosedMessage['answers'],
): DiagnosedMessage {
  const { symptom, lineIndex, subject } = problemDetails.problem
  const symptomDescription = describeSymptom(symptom, lineIndex, parsedOutput, subject)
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
