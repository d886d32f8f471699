import type { CauseAnswer } from '../answers.ts'
import type { ProblemInvestigation } from '../case.ts'
import { findChangeScopeOfTemplate } from './command-context.ts'
import { containsCommandOutput } from './known-output.ts'
import type { SelectedCauses } from '../select-causes.ts'
import type { Cause, VclusterRole } from '../symptoms/symptom.ts'
import { doesCauseAssumeVcluster } from '../vcluster-assumptions.ts'

// A diagnosis ends by asking the user to run one more command, and to paste its output. This file decides
// whether that command should be the "check" of the main cause. A check is a command that confirms one cause.
// The alternative is a general command, which shows more about the "subject": the object that has the
// problem.

/**
 * Returns true if the check of the main cause is the best command to ask for next.
 * @param mainAnswer what the user is told about the main cause
 */
export function isMainCheckUseful(
  mainAnswer: CauseAnswer,
  { mainCause, guessedCause }: SelectedCauses,
  investigation: ProblemInvestigation,
): boolean {
  // `guessedCause` is set if the likeliest cause is only a guess. The main cause is then a neutral stand-in
  // that borrows the check of the guessed cause.
  if (guessedCause && assumesVclusterWithoutEvidence(guessedCause, investigation)) return false
  if (!isSuitableKindOfCommand(mainCause.cause.checkCommand, investigation)) return false
  return canAskForCheckAsShown(mainAnswer, investigation)
}

/**
 * Checks whether a cause is about a virtual cluster, although the message could come from any cluster and
 * nothing points to a virtual one.
 */
function assumesVclusterWithoutEvidence(cause: Cause, { problemDetails }: ProblemInvestigation): boolean {
  if (!problemDetails.problem.symptom.alsoOccursWithoutVcluster) return false
  return !problemDetails.involvesVirtualCluster && doesCauseAssumeVcluster(cause)
}

/** Judges a check by its template, in which the names are still placeholders such as `$POD`. */
function isSuitableKindOfCommand(commandTemplate: string, investigation: ProblemInvestigation): boolean {
  const isReadOnly = findChangeScopeOfTemplate(commandTemplate) === 'nothing'
  if (!isReadOnly) return false
  // An `argocd` command needs the name of the Argo CD Application, which is unknown.
  if (commandTemplate.startsWith('argocd ')) return false
  return !showsLessThanDescribingRelease(commandTemplate, investigation)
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

/** A printed command has the word `NAME` where the user must fill in a name. */
const unknownNamePattern = /\bNAME\b/

/** Judges a check as the answer shows it to the user, with the names filled in. */
function canAskForCheckAsShown(
  { check, condition }: CauseAnswer,
  { outputWithClusters, problemDetails }: ProblemInvestigation,
): boolean {
  // Some checks make sense only for a virtual cluster. If the subject may be other software, the answer puts
  // the condition "Only if this belongs to a virtual cluster" before such a check. The next command cannot
  // carry a condition.
  const isCheckUnderCondition = condition?.includesCheck === true
  if (isCheckUnderCondition) return false
  const isAlreadyPasted = containsCommandOutput(check.command, outputWithClusters.evidence)
  if (isAlreadyPasted) return false
  // The general command can use the name of the subject, so it is better than a check that lacks a name.
  const isSubjectNameKnown = problemDetails.problem.subject.name !== undefined
  const lacksKnownName = isSubjectNameKnown && unknownNamePattern.test(check.command)
  return !lacksKnownName
}
