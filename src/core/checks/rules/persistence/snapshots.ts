import { t } from '../../../../i18n/index.ts'
import { chooseBackupMethod } from '../../../cluster/topology/backup-method.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { findSnapshotSectionPath } from '../../../cluster/topology/snapshots.ts'
import { explainInvalidCron } from '../../../text/formats/cron.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { checkSnapshotDirectory, checkSnapshotStorage } from './snapshot-storage.ts'
import { isValidSnapshotTimeZone } from '../../../text/formats/go-time-zones.ts'

// vCluster Platform can take snapshots of a virtual cluster on a schedule. The chart accepts any such
// settings, so these rules check them: the backing store, the schedule, where snapshots are kept, and for how
// long.

const snapshotManual = 'loft-sh/vcluster-docs configure/vcluster-yaml/snapshots.mdx'
const validationSource =
  'loft-sh/vcluster vendor/github.com/loft-sh/api/v4/pkg/vclusterconfig/validate.go@v0.36.1'

/** Chart 0.32 moved the settings from `external.platform.autoSnapshot` to `snapshots.auto`. */
const firstMinorWithSnapshotsKey = 32
const legacySectionPath = splitDottedPath('external.platform.autoSnapshot')

const usualRetention = { period: 30, maxSnapshots: 14 }

/** The examples of the rules start from these settings. */
const validSettings = {
  schedule: '0 3 * * *',
  retention: usualRetention,
  storage: { type: 's3', s3: { url: 's3://backups/shop' } },
}
const backupsVolume = { name: 'backups', path: '/backups' }
const dataVolume = { name: 'data', path: '/data' }

/** A check of the snapshot settings, which are at `sectionPath` in the values. */
type SectionCheck = (context: RuleContext, sectionPath: Path) => readonly RawFinding[]

