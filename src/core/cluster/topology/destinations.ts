import { gkeIdentityEgress, podIdentityEgress } from '../../chart/facts/cloud-networks.ts'
import type { Platform } from '../../chart/facts/platform.ts'
import type { Release } from '../../config.ts'
import { extractValidHost, looksLikeIpAddress } from '../../text/formats/host-name.ts'
import { decodeBase64 } from '../../text/go/encodings.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { readApiServerFlag } from './api-flags.ts'
import { hasGkeIdentity, findSettingNeedingPodIdentity } from './cloud-use.ts'
import { parseDatabaseAddress } from './data-source.ts'
import { findBackupJob } from './host-manifests.ts'
import { isExemptFromProxy, isLoopback } from './no-proxy.ts'
import { paths } from './paths.ts'
import {
  controlPlaneEnvPath,
  listControlPlaneVariables,
  hostApiEntry,
  splitNoProxyEntries,
  findProxyVariable,
} from './proxy.ts'
import { findSnapshotSection } from './snapshots.ts'

// Lists everything that the control plane connects to, such as etcd, a database or a bucket. A network policy
// must allow these destinations, and with an HTTP proxy, some of them must be entries of NO_PROXY.

/** One server that the control plane connects to. */
export interface Destination {
  readonly kind:
    | 'deployed-etcd'
    | 'embedded-etcd'
    | 'external-etcd'
    | 'database'
    | 'host-api'
    | 'identity'
    | 'proxy'
    | 'issuer'
    | 'bucket'
  /** The setting that causes the connection. */
  readonly path: Path
  /** Empty if the values do not tell. */
  readonly host: string
  readonly port: number
  /** The variable whose proxy the client uses; null if it uses none. */
  readonly variable: 'HTTP_PROXY' | 'HTTPS_PROXY' | null
  /** The entry that NO_PROXY needs; null if a proxy can usually reach it. */
  readonly entry: string | null
  /** The egress rule that it needs; null if the network policy of the chart lets it pass. */
  readonly egress: JsonObject | null
}

interface InstallationContext {
  readonly release: Pick<Release, 'name' | 'namespace'>
  readonly platform: Platform | null
}

/** The network policy of the chart lets the control plane connect to these everywhere. */
const openPorts: ReadonlySet<number> = new Set([443, 6443, 8443])

const linkLocalRange = '169.254.0.0/16'
const defaultNoProxyEntries = ['localhost', '127.0.0.1', '.svc', '.cluster.local']
/** Pods and Services usually have private addresses. */
const localRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', linkLocalRange]

/** The part of a destination that follows from its host and port. */
type Endpoint = Pick<Destination, 'host' | 'port' | 'egress'>

const etcdClientPort = 2379
const etcdPeerPort = 2380

const toEndpoint = (host: string, port: number): Endpoint => ({
  host,
  port,
  egress: openPorts.has(port) || isLoopback(host) ? null : { ports: [{ port, protocol: 'TCP' }] },
})

function getDefaultPort(url: string): number {
  if (url.startsWith('https:')) return 443
  return url.startsWith('socks') ? 1080 : 80
}

/**
 * Returns the host and port of a URL as a list of one, with Go's default for a missing port. The list is
 * empty if the port is invalid, or may come from a variable.
 */
