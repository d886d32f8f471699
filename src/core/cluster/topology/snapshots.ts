import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'

// Reads the settings of vCluster's scheduled snapshots from the values.

/**
 * Returns the path of the section that schedules snapshots, or undefined if there is none. The legacy
 * section, which charts before 0.32 use, counts only if it is enabled.
 */
export function findSnapshotSectionPath(values: JsonObject): Path | undefined {
  const sectionPath = splitDottedPath('snapshots.auto')
  if (Object.keys(read.object(values, sectionPath)).length > 0) return sectionPath
  const legacySectionPath = splitDottedPath('external.platform.autoSnapshot')
  return read.isTrue(values, [...legacySectionPath, 'enabled']) ? legacySectionPath : undefined
}

/** For each type of storage, the key that says where snapshots go. Only the user knows its value. */
export const snapshotLocationKeysByStorageType: ReadonlyMap<string, string> = new Map([
  ['s3', 'url'],
  ['oci', 'repository'],
  ['azure', 'blobUrl'],
  ['container', 'volume.name'],
])

/**
 * Lists the settings for the location of snapshots that are required but still empty, such as
 * `snapshots.auto.storage.s3.url`.
 */
export function listMissingSnapshotLocationPaths(values: JsonObject): readonly Path[] {
  const sectionPath = findSnapshotSectionPath(values)
  if (!sectionPath) return []
  const storageType = read.string(values, [...sectionPath, 'storage', 'type'])
  const locationKey = snapshotLocationKeysByStorageType.get(storageType)
  if (!locationKey) return []
  const locationPath = [...sectionPath, 'storage', storageType, ...splitDottedPath(locationKey)]
  const isLocationEmpty = read.scalarAsString(values, locationPath).trim() === ''
  return isLocationEmpty ? [locationPath] : []
}
