// Checks and extracts host names and IP addresses.

const maxHostNameLength = 253
const dnsLabel = '[a-z0-9](?:[-a-z0-9]*[a-z0-9])?'
/** Matches `example.com` and `*.example.com`. */
const hostNamePattern = new RegExp(`^(?:\\*\\.)?${dnsLabel}(?:\\.${dnsLabel})*$`)

const numberUpTo255 = String.raw`(?:25[0-5]|2[0-4]\d|1?\d?\d)`
/** Matches `10.0.0.1`. */
const ipv4Pattern = new RegExp(`^${numberUpTo255}(?:\\.${numberUpTo255}){3}$`)
/** Matches hexadecimal digits and dots with at least two colons, such as `fe80::1`. */
const ipv6Pattern = /^(?=.*:.*:)[0-9a-f:.]+$/i

/**
 * Skips an optional `scheme://` and `user@`, and captures the host of `https://[::1]:443` or `example.com/a`.
 */
const urlHostPattern =
  /^(?:[a-z][a-z0-9+.-]*:\/\/)?(?:[^@/]*@)?(?:\[(?<bracketedHost>[^\]]+)\]|(?<plainHost>[^:/?#]+))/i
/** Matches the `/8` of `10.0.0.0/8`. */
const prefixLengthPattern = /\/\d+$/

/**
 * Checks whether Kubernetes accepts a text as the host of an Ingress or route: a DNS name in lowercase, also
 * with a wildcard as the first label. `isRelaxed` also accepts uppercase, underscores and a final dot, which
 * certificates and resolvers do.
 */
export function isHostName(text: string, { isRelaxed = false } = {}): boolean {
  const host = isRelaxed ? toStrictSpelling(text) : text
  return host.length <= maxHostNameLength && hostNamePattern.test(host) && !looksLikeIpAddress(host)
}

/**
 * Lets a relaxed name pass the strict pattern. An underscore counts as a letter, so `_My.Host.` becomes
 * `xmy.host`.
 */
function toStrictSpelling(host: string): string {
  return host.toLowerCase().replaceAll('_', 'x').replace(/\.$/, '')
}

/** Checks whether a text has the shape of an IPv4 or IPv6 address. */
export const looksLikeIpAddress = (text: string): boolean => ipv4Pattern.test(text) || ipv6Pattern.test(text)

/** Returns the host of a URL or of `host:port`, in lowercase, or null if there is none. It may be invalid. */
export function extractUncheckedHost(text: string): string | null {
  const { bracketedHost, plainHost } = urlHostPattern.exec(text.trim())?.groups ?? {}
  const host = bracketedHost ?? plainHost
  return host?.toLowerCase() ?? null
}

/**
 * Strips scheme, port and path from a text. Returns null if no valid host remains, or if the text is an IP
 * range such as `10.0.0.0/8`.
 */
export function extractValidHost(text: string): string | null {
  const isIpRange = prefixLengthPattern.test(text) && !text.includes('://')
  if (isIpRange) return null
  const host = extractUncheckedHost(text)
  if (host === null) return null
  return looksLikeIpAddress(host) || isHostName(host) ? host : null
}
