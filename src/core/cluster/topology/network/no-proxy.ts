import { parseIpAddress, containsIpRange } from '../../../text/formats/ip.ts'
import { hostApiAddressVariable } from '../env-variables.ts'

// Decides whether a connection bypasses the HTTP proxy, by matching the entries of NO_PROXY as Go does.
// Source: golang.org/x/net/http/httpproxy.

interface NoProxyEntry {
  /** A domain, an IP address or an IP range. */
  readonly pattern: string
  /** This is empty if the entry applies to all ports. */
  readonly port: string
}

/** Matches `example.com:443` and `[::1]:443`. An IPv6 address has a port only if it is in brackets. */
const entryWithPortPattern = /^(?:\[(?<ipv6Address>[^\]]+)\]|(?<nameOrIpv4>[^:]+)):(?<port>[^:]*)$/

/** Checks whether a connection bypasses the proxy. `hostname` can also be an IP address. */
export function isExemptFromProxy(entries: readonly string[], hostname: string, port: number): boolean {
  if (isLoopback(hostname)) return true
  return entries.some((entry) => entry === '*' || matchesEntry(entry, hostname, port))
}

/** Go never uses a proxy for these. */
export function isLoopback(hostname: string): boolean {
  return (
    hostname === 'localhost' || containsIpRange('127.0.0.0/8', hostname) || containsIpRange('::1', hostname)
  )
}

/**
 * New GKE clusters take their Service addresses from 34.118.224.0/20 (terraform-google-kubernetes-engine,
 * issue 1949).
 */
const gkeApiAddress = '34.118.224.1'
const linkLocalRange = '169.254.0.0/16'

/**
 * Checks whether an entry could match the API server of the host cluster, whose IP address is not in the
 * values.
 */
export function couldEntryMatchHostApi(entry: string, platform: string | null = null): boolean {
  const { pattern, port } = parseEntry(entry)
  const isForAnotherPort = /^\d+$/.test(port) && port !== '443'
  if (isForAnotherPort) return false
  // Kubernetes replaces both variables with the address of the API server.
  const isApiAddressVariable =
    pattern === hostApiAddressVariable || pattern === '$(KUBERNETES_PORT_443_TCP_ADDR)'
  if (pattern === '*' || isApiAddressVariable) return true
  if (platform === 'gke') return containsIpRange(pattern, gkeApiAddress)

  // Elsewhere, any IP address or range could contain the API server, unless it is loopback or link-local.
  const [baseAddress = ''] = pattern.split('/')
  return (
    isIpAddressOrRange(pattern) && !isLoopback(baseAddress) && !containsIpRange(linkLocalRange, baseAddress)
  )
}

function parseEntry(entry: string): NoProxyEntry {
  const { ipv6Address, nameOrIpv4, port = '' } = entryWithPortPattern.exec(entry)?.groups ?? {}
  return { pattern: ipv6Address ?? nameOrIpv4 ?? entry, port }
}

function matchesEntry(entry: string, hostname: string, port: number): boolean {
  const { pattern, port: entryPort } = parseEntry(entry.toLowerCase())
  if (entryPort !== '') {
    // A range cannot have a port.
    const isRange = pattern.includes('/')
    if (isRange || entryPort !== String(port)) return false
  }
  // Names are not resolved, so a range only matches IP addresses.
  if (parseIpAddress(hostname)) return containsIpRange(pattern, hostname)

  // `*.example.com` and `.example.com` match only subdomains. `example.com` also matches itself.
  const domain = pattern.replace(/^\*\./, '.')
  if (domain.startsWith('.')) return hostname.endsWith(domain)
  return hostname === domain || hostname.endsWith(`.${domain}`)
}

/** `containsIpRange` is false for text that it cannot parse, and every valid range contains itself. */
function isIpAddressOrRange(text: string): boolean {
  return containsIpRange(text, text)
}
