import type { CommandChangeScope } from '../core/text/shell/change-scope.ts'
import type { ProblemInvestigation } from './case.ts'
import { meetsSettingConditions } from './causes/conditions.ts'
import { adaptConditionPaths, type ValuesFileFacts, listValueConditions } from './causes/file-facts.ts'
import { findChangeScopeOfTemplate } from './command-context.ts'
import { fillPlaceholdersInPattern, type PlaceholderValues } from './command-placeholders.ts'
import { isRankedBefore } from './symptoms/precedence-groups.ts'
import type { Cause, RepairStep, Symptom } from './symptoms/symptom.ts'
import type { DiagnosedCluster } from './diagnosed-cluster.ts'

// A diagnosis prints commands that change a cluster only if the cause of the problem is proven. This file
// decides whether the pasted text or the user's values prove a cause, and which repair steps may be shown
// without proof.

/** One possible cause of a problem, with everything that can speak for or against it. */
export interface CauseInvestigation extends ProblemInvestigation {
  readonly cause: Cause
  readonly fileFacts: ValuesFileFacts
}

export interface AllowedRepairSteps {
  readonly steps: readonly RepairStep[]
  /** The cause has further steps, which are left out because it is not proven. */
  readonly hasWithheldSteps: boolean
}

/** Checks whether the affected cluster is certain, and the pasted text or the values prove the cause. */
export function isCauseProven(
  investigation: CauseInvestigation,
  placeholderValues: PlaceholderValues,
): boolean {
  const { cause, diagnosedCluster, problemDetails } = investigation
  if (!isClusterCertain(diagnosedCluster)) return false
  if (!canShowRootCause(problemDetails.problem.symptom)) return false
  // Most causes need no proof besides the error message.
  if (cause.proofPatternForRepairCommands === undefined) return true
  const proofPattern = fillPlaceholdersInPattern(cause.proofPatternForRepairCommands, placeholderValues)
  return proofPattern.test(problemDetails.nearbyText) || isProvenByValues(investigation)
}

/**
 * Checks whether a symptom can name a fault itself. A symptom such as a crash loop is only the consequence of
 * another fault.
 */
export function canShowRootCause(symptom: Symptom): boolean {
  // Symptoms are ranked with causes first, and mere consequences from this group on.
  return isRankedBefore(symptom.rankedAs, 'effect-of-another-fault')
}

/**
 * Checks whether any Kubernetes cluster could have written the error message, and neither the pasted text nor
 * the values tie it to a virtual cluster.
 */
export function couldBeAnyCluster(investigation: CauseInvestigation): boolean {
  const { problemDetails, diagnosedCluster } = investigation
  const { symptom, subject } = problemDetails.problem
  if (!symptom.alsoOccursWithoutVcluster) return false
  // Every Kubernetes cluster has CoreDNS, so an error of CoreDNS does not point to vCluster.
  const mayObjectBeInAnyCluster = subject.role === 'unknown' || subject.role === 'coredns'
  const isVirtualClusterIdentified = diagnosedCluster.cluster !== null
  const hasSignOfVirtualCluster = problemDetails.involvesVirtualCluster || isVirtualClusterIdentified
  return mayObjectBeInAnyCluster && !hasSignOfVirtualCluster && !isProvenByValues(investigation)
}

/**
 * Returns the repair steps that are safe without proof of the cause. They end before the first step that
 * changes a cluster, because the later steps depend on that one.
 */
export function keepStepsSafeWithoutProof(
  steps: readonly RepairStep[],
  diagnosedCluster: DiagnosedCluster,
): AllowedRepairSteps {
  // A command such as `vcluster connect` changes only the user's machine. It is safe if it names the right
  // cluster.
  const safeChangeScopes: readonly CommandChangeScope[] = isClusterCertain(diagnosedCluster)
    ? ['nothing', 'machine']
    : ['nothing']
  const firstUnsafeIndex = steps.findIndex((step) => !isSafeStep(step, safeChangeScopes))
  if (firstUnsafeIndex < 0) return { steps, hasWithheldSteps: false }
  return { steps: steps.slice(0, firstUnsafeIndex), hasWithheldSteps: true }
}

function isSafeStep(step: RepairStep, safeChangeScopes: readonly CommandChangeScope[]): boolean {
  // Such a step takes its commands from the runbook, so they cannot be checked here.
  if (step.etcdMemberProcedure !== undefined) return false
  const commandTemplates = step.commands ?? []
  return commandTemplates.every((template) => safeChangeScopes.includes(findChangeScopeOfTemplate(template)))
}

/** Checks whether printed commands would reach the virtual cluster that the user asks about, and no other. */
function isClusterCertain(diagnosedCluster: DiagnosedCluster): boolean {
  if (diagnosedCluster.isDifferentFromRequested || diagnosedCluster.isObjectOutsideVcluster) return false
  return diagnosedCluster.canBeUsedInCommands
}

/** Checks whether the cause has conditions on the values, and the user's values file meets all of them. */
function isProvenByValues({ cause, fileFacts }: CauseInvestigation): boolean {
  const conditions = adaptConditionPaths(listValueConditions(cause), fileFacts.adaptPathToComponent)
  if (conditions.length === 0 || fileFacts.values === null) return false
  return meetsSettingConditions(conditions, fileFacts.values)
}
