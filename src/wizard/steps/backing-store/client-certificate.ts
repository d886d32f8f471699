import {
  etcdTlsSettingPaths,
  getAtPath,
  type JsonObject,
  asList,
  findMountFolder,
  planMountsWithEtcdCertificate,
} from '../../../core/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

// An external etcd needs three files in the control plane: a CA, a client certificate and a key. When the
// user changes their paths, the volume mount that provides them moves along.

const mountsPath = 'controlPlane.statefulSet.persistence.addVolumeMounts'

/**
 * Moves the existing mount to the folder of the files. It never adds a missing mount; only a fix does that.
 */
export const etcdClientMountSetUp: SetUp = {
  updateAfterChange: (oldState, newState) => {
    const { overrides } = newState.config
    const newFolder = findCommonFolder(overrides)
    if (newFolder === null || newFolder === findCommonFolder(oldState.config.overrides)) return overrides
    const oldMounts = asList(getDottedValue(overrides, mountsPath))
    const newMounts = planMountsWithEtcdCertificate(overrides, newFolder)
    // `newMounts` is null if the mount cannot be moved. It is longer than `oldMounts` if a mount was added.
    const isMountMoved = newMounts !== null && newMounts.length === oldMounts.length
    return isMountMoved ? withDottedValue(overrides, mountsPath, newMounts) : overrides
  },
}

/** Returns the folder that has all three files, or null while they are in different folders. */
function findCommonFolder(values: JsonObject): string | null {
  const [firstFolder = null, ...otherFolders] = etcdTlsSettingPaths.map((settingPath) => {
    const filePath = getAtPath(values, settingPath)
    return typeof filePath === 'string' ? findMountFolder(filePath) : null
  })
  return otherFolders.every((folder) => folder === firstFolder) ? firstFolder : null
}
