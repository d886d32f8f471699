import {
  backupSettingPatterns,
  type BackupJob,
  listBackupJobChecks,
  buildBackupJobManifest,
  findBackupJob,
  listBackupJobSteps,
  type BackupSetting,
  explainInvalidCron,
  resolveDeploymentMode,
  isBackupJob,
  type Json,
  defaultBackupJob,
  setBackupScratchSpace,
  setBackupSetting,
  setBackupUser,
  computeBackupVolumeSize,
  updateManifests,
  readKnownBackupSetting,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { hasEtcdPods, getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { defineField } from '../../form/field.ts'
import type { ConfigCondition, FieldEntry, FormRow, QuestionEntry } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import { withManifests, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem, OwnedValues, SetUp } from '../../set-ups/set-up.ts'
import { describeBackupJob } from './backup-words.ts'

// Scheduled backups of deployed etcd. The chart has no setting for them, so the wizard writes a backup job
// into the manifests that the chart deploys on the host cluster. The form's fields edit the text of that
// manifest.

const manifestsPath = 'experimental.deploy.host.manifestsTemplate'

const isJob = ({ elements: [text] }: KeyedItem): boolean => typeof text === 'string' && isBackupJob(text)
const ownership: OwnedValues = { ownsItemByListPath: { [manifestsPath]: isJob } }

const readBackupJob = (manifestsText: Json | undefined): BackupJob | null =>
  findBackupJob(withDottedValue({}, manifestsPath, manifestsText))

const storageQuestion: QuestionEntry = {
  questionId: 'etcd-backups',
  summary: {
    isAlwaysListed: true,
    formatAnswer: describeBackupJob,
    hiddenLensNames: ['SCHEDULE', 'BUCKET', 'KEEP'],
  },
  paths: [manifestsPath],
  title: 'Scheduled backups',
  help: 'Saves etcd, but not the volumes of workloads.',
  when: (config, view) => hasEtcdPods(config, view) && !resolveDeploymentMode(config),
  answers: () => [
    { value: 'off', title: t`Off` },
    { value: 'volume', title: t`Volume` },
    { value: 's3', title: 'S3' },
  ],
  read: ({ view }) => findBackupJob(view.effective)?.storage ?? 'off',
  applyAnswer: (input, answer) => {
    const { overrides, cluster } = input.config
    const valuesWithoutJob = withoutOwnedValues(overrides, ownership)
    if (answer !== 'volume' && answer !== 's3') return diffOverridesToEdits(input, valuesWithoutJob)
    const schedule = readKnownBackupSetting(overrides, 'schedule') || defaultBackupJob.schedule
    const keep = readKnownBackupSetting(overrides, 'keep') || defaultBackupJob.keep
    const isOpenShift = cluster.platform === 'openshift'
    const text = buildBackupJobManifest({ ...defaultBackupJob, storage: answer, schedule, keep, isOpenShift })
    return diffOverridesToEdits(
      input,
      withManifests(valuesWithoutJob, manifestsPath, setBackupScratchSpace(text, cluster.platform)),
    )
  },
}

/** Makes a field read and write one setting in the manifest of the backup job. */
function defineJobField(
  name: BackupSetting,
  entry: FieldEntry,
  explainInvalidText: (text: string) => string | null,
): FieldEntry {
  const defaultText = defaultBackupJob[name]
  const isNumber = name === 'keep'
  return {
    ...entry,
    lens: {
      partName: name.toUpperCase(),
      type: isNumber ? 'integer' : 'string',
      ...(defaultText !== '' && { defaultValue: isNumber ? Number(defaultText) : defaultText }),
      read: (manifestsText) => {
        const text = readBackupJob(manifestsText)?.[name] ?? defaultText
        if (text === defaultText) return undefined
        return isNumber && backupSettingPatterns.keep.test(text) ? Number(text) : text
      },
      write: (manifestsText, newValue) => {
        const text = typeof newValue === 'string' || typeof newValue === 'number' ? String(newValue) : ''
        return updateManifests(manifestsText, isBackupJob, (manifest) =>
          setBackupSetting(manifest, name, text || defaultText),
        )
      },
      // The setting is null if the user has written it in a form that we cannot edit.
      isLocked: (manifestsText) =>
        readKnownBackupSetting(withDottedValue({}, manifestsPath, manifestsText), name) === null,
      // A schedule is always checked further, because its pattern alone does not prove a valid cron
      // expression.
      findValidationError: (text) =>
        backupSettingPatterns[name].test(text) && name !== 'schedule' ? null : explainInvalidText(text),
    },
  }
}

const usesStorage =
  (...kinds: readonly BackupJob['storage'][]): ConfigCondition =>
  (_, { effective }) =>
    kinds.some((kind) => kind === findBackupJob(effective)?.storage)

const s3Fields = [
  defineJobField(
    'bucket',
    defineField(
      manifestsPath,
      'Bucket URL',
      'Backups go into a subfolder named after the namespace.',
      's3://my-bucket/etcd',
    ),
    () => t`Enter a URL such as s3://my-bucket/etcd.`,
  ),
  defineJobField(
    'endpoint',
    defineField(manifestsPath, 'S3 server', 'Leave empty for Amazon S3.', 'https://s3.corp.example'),
    () => t`Enter a URL such as https://s3.corp.example, without a login or a path.`,
  ),
  defineJobField(
    'region',
    defineField(manifestsPath, 'Region', 'The region that the bucket is in.', 'eu-central-1'),
    () => t`Enter a region such as eu-central-1.`,
  ),
  defineJobField(
    'secret',
    defineField(
      manifestsPath,
      'Credentials Secret',
      'Leave empty if the control plane has an IAM role.',
      'backup-keys',
    ),
    () => t`Enter the name of a Secret: lowercase letters, digits, hyphens and dots.`,
  ),
]

export const etcdBackupRows: readonly FormRow[] = [
  {
    title: 'Scheduled backups',
    entries: [storageQuestion],
    note: (config, view) =>
      usesStorage('volume')(config, view)
        ? t`If the namespace or the host cluster is lost, so are the backups.`
        : null,
  },
  {
    title: 'Backup settings',
    when: usesStorage('volume', 's3'),
    entries: [
      ...s3Fields.map((entry) => ({ ...entry, when: usesStorage('s3') })),
      defineJobField(
        'schedule',
        defineField(
          manifestsPath,
          'Backup schedule',
          'A cron expression: 0 3 * * * is daily at 03:00.',
          '0 */6 * * *',
        ),
        (text) =>
          explainInvalidCron(text) ??
          (backupSettingPatterns.schedule.test(text) ? null : t`Enter a cron expression such as 0 3 * * *.`),
      ),
      {
        ...defineJobField(
          'keep',
          defineField(manifestsPath, 'Backups to keep', ''),
          () => t`Enter a number from 1 to 9999.`,
        ),
        format: 'positive',
      },
    ],
  },
  {
    title: 'Backup volume size',
    when: usesStorage('volume'),
    entries: [
      defineJobField(
        'size',
        defineField(manifestsPath, 'Backup volume size', 'An existing claim keeps its size.'),
        () => t`Enter a size such as 50Gi.`,
      ),
    ],
    note: (_, { effective }) => t`Empty means ${computeBackupVolumeSize(effective)}.`,
  },
]

export const etcdBackupsSetUp: SetUp = {
  question: storageQuestion,
  ...ownership,
  precondition: hasEtcdPods,
  // Adapts the job when the host platform changes.
  adaptToPlatform: (values, _, newPlatform) => {
    const manifestsText = getDottedValue(values, manifestsPath)
    const newText = updateManifests(manifestsText, isBackupJob, (manifest) =>
      setBackupScratchSpace(
        setBackupUser(manifest, { isOpenShift: newPlatform === 'openshift' }),
        newPlatform,
      ),
    )
    return newText === manifestsText ? values : withDottedValue(values, manifestsPath, newText)
  },
  // When a saved job is restored, it gets the schedule and retention that have changed since (from `base` to
  // `current`).
  mergeManifestChange: (manifest, base, current) => {
    const [oldJob, newJob] = [readBackupJob(base), readBackupJob(current)]
    return (['schedule', 'keep'] as const).reduce(
      (text, name) =>
        newJob && newJob[name] !== oldJob?.[name] ? setBackupSetting(text, name, newJob[name]) : text,
      manifest,
    )
  },
  listHostChecks: listBackupJobChecks,
  listPostInstallSteps: listBackupJobSteps,
}
