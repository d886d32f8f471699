import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { type ImportNote, createNotIncludedNote } from './result.ts'

const backingStores = ['etcd.embedded', 'etcd.deploy', 'database.external', 'database.embedded']

/**
 * Warns that the backing store may be set in values that the text only refers to. Most other results depend
 * on the store.
 */
export function listUncertainStoreNotes(
  notes: readonly ImportNote[],
  values: JsonObject,
): readonly ImportNote[] {
  const areValuesMissing = notes.some((note) => note.mayHideAnySetting)
  const path = ['controlPlane', 'backingStore']
  const hasChosenStore = backingStores.some(
    (store) => getAtPath(values, [...path, ...store.split('.'), 'enabled']) === true,
  )
  if (!areValuesMissing || hasChosenStore) return []
  const message = t`The missing values may set another backing store. Add them before you rely on results about storage, replicas or upgrades.`
  return [createNotIncludedNote(message)]
}
