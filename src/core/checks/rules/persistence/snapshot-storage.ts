import { t } from '../../../../i18n/index.ts'
import { isEphemeralVolume } from '../../../cluster/topology/workloads.ts'
import { supportsSetting } from '../../../chart/catalog/fields.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  listMissingSnapshotLocationPaths,
  snapshotLocationKeysByStorageType,
} from '../../../cluster/topology/snapshots.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'

// vCluster Platform can take snapshots on a schedule. These functions check where it stores them, for the
// rules in `snapshots.ts`. They get the path of the snapshot settings (`sectionPath`), because it depends on
// the chart version.

/** The `storage` section of the snapshot settings, such as `{ type: 's3', s3: { url: 's3://backups' } }`. */
interface SnapshotStorage {
  readonly path: Path
  readonly typePath: Path
  readonly type: string
}

interface VolumeMount {
  readonly volumeName: string
  readonly directory: string
}

/** Reports the first thing that keeps vCluster Platform from finding the storage. */
export function checkSnapshotStorage(context: RuleContext, sectionPath: Path): readonly RawFinding[] {
  const typePath = [...sectionPath, 'storage', 'type']
  const storage = {
    path: [...sectionPath, 'storage'],
    typePath,
    type: read.scalarAsString(context.values, typePath),
  }
  const finding =
    checkTypeIsSupported(context, storage, sectionPath) ??
    checkLocationMatchesType(context, storage) ??
    checkRequiredSettings(context.values, storage, sectionPath) ??
    checkLocationUrl(context.values, storage)
  return finding ? [finding] : []
}

function checkTypeIsSupported(
  context: RuleContext,
  storage: SnapshotStorage,
  sectionPath: Path,
): RawFinding | null {
  const { type } = storage
  const supportedTypes = listSupportedTypes(context)
  if (supportedTypes.includes(type)) return null
  const message =
    type === ''
      ? t`No snapshot will be taken without storage.type. Use one of: ${supportedTypes.join(', ')}.`
      : t`"${type}" is not a type of snapshot storage. Use one of: ${supportedTypes.join(', ')}.`
  const finding = { paths: [storage.typePath, sectionPath], message }
  const typeInLowercase = supportedTypes.find((candidate) => candidate === type.toLowerCase())
  const intendedType = findTypeWithLocation(context, storage) ?? typeInLowercase
  return intendedType ? { ...finding, fix: buildStorageTypeFix(storage, intendedType) } : finding
}

/** Reports that the chosen type has no location, whereas another type has one. */
function checkLocationMatchesType(context: RuleContext, storage: SnapshotStorage): RawFinding | null {
  const isLocationMissing = listMissingSnapshotLocationPaths(context.values).length > 0
  const typeWithLocation = findTypeWithLocation(context, storage)
  if (!isLocationMissing || !typeWithLocation) return null
  return {
    paths: [storage.typePath],
    message: t`The storage type is ${storage.type}, but the location is in the section ${typeWithLocation}.`,
    fix: buildStorageTypeFix(storage, typeWithLocation),
  }
}

function checkRequiredSettings(
  values: JsonObject,
  storage: SnapshotStorage,
  sectionPath: Path,
): RawFinding | null {
  const emptyPath = findEmptyRequiredPath(values, storage)
  if (!emptyPath) return null
  const settingName = formatPath(emptyPath.slice(sectionPath.length))
  return {
    paths: [emptyPath, storage.typePath],
    message: t`No snapshot will be taken until ${settingName} is set.`,
  }
}

/**
 * Every type needs a location. The type `container` also needs the directories of the files and of the
 * volume.
 */
function findEmptyRequiredPath(values: JsonObject, storage: SnapshotStorage): Path | undefined {
  const [missingLocationPath] = listMissingSnapshotLocationPaths(values)
  if (missingLocationPath) return missingLocationPath
  if (storage.type !== 'container') return undefined
  const directorySettingPaths = [
    [...storage.path, 'container', 'path'],
    [...storage.path, 'container', 'volume', 'path'],
  ]
  return directorySettingPaths.find((path) => read.string(values, path) === '')
}

/** Source: vcluster-docs manage/backup-restore/backup.mdx. */
const urlSchemeByStorageType = new Map([
  ['s3', 's3://'],
  ['oci', 'oci://'],
  ['azure', 'https://'],
])

/** Matches text that starts with the name of a bucket or a host, and not with a slash or a space. */
const leadingNamePattern = /^[^/\s]/
/** Matches a path with no colon before its first slash, such as `ghcr.io/shop/backups`. */
const pathWithoutSchemePattern = /^\w[^:]*\//
/** Matches a single name, such as `backups`. */
const bareNamePattern = /^[\w.-]+$/

function checkLocationUrl(values: JsonObject, storage: SnapshotStorage): RawFinding | null {
  const scheme = urlSchemeByStorageType.get(storage.type)
  if (!scheme) return null
  const locationPath = buildLocationPath(storage, storage.type)
  const url = read.scalarAsString(values, locationPath)
  const isValid = url.startsWith(scheme) && leadingNamePattern.test(url.slice(scheme.length))
  if (isValid) return null

  // The message does not repeat the URL, because it can contain credentials.
  const message = t`For the storage type ${storage.type}, the location must start with ${scheme} and a name.`
  const finding = { paths: [locationPath], message }
  const changeTypeFix = suggestTypeOfUrl(storage, url)
  if (changeTypeFix) return { ...finding, fix: changeTypeFix }
  const lacksOnlyScheme = pathWithoutSchemePattern.test(url) || bareNamePattern.test(url)
  if (!lacksOnlyScheme) return finding
  return { ...finding, fix: fix.toConfirm(t`Add ${scheme}`, editValue.set(locationPath, scheme + url)) }
}

