import { t } from '../../../i18n/index.ts'
import { removeWorkFolder, runWithWorkFolder } from '../../../core/text/shell/backup-files.ts'
import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import { buildFailFastSubshell } from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { type RunbookBlock, runbookBlock, withSummary } from '../write.ts'
import { prependDryRun } from './dry-run/dry-run.ts'
import { buildBackupNamePrompt } from './procedure.ts'
import {
  beginDataChange,
  buildStartControlPlaneAfterRestore,
  buildStopForRestore,
} from './stop-for-restore.ts'

interface ManualRestore {
  readonly instructions: RunbookBlock
  /** Verify the chosen backup, and may use the work folder. Without them, the user is asked to check it. */
  readonly checks?: readonly PrintedCommand[]
  readonly claims?: readonly string[]
}

/**
 * Returns the instructions for a store whose restore commands are not known here: stop the control plane,
 * restore by hand, and start it again.
 */
export const buildManualRestoreBlocks = (
  context: RunbookContext,
  restore: ManualRestore,
): readonly RunbookBlock[] => [
  ...buildCheckAndStopBlocks(context, restore),
  restore.instructions,
  runbookBlock.introduction(
    t`Start the control plane only if the restore had no error. With an empty store, it deletes all workloads:`,
  ),
  runbookBlock.titledCommand(
    t`Start the control plane`,
    buildFailFastSubshell(...buildStartControlPlaneAfterRestore(context)),
  ),
]

function buildCheckAndStopBlocks(
  context: RunbookContext,
  { checks = [], claims = [] }: ManualRestore,
): readonly RunbookBlock[] {
  const buildStopCommands = (...onExit: readonly PrintedCommand[]) => [
    ...buildStopForRestore(context, { claims, onExit }),
    beginDataChange,
  ]
  const summary = t`Stops the control plane, and keeps it from starting. It changes no data.`
  const note = t`Continue only when this succeeds.`
  if (checks.length === 0) {
    return [
      runbookBlock.introduction(t`Make sure that the backup is complete, then stop the control plane:`),
      withSummary(
        summary,
        runbookBlock.titledCommand(
          t`Stop the control plane`,
          prependDryRun(context, buildFailFastSubshell(...buildStopCommands())),
          note,
        ),
      ),
    ]
  }
  return [
    buildBackupNamePrompt(),
    withSummary(
      summary,
      runbookBlock.titledCommand(
        t`Check the backup, and stop the control plane`,
        prependDryRun(context, runWithWorkFolder(...checks, ...buildStopCommands(removeWorkFolder))),
        note,
      ),
    ),
  ]
}
