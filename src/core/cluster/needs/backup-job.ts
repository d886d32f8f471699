import { t } from '../../../i18n/index.ts'
import { getBackupClaimName, getBackupCronJobName } from '../../chart/generators/backup-job.ts'
import type { Release } from '../../config.ts'
import { parseDnsSubdomain } from '../../text/formats/names.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand } from '../../text/shell/command.ts'
import { pipeCommands } from '../../text/shell/compose.ts'
import { listBackupVolumeClaims, readBackupJobSettings } from '../topology/host-manifests.ts'
import {
  type HostCheck,
  buildNamespacedObjectCheck,
  buildHowToCreateHelp,
  buildSecretCheck,
} from './check.ts'
import type { ListFromValues, PostInstallStep } from './prerequisites.ts'
import { awsKeyPlaceholders, listBackupBucketChecks } from './snapshot-bucket.ts'

// The wizard can add a CronJob that backs up the virtual cluster. This file lists what the job needs in the
// host cluster, and the commands that try it after the installation.

/** Lists the checks for the job's storage: its volume claim, or its bucket with a key or a role. */
export const listBackupJobChecks: ListFromValues<HostCheck> = (values, config) => {
  const { release } = config
  const job = readBackupJobSettings(values)
  if (!job) return []
  if (job.storage !== 's3') {
    return listBackupVolumeClaims(values, release.name).map((claim) => buildClaimCheck(claim, release))
  }
  const { bucket: bucketUrl, endpoint: customS3Endpoint, secret: secretName } = job
  const bucket = {
    url: bucketUrl,
    hasCustomS3Server: customS3Endpoint !== '',
    hasCredentials: secretName !== '',
  }
  const bucketChecks = listBackupBucketChecks(values, bucket, config)
  // The name is empty, and so not valid, if the job uses a role instead of an access key.
  const isSecretNameValid = parseDnsSubdomain(secretName).ok
  if (!isSecretNameValid) return bucketChecks
  return [buildAccessKeyCheck(secretName, release.namespace), ...bucketChecks]
}

function buildClaimCheck(claim: JsonObject, { name, namespace }: Release): HostCheck {
  const printClaim = buildShellCommand('printf', '%s', JSON.stringify(claim))
  const createFromStdin = buildShellCommand('kubectl create', ['--filename', '-'], ['--namespace', namespace])
  return {
    ...buildNamespacedObjectCheck('PersistentVolumeClaim', getBackupClaimName(name), namespace),
    help: buildHowToCreateHelp(pipeCommands(printClaim, createFromStdin).text),
  }
}

/** Builds the check that the Secret exists and contains the access key for the bucket. */
function buildAccessKeyCheck(secretName: string, namespace: string): HostCheck {
  // Every Secret that a rendered pod refers to also gets a plain check that it exists. This more detailed
  // check takes the ID of the plain one, so that it is shown instead.
  const plainCheckId = `secret/${secretName}`
  return { ...buildSecretCheck(secretName, namespace, awsKeyPlaceholders), id: plainCheckId }
}

/** Builds the commands that run the job once and wait for it. */
export function buildBackupTrialCommands({ name, namespace }: Pick<Release, 'name' | 'namespace'>) {
  const cronJobName = getBackupCronJobName(name)
  const jobName = `${cronJobName}-trial`
  const namespaceOption = ['--namespace', namespace] as const
  return [
    buildShellCommand('kubectl delete', `job/${jobName}`, ['--ignore-not-found'], namespaceOption),
    buildShellCommand('kubectl create job', jobName, ['--from', `cronjob/${cronJobName}`], namespaceOption),
    buildShellCommand(
      'kubectl wait',
      `job/${jobName}`,
      ['--for', 'condition=Complete'],
      ['--timeout', '10m'],
      namespaceOption,
    ),
  ]
}

/** Lists the step that tries the backup after the installation, if the values have a backup job. */
export const listBackupJobSteps: ListFromValues<PostInstallStep> = (values, { release }) => {
  const job = readBackupJobSettings(values)
  if (!job) return []
  const successNote = t`It worked if you see “condition met”. Let your monitoring alert on failed Jobs in this namespace.`
  const timingNote = t`Wait until all pods run: the backup fails until the control plane has synced an object.`
  return [
    {
      id: 'backup-trial',
      title: t`Try the backup`,
      note: job.store === 'sqlite' ? `${timingNote} ${successNote}` : successNote,
      commands: buildBackupTrialCommands(release).map(({ text }) => text),
      runsInVirtualCluster: false,
    },
  ]
}
