import { looksLikeIpAddress } from '../../../text/formats/host-name.ts'
import { decodeBase64 } from '../../../text/go/encodings.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { readApiServerFlag } from '../api-flags.ts'
import { readBackupJobSettings } from '../host-manifests.ts'
import { type Destination, parseNetworkEndpoint } from './network-endpoint.ts'
import { isExemptFromProxy } from './no-proxy.ts'
import { valuePaths } from '../paths.ts'
import {
  controlPlaneEnvPath,
  type EnvVariable,
  listControlPlaneEnvVariables,
  splitCommaSeparatedList,
  findProxyVariable,
} from '../env-variables.ts'
import { findSnapshotSectionPath } from '../snapshots.ts'

// Lists the HTTP proxies of the control plane, and the web servers that it may reach through them: an OpenID
// Connect issuer, and the buckets for snapshots and backups.
//
// Each of these servers is a `Destination`. Its `requiredEgressRule` is the rule that the network policy
// needs, so that the control plane can connect to the server.

/** The URL of a server, and the path of the setting that contains it. */
interface ConfiguredUrl {
  readonly kind: 'issuer' | 'bucket'
  readonly path: Path
  /** This is empty, or not an HTTP URL, if the values name no web server there. */
  readonly url: string
}

/** Only the DNS of the host cluster resolves names with these endings. */
export const clusterDnsSuffixes = ['.svc', '.cluster.local']

const httpUrlPattern = /^https?:\/\//
/** Matches the parameter in `s3://bucket/key?url=aHR0cHM6…`. */
const s3ServerParameterPattern = /[?&]url=(?<encodedUrl>[^&]*)/

export function listProxyAndWebDestinations(values: JsonObject): readonly Destination[] {
  const envVariables = listControlPlaneEnvVariables(values)
  const destinations = listProxyDestinations(envVariables)
  for (const configuredUrl of [readIssuerUrl(values), readSnapshotUrl(values), readBackupUrl(values)]) {
    const destination = toWebDestination(configuredUrl, envVariables)
    if (destination) destinations.push(destination)
  }
  return destinations
}

function listProxyDestinations(envVariables: readonly EnvVariable[]): Destination[] {
  const proxies: Destination[] = []
  for (const variableName of ['HTTPS_PROXY', 'HTTP_PROXY'] as const) {
    const proxyUrl = findProxyVariable(envVariables, variableName)?.value ?? ''
    const endpoint = parseNetworkEndpoint(proxyUrl)
    if (endpoint) {
      proxies.push({
        ...endpoint,
        kind: 'proxy',
        path: controlPlaneEnvPath,
        // The connection to a proxy is always direct.
        proxyVariableName: null,
        noProxyEntry: null,
      })
    }
  }
  return proxies
}

function readIssuerUrl(values: JsonObject): ConfiguredUrl {
  const issuerUrl = readApiServerFlag(values, '--oidc-issuer-url')
  const path = [...valuePaths.k8sDistro, 'apiServer', 'extraArgs']
  return { kind: 'issuer', path, url: issuerUrl.startsWith('https://') ? issuerUrl : '' }
}

/** Reads the URL of the server that keeps scheduled snapshots. */
function readSnapshotUrl(values: JsonObject): ConfiguredUrl {
  // Without a section for snapshots, the settings below are not found, so the URL is empty.
  const sectionPath = findSnapshotSectionPath(values) ?? []
  const storageType = read.string(values, [...sectionPath, 'storage', 'type'])
  const path = [...sectionPath, 'storage', storageType, getLocationKey(storageType)]
  const location = read.string(values, path)
  const url = storageType === 's3' ? decodeS3ServerUrl(location) : location.replace(/^oci:/, 'https:')
  return { kind: 'bucket', path, url }
}

/**
 * Returns the key that says where snapshots go. Any type other than S3 and OCI is read like Azure, which has
 * `blobUrl`.
 */
function getLocationKey(storageType: string): string {
  if (storageType === 's3') return 'url'
  return storageType === 'oci' ? 'repository' : 'blobUrl'
}

/** An S3 server other than Amazon's is named in the parameter `url`, in Base64. Returns '' without one. */
function decodeS3ServerUrl(bucketUrl: string): string {
  const encodedUrl = s3ServerParameterPattern.exec(bucketUrl)?.groups?.['encodedUrl'] ?? ''
  const base64Url = encodedUrl.replaceAll(/%3D/gi, '=')
  return decodeBase64(base64Url) ?? ''
}

/** The pods of the backup job share the network policy and the proxy of the control plane. */
function readBackupUrl(values: JsonObject): ConfiguredUrl {
  return {
    kind: 'bucket',
    path: valuePaths.hostManifestsTemplate,
    url: readBackupJobSettings(values)?.endpoint ?? '',
  }
}

/**
 * Returns null unless the URL is an HTTP URL with a known port. A server behind the proxy needs no egress
 * rule of its own, so `requiredEgressRule` is null for it.
 */
function toWebDestination(
  { kind, path, url }: ConfiguredUrl,
  envVariables: readonly EnvVariable[],
): Destination | null {
  const endpoint = httpUrlPattern.test(url) ? parseNetworkEndpoint(url) : null
  if (!endpoint) return null
  const { host, port } = endpoint
  const proxyVariable = url.startsWith('https:') ? 'HTTPS_PROXY' : 'HTTP_PROXY'
  const neededNoProxyEntry = findNeededNoProxyEntry(host)
  const noProxyEntries = splitCommaSeparatedList(findProxyVariable(envVariables, 'NO_PROXY')?.value ?? '')
  // A proxy cannot reach a host inside the cluster, so such a host needs a direct connection even while
  // NO_PROXY lacks its entry.
  const isClusterInternalHost = neededNoProxyEntry !== null
  const hasProxy = findProxyVariable(envVariables, proxyVariable) !== undefined
  const needsDirectConnection =
    isClusterInternalHost || !hasProxy || isExemptFromProxy(noProxyEntries, host, port)
  const egressRule = needsDirectConnection ? endpoint.requiredEgressRule : null
  return {
    kind,
    path,
    host,
    port,
    proxyVariableName: proxyVariable,
    noProxyEntry: neededNoProxyEntry,
    requiredEgressRule: egressRule,
  }
}

/**
 * A proxy cannot reach a name that only the DNS of the host cluster resolves. Returns the NO_PROXY entry that
 * such a host needs, such as `.svc` for `minio.backup.svc`, or null for any other host.
 */
function findNeededNoProxyEntry(host: string): string | null {
  const clusterSuffix = clusterDnsSuffixes.find((suffix) => host.endsWith(suffix))
  if (clusterSuffix) return clusterSuffix
  const isShortServiceName = host !== '' && !host.includes('.') && !looksLikeIpAddress(host)
  return isShortServiceName ? host : null
}
