import { t } from '../../../../i18n/index.ts'
import { chooseBackupMethod } from '../../../cluster/topology/backup-method.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { findSnapshotSection } from '../../../cluster/topology/snapshots.ts'
import { explainInvalidCron } from '../../../text/formats/cron.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { checkSnapshotDirectory, checkSnapshotStorage } from './snapshot-storage.ts'

// vCluster Platform can take snapshots of a virtual cluster on a schedule. The chart accepts any such
// settings, so these rules check the store, the schedule, the storage and the retention.

const snapshotManual = 'loft-sh/vcluster-docs configure/vcluster-yaml/snapshots.mdx'
const validationSource =
  'loft-sh/vcluster vendor/github.com/loft-sh/api/v4/pkg/vclusterconfig/validate.go@v0.36.1'
const legacySectionPath = splitDottedPath('external.platform.autoSnapshot')

/**
 * Wraps a check so that it runs only if snapshots are configured in the section that this chart version
 * reads.
 */
const ifScheduled =
  (check: (context: RuleContext, section: Path) => readonly RawFinding[]): Rule['check'] =>
  (context) => {
    const section = findSnapshotSection(context.values)
    // Chart 0.32 moved the settings from `external.platform` to `snapshots`.
    const expectedRootKey = context.chartMinor < 32 ? 'external' : 'snapshots'
    return section?.[0] === expectedRootKey ? check(context, section) : []
  }

function reportUnsupportedStore({ topology: { store }, values, chartMinor }: RuleContext): RawFinding | null {
  if (chooseBackupMethod(store, values, chartMinor) === 'snapshot') return null
  if (store === 'deployed-etcd')
    return {
      paths: [paths.deployedEtcdEnabled],
      message: t`Snapshots of deployed etcd may seem to work, but are not supported. Back it up with etcdctl, or use embedded etcd.`,
    }
  if (store === 'external-database')
    return {
      paths: [paths.externalDatabaseEnabled],
      message: t`Snapshots are not meant for an external database. Back it up with its own tools.`,
    }
  if (store === 'external-etcd')
    return {
      paths: [paths.externalEtcdEnabled],
      severity: 'info',
      message: t`The manual does not cover snapshots of an external etcd. Back it up with its own tools as well.`,
    }
  return {
    paths: [],
    message: t`Restoring a snapshot needs vCluster 0.24 or later, with k8s or k3s. Back up the volume instead.`,
  }
}

/**
 * These are the three-letter names in the IANA database. JavaScript also accepts offsets and Java's
 * abbreviations, such as PST.
 */
const ianaAbbreviations = /^(?:CET|EET|EST|GMT|HST|MET|MST|PRC|ROC|ROK|UCT|UTC|WET)$/

/**
 * Checks whether vCluster Platform accepts a time zone. Go's `time.LoadLocation` opens a file of that name,
 * so the case matters.
 */
function isTimeZone(timeZone: string): boolean {
  // The Platform also accepts an offset after #.
  if (timeZone === '' || timeZone === 'Local' || timeZone.includes('#')) return true
  if (/^[A-Z]{3}$/.test(timeZone)) return ianaAbbreviations.test(timeZone)
  try {
    const canonicalName = new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone
    // JavaScript ignores the case. An alias has another canonical name, so only its capital letters can be
    // checked.
    const isAlias = canonicalName.toLowerCase() !== timeZone.toLowerCase()
    return timeZone.split('/').every((part) => /^[A-Z]/.test(part)) && (isAlias || canonicalName === timeZone)
  } catch {
    return false
  }
}

function checkSchedule({ values }: RuleContext, section: Path): readonly RawFinding[] {
  const path = [...section, 'schedule']
  const zonePath = [...section, 'timezone']
  const schedule = read.scalarAsString(values, path)
  const zone = read.string(values, zonePath)
  const reason = explainInvalidCron(schedule)
  const dailyFix = fix.toConfirm(t`Take a snapshot daily at 03:00`, editValue.set(path, '0 3 * * *'))
  const message =
    schedule === ''
      ? t`Snapshots are configured, but nothing says when to take them.`
      : t`"${schedule}" is not a cron expression. ${reason ?? ''}`
  return [
    ...(reason === null ? [] : [{ paths: [path], message, fix: dailyFix }]),
    ...(isTimeZone(zone)
      ? []
      : [{ paths: [zonePath], message: t`"${zone}" is not a time zone. Use a name such as Europe/Berlin.` }]),
  ]
}

const checkLegacyEnabled = ({ values, chartMinor }: RuleContext): readonly RawFinding[] =>
  chartMinor < 32 &&
  read.string(values, [...legacySectionPath, 'schedule']) !== '' &&
  getAtPath(values, [...legacySectionPath, 'enabled']) === undefined
    ? [
        {
          paths: [[...legacySectionPath, 'enabled'], legacySectionPath],
          message: t`Before 0.32, the schedule has no effect without enabled: true.`,
          fix: fix.toConfirm(t`Enable snapshots`, editValue.set([...legacySectionPath, 'enabled'], true)),
        },
      ]
    : []

