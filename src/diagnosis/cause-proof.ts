import type { CommandChangeScope } from '../core/text/shell/change-scope.ts'
import type { ProblemInvestigation } from './case.ts'
import { meetsSettingConditions } from './causes/conditions.ts'
import { adaptConditionPaths, type ValuesFileFacts, listValueConditions } from './causes/file-facts.ts'
import { findChangeScopeOfTemplate } from './commands/command-context.ts'
import { fillPlaceholdersInPattern, type PlaceholderValues } from './commands/command-placeholders.ts'
import { isRankedBefore } from './symptoms/precedence-groups.ts'
import type { Cause, RepairStep, Symptom } from './symptoms/symptom.ts'
import type { DiagnosedCluster } from './diagnosed-cluster.ts'

// A diagnosis prints commands that change a cluster only if the cause of the problem is proven. This file
// decides whether a cause is proven, and which repair steps may be shown without proof.
//
// For most causes, the error message itself is the proof. A cause that needs more has a "proof pattern". Such
// a cause is proven if the pasted text matches that pattern, or if the user's values file confirms the cause.

/** One possible cause of a problem, with everything that can speak for or against it. */
export interface CauseInvestigation extends ProblemInvestigation {
  readonly cause: Cause
  /** What the user's values file says about the problem. */
  readonly fileFacts: ValuesFileFacts
}

/** Checks whether commands that change a cluster may be printed for a cause. */
export function isCauseProven(
  investigation: CauseInvestigation,
  placeholderValues: PlaceholderValues,
): boolean {
  const { cause, diagnosedCluster, problemDetails } = investigation
  if (!isClusterCertain(diagnosedCluster)) return false
  if (!canShowRootCause(problemDetails.problem.symptom)) return false
  const isErrorMessageEnough = cause.proofPatternForRepairCommands === undefined
  if (isErrorMessageEnough) return true
  // The pattern may contain placeholders for real names, such as `$POD`.
  const proofPattern = fillPlaceholdersInPattern(cause.proofPatternForRepairCommands, placeholderValues)
  return proofPattern.test(problemDetails.searchText) || isConfirmedByValues(investigation)
}

/** Checks whether printed commands would reach the virtual cluster that the user asks about, and no other. */
function isClusterCertain(diagnosedCluster: DiagnosedCluster): boolean {
  // The pasted text may be about another virtual cluster than the user's values file or command-line options.
  if (diagnosedCluster.mayDifferFromRequested) return false
  // The failing object may belong to no virtual cluster at all.
  if (diagnosedCluster.isObjectOutsideVcluster) return false
  return diagnosedCluster.areCommandsSafeFromMixUp
}

/**
 * Checks whether a symptom names a fault itself. A crash loop, for example, does not: it is only the
 * consequence of another fault.
 */
export function canShowRootCause(symptom: Symptom): boolean {
  // Each symptom belongs to a group (`rankedAs`), and the groups have a fixed order. The groups that name a
  // fault, such as `node-failure`, all come before the group `effect-of-another-fault`.
  return isRankedBefore(symptom.rankedAs, 'effect-of-another-fault')
}

/** Checks whether the cause has conditions on the values, and the user's values file meets all of them. */
function isConfirmedByValues({ cause, fileFacts }: CauseInvestigation): boolean {
  // A condition usually names a setting of the control plane, such as its resources. If another component has
  // failed, such as etcd, the condition must name the equivalent setting of that component instead.
  const conditions = adaptConditionPaths(listValueConditions(cause), fileFacts.findPathInFaultyComponent)
  if (conditions.length === 0 || fileFacts.values === null) return false
  return meetsSettingConditions(conditions, fileFacts.values)
}

/**
 * Checks whether any Kubernetes cluster could have written the error message, and neither the pasted text nor
 * the values tie it to a virtual cluster.
 */
export function mayBeUnrelatedToVcluster(investigation: CauseInvestigation): boolean {
  const { problemDetails, diagnosedCluster } = investigation
  const { symptom, subject } = problemDetails.problem
  if (!symptom.alsoOccursWithoutVcluster) return false
  // The subject is the object that the error is about. Its `role` is the part of vCluster that it seems to
  // be, such as `etcd`. The role `coredns` proves nothing, because every Kubernetes cluster has CoreDNS.
  const mayObjectBeInAnyCluster = subject.role === 'unknown' || subject.role === 'coredns'
  const isVirtualClusterIdentified = diagnosedCluster.cluster !== null
  const hasSignOfVirtualCluster = problemDetails.involvesVirtualCluster || isVirtualClusterIdentified
  return mayObjectBeInAnyCluster && !hasSignOfVirtualCluster && !isConfirmedByValues(investigation)
}

export interface AllowedRepairSteps {
  readonly steps: readonly RepairStep[]
  /** The cause has further steps, which are left out because it is not proven. */
  readonly hasWithheldSteps: boolean
}

/**
 * Returns the repair steps that are safe without proof of the cause. They end before the first step that
 * changes a cluster, because the later steps depend on that one.
 */
export function keepStepsSafeWithoutProof(
  steps: readonly RepairStep[],
  diagnosedCluster: DiagnosedCluster,
): AllowedRepairSteps {
  // A command changes `nothing`, the user's `machine` or a `cluster`. A command that changes only the
  // machine, such as `vcluster connect`, is safe if it names the right cluster.
  const safeChangeScopes: readonly CommandChangeScope[] = isClusterCertain(diagnosedCluster)
    ? ['nothing', 'machine']
    : ['nothing']
  const firstUnsafeIndex = steps.findIndex((step) => !isSafeStep(step, safeChangeScopes))
  if (firstUnsafeIndex < 0) return { steps, hasWithheldSteps: false }
  return { steps: steps.slice(0, firstUnsafeIndex), hasWithheldSteps: true }
}

function isSafeStep(step: RepairStep, safeChangeScopes: readonly CommandChangeScope[]): boolean {
  // A step that repairs an etcd member takes its commands from the runbook, so they cannot be checked here.
  if (step.etcdMemberProcedure !== undefined) return false
  const commandTemplates = step.commands ?? []
  return commandTemplates.every((template) => safeChangeScopes.includes(findChangeScopeOfTemplate(template)))
}
