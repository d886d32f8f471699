import type { Release } from '../../config.ts'
import { bareHost } from '../../text/formats/host-name.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { databaseOf } from './data-source.ts'
import { paths } from './paths.ts'

/** An environment variable of the control plane's container. */
export interface EnvVariable {
  /** The item of its list. */
  readonly path: Path
  readonly name: string
  /** Null if it comes from `valueFrom`. */
  readonly value: string | null
}

export const controlPlaneEnv: Path = [...paths.controlPlane, 'env']

/** The variables that the values set, in the order of the container: those of the distribution come last. */
export function envVariables(values: JsonObject): readonly EnvVariable[] {
  const distros = ['controlPlane', 'distro']
  const distro = ['k3s', 'k0s'].find((one) => read.flag(values, [...distros, one, 'enabled'])) ?? 'k8s'
  return [controlPlaneEnv, [...distros, distro, 'env']].flatMap((list) =>
    read.list(values, list).map((item, index) => ({
      path: [...list, String(index)],
      name: read.text(item, ['name']),
      value: isObject(item) && isObject(item['valueFrom']) ? null : read.scalar(item, ['value']),
    })),
  )
}

/** The variable that Go reads: the name in uppercase, or in lowercase if that one is empty. Kubernetes keeps the last one of a name. */
export const proxyVariable = (
  variables: readonly EnvVariable[],
  name: 'HTTP_PROXY' | 'HTTPS_PROXY' | 'NO_PROXY',
): EnvVariable | undefined =>
  [name, name.toLowerCase()]
    .map((spelt) => variables.findLast((one) => one.name === spelt))
    .find((one) => one !== undefined && one.value !== '')

/** The entries of a value of NO_PROXY. */
export const noProxyEntries = (text: string): readonly string[] =>
  text
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '')

/** The kubelet replaces this with the address at which pods reach the API server of the host cluster. */
export const hostApiEntry = '$(KUBERNETES_SERVICE_HOST)'

/** An address at which the control plane connects to etcd. */
export interface EtcdAddress {
  readonly kind: 'deployed' | 'embedded' | 'external'
  readonly host: string
  readonly port: string
  /** What exempts it in NO_PROXY. */
  readonly entry: string
}

type Names = Pick<Release, 'name' | 'namespace'>

/**
 * Deployed etcd is reached by the short name of its Service, and the members of embedded etcd by names without `.svc`. Source:
 * loft-sh/vcluster pkg/etcd/client.go and pkg/certs/ensure.go at v0.36.1.
 */
export function etcdAddresses(values: JsonObject, { name, namespace }: Names): readonly EtcdAddress[] {
  const isEmbedded = read.flag(values, paths.embeddedEtcdEnabled)
  const isDeployed = read.flag(values, isEmbedded ? paths.migrateFromDeployedEtcd : paths.deployedEtcdEnabled)
  const hasService =
    read.word(values, [...paths.backingStore, 'etcd', 'deploy', 'service', 'enabled']) !== 'false'
  const service = hasService ? `${name}-etcd` : `${name}-etcd-headless`
  const peers = `.${name}-headless.${namespace}`
  const endpoints = read.flag(values, paths.externalEtcdEnabled)
    ? noProxyEntries(read.text(values, [...paths.externalEtcd, 'endpoint']))
    : []
  return [
    ...(isDeployed ? [{ kind: 'deployed', host: service, port: '2379', entry: service } as const] : []),
    ...(isEmbedded
      ? [{ kind: 'embedded', host: `${name}-0${peers}`, port: '2380', entry: peers } as const]
      : []),
    ...endpoints.flatMap((endpoint) => {
      const host = bareHost(endpoint)
      const port = /:(\d+)\/?$/.exec(endpoint)?.[1] ?? '443'
      return host === null ? [] : ({ kind: 'external', host, port, entry: host } as const)
    }),
  ]
}

/** Pods and Services usually have private addresses, and clouds hand out credentials at link-local ones. */
const localRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '169.254.0.0/16']

/** The entries of NO_PROXY for everything that the control plane reaches directly. The values need not include the chart defaults. */
export function directEntries(values: JsonObject, release: Names): readonly string[] {
  const database = read.flag(values, paths.externalDatabaseEnabled)
    ? bareHost(databaseOf(read.text(values, paths.dataSource))?.host ?? '')
    : null
  const domain = bareHost(read.text(values, ['networking', 'advanced', 'clusterDomain']))
  return [
    ...new Set([
      ...etcdAddresses(values, release).map(({ entry }) => entry),
      ...(database === null ? [] : [database]),
      hostApiEntry,
      'localhost',
      '127.0.0.1',
      '.svc',
      '.cluster.local',
      ...(domain === null ? [] : [`.${domain}`]),
      ...localRanges,
    ]),
  ]
}
