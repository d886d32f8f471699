import type { JsonArray, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { paths } from './paths.ts'

/** The volume with the client certificate for an external etcd. */
export const etcdClientVolume = 'etcd-client'

export const etcdClientFiles = ['caFile', 'certFile', 'keyFile'].map((key) => [
  ...paths.externalEtcd,
  'tls',
  key,
])

/** A mount here would hide files that the control plane needs. */
const occupied =
  /^\/(?:etc|var|run|var\/(?:lib|run))$|^\/(?:bin|binaries|data|dev|lib|pki|proc|sbin|sys|tmp|usr)(?:\/|$)|^\/etc\/ssl(?:\/certs)?$/

/** Where to mount a Secret that has this file: `/etc/etcd` for `/etc/etcd/ca.crt`. Null if it cannot be mounted there. */
export function mountFolderOf(file: string): string | null {
  const folder = file.slice(0, file.lastIndexOf('/'))
  return folder.startsWith('/') && !/\/\.{0,2}(?:\/|$)/.test(folder) && !occupied.test(folder) ? folder : null
}

/** The mounts, with that of the client certificate at a folder. Null if the folder is in use, or if the user arranged the files. */
export function mountsWithEtcdClient(values: JsonObject, mountPath: string): JsonArray | null {
  const isClient = (item: JsonArray[number]): boolean => read.text(item, ['name']) === etcdClientVolume
  const mounts = read.list(values, paths.addVolumeMounts)
  const [own, second] = mounts.filter(isClient)
  const volume = read.list(values, paths.addVolumes).find(isClient)
  const isPlain = !volume || Object.keys(read.map(volume, ['secret'])).join() === 'secretName'
  const isTaken = mounts.some(
    (mount) =>
      mount !== own && `${mountPath}/`.startsWith(read.text(mount, ['mountPath']).replace(/\/?$/, '/')),
  )
  if (isTaken || !isPlain || second || read.text(own, ['subPath']) !== '') return null
  if (!own) return [...mounts, { name: etcdClientVolume, mountPath, readOnly: true }]
  return mounts.map((mount) => (mount === own ? { ...read.map(own, []), mountPath } : mount))
}