/** If the scheme of the URL belongs to another storage type, builds a fix that moves the URL to that type. */
function suggestTypeOfUrl(storage: SnapshotStorage, url: string): Fix | null {
  // https:// does not imply the type azure, because a bucket or a registry may have such an address too.
  const urlType = ['s3', 'oci'].find((type) => url.startsWith(`${type}://`))
  if (!urlType || urlType === storage.type) return null
  return fix.toConfirm(
    t`Use the type ${urlType}`,
    editValue.set(storage.typePath, urlType),
    editValue.set(buildLocationPath(storage, urlType), url),
    editValue.unset([...storage.path, storage.type]),
  )
}

function buildStorageTypeFix({ typePath }: SnapshotStorage, type: string): Fix {
  return fix.toConfirm(t`Use the type ${type}`, editValue.set(typePath, type))
}

function listSupportedTypes({ catalog }: RuleContext): readonly string[] {
  const allTypes = [...snapshotLocationKeysByStorageType.keys()]
  const supportsAzure = supportsSetting(catalog, splitDottedPath('snapshots.auto.storage.azure'))
  return supportsAzure ? allTypes : allTypes.filter((type) => type !== 'azure')
}

function findTypeWithLocation(context: RuleContext, storage: SnapshotStorage): string | undefined {
  return listSupportedTypes(context).find(
    (type) => read.scalarAsString(context.values, buildLocationPath(storage, type)) !== '',
  )
}

/** Returns the path of the setting that says where the snapshots of a type go, such as `….storage.s3.url`. */
function buildLocationPath(storage: SnapshotStorage, type: string): Path {
  const locationKey = snapshotLocationKeysByStorageType.get(type) ?? ''
  return [...storage.path, type, ...splitDottedPath(locationKey)]
}

/** For the storage type `container`, reports a directory for snapshots that is not on a persistent volume. */
export function checkSnapshotDirectory(context: RuleContext, sectionPath: Path): readonly RawFinding[] {
  const { values } = context
  const containerPath = [...sectionPath, 'storage', 'container']
  const settingPath = [...containerPath, 'path']
  const directory = read.string(values, settingPath).replace(/^container:\/\//, '')
  const isContainerStorage = read.string(values, [...sectionPath, 'storage', 'type']) === 'container'
  if (!isContainerStorage || directory === '') return []

  // The snapshot settings can name a volume of their own, and the directory at which it is mounted.
  const snapshotMount = {
    volumeName: read.string(values, [...containerPath, 'volume', 'name']),
    directory: read.string(values, [...containerPath, 'volume', 'path']),
  }
  const mount = findDeepestMount(directory, [...listControlPlaneMounts(values), snapshotMount])
  if (mount) {
    if (isPersistentVolume(context, mount.volumeName)) return []
    const message = t`The directory ${directory} is on the volume ${mount.volumeName}, which is deleted with the pod. Use a volume claim, a bucket or a registry.`
    return [{ paths: [settingPath], message }]
  }
  const message = t`No volume is mounted at ${directory}, so the files will be lost with the container.`
  const isSnapshotMountUsable =
    snapshotMount.directory !== '' && isPersistentVolume(context, snapshotMount.volumeName)
  if (!isSnapshotMountUsable) return [{ paths: [settingPath], message }]
  const edit = editValue.set(settingPath, snapshotMount.directory)
  return [{ paths: [settingPath], message, fix: fix.toConfirm(t`Write to ${snapshotMount.directory}`, edit) }]
}

function listControlPlaneMounts(values: JsonObject): readonly VolumeMount[] {
  const userMounts = read.objectList(values, valuePaths.addVolumeMounts).map((mount) => ({
    volumeName: read.string(mount, ['name']),
    directory: read.string(mount, ['mountPath']),
  }))
  return [...userMounts, { volumeName: 'data', directory: '/data' }]
}

/** Finds the mount that holds a directory. If several contain it, the deepest hides the others. */
function findDeepestMount(directory: string, mounts: readonly VolumeMount[]): VolumeMount | undefined {
  let deepestMount: VolumeMount | undefined
  let longestPrefix = ''
  for (const mount of mounts) {
    if (mount.directory === '') continue
    const prefix = addTrailingSlash(mount.directory)
    if (addTrailingSlash(directory).startsWith(prefix) && prefix.length > longestPrefix.length) {
      deepestMount = mount
      longestPrefix = prefix
    }
  }
  return deepestMount
}

function addTrailingSlash(directory: string): string {
  return directory.endsWith('/') ? directory : `${directory}/`
}

/** Unless the values say otherwise, these volumes of the chart are deleted with the pod. */
const ephemeralChartVolumeNames = ['data', 'tmp', 'certs', 'binaries', 'helm-cache']

/**
 * Checks whether the files in a volume outlive the pod. An unknown name is assumed to be a volume claim that
 * vCluster Platform mounts.
 */
function isPersistentVolume({ values, topology }: RuleContext, volumeName: string): boolean {
  const isChartClaim = volumeName === 'data' && topology.dataVolumeKind === 'claim'
  if (isChartClaim) return true
  const userVolumes = [
    ...read.objectList(values, valuePaths.dataVolume),
    ...read.objectList(values, valuePaths.addVolumes),
  ]
  const userVolume = userVolumes.find((volume) => volume['name'] === volumeName)
  if (userVolume) return !isEphemeralVolume(userVolume)
  return !ephemeralChartVolumeNames.includes(volumeName)
}
