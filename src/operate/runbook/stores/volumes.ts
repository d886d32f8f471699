import { t } from '../../../i18n/index.ts'
import {
  type PrintedCommand,
  wordWithShellVariables,
  type ShellWord,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  indentCommands,
  buildLoopOverWords,
  buildExitTrap,
  buildFailFastSubshell,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { read } from '../../../core/text/values/tree.ts'
import { readObjectName, type RunbookContext } from '../runbook-context.ts'
import { buildGetIfExistsCommand, kubectl, type RunbookBlock, runbookBlock, withSummary } from '../write.ts'
import {
  type BackupProcedures,
  buildBackupNamePrompt,
  jsonVariableSlot,
  toJsonWordWithVariables,
  formatRestoreRetryNote,
  buildScaleWorkloadCommand,
  buildStartWorkloadCommands,
  buildStopWorkloadCommands,
  buildCreateObjectCommand,
} from './procedure.ts'
import {
  buildSetBackupNameCommand,
  buildPrintBackupNameCommand,
} from '../../../core/text/shell/backup-files.ts'
import { buildManualRestoreBlocks } from './manual-restore.ts'
import { buildUnfinishedRestoreCheck } from './restoring-mark.ts'
import {
  beginDataChange,
  buildStartControlPlaneAfterRestore,
  buildStopForRestore,
} from './stop-for-restore.ts'
import { type DryRun, buildDryRunRequest, dryRunOption, prependDryRun } from './dry-run/dry-run.ts'
import { buildPrintClaimUsageCommand } from './dry-run/freed-quota.ts'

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
    buildUnfinishedRestoreCheck(context),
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
    return buildManualRestoreBlocks(context, {
      instructions,
      checks: [snapshotsReadyCheck],
      claims: claimNames,
    })
  }
  const hasClaimPerPod = dataVolume?.kind === 'claims'
  if (!hasClaimPerPod || claimNames.length === 0) return []

  const claimRef = wordWithShellVariables('pvc/$claim')
  const claimJson = buildRestoredClaimJson(context, dataVolume.templateName)
  const dryRunLoop = buildLoopOverWords('claim', claimNames, buildClaimRequest(context, claimRef, claimJson))
  const replaceClaimsLoop = buildLoopOverWords(
    'claim',
    claimNames,
    kubectl(context, 'delete', claimRef, ['--ignore-not-found']),
    buildCreateObjectCommand(context, claimJson),
  )
  const restoreScript = buildFailFastSubshell(
    snapshotsReadyCheck,
    ...buildStopForRestore(context, { claims: claimNames }),
    beginDataChange,
    replaceClaimsLoop,
    ...buildStartControlPlaneAfterRestore(context),
  )
  return [
    runbookBlock.warning(t`This deletes the volumes with the current data.`),
    buildBackupNamePrompt(),
    withSummary(
      t`Stops the control plane, deletes its volume claims, creates them from the snapshots, and starts it.`,
      runbookBlock.titledCommand(
        t`Replace the volumes with their snapshots`,
        prependDryRun(context, restoreScript, [{ commands: [dryRunLoop] }]),
        formatRestoreRetryNote(),
      ),
    ),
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
function buildClaimFromTemplate(
  { controlPlane }: RunbookContext,
  templateName: string,
  name: string,
  extraSpec: JsonObject = {},
): JsonObject {
  const template = controlPlane.claimTemplates.find((candidate) => readObjectName(candidate) === templateName)
  const metadata = read.object(template, ['metadata'])
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...metadata,
      name,
      labels: { ...read.object(metadata, ['labels']), ...controlPlane.matchLabels },
    },
    spec: { ...read.object(template ?? {}, ['spec']), ...extraSpec },
  }
}

/** Returns null for a claim that the user has created, because its size and class are not known here. */
export function buildFirstClaim(context: RunbookContext): JsonObject | null {
  const { dataVolume } = context
  const [name] = listStoreClaims(context)
  if (dataVolume?.kind !== 'claims' || name === undefined) return null
  return buildClaimFromTemplate(context, dataVolume.templateName, name)
}

/** Sets `$claim` to the phase of the claim, followed by a time if it is being deleted. */
export function buildReadClaimStateCommand(context: RunbookContext, claimName: string): PrintedCommand {
  const output = 'jsonpath={.status.phase}{.metadata.deletionTimestamp}'
  return assignShellVariable('claim', buildGetIfExistsCommand(context, `pvc/${claimName}`, output))
}

/** Sends a claim that the restore creates only if it is missing, or being deleted. */
export function buildLostClaimDryRun(context: RunbookContext, claim: JsonObject | null): DryRun {
  if (!claim) return { commands: [] }
  const name = readObjectName(claim)
  const request = buildClaimRequest(context, `pvc/${name}`, JSON.stringify(claim))
  return {
    commands: [
      buildReadClaimStateCommand(context, name),
      shellCode`case "$claim" in '' | *Z)${indentCommands([request])}esac`,
    ],
  }
}

function buildClaimRequest(
  context: RunbookContext,
  claimRef: ShellWord,
  claimJson: ShellWord,
): PrintedCommand {
  return buildDryRunRequest(
    buildCreateObjectCommand(context, claimJson, dryRunOption),
    buildPrintClaimUsageCommand(context, claimRef),
  )
}
