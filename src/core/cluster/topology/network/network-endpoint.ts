import type { Path, JsonObject } from '../../../text/json.ts'
import { extractValidHost } from '../../../text/formats/host-name.ts'
import { isLoopback } from './no-proxy.ts'

// Reads the host and port of a server that the control plane connects to, and works out whether the network
// policy of the chart needs an extra egress rule for it.

export interface NetworkEndpoint {
  /** This is empty if the values do not tell the host. */
  readonly host: string
  readonly port: number
  /** The egress rule to add. It is null if the network policy of the chart already allows the connection. */
  readonly requiredEgressRule: JsonObject | null
}

/** One server that the control plane connects to. */
export interface Destination extends NetworkEndpoint {
  readonly kind:
    | 'deployed-etcd'
    | 'embedded-etcd'
    | 'external-etcd'
    | 'database'
    | 'host-api'
    | 'identity' // The server that gives pods their cloud credentials on GKE or EKS.
    | 'proxy'
    | 'issuer' // An OpenID Connect issuer.
    | 'bucket'
  /** The setting that causes the connection. */
  readonly path: Path
  /** The variable whose proxy the client uses. It is null if the client never uses a proxy. */
  readonly proxyVariableName: 'HTTP_PROXY' | 'HTTPS_PROXY' | null
  /** The entry that NO_PROXY needs. It is null if a proxy can usually reach the server. */
  readonly noProxyEntry: string | null
}

/** The network policy of the chart lets the control plane connect to these ports everywhere. */
const openPorts: ReadonlySet<number> = new Set([443, 6443, 8443])
const maxPort = 65_535

const upToAtSignPattern = /.*@/
const schemePattern = /^\w+:\/\//
const pathOrQueryStartPattern = /[/?]/
const portPattern = /:(?<port>\d{1,5})$/

export function createNetworkEndpoint(host: string, port: number): NetworkEndpoint {
  const isAlreadyAllowed = openPorts.has(port) || isLoopback(host)
  return { host, port, requiredEgressRule: isAlreadyAllowed ? null : { ports: [{ port, protocol: 'TCP' }] } }
}

/**
 * Reads the host and port of a URL. Returns null if the URL is empty, or if its port is invalid or may come
 * from a variable.
 */
export function parseNetworkEndpoint(
  url: string,
  defaultPort = getSchemeDefaultPort(url),
): NetworkEndpoint | null {
  const hostAndPort = extractHostAndPort(url)
  if (hostAndPort === '') return null
  const writtenPort = portPattern.exec(hostAndPort)?.groups?.['port']
  const mayPortComeFromVariable = writtenPort === undefined && hostAndPort.includes('$(')
  if (mayPortComeFromVariable) return null
  const port = Number(writtenPort ?? defaultPort)
  if (port <= 0 || port > maxPort) return null
  return createNetworkEndpoint(extractValidHost(hostAndPort) ?? '', port)
}

/** Reduces `https://user@host:8443/path` to `host:8443`. */
function extractHostAndPort(url: string): string {
  const fromHostOnwards = url.replace(upToAtSignPattern, '').replace(schemePattern, '')
  const [hostAndPort = ''] = fromHostOnwards.split(pathOrQueryStartPattern)
  return hostAndPort
}

/** Returns the port that Go uses if the URL has none. */
function getSchemeDefaultPort(url: string): number {
  if (url.startsWith('https:')) return 443
  return url.startsWith('socks') ? 1080 : 80
}
