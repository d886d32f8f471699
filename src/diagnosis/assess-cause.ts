import { valuePaths } from '../core/cluster/topology/paths.ts'
import { getAtPath, splitDottedPath } from '../core/text/values/tree.ts'
import {
  isInDisabledSection,
  mentionsInapplicableSetting,
  omitEtcdSettingsForControlPlaneFault,
} from './adapt-setting.ts'
import { buildCommandContext, resolvePlaceholdersForCause } from './commands/build-command-context.ts'
import {
  type AllowedRepairSteps,
  type CauseInvestigation,
  mayBeUnrelatedToVcluster,
  isCauseProven,
  keepStepsSafeWithoutProof,
} from './cause-proof.ts'
import { type ValuesFileFacts, listSettingsOfCause } from './causes/file-facts.ts'
import type { CommandContext } from './commands/command-context.ts'
import { type FailedNode, findFailedNode, hasUnreadyReplica } from './node-failure.ts'
import { buildSettingAtFault, type SettingAtFault } from './setting.ts'
import type { RepairStep } from './symptoms/symptom.ts'
import { doesCauseAssumeVcluster } from './vcluster-assumptions.ts'

// The symptom tables list the possible causes of each known error. For one such cause, this file decides
// which setting is at fault, and which repair steps the user may be given.
//
// The input is an "investigation": the cause, the error (`problemDetails`), the virtual cluster
// (`diagnosedCluster`), and what the user's values file says (`fileFacts`).

/** The decisions about a cause from which the parts of its answer are written. */
export interface CauseAssessment {
  /** The entry in the symptom tables. */
  readonly cause: CauseInvestigation['cause']
  /** The known error, and its `subject`: the object that the error is about. */
  readonly problem: CauseInvestigation['problemDetails']['problem']
  readonly fileFacts: ValuesFileFacts
  readonly setting: SettingAtFault | null
  readonly commandContext: CommandContext
  readonly allowedSteps: AllowedRepairSteps
  /** The cause speaks of vCluster, although the pasted text could come from any Kubernetes cluster. */
  readonly isVirtualClusterAssumed: boolean
  readonly failedNode: FailedNode | null
  /** A pod of a highly available control plane or etcd is not ready. */
  readonly isReplicaDown: boolean
}

export function assessCause(investigation: CauseInvestigation): CauseAssessment {
  const { cause, problemDetails, fileFacts } = investigation
  const isPossiblyUnrelatedToVcluster = mayBeUnrelatedToVcluster(investigation)
  const setting = findCauseSetting(investigation)
  // The texts and commands of a cause have placeholders, such as `$NS` for the namespace, or `$SIZE` for the
  // value of the setting.
  const placeholderValues = resolvePlaceholdersForCause(investigation, {
    valueOfCausingSetting: setting?.value ?? null,
    isPossiblyUnrelatedToVcluster,
  })
  // Repair steps that change a cluster need more than a hint: both the cause and the affected virtual cluster
  // must be certain. Without that proof, only the safe steps are offered.
  const isProven = !isPossiblyUnrelatedToVcluster && isCauseProven(investigation, placeholderValues)
  const steps = listApplicableSteps(investigation)
  const allowedSteps = isProven
    ? { steps, hasWithheldSteps: false }
    : keepStepsSafeWithoutProof(steps, investigation.diagnosedCluster)
  return {
    cause,
    problem: problemDetails.problem,
    fileFacts,
    setting,
    commandContext: buildCommandContext(investigation, { names: placeholderValues, isProven }),
    allowedSteps,
    isVirtualClusterAssumed: isPossiblyUnrelatedToVcluster && doesCauseAssumeVcluster(cause),
    failedNode: findFailedNode(investigation),
    isReplicaDown: hasUnreadyReplica(investigation),
  }
}

/** Finds the setting that is to blame for a cause, or returns null if there is none. */
function findCauseSetting(investigation: CauseInvestigation): SettingAtFault | null {
  const { cause, problemDetails, diagnosedCluster, referenceData, fileFacts } = investigation
  // No setting is to blame if the faulty object certainly belongs to something else.
  if (diagnosedCluster.isObjectOutsideVcluster) return null
  const { values } = fileFacts
  const pathsOfCause = listApplicableSettings(investigation).map((path) => splitDottedPath(path))

  // The best candidate is a setting of the cause that the user's file sets.
  const pathSetInFile = pathsOfCause.find((path) => values && getAtPath(values, path) !== undefined)
  // The second best is the setting that the error message names.
  const pathInMessage = problemDetails.settingPath
  // The last resort is the first setting of the cause, although the user has not set it. We guess like that
  // only if the table entry of the cause suspects some setting.
  const doesCauseSuspectAnySetting = (cause.suspectSettingPaths ?? []).length > 0
  const guessedPath = doesCauseSuspectAnySetting ? pathsOfCause[0] : undefined

  const settingPath = pathSetInFile ?? pathInMessage ?? guessedPath
  return settingPath ? buildSettingAtFault(settingPath, values, referenceData.findSettingVersions) : null
}

/**
 * Lists the dotted paths of the cause's settings that configure the faulty component. The settings that the
 * cause suspects come first. The settings that only tell whether the cause applies follow.
 */
function listApplicableSettings({ cause, problemDetails, fileFacts }: CauseInvestigation): readonly string[] {
  const faultyComponent = problemDetails.problem.subject.role
  // A cause may name settings of both the control plane and etcd. Those of etcd do not matter for a fault of
  // the control plane.
  const paths = omitEtcdSettingsForControlPlaneFault(listSettingsOfCause(cause), faultyComponent)
  // Most causes name only settings of the control plane. `fileFacts` was built for this error, so it can
  // translate each path to the faulty component, such as etcd. The result is null if that component has no
  // such setting.
  const componentPaths = paths.map((path) => fileFacts.findPathInFaultyComponent(path))
  return componentPaths
    .filter((path) => path !== null)
    .filter((path) => !isInDisabledSection(path, fileFacts.effectiveValues))
}

/**
 * Lists the repair steps of the cause. The faulty object may be a "workload": a pod of a tenant. Most
 * settings below `controlPlane` do not affect such a pod, so the steps that name them are left out.
 */
function listApplicableSteps({
  cause,
  problemDetails,
  fileFacts,
  diagnosedCluster,
}: CauseInvestigation): readonly RepairStep[] {
  // Only the runbook of deployed etcd can check the disks.
  const mayHaveDeployedEtcd = fileFacts.values
    ? getAtPath(fileFacts.values, valuePaths.deployedEtcdEnabled) === true
    : !diagnosedCluster.hasEmbeddedEtcd
  const steps = (cause.steps ?? []).filter(({ runbook }) => runbook !== 'disks' || mayHaveDeployedEtcd)
  if (problemDetails.problem.subject.role !== 'workload') return steps
  return steps.filter(({ text }) => !mentionsInapplicableSetting(text, fileFacts.findPathInFaultyComponent))
}
