import {
  type BackupMethod,
  chooseBackupMethod,
  resolveDeploymentMode,
  findChartSetting,
  isObject,
  type Json,
  parseMinorNumber,
  listSnapshotChecks,
  tierNames,
  deriveTopology,
  findBackupJob,
  resolvePurpose,
  type DerivedView,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { listEarlierAnswers } from '../../actions/aside.ts'
import { allOf, beforeVersion, sinceVersion, getDottedValue } from '../../form/conditions.ts'
import { defineField } from '../../form/field.ts'
import type { ConfigCondition, FieldEntry, FieldGroup, FormRow, QuestionEntry } from '../../form/step.ts'
import { buildSetOrUnsetEdits } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { etcdBackupRows } from './etcd-backups.ts'
import type { Config } from '../../../core/config.ts'

// The group "Backups" of the Persistence step. This file declares the snapshots that vCluster Platform takes
// on a schedule. Deployed etcd has its own backup job instead, which is in `etcd-backups.ts`.

/** The location of the snapshot settings in a range of chart versions. */
interface SnapshotLayout {
  readonly when: ConfigCondition
  readonly root: string
  /** Before 0.32, the section has an `enabled` key and no schema. */
  readonly isOlder?: true
}

const layouts: readonly SnapshotLayout[] = [
  { when: sinceVersion('0.32'), root: 'snapshots.auto' },
  { when: beforeVersion('0.32'), root: 'external.platform.autoSnapshot', isOlder: true },
]

/**
 * Returns how the store is backed up: by a `snapshot` of vCluster, by a snapshot of its `volume`, with
 * `etcdctl`, or with an external store's `own` tools.
 */
const getBackupMethod = ({ chart }: Config, { effective }: DerivedView): BackupMethod =>
  chooseBackupMethod(deriveTopology(effective, chart).store, effective, parseMinorNumber(chart) ?? 0)

/**
 * Explains why snapshots cannot be scheduled, or returns null if they can. The vCluster documentation has
 * these settings from 0.26 on.
 */
function findObstacle(config: Config, view: DerivedView): string | null {
  if (getBackupMethod(config, view) === 'etcdctl') return t`Snapshots do not support deployed etcd.`
  if (getBackupMethod(config, view) === 'own') return t`Snapshots are not meant for an external store.`
  if (resolveDeploymentMode(config)) return t`Scheduled snapshots need a host cluster.`
  if (beforeVersion('0.26')(config, view)) return t`Scheduled snapshots need vCluster 0.26 or later.`
  const { licence } = config.cluster
  return licence === 'none' || licence === 'free'
    ? t`The scheduler of vCluster Platform needs a paid licence.`
    : null
}

const adviceByMethod: Readonly<Record<BackupMethod, () => string>> = {
  snapshot: () => t`The vCluster CLI takes a snapshot without a licence.`,
  volume: () => t`Take a snapshot of the volume instead.`,
  etcdctl: () => t`Back it up with etcdctl.`,
  own: () => t`Back it up with its own tools.`,
}

/**
 * Says how to take a manual backup, preceded by the reason why snapshots cannot be scheduled, if there is
 * one.
 */
export function getManualBackupAdvice(config: Config, view: DerivedView): string {
  const method = getBackupMethod(config, view)
  if (method === 'etcdctl' && !resolveDeploymentMode(config))
    return t`Take one with etcdctl, for example before an upgrade.`
  return [findObstacle(config, view), adviceByMethod[method]()].filter(Boolean).join(' ')
}

const isScheduled =
  ({ root, isOlder }: SnapshotLayout): ConfigCondition =>
  (_, { effective }) => {
    const section = getDottedValue(effective, root)
    return isObject(section) && (isOlder ? section['enabled'] === true : Object.keys(section).length > 0)
  }

/** Holds if a production cluster has no scheduled backup. An external store has backups of its own. */
export const lacksBackups: ConfigCondition = (config, view) =>
  resolvePurpose(config) === 'production' &&
  getBackupMethod(config, view) !== 'own' &&
  !findBackupJob(view.effective) &&
  !layouts.some((layout) => isScheduled(layout)(config, view))

const storageTypes = ['s3', 'oci', 'azure', 'container']

/** Initial values for the settings that vCluster Platform requires. */
const initialSettings = { schedule: '0 3 * * *', 'retention.period': 30, 'retention.maxSnapshots': 14 }
const initialContainerSettings = {
  'storage.container.path': '/snapshots',
  'storage.container.volume.path': '/snapshots',
}

function buildSnapshotQuestion(layout: SnapshotLayout): QuestionEntry {
  const { root, isOlder } = layout
  const choice = `backups-in-${root}`
  const typePath = `${root}.storage.type`
  return {
    questionId: choice,
    paths: [...(isOlder ? [`${root}.enabled`] : []), typePath, root],
    title: 'Scheduled snapshots',
    help: 'Does not include the volumes of workloads.',
    // Stay visible despite an obstacle if the user has or had a schedule, so that it can be turned off and on
    // again.
    when: (config, view) =>
      findObstacle(config, view) === null ||
      isScheduled(layout)(config, view) ||
      listEarlierAnswers(config, choice).length > 0,
    answers: ({ catalog }) => [
      { value: 'off', title: t`Off` },
      { value: 's3', title: 'S3' },
      { value: 'oci', title: 'OCI' },
      ...(findChartSetting(catalog, ['snapshots', 'auto', 'storage', 'azure'])
        ? [{ value: 'azure', title: 'Azure' }]
        : []),
      { value: 'container', title: t`Volume` },
    ],
    read: ({ config, view }) =>
      isScheduled(layout)(config, view)
        ? (storageTypes.find((type) => type === getDottedValue(view.effective, typePath)) ?? null)
        : 'off',
    applyAnswer: ({ view }, answer) => {
      if (answer === 'off') return buildSetOrUnsetEdits({ [root]: undefined })
      const requiredSettings: Record<string, Json> = {
        ...initialSettings,
        ...(answer === 'container' && initialContainerSettings),
      }
      const missingSettings = Object.entries(requiredSettings).filter(
        ([key]) => !getDottedValue(view.effective, `${root}.${key}`),
      )
      const newValues: Record<string, Json | undefined> = isOlder ? { [`${root}.enabled`]: true } : {}
      for (const [key, value] of missingSettings) newValues[`${root}.${key}`] = value
      newValues[typePath] = answer
      // Remove the settings of all other storage types.
      for (const type of storageTypes) if (type !== answer) newValues[`${root}.storage.${type}`] = undefined
      return buildSetOrUnsetEdits(newValues)
    },
  }
}

const defineCredentialFields = (help: string): readonly FieldEntry[] => [
  { ...defineField('credential.secretName', 'Credentials Secret', help), format: 'dns-subdomain' },
  {
    ...defineField(
      'credential.secretNamespace',
      'Namespace of the Secret',
      'The control plane must be allowed to read it there.',
    ),
    format: 'dns-label',
  },
]

function buildStorageFields({ root, isOlder }: SnapshotLayout): readonly FieldEntry[] {
  const scopeToStorageType = (type: string, ...entries: readonly FieldEntry[]): readonly FieldEntry[] =>
    entries.map((entry) => ({
      ...entry,
      path: `${root}.storage.${type}.${entry.path}`,
      when: (_, { effective }) => getDottedValue(effective, `${root}.storage.type`) === type,
    }))
  return [
    ...scopeToStorageType(
      's3',
      defineField('url', 'Bucket URL', 'Such as s3://my-bucket/snapshots.', 's3://my-bucket/snapshots'),
      ...defineCredentialFields('Leave empty if the control plane has an IAM role.'),
    ),
    ...scopeToStorageType(
      'oci',
      defineField(
        'repository',
        'Snapshot repository',
        'Such as oci://ghcr.io/my-team/snapshots.',
        'oci://ghcr.io/my-team/snapshots',
      ),
      ...defineCredentialFields('With the keys username and password.'),
    ),
    ...(isOlder
      ? []
      : scopeToStorageType(
          'azure',
          defineField(
            'blobUrl',
            'Blob URL',
            'Such as https://account.blob.core.windows.net/snapshots.',
            'https://account.blob.core.windows.net/snapshots',
          ),
          ...defineCredentialFields('With AZURE_STORAGE_KEY, or a service principal.'),
        )),
    ...scopeToStorageType(
      'container',
      {
        ...defineField(
          'volume.name',
          'Snapshot volume',
          'A claim in the same namespace. Lost with the host cluster.',
          'my-snapshots',
        ),
        format: 'dns-subdomain',
      },
      defineField('volume.path', 'Mount path', 'Where the volume is mounted.', '/snapshots'),
      defineField('path', 'Snapshot directory', 'The mount path, or a directory in it.', '/snapshots'),
    ),
  ]
}

function buildSettingsRow(layout: SnapshotLayout): FormRow {
  const { root, isOlder } = layout
  // Without a schema, a format would turn the number into text.
  const countFormat = isOlder ? {} : ({ format: 'positive' } as const)
  return {
    title: 'Snapshot settings',
    when: allOf(layout.when, isScheduled(layout)),
    entries: [
      ...buildStorageFields(layout),
      defineField(
        `${root}.schedule`,
        'Snapshot schedule',
        'A cron expression: 0 3 * * * is daily at 03:00.',
        '0 3 * * *',
      ),
      defineField(`${root}.timezone`, 'Time zone', 'Of the schedule. Empty means UTC.', 'Europe/Berlin'),
      { ...defineField(`${root}.retention.period`, 'Days to keep', ''), ...countFormat },
      { ...defineField(`${root}.retention.maxSnapshots`, 'Snapshots to keep', ''), ...countFormat },
    ],
  }
}

export const scheduledSnapshotSetUps: readonly SetUp[] = layouts.map((layout) => ({
  question: buildSnapshotQuestion(layout),
  ownedPaths: [layout.root],
  listHostChecks: listSnapshotChecks,
}))

export const backupsGroup: FieldGroup = {
  title: 'Backups',
  customComponent: 'backups',
  rows: [
    ...etcdBackupRows,
    ...layouts.flatMap((layout) => [
      {
        title: 'Scheduled snapshots',
        when: layout.when,
        entries: [buildSnapshotQuestion(layout)],
        // The form shows the Platform tier by itself only for switches, so this question needs a note.
        note: () => (layout.isOlder ? null : t`Platform tier: ${tierNames.prod} or higher.`),
      },
      buildSettingsRow(layout),
    ]),
  ],
}

/** Finds the question that schedules backups of the current store, if there is one. */
export const findBackupQuestion = (config: Config, view: DerivedView): QuestionEntry | undefined =>
  backupsGroup.rows
    ?.flatMap(({ when, entries }) => (when?.(config, view) === false ? [] : entries))
    .filter((entry) => 'questionId' in entry)
    .find(({ when }) => when?.(config, view))
