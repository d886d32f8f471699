import { type ApiServerFile, getAtPath, type JsonObject, readApiServerFlag } from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { splitSettingIntoItems, withKeyedItem, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem } from '../../set-ups/set-up.ts'
import { apiServerArgsPath, apiServerVolumeOrder, withApiServerFlag } from './flags.ts'

// Gives the Kubernetes API server a file to read, such as a CA certificate or an audit policy. That takes an
// item in each of three lists: a flag, a volume and a mount. This file adds those items, and recognises them
// so that they can be removed again.
//
// An item of a list is passed around as a `KeyedItem`. For example, the mount
// `{ name: 'ca', mountPath: '/etc/ca' }` becomes `{ key: 'ca', elements: [{ name: 'ca', mountPath: '/etc/ca'
// }] }`. The `key` of a flag is its name, such as `--oidc-ca-file`.

const volumesPath = 'controlPlane.statefulSet.persistence.addVolumes'
const mountsPath = 'controlPlane.statefulSet.persistence.addVolumeMounts'

interface FileFlags {
  /** The flag whose value is the path of the file. */
  readonly pathFlag: string
  /** Checks whether a flag belongs to the same feature as the file. */
  readonly isRelatedFlag: (flag: KeyedItem) => boolean
}

/**
 * Adds the flag, volume and mount for a file. `volumeSource` says where the file comes from. Without it, the
 * file comes from a ConfigMap that the user creates.
 */
export function withFileMountedForApiServer(
  values: JsonObject,
  file: ApiServerFile,
  volumeSource?: JsonObject,
): JsonObject {
  const volumeName = file.configMapName
  const { fileName } = file
  const mountPath = `/etc/${volumeName}`
  const configMapSource = {
    configMap: { name: file.configMapName, items: [{ key: fileName, path: fileName }] },
  }
  const volume = { name: volumeName, ...(volumeSource ?? configMapSource) }
  const mount = { name: volumeName, mountPath, readOnly: true }

  let newValues = withApiServerFlag(values, file.flagName, `${mountPath}/${fileName}`)
  // `apiServerVolumeOrder` keeps the volumes and mounts in a fixed order, whichever file is added first.
  newValues = withKeyedItem(
    newValues,
    volumesPath,
    { key: volumeName, elements: [volume] },
    apiServerVolumeOrder,
  )
  return withKeyedItem(newValues, mountsPath, { key: volumeName, elements: [mount] }, apiServerVolumeOrder)
}

/** Checks whether an item of a list in `values` exists only for the file. */
type ItemMatcher = (item: KeyedItem, values: JsonObject) => boolean

/**
 * Returns three functions that recognise the items of a file: one for flags, one for mounts and one for
 * volumes. Each function is stored under the dotted path of its list.
 * @param options with a `flagPrefix` such as `--oidc-`, every flag with that prefix counts as an item of the
 *   file.
 */
export function buildMountedFileItemMatchers(
  file: ApiServerFile,
  options: { readonly flagPrefix?: string } = {},
): Readonly<Record<string, ItemMatcher>> {
  const relatedFlagPrefix = options.flagPrefix ?? file.flagName
  const isRelatedFlag = (flag: KeyedItem): boolean => flag.key.startsWith(relatedFlagPrefix)
  const fileFlags = { pathFlag: file.flagName, isRelatedFlag }
  return {
    [apiServerArgsPath]: isRelatedFlag,
    [mountsPath]: (mount, values) => isMountOnlyForFile(mount, values, fileFlags),
    [volumesPath]: (volume, values) => isVolumeOnlyForFile(volume, values, fileFlags),
  }
}

/**
 * Removes the lists of volumes and mounts. With `isFlagToRemove`, also removes those flags of the API server.
 */
function withoutVolumesAndMounts(values: JsonObject, isFlagToRemove?: ItemMatcher): JsonObject {
  // `withoutOwnedValues` removes whole settings by their path, and single items by a matcher.
  const settingsToRemove = [mountsPath, volumesPath]
  const itemsToRemove = isFlagToRemove ? { [apiServerArgsPath]: isFlagToRemove } : {}
  return withoutOwnedValues(values, { ownedPaths: settingsToRemove, ownsItemByListPath: itemsToRemove })
}

/**
 * Checks whether a mount provides the file and serves nothing else. The name of the mount does not matter.
 */
function isMountOnlyForFile(
  mount: KeyedItem,
  values: JsonObject,
  { pathFlag, isRelatedFlag }: FileFlags,
): boolean {
  const mountPath = readMountPath(mount)
  if (mountPath === null) return false
  const filePath = readApiServerFlag(values, pathFlag)
  // A mount is either the single file itself (with `subPath`), or a folder above the file.
  const providesFile = filePath === mountPath || filePath.startsWith(`${mountPath}/`)
  if (!providesFile) return false

  // The mount serves something else if another setting of the control plane mentions its path. To find out,
  // search all other settings as one text.
  const otherValues = withoutVolumesAndMounts(values, isRelatedFlag)
  const isPathUsedElsewhere = JSON.stringify(otherValues['controlPlane'] ?? {}).includes(mountPath)
  return !isPathUsedElsewhere
}

/** Returns the `mountPath` without a final slash. Returns null if it is missing, empty or just `/`. */
function readMountPath(mount: KeyedItem): string | null {
  const mountPath = getAtPath(mount.elements[0] ?? null, ['mountPath'])
  if (typeof mountPath !== 'string') return null
  return mountPath.replace(/\/$/, '') || null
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

  // Another setting, such as a sidecar, could name the volume too. To find out, search all other settings as
  // one text.
  const otherValues = withoutVolumesAndMounts(values)
  const isNamedElsewhere = JSON.stringify(otherValues).includes(`"name":"${volumeName}"`)
  return !isNamedElsewhere
}
