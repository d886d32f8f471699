import {
  type BackupMethod,
  isMinorAtLeast,
  type JsonObject,
  chooseBackupMethod,
  describeRestorePodNeeds,
  resolveDeploymentMode,
  findChartSetting,
  type Json,
  parseMinorNumber,
  listSnapshotChecks,
  tierNames,
  readBackupJobSettings,
  resolvePurpose,
  type FormView,
  type Config,
  type Edit,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { listSavedAnswers } from '../../actions/saved-answers.ts'
import { getDottedValue } from '../../form/conditions.ts'
import type {
  AnswerOption,
  ConfigCondition,
  FieldGroup,
  FormRow,
  FormState,
  QuestionEntry,
} from '../../form/step.ts'
import { buildSetOrUnsetEdits } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { etcdBackupRows, resolveBackupTarget } from './etcd-backups.ts'
import {
  areSnapshotsScheduled,
  buildSnapshotSettingsRow,
  type SnapshotSection,
  snapshotSections,
} from './snapshot-fields.ts'

// The group "Backups" of the Persistence step. This file declares the question for the snapshots that
// vCluster Platform takes on a schedule. The backup job for deployed etcd and SQLite needs no licence
// (`etcd-backups.ts`).
//
// A `SnapshotSection` is the part of the values that has the snapshot settings. There are two sections,
// because chart 0.32 moved the settings from `external.platform.autoSnapshot` to `snapshots.auto`. Each
// section has its own rows, and the form shows only the rows for the chosen chart version.

/** The `BackupMethod` of an external store, which the user backs up with the tools of that store. */
const externalToolsMethod = 'own'

const adviceByMethod: Readonly<Record<BackupMethod, () => string>> = {
  snapshot: () => t`The vCluster CLI takes a snapshot without a licence.`,
  volume: () => t`Take a snapshot of the volume instead.`,
  etcdctl: () => t`Back it up with etcdctl.`,
  [externalToolsMethod]: () => t`Back it up with its own tools.`,
}

const storageTypes = ['s3', 'oci', 'azure', 'container']

/** Initial values for the settings that vCluster Platform requires. */
const initialSettings = { schedule: '0 3 * * *', 'retention.period': 30, 'retention.maxSnapshots': 14 }
const initialContainerSettings = {
  ...initialSettings,
  'storage.container.path': '/snapshots',
  'storage.container.volume.path': '/snapshots',
}

const backupRows: readonly FormRow[] = [
  ...etcdBackupRows,
  ...snapshotSections.flatMap((section) => [
    buildSnapshotQuestionRow(section),
    buildSnapshotSettingsRow(section),
  ]),
]

export const backupsGroup: FieldGroup = { title: 'Backups', customComponent: 'backups', rows: backupRows }

export const scheduledSnapshotSetUps: readonly SetUp[] = snapshotSections.map((section) => ({
  question: buildSnapshotQuestion(section),
  ownedPaths: [section.path],
  listHostChecks: listSnapshotChecks,
}))

/**
 * Holds if a production cluster has no scheduled backup. It never holds for an external store, which is
 * backed up elsewhere.
 */
export const lacksBackups: ConfigCondition = (config, view) => {
  if (resolvePurpose(config) !== 'production') return false
  if (getBackupMethod(config, view) === externalToolsMethod) return false
  if (readBackupJobSettings(view.effectiveValues)) return false
  return !snapshotSections.some((section) => areSnapshotsScheduled(section, view))
}

/** Holds if the data and all its scheduled backups are on volumes of the release's namespace. */
export const hasBackupsOnlyInNamespace: ConfigCondition = (config, view) => {
  if (getBackupMethod(config, view) === externalToolsMethod || resolveDeploymentMode(config) !== null)
    return false
  const targets = snapshotSections
    .filter((section) => areSnapshotsScheduled(section, view))
    .map(({ path }) => getDottedValue(view.effectiveValues, `${path}.storage.type`))
  const job = readBackupJobSettings(view.effectiveValues)
  if (job) targets.push(job.storage)
  return targets.length > 0 && targets.every((target) => target === 'volume' || target === 'container')
}

/** Says how to take a manual backup. If no backup can be scheduled, the text starts with the reason. */
export function getManualBackupAdvice(config: Config, view: FormView): string {
  const method = getBackupMethod(config, view)
  const canScheduleJob = resolveBackupTarget(config, view).store !== null
  if (canScheduleJob && method === 'etcdctl') return t`Take one with etcdctl, for example before an upgrade.`
  const obstacle = canScheduleJob ? null : explainSnapshotObstacle(config, view)
  const advice = adviceByMethod[method]()
  return obstacle ? `${obstacle} ${advice}` : advice
}

export function getRestoreAdvice(config: Config, view: FormView): string {
  if (resolveDeploymentMode(config)) return ''
  return getBackupMethod(config, view) === 'snapshot' ? describeRestorePodNeeds() : ''
}

function getBackupMethod({ chart }: Config, { effectiveValues, topology }: FormView): BackupMethod {
  // A chart version that cannot be parsed counts as 0, which is older than any chart with snapshots.
  return chooseBackupMethod(topology.store, effectiveValues, parseMinorNumber(chart) ?? 0)
}

/** Explains why snapshots cannot be scheduled, or returns null if they can. */
function explainSnapshotObstacle(config: Config, view: FormView): string | null {
  const method = getBackupMethod(config, view)
  if (method === 'etcdctl') return t`Snapshots do not support deployed etcd.`
  if (method === externalToolsMethod) return t`Snapshots are not meant for an external store.`
  if (resolveDeploymentMode(config)) return t`Scheduled snapshots need a host cluster.`
  // The vCluster documentation has the settings for scheduled snapshots from 0.26 on.
  if (!isMinorAtLeast(config.chart, '0.26')) return t`Scheduled snapshots need vCluster 0.26 or later.`
  const { licence } = config.cluster
  const lacksPaidLicence = licence === 'none' || licence === 'free'
  return lacksPaidLicence ? t`The scheduler of vCluster Platform needs a paid licence.` : null
}

function buildSnapshotQuestionRow(section: SnapshotSection): FormRow {
  return {
    title: 'Backups by vCluster Platform',
    when: section.appliesToChart,
    entries: [buildSnapshotQuestion(section)],
    // A field for an `enabled` setting names its tier of vCluster Platform automatically. A question does
    // not, so the note is added here.
    note: () => (section.hasTierNote ? t`Platform tier: ${tierNames.prod} or higher.` : null),
  }
}

/** Builds the question whose answers are `off` and the storage types. */
function buildSnapshotQuestion(section: SnapshotSection): QuestionEntry {
  const questionId = `backups-in-${section.path}`
  const typePath = `${section.path}.storage.type`
  const enabledPaths = section.hasEnabledKey ? [`${section.path}.enabled`] : []
  return {
    questionId,
    // The settings that the answers edit, most important first. The answer `off` removes the whole section.
    paths: [...enabledPaths, typePath, section.path],
    title: 'Backups by vCluster Platform',
    help: 'Does not include the volumes of workloads.',
    // If the user has or had a schedule, the question stays visible despite an obstacle. This lets the user
    // turn the schedule off and on again.
    when: (config, view) =>
      explainSnapshotObstacle(config, view) === null ||
      areSnapshotsScheduled(section, view) ||
      listSavedAnswers(config, questionId).length > 0,
    answers: listSnapshotAnswers,
    read: ({ view }) => {
      if (!areSnapshotsScheduled(section, view)) return 'off'
      const currentType = getDottedValue(view.effectiveValues, typePath)
      return storageTypes.find((storageType) => storageType === currentType) ?? null
    },
    applyAnswer: ({ view }, answer) =>
      answer === 'off'
        ? buildSetOrUnsetEdits({ [section.path]: undefined })
        : buildScheduleEdits(section, answer, view.effectiveValues),
  }
}

function listSnapshotAnswers({ catalog }: FormState): readonly AnswerOption[] {
  const answers: AnswerOption[] = [
    { value: 'off', title: t`Off` },
    { value: 's3', title: 'S3' },
    { value: 'oci', title: 'OCI' },
  ]
  const azureSetting = findChartSetting(catalog, ['snapshots', 'auto', 'storage', 'azure'])
  if (azureSetting) answers.push({ value: 'azure', title: 'Azure' })
  answers.push({ value: 'container', title: t`Volume` })
  return answers
}

/** Returns the edits that turn on snapshots to a storage type, and remove the settings of the other types. */
function buildScheduleEdits(
  section: SnapshotSection,
  storageType: string,
  values: JsonObject,
): readonly Edit[] {
  const newValuesByPath: Record<string, Json | undefined> = {}
  if (section.hasEnabledKey) newValuesByPath[`${section.path}.enabled`] = true

  const requiredSettings = storageType === 'container' ? initialContainerSettings : initialSettings
  for (const [key, initialValue] of Object.entries(requiredSettings)) {
    const path = `${section.path}.${key}`
    if (!getDottedValue(values, path)) newValuesByPath[path] = initialValue
  }

  newValuesByPath[`${section.path}.storage.type`] = storageType
  for (const otherType of storageTypes) {
    if (otherType !== storageType) newValuesByPath[`${section.path}.storage.${otherType}`] = undefined
  }
  return buildSetOrUnsetEdits(newValuesByPath)
}
