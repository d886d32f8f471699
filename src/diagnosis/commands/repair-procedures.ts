import { addWrongClusterGuards } from '../../operate/runbook/host-guard.ts'
import { addGitOpsPause } from '../../operate/runbook/installers.ts'
import type { RunbookBlock } from '../../operate/runbook/runbook.ts'
import {
  buildMemberBackupBlocks,
  buildReplaceMemberBlocks,
} from '../../operate/runbook/stores/etcd-members.ts'
import { buildEtcdBackupBlocks } from '../../operate/runbook/stores/etcd.ts'
import { type CommandContext, getDiagnosedEtcdAccess } from './command-context.ts'
import type { RepairStep } from '../symptoms/symptom.ts'

// Some repair steps of a diagnosis have no commands of their own. They refer to a procedure of the runbook,
// such as a backup or the replacement of an etcd member. This file builds that procedure for the user's
// cluster.

/**
 * Returns the texts and commands of the procedure that a step refers to. The result is empty if there is
 * none, or if it needs the cluster's values and they are unknown.
 */
export function buildProcedureOfStep(
  step: RepairStep,
  commandContext: CommandContext,
): readonly RunbookBlock[] {
  // The first two builders return null if they do not apply to the step.
  const blocks =
    buildBackupFromHealthyMember(step, commandContext) ??
    buildEtcdMemberProcedure(step, commandContext) ??
    readWholeRunbookSection(step, commandContext)
  if (blocks.length === 0) return []
  // The guards let a destructive command run only if the current cluster has the release. They take the
  // release and the kubectl context from the description of how to reach etcd.
  return addWrongClusterGuards(getDiagnosedEtcdAccess(commandContext), blocks)
}

/**
 * The usual backup picks any ready member of a deployed etcd, but a damaged member may still be ready. So a
 * member that is known to be healthy is preferred.
 */
function buildBackupFromHealthyMember(
  { runbook: sectionId }: RepairStep,
  commandContext: CommandContext,
): readonly RunbookBlock[] | null {
  const healthyPod = commandContext.names.etcdPods.healthy
  const isDeployedEtcdBackup = sectionId === 'back-up' && !commandContext.hasEmbeddedEtcd
  if (!isDeployedEtcdBackup || healthyPod === null) return null
  return buildEtcdBackupBlocks({
    ...getDiagnosedEtcdAccess(commandContext),
    memberPodRef: `pod/${healthyPod}`,
  })
}

function buildEtcdMemberProcedure(
  { etcdMemberProcedure }: RepairStep,
  commandContext: CommandContext,
): readonly RunbookBlock[] | null {
  const etcdAccess = getDiagnosedEtcdAccess(commandContext)
  if (etcdMemberProcedure === 'back-up-one') return buildMemberBackupBlocks(etcdAccess)
  if (etcdMemberProcedure === 'replace-one') {
    const { broken: brokenPod, healthy: healthyPod } = commandContext.names.etcdPods
    const blocks = buildReplaceMemberBlocks(etcdAccess, { brokenPod, healthyPod })
    return addGitOpsPause(blocks, commandContext.installer)
  }
  // Members that have formed separate clusters must rejoin. With embedded etcd, the user chooses which pod
  // keeps its data and which is replaced. With deployed etcd, the step falls back to its runbook section, the
  // restore.
  if (etcdMemberProcedure === 'rejoin' && commandContext.hasEmbeddedEtcd) {
    const podsChosenByUser = { brokenPod: null, healthyPod: null }
    return buildReplaceMemberBlocks(etcdAccess, podsChosenByUser)
  }
  return null
}

function readWholeRunbookSection(
  { runbook: sectionId }: RepairStep,
  commandContext: CommandContext,
): readonly RunbookBlock[] {
  // The section about failures marks a node as out of service. Its commands are never offered, because only a
  // person can tell whether the machine of that node is really off.
  if (sectionId === undefined || sectionId === 'failures') return []
  // No pasted text proves that a namespace of the host cluster was deleted, or which of its volumes survived.
  if (sectionId === 'lost-namespace') return []
  return commandContext.getRunbookSection(sectionId)
}
