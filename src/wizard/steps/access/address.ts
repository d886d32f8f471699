import { parsersByFormat, type Parsed } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'

// Parses and formats the address (host and port) at which clients reach the API server of the virtual
// cluster.

/** Where clients reach the API. */
export interface Address {
  /** A DNS name in lowercase, or an IP address without brackets. */
  readonly host: string
  /** Null for the usual port of HTTPS. */
  readonly port: number | null
}

const httpsPort = 443
const maxPort = 65535

/** Matches `https://api.example.com:8443/path` and `[::1]:8443`. Everything but the host is optional. */
const addressPattern =
  /^(?:https?:\/\/)?(?:\[(?<ipv6Host>[0-9a-f:.]+)\]|(?<otherHost>[^:/?#\s]+))(?::(?<portText>\d{1,5}))?(?:[/?#]\S*)?$/i

/** Matches `10.0.0.7`: four numbers up to 255, each followed by a dot or by the end of the text. */
const ipv4Pattern = /^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.|$)){4}$/

/** Matches `2001:db8::1`. This is a loose test: hexadecimal digits, dots, and at least two colons. */
const ipv6Pattern = /^(?=.*:.*:)[0-9a-f:.]{2,45}$/i

export const isIp = (host: string): boolean => ipv4Pattern.test(host) || ipv6Pattern.test(host)

/** Extracts the address from a URL, a host name or an IP address. Returns null if the text has none. */
export function extractAddress(text: string): Address | null {
  const trimmedText = text.trim()
  // `addressPattern` accepts an IPv6 address only in brackets, because its colons look like the start of a
  // port.
  if (ipv6Pattern.test(trimmedText)) return { host: trimmedText.toLowerCase(), port: null }
  const { ipv6Host, otherHost, portText } = addressPattern.exec(trimmedText)?.groups ?? {}
  const host = otherHost ?? ipv6Host
  if (host === undefined) return null
  const port = portText === undefined ? httpsPort : Number(portText)
  // A DNS name may end in a dot.
  return { host: host.toLowerCase().replace(/\.$/, ''), port: port === httpsPort ? null : port }
}

const bracketIpv6 = (host: string): string => (ipv6Pattern.test(host) ? `[${host}]` : host)

/** Formats an address for its field: `vc1.acme.eu`, `node-1:31443`. Null gives an empty text. */
export function formatAddress(address: Address | null): string {
  if (address === null) return ''
  return address.port === null ? address.host : `${bracketIpv6(address.host)}:${address.port}`
}

/** Formats an address as the `server` of a kubeconfig. */
export const formatServerUrl = ({ host, port }: Address): string =>
  `https://${bracketIpv6(host)}${port === null ? '' : `:${port}`}`

/**
 * Validates what the user typed, and returns it in the form that the field shows: `https://API.acme.eu:443/`
 * gives `api.acme.eu`.
 */
export function validateAddressText(
  text: string,
  { requiresDnsName }: { readonly requiresDnsName: boolean },
): Parsed<string> {
  if (text.trim() === '') return { ok: true, value: '' }
  const address = extractAddress(text)
  if (address === null) return { ok: false, reason: t`This must be a DNS name, such as api.example.com.` }
  const { host, port } = address
  const isPortOutOfRange = port !== null && (port < 1 || port > maxPort)
  if (isPortOutOfRange) return { ok: false, reason: t`A port is a number from 1 to 65535.` }
  if (isIp(host)) {
    if (requiresDnsName) return { ok: false, reason: t`This must be a DNS name, not an IP address.` }
  } else {
    const parsedName = parsersByFormat['dns-subdomain'](host)
    if (!parsedName.ok) return parsedName
  }
  return { ok: true, value: formatAddress(address) }
}
