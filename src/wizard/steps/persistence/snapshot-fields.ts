import { type FormView, isObject } from '../../../core/index.ts'
import { beforeVersion, sinceVersion, getDottedValue } from '../../form/conditions.ts'
import type { ConfigCondition, FieldEntry, FormRow } from '../../form/step.ts'

// The form fields for the snapshots that vCluster Platform takes on a schedule: where they are stored, when
// they are taken, and how long they are kept.

/** The section of the values that has the snapshot settings, in a range of chart versions. */
export interface SnapshotSection {
  readonly appliesToChart: ConfigCondition
  /** The dotted path of the section. */
  readonly path: string
  /** Whether a key `enabled` turns snapshots on. If there is no such key, any setting in the section does. */
  readonly hasEnabledKey: boolean
  /** Whether the chart's schema gives the types of the settings. */
  readonly hasSchema: boolean
  readonly hasAzureFields: boolean
  /** Whether the form says which tier of vCluster Platform is needed. */
  readonly hasTierNote: boolean
}

export const snapshotSections: readonly SnapshotSection[] = [
  {
    appliesToChart: sinceVersion('0.32'),
    path: 'snapshots.auto',
    hasEnabledKey: false,
    hasSchema: true,
    hasAzureFields: true,
    hasTierNote: true,
  },
  {
    appliesToChart: beforeVersion('0.32'),
    path: 'external.platform.autoSnapshot',
    hasEnabledKey: true,
    hasSchema: false,
    hasAzureFields: false,
    hasTierNote: false,
  },
]

/** The paths of these fields are relative to the settings of their storage type, such as `storage.s3`. */
const fieldsByStorageType: Readonly<Record<string, readonly FieldEntry[]>> = {
  s3: [
    {
      path: 'url',
      title: 'Bucket URL',
      help: 'Such as s3://my-bucket/snapshots.',
      example: 's3://my-bucket/snapshots',
    },
    ...defineCredentialFields('Leave empty if the control plane has an IAM role.'),
  ],
  oci: [
    {
      path: 'repository',
      title: 'Snapshot repository',
      help: 'Such as oci://ghcr.io/my-team/snapshots.',
      example: 'oci://ghcr.io/my-team/snapshots',
    },
    ...defineCredentialFields('With the keys username and password.'),
  ],
  azure: [
    {
      path: 'blobUrl',
      title: 'Blob URL',
      help: 'Such as https://account.blob.core.windows.net/snapshots.',
      example: 'https://account.blob.core.windows.net/snapshots',
    },
    ...defineCredentialFields('With AZURE_STORAGE_KEY, or a service principal.'),
  ],
  container: [
    {
      path: 'volume.name',
      title: 'Snapshot volume',
      help: 'A claim in the same namespace. Lost with the host cluster.',
      example: 'my-snapshots',
      format: 'dns-subdomain',
    },
    { path: 'volume.path', title: 'Mount path', help: 'Where the volume is mounted.', example: '/snapshots' },
    {
      path: 'path',
      title: 'Snapshot directory',
      help: 'The mount path, or a directory in it.',
      example: '/snapshots',
    },
  ],
}

/** Builds the row with all fields of a section. It is shown while snapshots are scheduled. */
export function buildSnapshotSettingsRow(section: SnapshotSection): FormRow {
  const { path } = section
  return {
    title: 'Snapshot settings',
    when: (config, view) => section.appliesToChart(config, view) && areSnapshotsScheduled(section, view),
    entries: [
      ...buildStorageFields(section),
      {
        path: `${path}.schedule`,
        title: 'Snapshot schedule',
        help: 'A cron expression: 0 3 * * * is daily at 03:00.',
        example: '0 3 * * *',
      },
      {
        path: `${path}.timezone`,
        title: 'Time zone',
        help: 'Of the schedule. Empty means UTC.',
        example: 'Europe/Berlin',
      },
      defineRetentionField(section, 'period', 'Days to keep'),
      defineRetentionField(section, 'maxSnapshots', 'Snapshots to keep'),
    ],
  }
}

export function areSnapshotsScheduled(section: SnapshotSection, view: FormView): boolean {
  const settings = getDottedValue(view.effectiveValues, section.path)
  if (!isObject(settings)) return false
  return section.hasEnabledKey ? settings['enabled'] === true : Object.keys(settings).length > 0
}

/** Builds the fields of all storage types. Each is shown only while its type is selected. */
function buildStorageFields(section: SnapshotSection): readonly FieldEntry[] {
  const storagePath = `${section.path}.storage`
  const storageFields: FieldEntry[] = []
  for (const [storageType, fields] of Object.entries(fieldsByStorageType)) {
    if (storageType === 'azure' && !section.hasAzureFields) continue
    const isTypeSelected: ConfigCondition = (_, { effectiveValues }) =>
      getDottedValue(effectiveValues, `${storagePath}.type`) === storageType
    for (const field of fields) {
      storageFields.push({
        ...field,
        path: `${storagePath}.${storageType}.${field.path}`,
        when: isTypeSelected,
      })
    }
  }
  return storageFields
}

function defineCredentialFields(help: string): readonly FieldEntry[] {
  return [
    { path: 'credential.secretName', title: 'Credentials Secret', help, format: 'dns-subdomain' },
    {
      path: 'credential.secretNamespace',
      title: 'Namespace of the Secret',
      help: 'The control plane must be allowed to read it there.',
      format: 'dns-label',
    },
  ]
}

function defineRetentionField(section: SnapshotSection, key: string, title: string): FieldEntry {
  const field = { path: `${section.path}.retention.${key}`, title, help: '' }
  // The format `positive` requires a positive number. But a field with a format saves its input as a string,
  // unless the schema says that the setting is a number. So without a schema, the field gets no format.
  return section.hasSchema ? { ...field, format: 'positive' } : field
}
