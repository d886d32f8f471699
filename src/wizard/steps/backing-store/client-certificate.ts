import {
  etcdClientFilePaths,
  getAtPath,
  type JsonObject,
  asList,
  findMountFolder,
  setEtcdClientMount,
} from '../../../core/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

// An external etcd needs three files in the control plane: a CA, a client certificate and a key. When the
// user changes their paths, the volume mount that provides them moves along.

const mountsPath = 'controlPlane.statefulSet.persistence.addVolumeMounts'

/** Returns the folder that has all three files, or null while they are in different folders. */
function findCommonFolder(values: JsonObject): string | null {
  const [firstFolder = null, ...otherFolders] = etcdClientFilePaths
    .map((path) => getAtPath(values, path))
    .map((file) => (typeof file === 'string' ? findMountFolder(file) : null))
  return otherFolders.every((folder) => folder === firstFolder) ? firstFolder : null
}

/**
 * Moves the existing mount to the folder of the files. It never adds a missing mount; only a fix does that.
 */
export const etcdClientMount: SetUp = {
  updateAfterChange: (before, { config: { overrides } }) => {
    const folder = findCommonFolder(overrides)
    if (folder === null || folder === findCommonFolder(before.config.overrides)) return overrides
    const newMounts = setEtcdClientMount(overrides, folder)
    // A longer list would mean that the mount was added, not moved.
    const oldMountCount = asList(getDottedValue(overrides, mountsPath)).length
    return newMounts?.length === oldMountCount ? withDottedValue(overrides, mountsPath, newMounts) : overrides
  },
}
