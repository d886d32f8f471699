import type { ListFromValues } from './prerequisites.ts'
import { type HostCheck, buildNamespacedObjectCheck, buildHowToCreateHelp } from './check.ts'
import { read } from '../../text/values/tree.ts'
import { valuePaths } from '../topology/paths.ts'
import {
  isClientVolumeCustomised,
  hasClientVolumeName,
  etcdTlsSettingPaths,
  findMountFolder,
} from '../topology/etcd-client.ts'
import { parseDnsSubdomain } from '../../text/formats/names.ts'
import { formatCommandText } from '../../text/shell/command.ts'

/**
 * Lists the check for the Secret with the client certificate of external etcd. It names the files, because
 * `kubectl create secret tls` leaves out the CA, for which the control plane then waits.
 */
export const listEtcdCertificateChecks: ListFromValues<HostCheck> = (values, { release: { namespace } }) => {
  if (!read.isTrue(values, [...valuePaths.externalEtcd, 'enabled']) || isClientVolumeCustomised(values))
    return []
  const name = read.string(read.list(values, valuePaths.addVolumes).find(hasClientVolumeName), [
    'secret',
    'secretName',
  ])
  const folder = read.string(read.list(values, valuePaths.addVolumeMounts).find(hasClientVolumeName), [
    'mountPath',
  ])
  const files = new Set(etcdTlsSettingPaths.map((path) => read.string(values, path)))
  const keys = [...files]
    .filter((file) => findMountFolder(file) === folder)
    .map((file) => file.slice(folder.length + 1))
  if (keys.length === 0 || !parseDnsSubdomain(name).ok) return []
  const createCommand = formatCommandText(
    'kubectl create secret generic',
    name,
    ...keys.map((key) => ['--from-file', key] as const),
    ['--namespace', namespace],
  )
  // With this ID, it replaces the plain check for the pod's volume.
  return [
    {
      ...buildNamespacedObjectCheck('Secret', name, namespace, keys),
      id: `secret/${name}`,
      help: buildHowToCreateHelp(createCommand),
    },
  ]
}
