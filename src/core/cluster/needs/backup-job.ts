import { t } from '../../../i18n/index.ts'
import { getBackupClaimName, getBackupCronJobName } from '../../chart/generators/backup-job.ts'
import type { Release } from '../../config.ts'
import { parseDnsSubdomain } from '../../text/formats/names.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand } from '../../text/shell/command.ts'
import { pipeCommands } from '../../text/shell/compose.ts'
import { buildBackupClaims, findBackupJob } from '../topology/host-manifests.ts'
import {
  type HostCheck,
  buildNamespacedObjectCheck,
  buildHowToCreateHelp,
  buildSecretCheck,
} from './check.ts'
import type { ListFromValues, PostInstallStep } from './prerequisites.ts'
import { awsKeyPlaceholders, listCloudStorageChecks } from './snapshot-bucket.ts'

// The wizard can add a CronJob that backs up the virtual cluster. This file lists what the job needs in the
// host cluster, and the commands that try it after the installation.

function buildClaimCheck(claim: JsonObject, { name, namespace }: Release): HostCheck {
  const create = buildShellCommand('kubectl create', ['--filename', '-'], ['--namespace', namespace])
  return {
    ...buildNamespacedObjectCheck('PersistentVolumeClaim', getBackupClaimName(name), namespace),
    help: buildHowToCreateHelp(
      pipeCommands(buildShellCommand('printf', '%s', JSON.stringify(claim)), create).text,
    ),
  }
}

/** Lists the checks for the job's storage: its volume claim, or its bucket with a key or a role. */
export const listBackupJobChecks: ListFromValues<HostCheck> = (values, config) => {
  const { release } = config
  const job = findBackupJob(values)
  if (job?.storage !== 's3')
    return buildBackupClaims(values, release.name).map((claim) => buildClaimCheck(claim, release))
  const { bucket, endpoint, secret } = job
  // The pod's reference to this Secret gives a check without the keys. The same ID makes this one replace it.
  const secretCheck = {
    ...buildSecretCheck(secret, release.namespace, awsKeyPlaceholders),
    id: `secret/${secret}`,
  }
  return [
    ...(parseDnsSubdomain(secret).ok ? [secretCheck] : []),
    ...listCloudStorageChecks(
      values,
      { url: bucket, hasOwnServer: endpoint !== '', hasKey: secret !== '' },
      config,
    ),
  ]
}

/** Builds the commands that run the job once and wait for it. */
export function buildBackupTrialCommands({ name, namespace }: Pick<Release, 'name' | 'namespace'>) {
  const cronJob = getBackupCronJobName(name)
  const job = `${cronJob}-trial`
  const inNamespace = ['--namespace', namespace] as const
  return [
    buildShellCommand('kubectl delete', `job/${job}`, ['--ignore-not-found'], inNamespace),
    buildShellCommand('kubectl create job', job, ['--from', `cronjob/${cronJob}`], inNamespace),
    buildShellCommand(
      'kubectl wait',
      `job/${job}`,
      ['--for', 'condition=Complete'],
      ['--timeout', '10m'],
      inNamespace,
    ),
  ]
}

export const listBackupJobSteps: ListFromValues<PostInstallStep> = (values, { release }) =>
  findBackupJob(values)
    ? [
        {
          id: 'backup-trial',
          title: t`Try the backup`,
          note: t`It worked if you see “condition met”. Let your monitoring alert on failed Jobs in this namespace.`,
          commands: buildBackupTrialCommands(release).map(({ text }) => text),
          // The commands run against the host cluster, not inside the virtual one.
          runsInVirtualCluster: false,
        },
      ]
    : []
