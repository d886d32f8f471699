import { t } from '../../../../i18n/index.ts'
import { isEphemeralVolume } from '../../../cluster/topology/workloads.ts'
import { supportsSetting } from '../../../chart/catalog/fields.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { findMissingSnapshotTarget, snapshotTargets } from '../../../cluster/topology/snapshots.ts'
import type { Path } from '../../../text/json.ts'
import { formatPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'

// vCluster Platform can take snapshots on a schedule. These functions check where it stores them, for the
// rules in `snapshots.ts`. `section` is the path of the snapshot settings, which depends on the chart
// version.

/** The URL scheme of each storage type. Source: vcluster-docs manage/backup-restore/backup.mdx. */
const urlSchemes = new Map([
  ['s3', 's3://'],
  ['oci', 'oci://'],
  ['azure', 'https://'],
])

/**
 * Returns the path of a type's location, such as `storage.s3.url`. `snapshotTargets` has that key for each
 * type.
 */
const buildLocationPath = (storagePath: Path, type: string): Path => [
  ...storagePath,
  type,
  ...splitDottedPath(snapshotTargets.get(type) ?? ''),
]

const buildStorageTypeFix = (storagePath: Path, type: string): Fix =>
  fix.toConfirm(t`Use the type ${type}`, editValue.set([...storagePath, 'type'], type))

/** Reports the first fault that keeps vCluster Platform from finding the storage. */
export function checkSnapshotStorage(context: RuleContext, section: Path): readonly RawFinding[] {
  const { values, catalog } = context
  const storagePath = [...section, 'storage']
  const typePath = [...storagePath, 'type']
  const type = read.scalarAsString(values, typePath)
  const types = [...snapshotTargets.keys()].filter(
    (candidate) =>
      candidate !== 'azure' || supportsSetting(catalog, splitDottedPath('snapshots.auto.storage.azure')),
  )
  const typeWithLocation = types.find(
    (candidate) => read.scalarAsString(values, buildLocationPath(storagePath, candidate)) !== '',
  )
  // The type must be valid, and must be the one that has a location.
  if (!types.includes(type)) {
    const message =
      type === ''
        ? t`No snapshot will be taken without storage.type. Use one of: ${types.join(', ')}.`
        : t`"${type}" is not a type of snapshot storage. Use one of: ${types.join(', ')}.`
    const intendedType = typeWithLocation ?? types.find((candidate) => candidate === type.toLowerCase())
    return [
      {
        paths: [typePath, section],
        message,
        ...(intendedType && { fix: buildStorageTypeFix(storagePath, intendedType) }),
      },
    ]
  }
  const [missingLocationPath] = findMissingSnapshotTarget(values)
  if (missingLocationPath && typeWithLocation) {
    const message = t`The storage type is ${type}, but the location is in the section ${typeWithLocation}.`
    return [{ paths: [typePath], message, fix: buildStorageTypeFix(storagePath, typeWithLocation) }]
  }
  // All settings of that type must be filled in.
  const directoryKeys = type === 'container' ? ['path', 'volume.path'] : []
  const emptyPath =
    missingLocationPath ??
    directoryKeys
      .map((key) => [...storagePath, type, ...splitDottedPath(key)])
      .find((path) => !read.string(values, path))
  if (!emptyPath) return checkLocationUrl(context, storagePath, type)
  const name = formatPath(emptyPath.slice(section.length))
  return [{ paths: [emptyPath, typePath], message: t`No snapshot will be taken until ${name} is set.` }]
}

function checkLocationUrl({ values }: RuleContext, storagePath: Path, type: string): readonly RawFinding[] {
  const path = buildLocationPath(storagePath, type)
  const scheme = urlSchemes.get(type)
  const url = read.scalarAsString(values, path)
  if (!scheme) return []
  const hasNameAfterScheme = url.startsWith(scheme) && /^[^/\s]/.test(url.slice(scheme.length))
  if (hasNameAfterScheme) return []
  // The URL is not repeated, because it can contain credentials.
  const message = t`For the storage type ${type}, the location must start with ${scheme} and a name.`
  // https:// does not imply the type azure, because a bucket or a registry may have such an address too.
  const typeOfUrl = ['s3', 'oci'].find((candidate) => candidate !== type && url.startsWith(`${candidate}://`))
  if (typeOfUrl) {
    const changeTypeFix = fix.toConfirm(
      t`Use the type ${typeOfUrl}`,
      editValue.set([...storagePath, 'type'], typeOfUrl),
      editValue.set(buildLocationPath(storagePath, typeOfUrl), url),
      editValue.unset([...storagePath, type]),
    )
    return [{ paths: [path], message, fix: changeTypeFix }]
  }
  // Matches `ghcr.io/shop/backups` and `backups`.
  const lacksOnlyScheme = /^\w[^:]*\/|^[\w.-]+$/.test(url)
  if (!lacksOnlyScheme) return [{ paths: [path], message }]
  return [{ paths: [path], message, fix: fix.toConfirm(t`Add ${scheme}`, editValue.set(path, scheme + url)) }]
}

const addTrailingSlash = (path: string): string => (path.endsWith('/') ? path : `${path}/`)

/**
 * Checks whether the files in a volume outlive the pod. An unknown name is assumed to be a volume claim that
 * vCluster Platform mounts.
 */
function isPersistent({ values, topology }: RuleContext, name: string): boolean {
  if (name === 'data' && topology.dataVolumeKind === 'claim') return true
  const volume = [paths.dataVolume, paths.addVolumes]
    .flatMap((path) => read.objectList(values, path))
    .find((candidate) => candidate['name'] === name)
  if (volume) return !isEphemeralVolume(volume)
  // These are the chart's own volumes, which are deleted with the pod.
  return !['data', 'tmp', 'certs', 'binaries', 'helm-cache'].includes(name)
}

/** Reports a directory for snapshots that is not on a persistent volume. */
export function checkSnapshotDirectory(context: RuleContext, section: Path): readonly RawFinding[] {
  const { values } = context
  const containerPath = [...section, 'storage', 'container']
  const path = [...containerPath, 'path']
  const directory = read.string(values, path).replace(/^container:\/\//, '')
  if (read.string(values, [...section, 'storage', 'type']) !== 'container' || directory === '') return []
  const snapshotMount = {
    name: read.string(values, [...containerPath, 'volume', 'name']),
    mountPath: read.string(values, [...containerPath, 'volume', 'path']),
  }
  const addedMounts = read
    .objectList(values, paths.addVolumeMounts)
    .map((entry) => ({ name: read.string(entry, ['name']), mountPath: read.string(entry, ['mountPath']) }))
  // The deepest mount hides those above it.
  const [mount] = [...addedMounts, { name: 'data', mountPath: '/data' }, snapshotMount]
    .filter(
      ({ mountPath }) =>
        mountPath !== '' && addTrailingSlash(directory).startsWith(addTrailingSlash(mountPath)),
    )
    .toSorted((a, b) => addTrailingSlash(b.mountPath).length - addTrailingSlash(a.mountPath).length)
  if (mount && isPersistent(context, mount.name)) return []
  const canMove = snapshotMount.mountPath !== '' && !mount && isPersistent(context, snapshotMount.name)
  return [
    {
      paths: [path],
      message: mount
        ? t`The directory ${directory} is on the volume ${mount.name}, which is deleted with the pod. Use a volume claim, a bucket or a registry.`
        : t`No volume is mounted at ${directory}, so the files will be lost with the container.`,
      ...(canMove && {
        fix: fix.toConfirm(
          t`Write to ${snapshotMount.mountPath}`,
          editValue.set(path, snapshotMount.mountPath),
        ),
      }),
    },
  ]
}