export const snapshotRules: readonly Rule[] = [
  {
    id: 'snapshots-unsupported',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Scheduled snapshots do not protect this backing store',
    why: 'vCluster can only be relied on to restore snapshots of SQLite and embedded etcd. Other stores need their own backup.',
    docs: [snapshotManual, 'loft-sh/vcluster-docs manage/backup-restore/backup.mdx'],
    check: (context) => checkIfConfigured(context, checkStore),
    examples: {
      bad: [
        snapshotExample({}, { backingStore: { etcd: { deploy: { enabled: true } } } }),
        snapshotExample(
          {},
          { backingStore: { database: { external: { enabled: true, connector: 'shared' } } } },
        ),
        legacySnapshotExample({ enabled: true, ...validSettings }, '0.23'),
      ],
      good: [
        {},
        snapshotExample({}),
        snapshotExample({}, { backingStore: { etcd: { embedded: { enabled: true } } } }),
        legacySnapshotExample({ enabled: true, ...validSettings }),
      ],
    },
  },
  {
    id: 'snapshots-schedule',
    severity: 'warning',
    title: 'Snapshots have no valid schedule',
    why: 'Helm accepts any text, but vCluster Platform takes no snapshots without a schedule that it can read.',
    docs: [snapshotManual, validationSource],
    check: (context) => [
      ...checkMissingLegacySwitch(context),
      ...checkIfConfigured(context, checkCronExpression),
      ...checkIfConfigured(context, checkTimeZone),
    ],
    examples: {
      bad: [
        snapshotExample({ schedule: 'daily' }),
        snapshotExample({ schedule: '0 24 * * *' }),
        snapshotExample({ schedule: '' }),
        snapshotExample({ timezone: 'Berlin' }),
        legacySnapshotExample(validSettings),
        legacySnapshotExample(validSettings, '0.31'),
        { ...snapshotExample({ schedule: 'daily' }), chart: '0.32' },
        ...['europe/berlin', 'Europe/BERLIN', 'PST'].map((timezone) => snapshotExample({ timezone })),
      ],
      good: [
        snapshotExample({ schedule: '@daily', timezone: 'America/New_York' }),
        legacySnapshotExample({ ...validSettings, enabled: false }),
        // Chart 0.32 no longer reads the legacy section.
        legacySnapshotExample(validSettings, '0.32'),
        ...['UTC', 'Asia/Kolkata', 'Etc/GMT+2', 'US/Pacific'].map((timezone) =>
          snapshotExample({ timezone }),
        ),
      ],
    },
  },
  {
    id: 'snapshots-storage',
    severity: 'warning',
    title: 'Snapshots have no usable storage',
    why: 'vCluster Platform reads only the section that storage.type names, and takes no snapshots without a location in it.',
    docs: [snapshotManual, validationSource],
    check: (context) => checkIfConfigured(context, checkSnapshotStorage),
    examples: {
      bad: [
        snapshotExample({ storage: {} }),
        snapshotExample({ storage: { s3: validSettings.storage.s3 } }),
        snapshotExample({ storage: { ...validSettings.storage, type: 'S3' } }),
        snapshotExample({ storage: { ...validSettings.storage, type: 'oci' } }),
        snapshotExample({ storage: { type: 'azure' } }),
        snapshotExample({ storage: { type: 's3', s3: { url: 'oci://ghcr.io/shop/backups' } } }),
        snapshotExample({ storage: { type: 's3', s3: { url: 'https://backups.s3.amazonaws.com' } } }),
        snapshotExample({ storage: { type: 'oci', oci: { repository: 'ghcr.io/shop/backups' } } }),
        containerStorageExample({ path: '', volume: backupsVolume }),
        legacySnapshotExample({ enabled: true, schedule: '0 3 * * *' }),
      ],
      good: [
        snapshotExample({}),
        snapshotExample({ storage: { type: 'oci', oci: { repository: 'oci://ghcr.io/shop/backups' } } }),
        snapshotExample({
          storage: { type: 'azure', azure: { blobUrl: 'https://shop.blob.core.windows.net/backups' } },
        }),
        containerStorageExample({ path: '/backups', volume: backupsVolume }),
      ],
    },
  },
  {
    id: 'snapshots-not-persistent',
    severity: 'warning',
    title: 'Snapshots are not on a persistent volume',
    why: 'Files in a container or in an emptyDir are deleted with the pod.',
    docs: [snapshotManual],
    check: (context) => checkIfConfigured(context, checkSnapshotDirectory),
    examples: {
      bad: [
        containerStorageExample({ path: '/backups-old', volume: backupsVolume }),
        containerStorageExample({ path: '/tmp/snapshots', volume: { name: 'tmp', path: '/tmp' } }),
        mountedVolumeExample({ emptyDir: {} }),
        containerStorageExample(
          { path: '/data/snapshots', volume: dataVolume },
          { volumeClaim: { enabled: false } },
        ),
        containerStorageExample({ path: '/backups' }),
      ],
      good: [
        containerStorageExample({ path: '/backups/shop', volume: { name: 'backups', path: '/backups/' } }),
        containerStorageExample({ path: '/data/snapshots', volume: dataVolume }),
        mountedVolumeExample({ persistentVolumeClaim: { claimName: 'nas' } }),
      ],
    },
  },
  {
    id: 'snapshots-retention',
    // The validation of the Platform requires both limits, but examples in the manual have neither.
    severity: 'info',
    title: 'Snapshots have no retention',
    why: 'The validation of vCluster Platform asks for both a period and a maximum number.',
    docs: [validationSource],
    check: (context) => checkIfConfigured(context, checkRetention),
    examples: {
      bad: [snapshotExample({ retention: {} }), snapshotExample({ retention: { period: 7 } })],
      good: [snapshotExample({})],
    },
  },
]

/** Runs a check only if snapshots are configured in the section that this chart version reads. */
function checkIfConfigured(context: RuleContext, checkSection: SectionCheck): readonly RawFinding[] {
  const sectionPath = findSnapshotSectionPath(context.values)
  if (!sectionPath) return []
  const [rootKey] = sectionPath
  const usesLegacySection = context.chartMinor < firstMinorWithSnapshotsKey
  const expectedRootKey = usesLegacySection ? 'external' : 'snapshots'
  return rootKey === expectedRootKey ? checkSection(context, sectionPath) : []
}

function checkStore({ topology, values, chartMinor }: RuleContext, sectionPath: Path): readonly RawFinding[] {
  if (chooseBackupMethod(topology.store, values, chartMinor) === 'snapshot') return []
  const finding = reportUnsupportedStore(topology.store)
  const turnOffFix = fix.toConfirm(t`Turn off scheduled snapshots`, editValue.unset(sectionPath))
  return [{ ...finding, paths: [sectionPath, ...finding.paths], fix: turnOffFix }]
}