function parseEndpoints(url: string, defaultPort?: number): readonly Endpoint[] {
  // Reduces `https://user@host:8443/path` to `host:8443`.
  const [address = ''] = url
    .replace(/.*@/, '')
    .replace(/^\w+:\/\//, '')
    .split(/[/?]/)
  const explicitPort = /:(\d{1,5})$/.exec(address)?.[1]
  const port = Number(explicitPort ?? defaultPort ?? getDefaultPort(url))
  const isKnown = address !== '' && (explicitPort !== undefined || !address.includes('$('))
  return isKnown && port > 0 && port < 65_536 ? [toEndpoint(extractValidHost(address) ?? '', port)] : []
}

/**
 * Deployed etcd is reached by the short name of its Service, and the members of embedded etcd by names
 * without `.svc`. Source: loft-sh/vcluster pkg/etcd/client.go and pkg/certs/ensure.go at v0.36.1.
 */
function listInternalEtcdDestinations(
  values: JsonObject,
  { name, namespace }: InstallationContext['release'],
): readonly Destination[] {
  const isEmbedded = read.isTrue(values, paths.embeddedEtcdEnabled)
  // Embedded etcd connects to deployed etcd only while it migrates from it.
  const path = isEmbedded ? paths.migrateFromDeployedEtcd : paths.deployedEtcdEnabled
  const hasService =
    read.switchAsString(values, [...paths.etcdStatefulSet.slice(0, -1), 'service', 'enabled']) !== 'false'
  const host = hasService ? `${name}-etcd` : `${name}-etcd-headless`
  const peers = `.${name}-headless.${namespace}`
  const commonFields = { path, variable: 'HTTPS_PROXY', egress: null } as const
  const deployed = {
    ...commonFields,
    kind: 'deployed-etcd',
    host,
    port: etcdClientPort,
    entry: host,
  } as const
  const embedded = {
    ...commonFields,
    kind: 'embedded-etcd',
    host: `${name}-0${peers}`,
    port: etcdPeerPort,
  } as const
  return [
    ...(read.isTrue(values, path) ? [deployed] : []),
    ...(isEmbedded ? [{ ...embedded, path: paths.embeddedEtcdEnabled, entry: peers }] : []),
  ]
}

/** An address that is still missing will usually have the standard port. */
function listExternalStoreDestinations(values: JsonObject): readonly Destination[] {
  if (read.isTrue(values, paths.externalEtcdEnabled)) {
    const path = [...paths.externalEtcd, 'endpoint']
    const addresses = splitNoProxyEntries(read.string(values, path)).flatMap((endpoint) =>
      parseEndpoints(endpoint, etcdClientPort),
    )
    return (addresses.length > 0 ? addresses : [toEndpoint('', etcdClientPort)]).map((address) => ({
      ...address,
      kind: 'external-etcd',
      path,
      variable: 'HTTPS_PROXY',
      entry: address.host || null,
    }))
  }
  if (!read.isTrue(values, paths.externalDatabaseEnabled)) return []
  const source = read.string(values, paths.externalDataSource)
  const host = extractValidHost(parseDatabaseAddress(source)?.host ?? '')
  // The port of `host:5432/db` or `tcp(host:3306)/db`.
  const port = /:(\d{1,5})\)?(?:[/?]|$)/.exec(source.replace(/.*@/, ''))?.[1]
  const address = toEndpoint(host ?? '', Number(port ?? (source.startsWith('mysql') ? 3306 : 5432)))
  return [{ ...address, kind: 'database', path: paths.externalDataSource, variable: null, entry: host }]
}

/**
 * Lists the agent from which the control plane gets its cloud identity on GKE or EKS. These agents hand out
 * tokens at a link-local address, without TLS. Google's client libraries never use a proxy for that.
 */
function listIdentityDestinations(values: JsonObject, platform: Platform | null): readonly Destination[] {
  const agent = { kind: 'identity', port: 80, entry: linkLocalRange } as const
  const annotations = splitDottedPath('controlPlane.advanced.serviceAccount.annotations')
  if (hasGkeIdentity(values, 'serviceAccount'))
    return [
      { ...agent, path: annotations, host: '169.254.169.254', variable: null, egress: gkeIdentityEgress },
    ]
  const path = platform === 'eks' ? findSettingNeedingPodIdentity(values) : null
  return path
    ? [{ ...agent, path, host: '169.254.170.23', variable: 'HTTP_PROXY', egress: podIdentityEgress }]
    : []
}

/**
 * The URL of the server that keeps scheduled snapshots. That of an S3 server other than Amazon's is the
 * parameter `url`, in Base64.
 */
