import {
  type BackupJob,
  listBackupJobChecks,
  buildBackupJobManifest,
  readBackupJobSettings,
  listBackupJobSteps,
  resolveDeploymentMode,
  isBackupJob,
  type JsonObject,
  defaultBackupJob,
  adaptBackupScratchSpace,
  setBackupSetting,
  adaptBackupUser,
  computeBackupVolumeSize,
  updateManifests,
  readLiteralBackupSetting,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { hasEtcdPods, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { ConfigCondition, FormRow, QuestionEntry } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import { withManifests, withoutOwnedValues } from '../../set-ups/items.ts'
import type { OwnedValues, SetUp } from '../../set-ups/set-up.ts'
import {
  keepCountField,
  manifestsPath,
  s3Fields,
  scheduleField,
  toLensName,
  volumeSizeField,
  wrapInValues,
} from './backup-job-fields.ts'
import { describeBackupJob } from './describe-backup-job.ts'

// The set-up for scheduled backups of deployed etcd, and its rows in the form. The chart has no setting for
// such backups. So the wizard adds a backup job to the host manifests, which are one text at `manifestsPath`.

/**
 * Selects the backup job among the host manifests, so that the wizard can replace or remove the job without
 * touching the other manifests.
 */
const backupJobOwnedValues: OwnedValues = {
  ownsItemByListPath: {
    // The host manifests are treated as a list, with one item for each manifest.
    [manifestsPath]: (item) => {
      const [manifestText] = item.elements
      return typeof manifestText === 'string' && isBackupJob(manifestText)
    },
  },
}

const storageQuestion: QuestionEntry = {
  questionId: 'etcd-backups',
  summary: {
    isAlwaysListed: true,
    formatAnswer: describeBackupJob,
    // The description of the job already includes these three settings, so the summary hides their fields. A
    // field is identified by the name of its lens.
    lensPartsWithoutRow: [toLensName('schedule'), toLensName('bucket'), toLensName('keep')],
  },
  paths: [manifestsPath],
  title: 'Scheduled backups',
  help: 'Saves etcd, but not the volumes of workloads.',
  // The job needs a host cluster, so Standalone and Docker do not get this question.
  when: (config, view) => hasEtcdPods(config, view) && !resolveDeploymentMode(config),
  answers: () => [
    { value: 'off', title: t`Off` },
    { value: 'volume', title: t`Volume` },
    { value: 's3', title: 'S3' },
  ],
  read: ({ view }) => readBackupJobSettings(view.effectiveValues)?.storage ?? 'off',
  applyAnswer: (state, answer) => {
    const valuesWithoutJob = withoutOwnedValues(state.config.overrides, backupJobOwnedValues)
    if (answer !== 'volume' && answer !== 's3') return diffOverridesToEdits(state, valuesWithoutJob)
    const newManifest = buildJobForStorage(state.config, answer)
    return diffOverridesToEdits(state, withManifests(valuesWithoutJob, manifestsPath, newManifest))
  },
}

/**
 * Builds the manifest of a new job. The new job keeps the schedule and the number of backups of the current
 * job. A setting that is empty or cannot be read gets its default.
 */
function buildJobForStorage({ overrides, cluster }: Config, storage: BackupJob['storage']): string {
  const schedule = readLiteralBackupSetting(overrides, 'schedule') || defaultBackupJob.schedule
  const keep = readLiteralBackupSetting(overrides, 'keep') || defaultBackupJob.keep
  const isOpenShift = cluster.platform === 'openshift'
  const manifest = buildBackupJobManifest({ ...defaultBackupJob, storage, schedule, keep, isOpenShift })
  return adaptBackupScratchSpace(manifest, cluster.platform)
}

const backsUpToVolume: ConfigCondition = (_, { effectiveValues }) =>
  readBackupJobSettings(effectiveValues)?.storage === 'volume'
const backsUpToS3: ConfigCondition = (_, { effectiveValues }) =>
  readBackupJobSettings(effectiveValues)?.storage === 's3'

export const etcdBackupRows: readonly FormRow[] = [
  {
    title: 'Scheduled backups',
    entries: [storageQuestion],
    note: (config, view) =>
      backsUpToVolume(config, view)
        ? t`If the namespace or the host cluster is lost, so are the backups.`
        : null,
  },
  {
    title: 'Backup settings',
    when: (config, view) => backsUpToVolume(config, view) || backsUpToS3(config, view),
    entries: [...s3Fields.map((field) => ({ ...field, when: backsUpToS3 })), scheduleField, keepCountField],
  },
  {
    title: 'Backup volume size',
    when: backsUpToVolume,
    entries: [volumeSizeField],
    note: (_, { effectiveValues }) => t`Empty means ${computeBackupVolumeSize(effectiveValues)}.`,
  },
]

function adaptJobToPlatform(values: JsonObject, platform: Platform | null): JsonObject {
  const manifestsText = getDottedValue(values, manifestsPath)
  const adaptedText = updateManifests(manifestsText, isBackupJob, (manifest) => {
    const manifestWithUser = adaptBackupUser(manifest, { isOpenShift: platform === 'openshift' })
    return adaptBackupScratchSpace(manifestWithUser, platform)
  })
  return adaptedText === manifestsText ? values : withDottedValue(values, manifestsPath, adaptedText)
}

/**
 * Repeats in `targetManifest` a change that the user has made to another job. Only the schedule and the
 * number of backups are copied.
 *
 * For example, the user switches from Volume to S3, and the wizard saves the Volume job. The user changes the
 * schedule of the S3 job, and then switches back. The saved Volume job is the target, and gets the new
 * schedule.
 */
function copyScheduleAndKeepCountChanges(
  targetManifest: string,
  otherManifestBeforeChange: string,
  otherManifestAfterChange: string,
): string {
  const settingsBefore = readBackupJobSettings(wrapInValues(otherManifestBeforeChange))
  const settingsAfter = readBackupJobSettings(wrapInValues(otherManifestAfterChange))
  if (!settingsAfter) return targetManifest
  let manifest = targetManifest
  for (const setting of ['schedule', 'keep'] as const) {
    const hasChanged = settingsAfter[setting] !== settingsBefore?.[setting]
    if (hasChanged) manifest = setBackupSetting(manifest, setting, settingsAfter[setting])
  }
  return manifest
}

export const etcdBackupsSetUp: SetUp = {
  question: storageQuestion,
  ...backupJobOwnedValues,
  precondition: hasEtcdPods,
  adaptToPlatform: (values, _, newPlatform) => adaptJobToPlatform(values, newPlatform),
  mergeManifestChange: copyScheduleAndKeepCountChanges,
  listHostChecks: listBackupJobChecks,
  listPostInstallSteps: listBackupJobSteps,
}
