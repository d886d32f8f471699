import type { JsonArray, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { paths } from './paths.ts'

// An external etcd needs a client certificate, which the control plane mounts from a Secret. These helpers
// choose the folder for that mount, and edit the list of mounts in the values.

/** The volume with the client certificate for an external etcd. */
export const etcdClientVolume = 'etcd-client'

export const etcdClientFilePaths = ['caFile', 'certFile', 'keyFile'].map((key) => [
  ...paths.externalEtcd,
  'tls',
  key,
])

/** A mount here would hide files that the control plane needs. */
const reservedFolderPattern =
  /^\/(?:etc|var|run|var\/(?:lib|run))$|^\/(?:bin|binaries|data|dev|lib|pki|proc|sbin|sys|tmp|usr)(?:\/|$)|^\/etc\/ssl(?:\/certs)?$/

/**
 * Where to mount a Secret that has this file: `/etc/etcd` for `/etc/etcd/ca.crt`. Null if it cannot be
 * mounted there.
 */
export function findMountFolder(file: string): string | null {
  const folder = file.slice(0, file.lastIndexOf('/'))
  // Matches `//`, `/./`, `/../` and a slash at the end.
  const hasOddSegment = /\/\.{0,2}(?:\/|$)/.test(folder)
  return folder.startsWith('/') && !hasOddSegment && !reservedFolderPattern.test(folder) ? folder : null
}

/**
 * Returns the control plane's mounts with the client certificate at `mountPath`. Returns null if another
 * mount uses that folder, or if the user has customised the volume, for example with `subPath`.
 */
export function setEtcdClientMount(values: JsonObject, mountPath: string): JsonArray | null {
  const isClient = (item: JsonArray[number]): boolean => read.string(item, ['name']) === etcdClientVolume
  const mounts = read.list(values, paths.addVolumeMounts)
  const [clientMount, secondClientMount] = mounts.filter(isClient)
  const volume = read.list(values, paths.addVolumes).find(isClient)
  const isPlainSecretVolume = !volume || Object.keys(read.object(volume, ['secret'])).join() === 'secretName'
  const isFolderInUse = mounts.some(
    (mount) =>
      mount !== clientMount &&
      `${mountPath}/`.startsWith(read.string(mount, ['mountPath']).replace(/\/?$/, '/')),
  )
  const isCustomised =
    !isPlainSecretVolume || Boolean(secondClientMount) || read.string(clientMount, ['subPath']) !== ''
  if (isFolderInUse || isCustomised) return null
  if (!clientMount) return [...mounts, { name: etcdClientVolume, mountPath, readOnly: true }]
  return mounts.map((mount) =>
    mount === clientMount ? { ...read.object(clientMount, []), mountPath } : mount,
  )
}
