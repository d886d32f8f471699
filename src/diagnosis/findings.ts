import { t, translate } from '../i18n/index.ts'
import type { Symptom } from './symptoms/symptom.ts'
import { buildCauseAnswer, type CauseAnswer } from './answers.ts'
import type { ProblemInvestigation, ParsedDiagnosisInput } from './case.ts'
import { collectProblemDetails } from './causes/problem-details.ts'
import { isAboutVcluster } from './vcluster-assumptions.ts'
import type { DiagnosedMessage, SeenSymptom } from './diagnosis.ts'
import type { ParsedOutput } from './evidence/evidence.ts'
import { extractExcerpt } from './excerpt.ts'
import { findLikelyCauses, createFallbackCause } from './causes/likely-causes.ts'
import { fillNamePlaceholders, resolvePlaceholderValues } from './command-placeholders.ts'
import { containsCommandOutput } from './known-output.ts'
import { suggestNextCommand } from './next-output.ts'
import { describeConflict } from './notes.ts'
import type { ObservedProblem } from './causes/problems.ts'
import { collectFileFacts } from './causes/refute.ts'
import { classifyCommandTemplate } from './command-context.ts'
import { identifyDiagnosedCluster } from './target-cluster.ts'
import { selectCausesForMode } from './without-host.ts'
import type { ObjectOfLine } from './evidence/subject.ts'

// Explains one problem that was found in the pasted text: it lists the possible causes, and chooses the
// command whose output the user should paste next. A cause's "check" is a read-only command that confirms it.

/**
 * Describes a symptom for the user, with the excerpt that shows it. It speaks of a setting only if the
 * message does.
 */
export function describeSymptom(
  { meaning, id, patterns }: Symptom,
  line: number,
  evidence: ParsedOutput,
  subject: ObjectOfLine,
): SeenSymptom {
  const names = resolvePlaceholderValues({
    subject,
    cluster: subject.cluster ?? null,
    namespace: subject.namespace,
  })
  return {
    symptom: id,
    means: fillNamePlaceholders(translate(meaning), names),
    excerpt: extractExcerpt(line, patterns, evidence),
  }
}

/**
 * Returns the check for a problem without a cause in the symptom tables, such as one of an object that is not
 * vCluster's.
 */
const chooseGeneralCheck = ({ kind }: ObjectOfLine): string =>
  kind === 'release' ? 'helm history $VC --namespace=$NS' : 'kubectl describe pod/$POD --namespace=$NS'

/** Returns true if a check shows only a part of what `kubectl describe` shows for the whole release. */
const isPartOfRelease = (check: string, { role, isInsideVirtualCluster }: ObjectOfLine): boolean =>
  !isInsideVirtualCluster &&
  (role === 'control-plane' || role === 'etcd' || role === 'unknown') &&
  // Matches `kubectl describe` or `get` for pods, workloads and claims, without `--output`.
  /^kubectl (?:describe|get) (?:pod|statefulset|deployment|replicaset|pvc)(?!.*--output)/.test(check)

/**
 * If the text already has the output of the check, the answer says what to look for in it, and asks for
 * `command` instead.
 */
function replaceAnsweredCheck(answer: CauseAnswer, command: string, evidence: ParsedOutput): CauseAnswer {
  const { check, notes } = answer
  if (!containsCommandOutput(check.command, evidence) || containsCommandOutput(command, evidence))
    return answer
  const hint =
    check.expected === null ? [] : [t`Compare with the output that you already have: ${check.expected}`]
  return { ...answer, check: { command, expected: null }, notes: [...hint, ...notes] }
}

/**
 * Returns a problem with its causes, and the command that would show more. `isUnproven` is set if the user's
 * file rules out the causes, or they are only guesses.
 */
export function explainProblem(
  foundProblem: ObservedProblem,
  run: ParsedDiagnosisInput,
): {
  readonly finding: DiagnosedMessage
  readonly next: string
  readonly conflict: string | null
  readonly isUnproven: boolean
} {
  const { input, parsedOutput, referenceData } = run
  const details = collectProblemDetails(foundProblem, parsedOutput, input.values, referenceData)
  const { problem } = details
  const { subject, symptom, lineIndex } = problem
  const target = identifyDiagnosedCluster(details, parsedOutput, input)
  const diagnosisCase: ProblemInvestigation = { ...run, problemDetails: details, diagnosedCluster: target }
  const fileFacts = collectFileFacts(diagnosisCase)

  // 1. Rank the causes, and build the answer for the most likely one.
  const likelyCauses = findLikelyCauses(details, fileFacts)
  const possibleCauses = selectCausesForMode(parsedOutput.deploymentMode, likelyCauses ?? [], problem)
  // Without any cause, the symptom itself says whether it is ambiguous.
  const isGuess = possibleCauses[0]?.isGuess ?? symptom.needsEvidenceToPickCause === true
  // If the cause is only a guess, the answer keeps just its read-only check.
  const [likeliestCause = createFallbackCause(symptom, chooseGeneralCheck(subject)), ...otherCauses] = isGuess
    ? possibleCauses.slice(0, 1).map(({ cause }) => createFallbackCause(symptom, cause.checkCommand))
    : possibleCauses
  const firstAnswer = buildCauseAnswer(likeliestCause, diagnosisCase, fileFacts)

  // 2. Choose the next command: the check of that cause if it is useful, else a more general one.
  const { command } = firstAnswer.check
  const fallbackCommand = suggestNextCommand(
    parsedOutput,
    { ...subject, cluster: target.cluster ?? subject.cluster },
    lineIndex,
  )
  // The check of a guess about vCluster shows nothing about another cluster.
  const isElsewhere =
    isGuess &&
    symptom.occursInAnyCluster &&
    !details.involvesVirtualCluster &&
    possibleCauses[0] &&
    isAboutVcluster(possibleCauses[0].cause)
  const isCheckUseful =
    !isElsewhere &&
    classifyCommandTemplate(likeliestCause.cause.checkCommand) === 'nothing' &&
    // The name of the Application is not known.
    !likeliestCause.cause.checkCommand.startsWith('argocd ') &&
    firstAnswer.condition?.includesCheck !== true &&
    !containsCommandOutput(command, parsedOutput.evidence) &&
    !(target.cluster && isPartOfRelease(likeliestCause.cause.checkCommand, subject)) &&
    // A command that still has the placeholder NAME does not fit an object whose name is known.
    !(subject.name !== undefined && /\bNAME\b/.test(command))
  return {
    finding: {
      ...describeSymptom(symptom, lineIndex, parsedOutput.evidence, subject),
      about: {
        name: subject.name ?? null,
        namespace: target.namespace ?? null,
        role: subject.role,
        cluster: target.cluster?.name ?? null,
      },
      answers: [
        replaceAnsweredCheck(firstAnswer, fallbackCommand, parsedOutput.evidence),
        ...otherCauses.map((cause) => buildCauseAnswer(cause, diagnosisCase, fileFacts)),
      ],
    },
    next: isCheckUseful ? command : fallbackCommand,
    isUnproven: likelyCauses === null || isGuess,
    conflict: target.isConflict ? describeConflict(target.cluster?.name ?? subject.name ?? '', input) : null,
  }
}
