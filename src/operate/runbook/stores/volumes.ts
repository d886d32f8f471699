import { t } from '../../../i18n/index.ts'
import {
  type PrintedCommand,
  wordWithShellVariables,
  type ShellWord,
} from '../../../core/text/shell/command.ts'
import {
  buildLoopOverWords,
  buildExitTrap,
  buildShellAssertion,
  buildFailFastSubshell,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { read } from '../../../core/text/values/tree.ts'
import { readObjectName, type RunbookContext } from '../runbook-context.ts'
import { kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import {
  type BackupProcedures,
  buildBackupNamePrompt,
  jsonVariableSlot,
  toJsonWordWithVariables,
  buildManualRestoreBlocks,
  buildReadRestoreStateCommand,
  unfinishedRestoreMessage,
  formatRestoreRetryNote,
  buildScaleWorkloadCommand,
  buildStartControlPlaneAfterRestore,
  buildStartWorkloadCommands,
  buildStopControlPlaneForRestore,
  buildStopWorkloadCommands,
  buildCreateObjectCommand,
} from './procedure.ts'
import {
  buildSetBackupNameCommand,
  buildPrintBackupNameCommand,
} from '../../../core/text/shell/backup-files.ts'

// The runbook's commands to back up and restore with VolumeSnapshots. They are for a backing store on volume
// claims that `vcluster snapshot` cannot save. Source: Kubernetes documentation, "Volume Snapshots".

const snapshotApiGroup = 'snapshot.storage.k8s.io'

/** The scripts loop over the claims, with the name of the current one in `$claim`. */
const claimVariable = wordWithShellVariables('$claim')
/** The VolumeSnapshot that a backup creates for that claim. The script generates the name in `$backup`. */
const newSnapshotName = '$claim-$backup'
/** The VolumeSnapshot that a restore reads for that claim. The user types the name in `$BACKUP`. */
const snapshotToRestoreName = '$claim-$BACKUP'

/** Both procedures are empty if the data is not on volume claims. */
export const volumeProcedures: BackupProcedures = { backUp: buildBackupBlocks, restore: buildRestoreBlocks }

/** Lists the volume claims that have the files of the backing store. */
export function listStoreClaims({ controlPlane, dataVolume }: RunbookContext): readonly string[] {
  const usesExistingClaim = dataVolume?.kind === 'claim'
  if (usesExistingClaim) return [dataVolume.name]
  const hasClaimPerPod = dataVolume?.kind === 'claims'
  return hasClaimPerPod ? controlPlane.pods.map((pod) => `${dataVolume.templateName}-${pod}`) : []
}

function buildBackupBlocks(
  context: RunbookContext,
  saveValuesCommands: readonly PrintedCommand[],
): readonly RunbookBlock[] {
  const claimNames = listStoreClaims(context)
  if (claimNames.length === 0) return []
  const { controlPlane } = context
  const snapshotSupportCheck = kubectl(context, 'get', `volumesnapshots.${snapshotApiGroup}`)
  const restartOnExitTrap = buildExitTrap(
    buildScaleWorkloadCommand(context, controlPlane, controlPlane.replicas),
  )
  const backupScript = buildFailFastSubshell(
    snapshotSupportCheck,
    ...buildUnfinishedRestoreCheck(context),
    buildSetBackupNameCommand('backup-'),
    restartOnExitTrap,
    ...buildStopWorkloadCommands(context, controlPlane),
    buildLoopOverWords(
      'claim',
      claimNames,
      buildCreateObjectCommand(context, buildVolumeSnapshotJson()),
      buildWaitForSnapshotCommand(context, newSnapshotName),
    ),
    buildPrintBackupNameCommand(),
    ...buildStartWorkloadCommands(context, controlPlane),
    ...saveValuesCommands,
  )
  return [
    runbookBlock.text(
      t`Take a snapshot of the volume while nothing writes to it. The storage driver must support VolumeSnapshots. The API is unavailable meanwhile; workloads keep running.`,
    ),
    runbookBlock.titledCommand(
      t`Stop the control plane, and take a snapshot of its volume`,
      backupScript,
      t`If "Backup:" and its name appear, the storage driver reports the snapshot as ready; its data was not read. If the cluster has no VolumeSnapshots, copy the volume with the tools of your storage.`,
    ),
  ]
}

function buildRestoreBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const { dataVolume } = context
  const claimNames = listStoreClaims(context)
  const snapshotsReadyCheck = buildLoopOverWords(
    'claim',
    claimNames,
    buildWaitForSnapshotCommand(context, snapshotToRestoreName),
  )
  // The size and class of a claim that the user has created are not known here, so the user must recreate it.
  const usesExistingClaim = dataVolume?.kind === 'claim'
  if (usesExistingClaim) {
    const instructions = runbookBlock.text(
      t`Delete the PersistentVolumeClaim ${dataVolume.name}, and create one with the same name, size and class that has the VolumeSnapshot of the backup as its dataSource.`,
    )
    return buildManualRestoreBlocks(context, instructions, [snapshotsReadyCheck])
  }
  const hasClaimPerPod = dataVolume?.kind === 'claims'
  if (!hasClaimPerPod || claimNames.length === 0) return []

  const replaceClaimsLoop = buildLoopOverWords(
    'claim',
    claimNames,
    kubectl(context, 'delete', wordWithShellVariables('pvc/$claim'), ['--ignore-not-found']),
    buildCreateObjectCommand(context, buildRestoredClaimJson(context, dataVolume.templateName)),
  )
  const restoreScript = buildFailFastSubshell(
    snapshotsReadyCheck,
    ...buildStopControlPlaneForRestore(context),
    replaceClaimsLoop,
    ...buildStartControlPlaneAfterRestore(context),
  )
  return [
    runbookBlock.warning(t`This deletes the volumes with the current data.`),
    buildBackupNamePrompt(),
    runbookBlock.titledCommand(
      t`Replace the volumes with their snapshots`,
      restoreScript,
      formatRestoreRetryNote(),
    ),
  ]
}

/**
 * Builds commands that fail if a restore has not finished. A backup always ends by starting the control
 * plane, which must not happen on a half-restored volume.
 */
function buildUnfinishedRestoreCheck(context: RunbookContext): readonly PrintedCommand[] {
  return [
    buildReadRestoreStateCommand(context),
    buildShellAssertion(shellCode`test "$state" != 0,true`, unfinishedRestoreMessage),
  ]
}

function buildWaitForSnapshotCommand(context: RunbookContext, snapshotName: string): PrintedCommand {
  const snapshotRef = wordWithShellVariables(`volumesnapshot/${snapshotName}`)
  return kubectl(
    context,
    'wait',
    snapshotRef,
    ['--for', 'jsonpath={.status.readyToUse}=true'],
    ['--timeout', '10m'],
  )
}

/**
 * Returns the VolumeSnapshot of the current claim. The first `jsonVariableSlot` is replaced by the name of
 * the snapshot, and the second by the name of the claim.
 */
function buildVolumeSnapshotJson(): ShellWord {
  const volumeSnapshot = {
    apiVersion: `${snapshotApiGroup}/v1`,
    kind: 'VolumeSnapshot',
    metadata: { name: jsonVariableSlot },
    spec: { source: { persistentVolumeClaimName: jsonVariableSlot } },
  }
  return toJsonWordWithVariables(volumeSnapshot, wordWithShellVariables(newSnapshotName), claimVariable)
}

/**
 * Returns the claim that the StatefulSet would create, with its snapshot as the data source. The first
 * `jsonVariableSlot` is replaced by the name of the claim, and the second by the name of the snapshot.
 */
function buildRestoredClaimJson(context: RunbookContext, templateName: string): ShellWord {
  const restoredClaim = buildClaimFromTemplate(context, templateName, jsonVariableSlot, {
    dataSource: { apiGroup: snapshotApiGroup, kind: 'VolumeSnapshot', name: jsonVariableSlot },
  })
  return toJsonWordWithVariables(restoredClaim, claimVariable, wordWithShellVariables(snapshotToRestoreName))
}

/** Returns a claim as the StatefulSet of the control plane would create it. */
export function buildClaimFromTemplate(
  { controlPlane }: RunbookContext,
  templateName: string,
  name: string,
  extraSpec: JsonObject = {},
): JsonObject {
  const template = controlPlane.claimTemplates.find((candidate) => readObjectName(candidate) === templateName)
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, labels: controlPlane.matchLabels },
    spec: { ...read.object(template ?? {}, ['spec']), ...extraSpec },
  }
}
