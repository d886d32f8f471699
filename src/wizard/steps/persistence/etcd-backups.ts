import {
  backupSettingPatterns,
  type BackupJob,
  listBackupJobChecks,
  buildBackupJobManifest,
  readBackupJobSettings,
  listBackupJobSteps,
  type BackupSettingName,
  explainInvalidCron,
  resolveDeploymentMode,
  isBackupJob,
  type Json,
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
import type { ConfigCondition, FieldEntry, FormRow, Lens, QuestionEntry } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import { withManifests, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem, OwnedValues, SetUp } from '../../set-ups/set-up.ts'
import { describeBackupJob } from './describe-backup-job.ts'

// Scheduled backups of deployed etcd. The chart has no setting for them, so the wizard writes a backup job
// into the manifests that the chart deploys on the host cluster. The form's fields edit the text of that
// manifest.

const manifestsPath = 'experimental.deploy.host.manifestsTemplate'

/** Tells which part of the values belongs to this question: the backup job among the host manifests. */
const backupJobOwnedValues: OwnedValues = { ownsItemByListPath: { [manifestsPath]: isBackupJobItem } }

/** A field for one setting in the manifest of the backup job. */
interface JobField extends Omit<FieldEntry, 'path' | 'lens'> {
  readonly setting: BackupSettingName
  /** Returns the reason why a text is not valid for the setting, or null if it is valid. */
  readonly findValidationError: (text: string) => string | null
}

const storageQuestion: QuestionEntry = {
  questionId: 'etcd-backups',
  summary: {
    isAlwaysListed: true,
    formatAnswer: describeBackupJob,
    // The text of `formatAnswer` already includes these settings.
    hiddenLensNames: (['schedule', 'bucket', 'keep'] as const).map(toLensName),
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

const backsUpToVolume: ConfigCondition = (_, { effectiveValues }) =>
  readBackupJobSettings(effectiveValues)?.storage === 'volume'
const backsUpToS3: ConfigCondition = (_, { effectiveValues }) =>
  readBackupJobSettings(effectiveValues)?.storage === 's3'

const s3Fields = [
  defineJobField({
    setting: 'bucket',
    title: 'Bucket URL',
    help: 'Backups go into a subfolder named after the namespace.',
    example: 's3://my-bucket/etcd',
    findValidationError: (text) =>
      isValidSetting('bucket', text) ? null : t`Enter a URL such as s3://my-bucket/etcd.`,
  }),
  defineJobField({
    setting: 'endpoint',
    title: 'S3 server',
    help: 'Leave empty for Amazon S3.',
    example: 'https://s3.corp.example',
    findValidationError: (text) =>
      isValidSetting('endpoint', text)
        ? null
        : t`Enter a URL such as https://s3.corp.example, without a login or a path.`,
  }),
  defineJobField({
    setting: 'region',
    title: 'Region',
    help: 'The region that the bucket is in.',
    example: 'eu-central-1',
    findValidationError: (text) =>
      isValidSetting('region', text) ? null : t`Enter a region such as eu-central-1.`,
  }),
  defineJobField({
    setting: 'secret',
    title: 'Credentials Secret',
    help: 'Leave empty if the control plane has an IAM role.',
    example: 'backup-keys',
    findValidationError: (text) =>
      isValidSetting('secret', text)
        ? null
        : t`Enter the name of a Secret: lowercase letters, digits, hyphens and dots.`,
  }),
]

const scheduleField = defineJobField({
  setting: 'schedule',
  title: 'Backup schedule',
  help: 'A cron expression: 0 3 * * * is daily at 03:00.',
  example: '0 */6 * * *',
  // `isValidSetting` only matches a regular expression, so the cron syntax is checked separately.
  findValidationError: (text) =>
    explainInvalidCron(text) ??
    (isValidSetting('schedule', text) ? null : t`Enter a cron expression such as 0 3 * * *.`),
})

const keepCountField = defineJobField({
  setting: 'keep',
  title: 'Backups to keep',
  help: '',
  format: 'positive',
  findValidationError: (text) => (isValidSetting('keep', text) ? null : t`Enter a number from 1 to 9999.`),
})

const volumeSizeField = defineJobField({
  setting: 'size',
  title: 'Backup volume size',
  help: 'An existing claim keeps its size.',
  findValidationError: (text) => (isValidSetting('size', text) ? null : t`Enter a size such as 50Gi.`),
})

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

export const etcdBackupsSetUp: SetUp = {
  question: storageQuestion,
  ...backupJobOwnedValues,
  precondition: hasEtcdPods,
  adaptToPlatform: (values, _, newPlatform) => adaptJobToPlatform(values, newPlatform),
  mergeManifestChange: carryOverScheduleAndKeepCount,
  listHostChecks: listBackupJobChecks,
  listPostInstallSteps: listBackupJobSteps,
}

/**
 * Builds the manifest of a new job. It keeps the schedule and the number of backups of the current job, if
 * they can be read.
 */
function buildJobForStorage({ overrides, cluster }: Config, storage: BackupJob['storage']): string {
  // A setting is null if it cannot be read. The default then applies, as it does for an empty text.
  const schedule = readLiteralBackupSetting(overrides, 'schedule') || defaultBackupJob.schedule
  const keep = readLiteralBackupSetting(overrides, 'keep') || defaultBackupJob.keep
  const isOpenShift = cluster.platform === 'openshift'
  const manifest = buildBackupJobManifest({ ...defaultBackupJob, storage, schedule, keep, isOpenShift })
  return adaptBackupScratchSpace(manifest, cluster.platform)
}

function adaptJobToPlatform(values: JsonObject, platform: Platform | null): JsonObject {
  const manifestsText = getDottedValue(values, manifestsPath)
  const adaptedText = updateManifests(manifestsText, isBackupJob, (manifest) => {
    const manifestWithUser = adaptBackupUser(manifest, { isOpenShift: platform === 'openshift' })
    return adaptBackupScratchSpace(manifestWithUser, platform)
  })
  return adaptedText === manifestsText ? values : withDottedValue(values, manifestsPath, adaptedText)
}

/**
 * Copies a change of the schedule or of the number of backups into a saved job.
 *
 * The wizard saves the job of each answer, and restores it when the user returns to that answer. For example,
 * the user switches from Volume to S3, changes the schedule, and switches back. The saved Volume job then
 * gets the new schedule. The last two parameters are the S3 job before and after that change.
 */
function carryOverScheduleAndKeepCount(
  savedManifest: string,
  manifestBeforeChange: string,
  manifestAfterChange: string,
): string {
  const jobBefore = readBackupJobSettings(wrapInValues(manifestBeforeChange))
  const jobAfter = readBackupJobSettings(wrapInValues(manifestAfterChange))
  if (!jobAfter) return savedManifest
  let manifest = savedManifest
  for (const setting of ['schedule', 'keep'] as const) {
    const hasChanged = jobAfter[setting] !== jobBefore?.[setting]
    if (hasChanged) manifest = setBackupSetting(manifest, setting, jobAfter[setting])
  }
  return manifest
}

function defineJobField({ setting, findValidationError, ...field }: JobField): FieldEntry {
  return { path: manifestsPath, ...field, lens: { ...buildJobSettingLens(setting), findValidationError } }
}

/**
 * Lets a field read and write one setting in the manifest of the job. An empty field stands for the default.
 */
function buildJobSettingLens(setting: BackupSettingName): Lens {
  const defaultText = defaultBackupJob[setting]
  const isNumber = setting === 'keep'
  const lens: Lens = {
    partName: toLensName(setting),
    type: isNumber ? 'integer' : 'string',
    read: (manifestsText) => {
      const text = readBackupJobSettings(wrapInValues(manifestsText))?.[setting] ?? defaultText
      if (text === defaultText) return undefined
      return isNumber && isValidSetting(setting, text) ? Number(text) : text
    },
    write: (manifestsText, newValue) => {
      const text = typeof newValue === 'string' || typeof newValue === 'number' ? String(newValue) : ''
      return updateManifests(manifestsText, isBackupJob, (manifest) =>
        setBackupSetting(manifest, setting, text || defaultText),
      )
    },
    // The setting is null if the user has written it in a form that we cannot edit.
    isLocked: (manifestsText) => readLiteralBackupSetting(wrapInValues(manifestsText), setting) === null,
  }
  if (defaultText === '') return lens
  return { ...lens, defaultValue: isNumber ? Number(defaultText) : defaultText }
}

/** All fields of the job edit the same path, so a name such as `SCHEDULE` tells them apart. */
function toLensName(setting: BackupSettingName): string {
  return setting.toUpperCase()
}

function isValidSetting(setting: BackupSettingName, text: string): boolean {
  return backupSettingPatterns[setting].test(text)
}

/** Returns values that contain only these host manifests, for the functions that read the job from values. */
function wrapInValues(manifestsText: Json | undefined): JsonObject {
  return withDottedValue({}, manifestsPath, manifestsText)
}

/** An item of the host manifests has one element, which is the text of one manifest. */
function isBackupJobItem({ elements: [manifest] }: KeyedItem): boolean {
  return typeof manifest === 'string' && isBackupJob(manifest)
}