function findBucketUrl(values: JsonObject): readonly [Path, string] {
  const storage = [...(findSnapshotSection(values) ?? []), 'storage']
  const type = read.string(values, [...storage, 'type'])
  let urlKey = 'blobUrl'
  if (type === 's3') urlKey = 'url'
  else if (type === 'oci') urlKey = 'repository'
  const path = [...storage, type, urlKey]
  const text = read.string(values, path)
  if (type !== 's3') return [path, text.replace(/^oci:/, 'https:')]
  const encodedUrl = /[?&]url=([^&]*)/.exec(text)?.[1] ?? ''
  return [path, decodeBase64(encodedUrl.replaceAll(/%3D/gi, '=')) ?? '']
}

/**
 * Returns the NO_PROXY entry for a name that only the DNS of the host cluster resolves, so that no proxy can
 * reach it. Returns null for other hosts.
 */
const findInClusterEntry = (host: string): string | null =>
  defaultNoProxyEntries.find((entry) => entry.startsWith('.') && host.endsWith(entry)) ??
  (host === '' || host.includes('.') || looksLikeIpAddress(host) ? null : host)

/** Servers that are reached through the proxy, if there is one and NO_PROXY does not exempt them. */
function listWebDestinations(values: JsonObject): readonly Destination[] {
  const variables = listControlPlaneVariables(values)
  const exemptEntries = splitNoProxyEntries(findProxyVariable(variables, 'NO_PROXY')?.value ?? '')
  const issuer = readApiServerFlag(values, '--oidc-issuer-url')
  const urls = [
    ['issuer', [...paths.k8sDistro, 'apiServer', 'extraArgs'], issuer.startsWith('https://') ? issuer : ''],
    ['bucket', ...findBucketUrl(values)],
    // The pods of the backup job share the network policy and the proxy of the control plane.
    ['bucket', paths.hostManifestsTemplate, findBackupJob(values)?.endpoint ?? ''],
  ] as const
  const proxies = (['HTTPS_PROXY', 'HTTP_PROXY'] as const)
    .flatMap((name) => parseEndpoints(findProxyVariable(variables, name)?.value ?? ''))
    .map((endpoint): Destination => ({
      ...endpoint,
      kind: 'proxy',
      path: controlPlaneEnvPath,
      variable: null,
      entry: null,
    }))
  return [
    ...proxies,
    ...urls.flatMap(([kind, path, url]) =>
      (/^https?:\/\//.test(url) ? parseEndpoints(url) : []).map(({ host, port, egress }): Destination => {
        const variable = url.startsWith('https:') ? 'HTTPS_PROXY' : 'HTTP_PROXY'
        const entry = findInClusterEntry(host)
        const isDirect =
          entry !== null ||
          !findProxyVariable(variables, variable) ||
          isExemptFromProxy(exemptEntries, host, port)
        return { kind, path, host, port, variable, entry, egress: isDirect ? egress : null }
      }),
    ),
  ]
}

const hostApi: Destination = {
  ...toEndpoint('', 443),
  kind: 'host-api',
  path: [],
  variable: 'HTTPS_PROXY',
  entry: hostApiEntry,
}

/** Everything that the control plane must reach. The values need not include the chart defaults. */
export const listEgressDestinations = (
  values: JsonObject,
  { release, platform }: InstallationContext,
): readonly Destination[] => [
  ...listInternalEtcdDestinations(values, release),
  ...listIdentityDestinations(values, platform),
  ...listExternalStoreDestinations(values),
  ...listWebDestinations(values),
  hostApi,
]

/** The entries of NO_PROXY for everything that the control plane reaches directly. */
export function listNoProxyEntries(
  values: JsonObject,
  release: InstallationContext['release'],
): readonly string[] {
  const domain = extractValidHost(read.string(values, ['networking', 'advanced', 'clusterDomain']))
  const generalEntries = [
    ...defaultNoProxyEntries,
    ...(domain === null ? [] : [`.${domain}`]),
    ...localRanges,
  ]
  const specificEntries = listEgressDestinations(values, { release, platform: null }).flatMap(({ entry }) =>
    entry === null || generalEntries.includes(entry) ? [] : entry,
  )
  return [...new Set([...specificEntries, ...generalEntries])]
}
