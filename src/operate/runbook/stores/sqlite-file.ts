import { t } from '../../../i18n/index.ts'
import { buildExecCommandForImage } from '../../../core/chart/facts/image-programs.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  redirectFromFile,
  toInputFileArgument,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildFailFastSubshell,
  buildShellAssertion,
  chainCommands,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { kubectl, type RunbookBlock, runbookBlock, withSummary, buildGetIfExistsCommand } from '../write.ts'
import { sqliteFolder } from './damaged-database.ts'
import { buildHelperPod } from './helper-pod.ts'
import {
  backupToRestoreVariable,
  buildCreateObjectCommand,
  incompleteBackupMessage,
  type TemporaryPod,
} from './procedure.ts'
import { buildSyncerMappingsTest } from './snapshot-archive.ts'
import {
  buildCliRestoreCommands,
  buildCliRestoreDryRun,
  buildDeleteEarlierRestoreCommand,
  buildLabelFirstClaimCommands,
  describeCliRestoreResult,
  describeSnapshotRestore,
} from './snapshots.ts'
import {
  buildFirstClaim,
  buildLostClaimDryRun,
  buildReadClaimStateCommand,
  listStoreClaims,
} from './volumes.ts'
import {
  beginDataChange,
  buildStartControlPlaneAfterRestore,
  buildStopForRestore,
} from './stop-for-restore.ts'
import { prependDryRun } from './dry-run/dry-run.ts'

// Restores SQLite from a file on the user's machine, by way of the volume of the control plane. The files of
// the backup job cannot be restored from their address, because `vcluster snapshot get` does not recognise
// them. Measured with vCluster 0.37.0-rc.1.

const backupFile = toInputFileArgument(backupToRestoreVariable)
const fileOnVolume = `${sqliteFolder}/restore.tar.gz`

const fileChecks = [
  buildShellAssertion(
    buildShellCommand('gzip -t', backupFile),
    'the file is missing or damaged. Download it again, or choose another backup.',
  ),
  buildShellAssertion(buildSyncerMappingsTest(backupFile), `${incompleteBackupMessage} Choose another one.`),
]

/** Returns the instructions to restore the file `$BACKUP`; empty if the data is not on a volume claim. */
export function buildSqliteFileRestoreBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const { controlPlane } = context
  const [claimName] = listStoreClaims(context)
  if (claimName === undefined) return []
  const helperPod = buildHelperPod(context, controlPlane, claimName, sqliteFolder)
  const script = buildFailFastSubshell(
    ...fileChecks,
    ...buildLabelFirstClaimCommands(context),
    ...buildStopForRestore(context, { claims: [claimName], onExit: [helperPod.deleteCommand] }),
    buildDeleteEarlierRestoreCommand(context),
    // Only now, because a waiting control plane would start on the empty volume.
    ...buildRecreateClaimCommands(context, claimName),
    ...buildCopyFileCommands(context, helperPod),
    // These replace the trap with one that keeps the control plane stopped.
    ...buildCliRestoreCommands(context, `container://${fileOnVolume}`),
    ...buildStartControlPlaneAfterRestore(context),
    kubectl(
      context,
      'exec',
      controlPlane.kindAndName,
      ['--container', controlPlane.containerName],
      buildExecCommandForImage('vcluster', 'rm', fileOnVolume),
    ),
  )
  const dryRuns = [
    helperPod.dryRun,
    buildLostClaimDryRun(context, buildFirstClaim(context)),
    buildCliRestoreDryRun(context),
  ]
  return [
    runbookBlock.text(
      `${t`Use a vCluster CLI of the same minor version as the chart.`} ${describeSnapshotRestore(context)}`,
    ),
    runbookBlock.text(
      t`It first checks that the file is complete, but cannot detect a corrupt object. It then copies the file to the volume, which needs free space for three times the unpacked backup. If it stops up to here, no data has changed, and a control plane that was ready starts again.`,
    ),
    withSummary(
      t`Stops the control plane, copies the file to its volume, restores it, and starts the control plane.`,
      runbookBlock.titledCommand(
        t`Replace all data with the backup file`,
        prependDryRun(context, script, dryRuns),
        describeCliRestoreResult(),
      ),
    ),
  ]
}

function buildRecreateClaimCommands(context: RunbookContext, claimName: string): readonly PrintedCommand[] {
  const claimRef = `pvc/${claimName}`
  const waitForDeletion = kubectl(context, 'wait', claimRef, ['--for', 'delete'], ['--timeout', '5m'])
  const existsTest = shellCode`test -n "$found"`
  const claim = buildFirstClaim(context)
  return [
    buildReadClaimStateCommand(context, claimName),
    shellCode`case "$claim" in *Z) ${waitForDeletion} ;; esac`,
    assignShellVariable('found', buildGetIfExistsCommand(context, claimRef, 'name')),
    shellCode`${existsTest} || ${beginDataChange}`,
    claim
      ? shellCode`${existsTest} || ${buildCreateObjectCommand(context, JSON.stringify(claim))}`
      : buildShellAssertion(
          existsTest,
          `the claim ${claimName} is gone. Create it now, and run the block again.`,
        ),
  ]
}

const runScript = (script: string) => buildExecCommandForImage('busybox', 'sh', '-ec', script, fileOnVolume)

function buildCopyFileCommands(context: RunbookContext, helperPod: TemporaryPod): readonly PrintedCommand[] {
  const { kindAndName } = helperPod
  return [
    buildShellAssertion(
      chainCommands(...helperPod.startCommands),
      'the pod for the copy did not start. Provide its image, or see the events of the namespace. Then run the block again.',
      kubectl(context, 'get', kindAndName, ['--ignore-not-found']),
    ),
    // The old database stays, beside the file, the new database and its log.
    shellCode`needed=$(($(${buildShellCommand('gzip -dc', backupFile)} | wc -c) * 3 / 1024))`,
    assignShellVariable('disk', helperPod.buildExecCommand(runScript(`rm -f "$0"; df -Pk ${sqliteFolder}`))),
    shellCode`free=$(echo "$disk" | awk 'NR == 2 { print $4 }')`,
    buildShellAssertion(
      shellCode`test "$free" -gt "$needed"`,
      'the volume has too little free space. Expand its claim, and run the block again.',
      shellCode`echo "Needed: $needed KiB. Free: $free KiB." >&2`,
    ),
    buildShellAssertion(
      helperPod.buildExecCommand(
        ['--stdin'],
        runScript('umask 077; cat > "$0"; gzip -t "$0"'),
        redirectFromFile(backupFile),
      ),
      'the file was not copied completely. Run the block again.',
    ),
    helperPod.deleteCommand,
  ]
}
