import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'

// Reads the settings of vCluster's scheduled snapshots from the values.

/**
 * Returns the path of the section that schedules snapshots, or undefined if there is none. The section before
 * 0.32 must also be enabled.
 */
export function findSnapshotSection(values: JsonObject): Path | undefined {
  const [section, legacySection] = [
    splitDottedPath('snapshots.auto'),
    splitDottedPath('external.platform.autoSnapshot'),
  ]
  if (Object.keys(read.object(values, section)).length > 0) return section
  return read.isTrue(values, [...legacySection, 'enabled']) ? legacySection : undefined
}

/** For each type of storage, the key that says where snapshots go. Only the user knows its value. */
export const snapshotTargets: ReadonlyMap<string, string> = new Map([
  ['s3', 'url'],
  ['oci', 'repository'],
  ['azure', 'blobUrl'],
  ['container', 'volume.name'],
])

/**
 * Returns the path of the snapshot target as a list of one if it is still empty, and otherwise an empty list.
 */
export function findMissingSnapshotTarget(values: JsonObject): readonly Path[] {
  const section = findSnapshotSection(values)
  const type = section ? read.string(values, [...section, 'storage', 'type']) : ''
  const key = snapshotTargets.get(type)
  if (!section || !key) return []
  const path = [...section, 'storage', type, ...splitDottedPath(key)]
  return read.scalarAsString(values, path).trim() === '' ? [path] : []
}