function reportUnsupportedStore(store: RuleContext['topology']['store']): RawFinding {
  if (store === 'deployed-etcd') {
    const message = t`Snapshots of deployed etcd may seem to work, but are not supported. Back it up with etcdctl, or use embedded etcd.`
    return { paths: [valuePaths.deployedEtcdEnabled], message }
  }
  if (store === 'external-database') {
    const message = t`Snapshots are not meant for an external database. Back it up with its own tools.`
    return { paths: [valuePaths.externalDatabaseEnabled], message }
  }
  if (store === 'external-etcd') {
    const message = t`The manual does not cover snapshots of an external etcd. Back it up with its own tools as well.`
    return { paths: [valuePaths.externalEtcdEnabled], severity: 'info', message }
  }
  // SQLite and embedded etcd suit snapshots, so the obstacle is the chart version or the distribution.
  const message = t`Restoring a snapshot needs vCluster 0.24 or later, with k8s or k3s. Back up the volume instead.`
  return { paths: [], message }
}

/**
 * Reports a schedule in the legacy section that is ignored, because the section lacks the switch `enabled`.
 */
function checkMissingLegacySwitch({ values, chartMinor }: RuleContext): readonly RawFinding[] {
  if (chartMinor >= firstMinorWithSnapshotsKey) return []
  const switchPath = [...legacySectionPath, 'enabled']
  const hasSchedule = read.string(values, [...legacySectionPath, 'schedule']) !== ''
  const hasSwitch = getAtPath(values, switchPath) !== undefined
  if (!hasSchedule || hasSwitch) return []
  return [
    {
      paths: [switchPath, legacySectionPath],
      message: t`Before 0.32, the schedule has no effect without enabled: true.`,
      fix: fix.toConfirm(t`Enable snapshots`, editValue.set(switchPath, true)),
    },
  ]
}

function checkCronExpression({ values }: RuleContext, sectionPath: Path): readonly RawFinding[] {
  const schedulePath = [...sectionPath, 'schedule']
  const schedule = read.scalarAsString(values, schedulePath)
  const reason = explainInvalidCron(schedule)
  if (reason === null) return []
  const message =
    schedule === ''
      ? t`Snapshots are configured, but nothing says when to take them.`
      : t`"${schedule}" is not a cron expression. ${reason}`
  const dailyFix = fix.toConfirm(t`Take a snapshot daily at 03:00`, editValue.set(schedulePath, '0 3 * * *'))
  return [{ paths: [schedulePath], message, fix: dailyFix }]
}

function checkTimeZone({ values }: RuleContext, sectionPath: Path): readonly RawFinding[] {
  const timeZonePath = [...sectionPath, 'timezone']
  const timeZone = read.string(values, timeZonePath)
  if (isValidSnapshotTimeZone(timeZone)) return []
  return [
    {
      paths: [timeZonePath],
      message: t`"${timeZone}" is not a time zone. Use a name such as Europe/Berlin.`,
    },
  ]
}

/** Reports the limits that are missing, 0 or not a number. The fix sets only those. */
function checkRetention({ values }: RuleContext, sectionPath: Path): readonly RawFinding[] {
  const edits = []
  for (const [key, usualLimit] of Object.entries(usualRetention)) {
    const limitPath = [...sectionPath, 'retention', key]
    // A missing value is read as an empty text, which `Number` converts to 0.
    const limit = Number(read.scalarAsString(values, limitPath))
    if (limit === 0 || Number.isNaN(limit)) edits.push(editValue.set(limitPath, usualLimit))
  }
  if (edits.length === 0) return []
  return [
    {
      paths: edits.map(({ path }) => path),
      message: t`vCluster Platform may reject the schedule unless retention.period and retention.maxSnapshots are both set.`,
      fix: fix.toConfirm(t`Limit the retention`, ...edits),
    },
  ]
}

function snapshotExample(changedSettings: JsonObject, controlPlane?: JsonObject): RuleExample {
  const snapshots = { auto: { ...validSettings, ...changedSettings } }
  return { chart: '0.36', overrides: controlPlane ? { snapshots, controlPlane } : { snapshots } }
}

function legacySnapshotExample(autoSnapshot: JsonObject, chart = '0.30'): RuleExample {
  return { chart, overrides: { external: { platform: { autoSnapshot } } } }
}

function containerStorageExample(container: JsonObject, persistence?: JsonObject): RuleExample {
  const controlPlane = persistence ? { statefulSet: { persistence } } : undefined
  return snapshotExample({ storage: { type: 'container', container } }, controlPlane)
}

/** Builds an example that stores the snapshots on a volume which the user adds to the control plane. */
function mountedVolumeExample(volumeSource: JsonObject): RuleExample {
  const persistence = {
    addVolumes: [{ name: 'backups', ...volumeSource }],
    addVolumeMounts: [{ name: 'backups', mountPath: '/backups' }],
  }
  return containerStorageExample({ path: '/backups', volume: backupsVolume }, persistence)
}