const usualRetention = { period: 30, maxSnapshots: 14 }

const validSettings = {
  schedule: '0 3 * * *',
  retention: usualRetention,
  storage: { type: 's3', s3: { url: 's3://backups/shop' } },
}
const snapshotExample = (settings: JsonObject, controlPlane?: JsonObject): RuleExample => ({
  chart: '0.36',
  overrides: {
    snapshots: { auto: { ...validSettings, ...settings } },
    ...(controlPlane && { controlPlane }),
  },
})
const legacySnapshotExample = (autoSnapshot: JsonObject, chart = '0.30'): RuleExample => ({
  chart,
  overrides: { external: { platform: { autoSnapshot } } },
})
const buildEtcdSettings = (name: string): JsonObject => ({
  backingStore: { etcd: { [name]: { enabled: true } } },
})
const containerStorageExample = (
  path: string,
  name: string,
  mountPath: string,
  persistence?: JsonObject,
): RuleExample =>
  snapshotExample(
    { storage: { type: 'container', container: { path, volume: { name, path: mountPath } } } },
    persistence && { statefulSet: { persistence } },
  )
const buildBackupMount = (source: JsonObject): JsonObject => ({
  addVolumes: [{ name: 'backups', ...source }],
  addVolumeMounts: [{ name: 'backups', mountPath: '/backups' }],
})

export const snapshotRules: readonly Rule[] = [
  {
    id: 'snapshots-unsupported',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Scheduled snapshots do not protect this backing store',
    why: 'vCluster can only be relied on to restore snapshots of SQLite and embedded etcd. Other stores need their own backup.',
    docs: [snapshotManual, 'loft-sh/vcluster-docs manage/backup-restore/backup.mdx'],
    check: ifScheduled((context, section) => {
      const problem = reportUnsupportedStore(context)
      const turnOffFix = fix.toConfirm(t`Turn off scheduled snapshots`, editValue.unset(section))
      return problem ? [{ ...problem, paths: [section, ...problem.paths], fix: turnOffFix }] : []
    }),
    examples: {
      bad: [
        snapshotExample({}, buildEtcdSettings('deploy')),
        snapshotExample(
          {},
          { backingStore: { database: { external: { enabled: true, connector: 'shared' } } } },
        ),
        legacySnapshotExample({ enabled: true, ...validSettings }, '0.23'),
      ],
      good: [
        {},
        snapshotExample({}),
        snapshotExample({}, buildEtcdSettings('embedded')),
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
    check: (context) => [...checkLegacyEnabled(context), ...ifScheduled(checkSchedule)(context)],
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
    check: ifScheduled(checkSnapshotStorage),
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
        containerStorageExample('', 'backups', '/backups'),
        legacySnapshotExample({ enabled: true, schedule: '0 3 * * *' }),
      ],
      good: [
        snapshotExample({}),
        snapshotExample({ storage: { type: 'oci', oci: { repository: 'oci://ghcr.io/shop/backups' } } }),
        snapshotExample({
          storage: { type: 'azure', azure: { blobUrl: 'https://shop.blob.core.windows.net/backups' } },
        }),
        containerStorageExample('/backups', 'backups', '/backups'),
      ],
    },
  },
  {
    id: 'snapshots-not-persistent',
    severity: 'warning',
    title: 'Snapshots are not on a persistent volume',
    why: 'Files in a container or in an emptyDir are deleted with the pod.',
    docs: [snapshotManual],
    check: ifScheduled(checkSnapshotDirectory),
    examples: {
      bad: [
        containerStorageExample('/backups-old', 'backups', '/backups'),
        containerStorageExample('/tmp/snapshots', 'tmp', '/tmp'),
        containerStorageExample('/backups', 'backups', '/backups', buildBackupMount({ emptyDir: {} })),
        containerStorageExample('/data/snapshots', 'data', '/data', { volumeClaim: { enabled: false } }),
        snapshotExample({ storage: { type: 'container', container: { path: '/backups' } } }),
      ],
      good: [
        containerStorageExample('/backups/shop', 'backups', '/backups/'),
        containerStorageExample('/data/snapshots', 'data', '/data'),
        containerStorageExample(
          '/backups',
          'backups',
          '/backups',
          buildBackupMount({ persistentVolumeClaim: { claimName: 'nas' } }),
        ),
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
    check: ifScheduled(({ values }, section) => {
      // Sets only the limits that are missing, 0 or not a number.
      const edits = Object.entries(usualRetention)
        .map(([key, value]) => editValue.set([...section, 'retention', key], value))
        .filter(({ path }) => !Number(read.scalarAsString(values, path)))
      if (edits.length === 0) return []
      return [
        {
          paths: edits.map(({ path }) => path),
          message: t`vCluster Platform may reject the schedule unless retention.period and retention.maxSnapshots are both set.`,
          fix: fix.toConfirm(t`Limit the retention`, ...edits),
        },
      ]
    }),
    examples: {
      bad: [snapshotExample({ retention: {} }), snapshotExample({ retention: { period: 7 } })],
      good: [snapshotExample({})],
    },
  },
]
