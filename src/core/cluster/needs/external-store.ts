import type { ListFromValues } from './prerequisites.ts'
import {
  type HostCheck,
  buildNamespacedObjectCheck,
  buildHowToCreateHelp,
  buildSecretCheck,
} from './check.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { valuePaths } from '../topology/paths.ts'
import {
  isClientVolumeCustomised,
  hasClientVolumeName,
  etcdTlsSettingPaths,
  findMountFolder,
} from '../topology/etcd-client.ts'
import { parseDnsSubdomain } from '../../text/formats/names.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { t } from '../../../i18n/index.ts'
import {
  type Database,
  isPostgresUrl,
  parseDatabaseAddress,
  parseDataSource,
} from '../topology/data-source.ts'
import { controlPlaneEnvPath } from '../topology/env-variables.ts'
import { readPostgresSecret } from '../topology/postgres-login.ts'

// Builds the checks for external etcd or an external database, and for the Secret with its login.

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

export const listDatabaseChecks: ListFromValues<HostCheck> = (values, { release }) => {
  if (!read.isTrue(values, valuePaths.externalDatabaseEnabled)) return []
  const dataSource = read.string(values, valuePaths.externalDataSource)
  const checks: HostCheck[] = []
  // In a malformed address, a part of the password could pass for the host.
  const database = parseDataSource(dataSource).isWellFormed ? parseDatabaseAddress(dataSource) : null
  if (database) checks.push(buildServerCheck(database))
  const secret = isPostgresUrl(dataSource) ? readPostgresSecret(getAtPath(values, controlPlaneEnvPath)) : null
  if (secret && secret.key !== '' && parseDnsSubdomain(secret.name).ok)
    checks.push(buildSecretCheck(secret.name, release.namespace, { [secret.key]: 'PASSWORD' }))
  return checks
}

/** No valid host is longer, and a draft limits the length of an ID. */
const maxHostLength = 253

function buildServerCheck({ engine, host, port }: Database): HostCheck {
  const server = [
    ['--host', host],
    ['--port', port],
  ] as const
  return {
    id: `database/${host.slice(0, maxHostLength)}`,
    requiredObject: { kind: 'Software', namespace: null, name: 'database' },
    title: t`The control plane can reach the database at ${host}, port ${port}`,
    command: formatCommandText(engine === 'postgres' ? 'pg_isready' : 'mysqladmin ping', ...server),
    expectedOutput: t`Run this on a machine in the network of the host cluster. The server should answer. This does not check the login.`,
  }
}
