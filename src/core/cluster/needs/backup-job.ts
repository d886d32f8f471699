import { t } from '../../../i18n/index.ts'
import { getBackupClaimName, getBackupCronJobName } from '../../chart/generators/backup-job.ts'
import type { Release } from '../../config.ts'
import { parseDnsSubdomain } from '../../text/formats/names.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand, type PrintedCommand, type CommandPart } from '../../text/shell/command.ts'
import {
  pipeCommands,
  buildFailFastSubshell,
  shellCode,
  assignShellVariable,
  buildShellAssertion,
} from '../../text/shell/compose.ts'
import { listBackupVolumeClaims, readBackupJobSettings } from '../topology/host-manifests.ts'
import {
  type HostCheck,
  buildNamespacedObjectCheck,
  buildHowToCreateHelp,
  buildSecretCheck,
} from './check.ts'
import type { ListFromValues, PostInstallStep } from './prerequisites.ts'
import { awsKeyPlaceholders, listBackupBucketChecks } from './snapshot-bucket.ts'
import { listEnabledDistros } from '../topology/distro.ts'
import { runWithWorkFolder } from '../../text/shell/backup-files.ts'
import { buildSaveCertificatesCommands, describeSavedCertificates } from './save-certificates.ts'
import { listLogOptions } from '../../text/shell/log-options.ts'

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

/** Builds the script that runs the job once, prints its log, and fails unless it has succeeded. */
export function buildBackupTrialScript({
  name,
  namespace,
}: Pick<Release, 'name' | 'namespace'>): PrintedCommand {
  const cronJobName = getBackupCronJobName(name)
  const jobName = `${cronJobName}-trial`
  const job = `job/${jobName}`
  const kubectl = (verb: string, ...parts: readonly CommandPart[]): PrintedCommand =>
    buildShellCommand(`kubectl ${verb}`, ...parts, ['--namespace', namespace])
  // A Job gets its first condition when it succeeds or fails. kubectl prints "condition met" for both.
  const waitForEnd = kubectl(
    'wait',
    job,
    ['--for', 'jsonpath={.status.conditions[0].status}=True'],
    ['--timeout', '10m'],
  )
  const printLog = kubectl('logs', job, ...listLogOptions({}))
  return buildFailFastSubshell(
    kubectl('delete', job, ['--ignore-not-found']),
    kubectl('create job', jobName, ['--from', `cronjob/${cronJobName}`]),
    shellCode`${waitForEnd} >/dev/null || true`,
    shellCode`${printLog} || true`,
    assignShellVariable('result', kubectl('get', job, ['--output', 'jsonpath={.status.conditions[0].type}'])),
    buildShellAssertion(
      shellCode`test "$result" = Complete || test "$result" = SuccessCriteriaMet`,
      'the backup has not succeeded. If there is no log, look at the events of the namespace.',
    ),
    shellCode`echo 'The backup succeeded.'`,
  )
}

export const describeBackupTrialResult = (): string =>
  t`You should see the log of the job, and then "The backup succeeded".`

/** Lists the steps that follow the installation, if the values have a backup job. */
export const listBackupJobSteps: ListFromValues<PostInstallStep> = (values, { release }) => {
  const job = readBackupJobSettings(values)
  if (!job) return []
  const successNote = `${describeBackupTrialResult()} ${t`Let your monitoring alert on failed Jobs in this namespace.`}`
  const timingNote = t`Wait until all pods run: the backup fails until the control plane has synced an object.`
  const trialStep = {
    id: 'backup-trial',
    title: t`Try the backup`,
    note: job.store === 'sqlite' ? `${timingNote} ${successNote}` : successNote,
    commands: [buildBackupTrialScript(release).text],
    runsInVirtualCluster: false,
  }
  // The recovery can put back only the certificates of k8s.
  if (listEnabledDistros(values).some((distro) => distro !== 'k8s')) return [trialStep]
  return [
    trialStep,
    {
      id: 'save-certificates',
      title: t`Save the certificates`,
      note: `${t`No backup contains them. If the namespace is lost, old kubeconfigs and tokens need this copy.`} ${describeSavedCertificates()} ${t`Keep your values file with the certificates: a recovery needs it, and scheduled backups do not include it.`}`,
      commands: [runWithWorkFolder(...buildSaveCertificatesCommands(release)).text],
      runsInVirtualCluster: false,
    },
  ]
}
