import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for the scheduled snapshots of a virtual cluster. Each table maps the dotted path of a
// setting to its title and help. The key `''` stands for the section itself. `nestHelp(path, table)` puts a
// table below a path.

const buildCredentialHelp = (contentDescription: string): HelpTable => ({
  credential: { title: 'Credentials', help: 'The Secret with the credentials for this storage.' },
  'credential.secretName': { title: 'Secret', help: `Name of the Secret ${contentDescription}.` },
  'credential.secretNamespace': {
    title: 'Namespace',
    help: 'The namespace in the host cluster that contains the Secret.',
  },
})

const snapshotStorageHelp: HelpTable = {
  '': { title: 'Storage', help: 'Where snapshots are stored.' },
  type: { title: 'Type', help: 'The type of storage.' },
  s3: { title: 'S3', help: 'A bucket of Amazon S3 or a compatible service.' },
  's3.url': { title: 'URL', help: 'URL of the location in the bucket.' },
  ...nestHelp('s3', buildCredentialHelp('with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY')),
  oci: { title: 'OCI', help: 'A repository in a container registry.' },
  'oci.repository': { title: 'Repository', help: 'Repository that snapshots are pushed to.' },
  'oci.username': { title: 'User', help: 'User name for the registry.' },
  'oci.password': {
    title: 'Password',
    help: 'Password for the registry. Stored in plain text in the values file.',
  },
  ...nestHelp('oci', buildCredentialHelp('with the credentials for the registry')),
  container: { title: 'Container', help: 'A directory in the control-plane container.' },
  'container.path': { title: 'Path', help: 'Directory that snapshots are written to.' },
  'container.volume': { title: 'Volume', help: 'Volume to mount for the snapshots.' },
  'container.volume.name': { title: 'Name', help: 'Name of the volume.' },
  'container.volume.path': { title: 'Mount path', help: 'Directory where the volume is mounted.' },
  azure: { title: 'Azure', help: 'Azure Blob Storage.' },
  'azure.blobUrl': {
    title: 'URL',
    help: 'URL of the location in the blob storage, with container and path.',
  },
  ...nestHelp('azure', buildCredentialHelp('with a storage key or a service principal')),
}

/** Automatic snapshots. */
export const snapshotsHelp: HelpTable = nestHelp('snapshots', {
  '': { title: 'Snapshots', help: 'Scheduled snapshots of the virtual cluster.' },
  auto: {
    title: 'Automatic snapshots',
    help: 'When snapshots are taken, where they are stored and how long they are kept.',
  },
  'auto.schedule': { title: 'Schedule', help: 'When a snapshot is taken, as a cron expression.' },
  'auto.timezone': {
    title: 'Time zone',
    help: 'Time zone of the schedule, such as Europe/London. Empty means UTC.',
  },
  'auto.retention': { title: 'Retention', help: 'How long and how many snapshots are kept.' },
  'auto.retention.period': { title: 'Period', help: 'Number of days to keep a snapshot.' },
  'auto.retention.maxSnapshots': { title: 'Number', help: 'Maximum number of snapshots to keep.' },
  'auto.volumes': { title: 'Volumes', help: 'Whether snapshots include volume data.' },
  'auto.volumes.enabled': {
    title: 'Include volumes',
    help: 'Also takes snapshots of the volumes in the virtual cluster.',
  },
  ...nestHelp('auto.storage', snapshotStorageHelp),
})

/**
 * Matches the paths of the snapshot settings that have a form field in charts before 0.32, such as
 * `snapshots.auto.schedule`.
 */
const legacyFieldPattern = /\.(schedule|timezone|period|maxSnapshots|url|repository|secret\w+|name|path)$/

/**
 * The snapshot settings before 0.32, when they were below `external.platform.autoSnapshot`. No schema lists
 * them, so only those with a form field have help.
 */
export const legacySnapshotsHelp: HelpTable = {
  ...Object.fromEntries(
    Object.entries(snapshotsHelp)
      .filter(([path]) => hasLegacyField(path))
      .map(([path, entry]) => [path.replace('snapshots.auto', 'external.platform.autoSnapshot'), entry]),
  ),
  // These titles tell the credentials of the two apart.
  ...nestHelp('external.platform.autoSnapshot.storage', {
    s3: { title: 'Snapshots in S3', help: 'A bucket of Amazon S3 or a compatible service.' },
    oci: { title: 'Snapshots in a registry', help: 'A repository in a container registry.' },
  }),
}

function hasLegacyField(path: string): boolean {
  // The credentials for Azure match the pattern, but have no field in those charts.
  return legacyFieldPattern.test(path) && !path.includes('azure')
}
