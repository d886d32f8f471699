import { t } from '../i18n/index.ts'
import { removeMarks } from '../core/text/paste/clean-output.ts'
import type { DiagnosisRun } from './case.ts'
import { otherwiseOf } from './choices.ts'
import { describeState } from './cluster-state.ts'
import { provenClusters } from './evidence/clusters.ts'
import { withoutNeighbors } from './evidence/owned-objects.ts'
import { withAskedCluster } from './evidence/owner.ts'
import { findMissingControlPlane, findStateProblems } from './causes/state-problems.ts'
import type { Diagnosis, Seen } from './diagnosis.ts'
import type { ErrorFacts } from './error-facts.ts'
import { readEvidence } from './evidence/evidence.ts'
import { repairCharacters } from './evidence/failure-patterns.ts'
import { findDeploymentMode } from './evidence/deployment-mode.ts'
import { findUnexplained } from './causes/failures.ts'
import { describeSymptom, findingFor } from './findings.ts'
import { findProblems, type ObjectSymptom, problemAt, type DiagnosisContext } from './causes/problems.ts'
import type { DiagnosisInput } from './question.ts'
import { findSymptomMatches, type SymptomMatch } from './causes/symptom-matches.ts'
import { describeUnknownFailure, type UnknownFailure, readFailure } from './unknown-failure.ts'
import { withoutFailure } from './health.ts'
import { isBefore } from './symptoms/stages.ts'
import { blockedByPolicy } from './notes.ts'

/** Characters. A log of this length is read within seconds. */
const maxCharacters = 20 * 1024 * 1024

/** Finds out what a text proves about a broken cluster. Keeps nothing of it, and leaves secrets out of the answer. */
export function diagnoseInput(question: DiagnosisInput, facts: ErrorFacts): Diagnosis {
  const found = diagnoseText(question, facts)
  return found.kind === 'cause' || found.kind === 'unknown'
    ? { ...found, state: [...found.state, ...blockedByPolicy(question)] }
    : found
}

function diagnoseText(question: DiagnosisInput, facts: ErrorFacts): Diagnosis {
  const { text, values, choice = '' } = question
  if (text.length > maxCharacters)
    return {
      kind: 'too-long',
      message: t`the text is longer than 20 MiB: it has ${text.length} characters. Use only its end.`,
    }
  const context = readContext(question)
  const run = { question, context, facts }
  const symptomMatches = findInScans(context, values)
  const { fatal, last } = findUnexplained(context.evidence, symptomMatches)
  const failure = readFailure(fatal ?? last, run)
  const shown = [...findStateProblems(symptomMatches, context), ...missingControlPlane(failure, context)]
  const problems = withRejectedConfig(findProblems(symptomMatches, shown, context), failure, context)
  const [first] = problems
  // An unknown fatal line at the end weighs more than a known slow answer.
  const isOutweighed =
    first && fatal !== null && fatal > first.last && !isBefore(first.symptom.stage, 'operation')
  if (first && !isOutweighed) return known(first, problems, run)
  if (failure) return describeUnknownFailure(failure, seenIn(problems, context), run)
  const chosen = otherwiseOf(choice)
  return chosen === undefined
    ? withoutFailure(symptomMatches, run)
    : known(problemAt(chosen, 0, context), [], run)
}

function readContext({ text, values, release = {} }: DiagnosisInput): DiagnosisContext {
  const whole = readEvidence(removeMarks(text))
  const stated = provenClusters(whole)
  const { name, namespace } = release
  const asked = name === undefined ? null : { name, namespace }
  const clusters = asked ? withAskedCluster(stated, asked, whole) : stated
  const evidence = asked ? withoutNeighbors(whole, clusters, asked) : whole
  return { evidence, stated, clusters, asked, deploymentMode: findDeploymentMode(values, evidence, stated) }
}

/** An unknown message may be the reason why a pod is missing, so it comes first. */
function missingControlPlane(
  failure: UnknownFailure | null,
  context: DiagnosisContext,
): readonly ObjectSymptom[] {
  const missing = findMissingControlPlane(context)
  const isMessage =
    failure !== null &&
    failure.line !== missing?.line &&
    (context.evidence.rows.get(failure.line)?.kind ?? 'event') === 'event'
  return missing && !isMessage ? [missing] : []
}

/** Symptoms in a text. If there are none, it may come from a screenshot, where OCR confuses characters. */
function findInScans(
  { evidence, deploymentMode }: DiagnosisContext,
  values: DiagnosisInput['values'],
): readonly SymptomMatch[] {
  const symptomMatches = findSymptomMatches(evidence, values, deploymentMode)
  if (symptomMatches.some(({ symptom }) => symptom.stage !== 'harmless')) return symptomMatches
  const lines = evidence.lines.map(repairCharacters)
  const isChanged = lines.some((line, index) => line !== evidence.lines[index])
  const repaired = isChanged ? findSymptomMatches({ ...evidence, lines }, values, deploymentMode) : []
  const seen = new Set(symptomMatches.map(({ symptom }) => symptom))
  return [...symptomMatches, ...repaired.filter(({ symptom }) => !seen.has(symptom))]
}

/** The control plane checks its settings before it starts, so nothing after that can be the cause. */
function withRejectedConfig(
  problems: readonly ObjectSymptom[],
  failure: UnknownFailure | null,
  context: DiagnosisContext,
): readonly ObjectSymptom[] {
  const isEarlier = problems[0] && isBefore(problems[0].symptom.stage, 'store')
  return failure?.known?.from === 'start-check' && !isEarlier
    ? [problemAt('config-refused', failure.line, context), ...problems]
    : problems
}

function known(first: ObjectSymptom, problems: readonly ObjectSymptom[], run: DiagnosisRun): Diagnosis {
  const { context } = run
  const { finding, next, conflict, isUnproven } = findingFor(first, {
    ...run,
    context: { ...context, deploymentMode: first.symptom.deploymentMode ?? context.deploymentMode },
  })
  const also = seenIn(problems, context).filter(({ symptom }) => symptom !== finding.symptom)
  const rest = { state: describeState(context), also, conflict }
  const { stage } = first.symptom
  return isUnproven || stage === 'consequence' || stage === 'waiting'
    ? { kind: 'unknown', finding, message: null, setting: null, reason: null, next, choices: [], ...rest }
    : { kind: 'cause', finding, ...rest }
}

const seenIn = (problems: readonly ObjectSymptom[], { evidence }: DiagnosisContext): readonly Seen[] =>
  problems.map(({ symptom, line, subject }) => describeSymptom(symptom, line, evidence, subject))
