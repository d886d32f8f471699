import { type ApiServerFile, getAtPath, type JsonObject, readApiServerFlag } from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { splitSettingIntoItems, withKeyedItem, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem, OwnedValues } from '../../set-ups/set-up.ts'
import { apiServerArgsPath, apiServerVolumeOrder, withApiServerFlag } from './flags.ts'

// Gives the Kubernetes API server a file to read, such as a CA certificate or an audit policy. That takes an
// item in each of three lists: a flag, a volume and a mount. This file adds those items, and recognises them
// so that they can be removed again.
//
// A `KeyedItem` has the name of the flag or volume as its `key`. Its `elements` are what the list contains
// for it, which for a volume or mount is one object.

const volumesPath = 'controlPlane.statefulSet.persistence.addVolumes'
const mountsPath = 'controlPlane.statefulSet.persistence.addVolumeMounts'

interface FileFlags {
  /** The flag whose value is the path of the file. */
  readonly pathFlag: string
  /** Checks whether a flag belongs to the same feature as the file. */
  readonly isRelatedFlag: (flag: KeyedItem) => boolean
}

/**
 * Adds the flag, volume and mount for a file. By default, the file comes from a ConfigMap that the user
 * creates.
 */
export function withFileMountedForApiServer(
  values: JsonObject,
  file: ApiServerFile,
  volumeSource?: JsonObject,
): JsonObject {
  const { flagName: pathFlag, configMapName: volumeName, fileName } = file
  const mountPath = `/etc/${volumeName}`
  const configMapSource = { configMap: { name: volumeName, items: [{ key: fileName, path: fileName }] } }
  const volume = { name: volumeName, ...(volumeSource ?? configMapSource) }
  const mount = { name: volumeName, mountPath, readOnly: true }

  let newValues = withApiServerFlag(values, pathFlag, `${mountPath}/${fileName}`)
  newValues = withKeyedItem(
    newValues,
    volumesPath,
    { key: volumeName, elements: [volume] },
    apiServerVolumeOrder,
  )
  return withKeyedItem(newValues, mountsPath, { key: volumeName, elements: [mount] }, apiServerVolumeOrder)
}

/**
 * Returns a function for each of the three lists, by its dotted path, that checks whether an item belongs to
 * a file. With `flagPrefix`, such as `--oidc-`, all flags of the feature count, and not only the one for the
 * file.
 */
export function buildMountedFileItemMatchers(
  { flagName: pathFlag }: ApiServerFile,
  { flagPrefix = pathFlag }: { readonly flagPrefix?: string } = {},
): NonNullable<OwnedValues['ownsItemByListPath']> {
  const isRelatedFlag = ({ key: flagName }: KeyedItem): boolean => flagName.startsWith(flagPrefix)
  const fileFlags = { pathFlag, isRelatedFlag }
  return {
    [apiServerArgsPath]: isRelatedFlag,
    [mountsPath]: (mount, values) => isMountOnlyForFile(mount, values, fileFlags),
    [volumesPath]: (volume, values) => isVolumeOnlyForFile(volume, values, fileFlags),
  }
}

/**
 * Checks whether a mount, whatever its name, provides the file, and no other setting of the control plane
 * uses its folder.
 */
function isMountOnlyForFile(
  mount: KeyedItem,
  values: JsonObject,
  { pathFlag, isRelatedFlag }: FileFlags,
): boolean {
  const folder = readMountFolder(mount)
  if (folder === '') return false
  const filePath = readApiServerFlag(values, pathFlag)
  const providesFile = filePath === folder || filePath.startsWith(`${folder}/`)
  if (!providesFile) return false

  const otherValues = withoutOwnedValues(values, {
    ownedPaths: [mountsPath, volumesPath],
    ownsItemByListPath: { [apiServerArgsPath]: isRelatedFlag },
  })
  // Any setting could mention the folder, so they are all searched as one text.
  const isFolderUsedElsewhere = JSON.stringify(otherValues['controlPlane'] ?? {}).includes(folder)
  return !isFolderUsedElsewhere
}

/** Returns the `mountPath` without a final slash, or an empty text if there is none. */
function readMountFolder(mount: KeyedItem): string {
  const mountPath = getAtPath(mount.elements[0] ?? null, ['mountPath'])
  return typeof mountPath === 'string' ? mountPath.replace(/\/$/, '') : ''
}

/** Checks whether a volume is mounted only for the file, and no other setting refers to it by name. */
function isVolumeOnlyForFile(
  { key: volumeName }: KeyedItem,
  values: JsonObject,
  fileFlags: FileFlags,
): boolean {
  const allMounts = splitSettingIntoItems(mountsPath, getDottedValue(values, mountsPath))
  const mountsOfVolume = allMounts.filter(({ key }) => key === volumeName)
  const isMountedOnlyForFile =
    mountsOfVolume.length > 0 && mountsOfVolume.every((mount) => isMountOnlyForFile(mount, values, fileFlags))
  if (!isMountedOnlyForFile) return false

  // For example, a sidecar could mount the volume too, so all other settings are searched as one text.
  const otherValues = withoutOwnedValues(values, { ownedPaths: [mountsPath, volumesPath] })
  const isNamedElsewhere = JSON.stringify(otherValues).includes(`"name":"${volumeName}"`)
  return !isNamedElsewhere
}
