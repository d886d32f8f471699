import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { read, splitDottedPath } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { parseFlagList } from './api-flags.ts'
import { parseDatabaseAddress } from './data-source.ts'
import { type Distro, resolveDistro } from './distro.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { Topology } from './topology.ts'
import { findEtcdWorkload } from './workloads.ts'

// Reads where the API server finds its objects, and whether it can read them.

interface StoreFlags {
  /** Without slashes at its ends, which Kubernetes ignores. */
  readonly etcdPrefix: string
  /** Empty if the values leave the address to the control plane. */
  readonly etcdServers: readonly string[]
  readonly isEncrypted: boolean
}

/** The settings below `controlPlane.distro.DISTRO` that pass flags to the API server. */
export const flagSettingsByDistro: Readonly<Record<Distro, readonly (readonly string[])[]>> = {
  k8s: [
    ['apiServer', 'command'],
    ['apiServer', 'extraArgs'],
  ],
  k3s: [['command'], ['extraArgs']],
  k0s: [['config']],
}

export function readStoreFlags(values: JsonObject, distro: Distro): StoreFlags {
  const flags = listApiServerFlags(read.object(values, ['controlPlane', 'distro', distro]), distro)
  const listValues = (flagName: string): readonly string[] =>
    flags.filter(({ name }) => name === flagName).map(({ value }) => value)
  const isEncryptedByK3s = (listValues('--secrets-encryption').at(-1) ?? 'false') !== 'false'
  return {
    etcdPrefix: (listValues('--etcd-prefix').at(-1) ?? '/registry').split('/').filter(Boolean).join('/'),
    // Repeating this flag adds to its list.
    etcdServers: listValues('--etcd-servers').flatMap(splitEtcdServers),
    isEncrypted: isEncryptedByK3s || Boolean(listValues('--encryption-provider-config').at(-1)),
  }
}

/** Turns `https://a:2379/,b:2379` into `a:2379` and `b:2379`. */
function splitEtcdServers(list: string): readonly string[] {
  return list
    .split(',')
    .map((server) => server.trim().replace(/^https?:\/\/|\/$/g, ''))
    .filter(Boolean)
}

function listApiServerFlags(settings: JsonObject, distro: Distro): ReturnType<typeof parseFlagList> {
  if (distro === 'k0s') {
    // The control plane replaces variables such as `${CIDR}`, and we need none of them.
    const config = readValues(read.string(settings, ['config']).replaceAll(/\$\{(\w+)\}/g, '$1'))
    const extraArgs = config.ok ? read.object(config.values, ['spec', 'api', 'extraArgs']) : {}
    return parseFlagList(Object.keys(extraArgs).map((name) => `--${name}=${read.string(extraArgs, [name])}`))
  }
  const flags = parseFlagList(flagSettingsByDistro[distro].flatMap((path) => read.list(settings, path)))
  // k3s takes them as `--kube-apiserver-arg=etcd-prefix=/a`, with or without dashes before the name.
  return flags.flatMap((flag) =>
    flag.name === '--kube-apiserver-arg' ? parseFlagList([flag.value.replace(/^-*/, '--')]) : flag,
  )
}

interface StoreAddress {
  readonly path: Path
  /** `HOST:PORT`, followed by `/NAME` for a database. */
  readonly text: string
}

const databasePath = splitDottedPath('controlPlane.backingStore.database.external')
const etcdPath = splitDottedPath('controlPlane.backingStore.etcd.external')

/** Lists the addresses of an external store. A flag wins over the settings of the backing store. */
export function listStoreAddresses(values: JsonObject, chart: string): readonly StoreAddress[] {
  const distro = resolveDistro(values, parseMinorNumber(chart) ?? 0)
  const { etcdServers } = readStoreFlags(values, distro)
  if (etcdServers.length > 0)
    return etcdServers.map((text) => ({ path: ['controlPlane', 'distro', distro], text }))
  if (read.isTrue(values, [...etcdPath, 'enabled'])) {
    const path = [...etcdPath, 'endpoint']
    return splitEtcdServers(read.string(values, path)).map((text) => ({ path, text }))
  }
  // A connector creates a database for each virtual cluster.
  const hasConnector = read.string(values, [...databasePath, 'connector']) !== ''
  if (!read.isTrue(values, [...databasePath, 'enabled']) || hasConnector) return []
  const path = [...databasePath, 'dataSource']
  const database = parseDatabaseAddress(read.string(values, path))
  return database ? [{ path, text: `${database.host}:${database.port}/${database.name}` }] : []
}

interface RenderedStore {
  readonly topology: Topology
  readonly effectiveValues: JsonObject
  readonly manifests: readonly Manifest[]
}

/** Source: `GetEtcdEndpoint` in pkg/etcd of loft-sh/vcluster. */
export function listDefaultEtcdServers({
  topology: { store },
  effectiveValues,
  manifests,
}: RenderedStore): readonly string[] {
  if (store === 'external-etcd')
    return splitEtcdServers(read.string(effectiveValues, [...etcdPath, 'endpoint']))
  if (store === 'deployed-etcd') return [`${findEtcdWorkload(manifests)?.name ?? ''}:2379`]
  return [store === 'embedded-etcd' ? '127.0.0.1:2379' : 'unix:///data/kine.sock']
}

/** Lists the servers in `--etcd-servers` that are not known to be the backing store, without any login. */
export function listOtherEtcdServers(release: RenderedStore, distro: Distro): readonly string[] {
  const defaultServers = listDefaultEtcdServers(release)
  return readStoreFlags(release.effectiveValues, distro)
    .etcdServers.filter((server) => !defaultServers.includes(server))
    .map((server) => server.slice(server.lastIndexOf('@') + 1))
}
