import { t } from '../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  concatShellWords,
  type ShellOption,
  type ShellWord,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  declarePlaceholderVariable,
  buildShellAssertion,
  pipeCommands,
  buildFailFastSubshell,
  buildRetryLoop,
} from '../../../core/text/shell/compose.ts'
import { type RunbookBlock, runbookBlock } from '../write.ts'
import { backupToRestoreVariable } from './procedure.ts'
import {
  buildSetBackupNameCommand,
  newBackupVariable,
  buildPrintBackupNameCommand,
} from '../../../core/text/shell/backup-files.ts'

// The commands that take a snapshot with the vCluster CLI, and check that one exists. They serve both virtual
// clusters on a host cluster and Standalone.

/** How the vCluster CLI is called for the snapshots of one virtual cluster. */
export interface SnapshotCli {
  readonly buildCommand: (
    verb: 'snapshot' | 'snapshot create' | 'snapshot get' | 'restore',
    url: ShellWord,
    ...options: readonly ShellOption[]
  ) => PrintedCommand
  /**
   * Since 0.30, the control plane takes snapshots in the background, and `snapshot get` reads their status.
   */
  readonly canQuerySnapshotStatus: boolean
  readonly releaseName: string
  /** Prints why a snapshot failed. */
  readonly showFailureCommand: PrintedCommand
}

/**
 * Returns the instructions to take a snapshot, and upload it to the address that the user puts into
 * `$SNAPSHOTS`.
 */
export function buildTakeSnapshotBlocks(
  cli: SnapshotCli,
  checks: readonly PrintedCommand[] = [],
  saveValuesCommands: readonly PrintedCommand[] = [],
): readonly RunbookBlock[] {
  const snapshotScript = buildFailFastSubshell(
    ...checks,
    ...buildSetUrlCommands(cli.releaseName),
    ...buildCreateAndWaitCommands(cli),
    buildPrintBackupNameCommand(),
    ...saveValuesCommands,
  )
  return [
    runbookBlock.command(
      declarePlaceholderVariable('SNAPSHOTS', 'oci://REGISTRY/REPOSITORY'),
      t`Replace the address, and log in to it; s3://BUCKET/KEY works as well. Each backup adds its name after a colon.`,
    ),
    runbookBlock.titledCommand(
      t`Take a snapshot, and upload it`,
      snapshotScript,
      t`If "Backup:" and its address appear, vCluster has uploaded a snapshot; its content was not checked. Otherwise, check the log of the control plane.`,
    ),
  ]
}

/**
 * Builds a command that fails if the snapshot to restore cannot be found. It then repeats the query with
 * `--debug`, because only that shows the reason, such as a denied access.
 */
export function buildSnapshotExistsCheck(cli: SnapshotCli): PrintedCommand {
  return buildShellAssertion(
    buildCompletedTest(cli, backupToRestoreVariable),
    'no completed snapshot was found. Check its address and your login.',
    cli.buildCommand('snapshot get', backupToRestoreVariable, ['--debug']),
  )
}

/**
 * Builds commands that set `$backup` to the URL of a new snapshot. If `$SNAPSHOTS` is
 * `s3://bucket/key?region=eu-west-1`, the URL is `s3://bucket/key:NAME-TIME?region=eu-west-1`.
 */
function buildSetUrlCommands(releaseName: string): readonly PrintedCommand[] {
  // `$base` is `$SNAPSHOTS` up to the first `?`, and the query is the rest of `$SNAPSHOTS`.
  const addressWithoutQuery = { shellText: '${SNAPSHOTS%%[?]*}' }
  const urlPrefix = concatShellWords(wordWithShellVariables('$base'), `:${releaseName}-`)
  const urlQuery = { shellText: '${SNAPSHOTS#"$base"}' }
  return [assignShellVariable('base', addressWithoutQuery), buildSetBackupNameCommand(urlPrefix, urlQuery)]
}

/** Builds commands that create the snapshot, and return when it has completed or failed. */
function buildCreateAndWaitCommands(cli: SnapshotCli): readonly PrintedCommand[] {
  if (!cli.canQuerySnapshotStatus) return [cli.buildCommand('snapshot', newBackupVariable)]
  // The CLI reports a failed snapshot as "No snapshot found".
  const finishedTest = pipeCommands(
    cli.buildCommand('snapshot get', newBackupVariable),
    buildShellCommand('grep -E', 'Completed|No snapshot found'),
  )
  return [
    cli.buildCommand('snapshot create', newBackupVariable),
    buildRetryLoop(finishedTest),
    buildShellAssertion(
      buildCompletedTest(cli, newBackupVariable),
      'the snapshot has failed.',
      cli.showFailureCommand,
    ),
  ]
}

/**
 * Builds a command that succeeds only for a completed snapshot. `snapshot get` alone does not wait, and
 * succeeds even if there is no snapshot (loft-sh/vcluster pkg/snapshot/request.go@v0.36.1).
 */
function buildCompletedTest(cli: SnapshotCli, url: ShellWord): PrintedCommand {
  return pipeCommands(cli.buildCommand('snapshot get', url), buildShellCommand('grep', 'Completed'))
}
