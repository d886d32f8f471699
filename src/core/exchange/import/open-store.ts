import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { get } from '../../text/values/tree.ts'
import { type ImportNote, noteSkipped } from './result.ts'

const stores = ['etcd.embedded', 'etcd.deploy', 'database.external', 'database.embedded']

/** A warning if the backing store, on which most else depends, may be set in values that the text only refers to. */
export function noteOpenStore(notes: readonly ImportNote[], values: JsonObject): readonly ImportNote[] {
  const isOpen = notes.some((note) => note.isOpen)
  const path = ['controlPlane', 'backingStore']
  if (!isOpen || stores.some((store) => get(values, [...path, ...store.split('.'), 'enabled']) === true))
    return []
  const message = t`The missing values may set another backing store. Add them before you rely on results about storage, replicas or upgrades.`
  return [noteSkipped(message)]
}
