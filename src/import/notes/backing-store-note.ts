import { t } from '../../i18n/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { type ImportNote, createNotIncludedNote } from '../result.ts'

const backingStoreSubpaths = ['etcd.embedded', 'etcd.deploy', 'database.external', 'database.embedded']

/**
 * Returns a warning if the imported text refers to values that it does not contain, and enables no backing
 * store itself. The missing values may then choose the store, on which most other results depend.
 */
export function listUncertainStoreNotes(
  notes: readonly ImportNote[],
  values: JsonObject,
): readonly ImportNote[] {
  const areValuesMissing = notes.some((note) => note.mayHideAnySetting)
  const backingStorePath = ['controlPlane', 'backingStore']
  const hasChosenStore = backingStoreSubpaths.some(
    (subpath) => getAtPath(values, [...backingStorePath, ...subpath.split('.'), 'enabled']) === true,
  )
  if (!areValuesMissing || hasChosenStore) return []
  const message = t`The missing values may set another backing store. Add them before you rely on results about storage, replicas or upgrades.`
  return [createNotIncludedNote(message)]
}
