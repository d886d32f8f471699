import { t } from '../../../../i18n/index.ts'
import { backupAppLabel } from '../../../chart/generators/backup-job.ts'
import { buildBackupTrialCommands } from '../../../cluster/needs/backup-job.ts'
import { findBackupJob } from '../../../cluster/topology/host-manifests.ts'
import { type Workload, readAsWorkload } from '../../../cluster/topology/workloads.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  markAsReadFile,
  redirectToFile,
  concatShellWords,
  markAsWrittenFile,
} from '../../../text/shell/command.ts'
import { buildShellAssertion, buildFailFastSubshell, shellCode } from '../../../text/shell/compose.ts'
import { read } from '../../../text/values/tree.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import {
  buildBackupNamePrompt,
  backupToRestoreVariable,
  runWithWorkFolder,
  getWorkFilePath,
} from './procedure.ts'
import { buildImageCommand } from '../../../chart/facts/image-programs.ts'

// The runbook's instructions for scheduled backups, which a CronJob in the values takes: how to check them,
// and how to download one.

/** Returns the rendered CronJob that backs up deployed etcd. */
export const findBackupCronJob = ({ rendered }: RunbookContext): Workload | undefined =>
  rendered
    .ofKind('CronJob')
    .map(readAsWorkload)
    .find(({ podLabels }) => podLabels['app'] === backupAppLabel)

/** Returns commands that show whether scheduled backups work; empty if there is no backup job. */
export function buildScheduledBackupChecks(facts: RunbookContext): readonly RunbookBlock[] {
  const job = findBackupCronJob(facts)
  if (!job) return []
  const columns = 'custom-columns=STARTED:.status.lastScheduleTime,SUCCEEDED:.status.lastSuccessfulTime'
  return [
    runbookBlock.introduction(t`A CronJob takes backups by itself. To see whether the last one worked:`),
    runbookBlock.command(
      kubectl(facts, 'get', `cronjob/${job.name}`, ['--output', columns]),
      t`SUCCEEDED should be later than STARTED. If it is not, look at the pods with the label app=${backupAppLabel}.`,
    ),
    runbookBlock.introduction(t`To run it now:`),
    runbookBlock.command(buildBackupTrialCommands(facts.config.release)),
    runbookBlock.text(t`For a backup on your own machine, continue below.`),
  ]
}

/**
 * Starts a temporary pod `name`, runs `commands`, and deletes the pod. It is a copy of the job's pod without
 * the init containers and Secret volumes, so it can read the backups even if etcd is down.
 */
function runInReaderPod(
  facts: RunbookContext,
  job: Workload,
  name: string,
  ...commands: readonly PrintedCommand[]
) {
  const { initContainers: _, ...pod } = job.podSpec
  const [container = {}] = job.containers
  const spec = {
    ...pod,
    terminationGracePeriodSeconds: 1,
    containers: [{ ...container, command: ['sleep', '600'] }],
    volumes: read.objectList(pod, ['volumes']).filter((volume) => !('secret' in volume)),
  }
  const overrides = JSON.stringify({ metadata: { labels: job.podLabels }, spec })
  const removePod = kubectl(facts, 'delete', `pod/${name}`, ['--ignore-not-found'])
  return [
    removePod,
    kubectl(facts, 'run', name, ['--image', read.string(container, ['image'])], ['--overrides', overrides]),
    kubectl(facts, 'wait', `pod/${name}`, ['--for', 'condition=Ready'], ['--timeout', '5m']),
    ...commands,
    removePod,
  ]
}

/**
 * Returns the instructions to list the scheduled backups, and to download one for the restore; empty without
 * them.
 */
export function buildScheduledBackupDownload(facts: RunbookContext): readonly RunbookBlock[] {
  const [job, settings] = [findBackupCronJob(facts), findBackupJob(facts.view.effective)]
  if (!job || !settings) return []
  const name = `${job.name}-reader`
  const isS3 = settings.storage === 's3'
  // `:s3:BUCKET/PATH` is how rclone names a folder in S3. Otherwise, the backups are on a volume.
  const bucket = settings.bucket.replace(/^s3:\/\//, '').replace(/\/$/, '')
  const folder = isS3 ? `:s3:${bucket}/${facts.config.release.namespace}` : '/backups'
  const file = concatShellWords(`${folder}/`, wordWithShellVariables('$BACKUP'))
  const listBackups = isS3
    ? buildImageCommand('rclone', 'rclone', 'lsf', `${folder}/`)
    : buildImageCommand('busybox', 'ls', folder)
  const printFile = isS3
    ? buildImageCommand('rclone', 'rclone', 'cat', file)
    : buildImageCommand('busybox', 'cat', file)
  const download = getWorkFilePath('download')
  return [
    runbookBlock.introduction(
      t`To restore a scheduled backup, list them first. Their names have the time in UTC:`,
    ),
    runbookBlock.command(
      buildFailFastSubshell(
        ...runInReaderPod(facts, job, name, kubectl(facts, 'exec', `pod/${name}`, listBackups)),
      ),
    ),
    buildBackupNamePrompt(),
    runbookBlock.titledCommand(
      t`Download the scheduled backup`,
      runWithWorkFolder(
        ...runInReaderPod(
          facts,
          job,
          name,
          kubectl(facts, 'exec', `pod/${name}`, printFile, redirectToFile(download)),
        ),
        buildShellAssertion(
          shellCode`test -s ${download}`,
          'the download is empty. Check the name of the backup.',
        ),
        buildShellCommand('chmod', '600', download),
        buildShellCommand('mv', markAsReadFile(download), markAsWrittenFile(backupToRestoreVariable)),
      ),
      t`The file is now in the current directory. The restore verifies it.`,
    ),
    ...(isS3
      ? [
          runbookBlock.text(
            t`If the job may only write to the bucket, download the file with a role that may read it.`,
          ),
        ]
      : []),
  ]
}
