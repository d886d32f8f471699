import {
  etcdClientFiles,
  get,
  type JsonObject,
  listOf,
  mountFolderOf,
  mountsWithEtcdClient,
} from '../../../core/index.ts'
import { valueAt, withValue } from '../../form/conditions.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

const mounts = 'controlPlane.statefulSet.persistence.addVolumeMounts'

/** The folder that has all three files; null while they are in different ones. */
function folderOf(values: JsonObject): string | null {
  const [first = null, ...others] = etcdClientFiles
    .map((path) => get(values, path))
    .map((file) => (typeof file === 'string' ? mountFolderOf(file) : null))
  return others.every((folder) => folder === first) ? first : null
}

/** The mount of the client certificate for an external etcd follows the typed paths. Only a fix adds a missing one. */
export const etcdClientMount: SetUp = {
  needs: (before, { config: { overrides } }) => {
    const folder = folderOf(overrides)
    if (folder === null || folder === folderOf(before.config.overrides)) return overrides
    const moved = mountsWithEtcdClient(overrides, folder)
    return moved?.length === listOf(valueAt(overrides, mounts)).length
      ? withValue(overrides, mounts, moved)
      : overrides
  },
}
