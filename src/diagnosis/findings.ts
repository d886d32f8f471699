import { t, translate } from '../i18n/index.ts'
import type { Symptom } from './symptoms/symptom.ts'
import { answerFor, type CauseAnswer } from './answers.ts'
import type { Case, DiagnosisRun } from './case.ts'
import { problemDetailsOf } from './causes/circumstances.ts'
import { isAboutVcluster } from './claims.ts'
import type { DiagnosedMessage, Seen } from './diagnosis.ts'
import type { Evidence } from './evidence/evidence.ts'
import { excerptAt } from './excerpt.ts'
import { findLikelyCauses, unknownCause } from './causes/likely-causes.ts'
import { fill, namesFor } from './names.ts'
import { hasOutputOf } from './known-output.ts'
import { findNextOutput } from './next-output.ts'
import { describeConflict } from './notes.ts'
import type { ObjectSymptom } from './causes/problems.ts'
import { fileFactsOf } from './causes/refute.ts'
import { changeOfCommand } from './command-context.ts'
import { diagnosedClusterOf } from './target-cluster.ts'
import { causesFor } from './without-host.ts'
import type { LineSubject } from './evidence/subject.ts'

/** A symptom in words. It speaks of a setting only if the message does. */
export function describeSymptom(
  { means, id, seen }: Symptom,
  line: number,
  evidence: Evidence,
  subject: LineSubject,
): Seen {
  const names = namesFor({ subject, cluster: subject.cluster ?? null, namespace: subject.namespace })
  return { symptom: id, means: fill(translate(means), names), excerpt: excerptAt(line, seen, evidence) }
}

/** The advice for a problem without a cause in the tables, such as one of an object that is not vCluster's. */
const generalCheck = ({ kind }: LineSubject): string =>
  kind === 'release' ? 'helm history $VC --namespace=$NS' : 'kubectl describe pod/$POD --namespace=$NS'

/** Whether a check shows only a part of what the description of the whole release shows. */
const isPartOfRelease = (check: string, { role, isTenant }: LineSubject): boolean =>
  !isTenant &&
  (role === 'control-plane' || role === 'etcd' || role === 'unknown') &&
  /^kubectl (?:describe|get) (?:pod|statefulset|deployment|replicaset|pvc)(?!.*--output)/.test(check)

/** If the text has the output of the check, the answer says what to look for in it, and asks for something new. */
function withNewCheck(answer: CauseAnswer, command: string, evidence: Evidence): CauseAnswer {
  const { check, notes } = answer
  if (!hasOutputOf(check.command, evidence) || hasOutputOf(command, evidence)) return answer
  const hint =
    check.expected === null ? [] : [t`Compare with the output that you already have: ${check.expected}`]
  return { ...answer, check: { command, expected: null }, notes: [...hint, ...notes] }
}

/** A problem with its causes, and the output that would show more. It is unproven if the file rules out its causes, or they are only guesses. */
export function findingFor(
  found: ObjectSymptom,
  run: DiagnosisRun,
): {
  readonly finding: DiagnosedMessage
  readonly next: string
  readonly conflict: string | null
  readonly isUnproven: boolean
} {
  const { question, context, facts } = run
  const details = problemDetailsOf(found, context, question.values, facts)
  const { problem } = details
  const { subject, symptom, line } = problem
  const target = diagnosedClusterOf(details, context, question)
  const one: Case = { ...run, details, target }
  const file = fileFactsOf(one)
  const likely = findLikelyCauses(details, file)
  const possible = causesFor(context.deploymentMode, likely ?? [], problem)
  const isGuess = possible[0]?.isGuess ?? symptom.isAmbiguous === true
  // Of a guess, only the command that reads is left.
  const [likeliest = unknownCause(symptom, generalCheck(subject)), ...rest] = isGuess
    ? possible.slice(0, 1).map(({ cause }) => unknownCause(symptom, cause.check))
    : possible
  const first = answerFor(likeliest, one, file)
  const { command } = first.check
  const further = findNextOutput(context, { ...subject, cluster: target.cluster ?? subject.cluster }, line)
  // The check of a guess about vCluster shows nothing about another cluster.
  const isElsewhere =
    isGuess && symptom.isGeneral && !details.isOurs && possible[0] && isAboutVcluster(possible[0].cause)
  const isUseful =
    !isElsewhere &&
    changeOfCommand(likeliest.cause.check) === 'nothing' &&
    // The name of the Application is not known.
    !likeliest.cause.check.startsWith('argocd ') &&
    first.condition?.includesCheck !== true &&
    !hasOutputOf(command, context.evidence) &&
    !(target.cluster && isPartOfRelease(likeliest.cause.check, subject)) &&
    !(subject.name !== undefined && /\bNAME\b/.test(command))
  return {
    finding: {
      ...describeSymptom(symptom, line, context.evidence, subject),
      about: {
        name: subject.name ?? null,
        namespace: target.namespace ?? null,
        role: subject.role,
        cluster: target.cluster?.name ?? null,
      },
      answers: [
        withNewCheck(first, further, context.evidence),
        ...rest.map((cause) => answerFor(cause, one, file)),
      ],
    },
    next: isUseful ? command : further,
    isUnproven: likely === null || isGuess,
    conflict: target.isConflict
      ? describeConflict(target.cluster?.name ?? subject.name ?? '', question)
      : null,
  }
}
