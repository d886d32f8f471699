import { formats, type Parsed } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'

/** Where clients reach the API. */
export interface Address {
  /** A DNS name in lowercase, or an IP address without brackets. */
  readonly host: string
  /** Null for the usual port of HTTPS. */
  readonly port: number | null
}

/** Scheme, host (in brackets for IPv6), port, and anything after it. */
const form = /^(?:https?:\/\/)?(?:\[([0-9a-f:.]+)\]|([^:/?#\s]+))(?::(\d{1,5}))?(?:[/?#]\S*)?$/i
const v4 = /^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.|$)){4}$/
const v6 = /^(?=.*:.*:)[0-9a-f:.]{2,45}$/i

export const isIp = (host: string): boolean => v4.test(host) || v6.test(host)

/** The address in a URL, or in any text that people copy as one; null if there is none. */
export function typedHost(text: string): Address | null {
  const trimmed = text.trim()
  if (v6.test(trimmed)) return { host: trimmed.toLowerCase(), port: null }
  const [, ip, name = ip, digits] = form.exec(trimmed) ?? []
  if (name === undefined) return null
  const port = digits === undefined ? 443 : Number(digits)
  return { host: name.toLowerCase().replace(/\.$/, ''), port: port === 443 ? null : port }
}

const inBrackets = (host: string): string => (v6.test(host) ? `[${host}]` : host)

/** As it is shown in the field: `vc1.acme.eu`, `node-1:31443`. Empty for null. */
export const joinAddress = (address: Address | null): string =>
  address === null ? '' : address.port === null ? address.host : `${inBrackets(address.host)}:${address.port}`

/** The server of a kubeconfig. */
export const serverOf = ({ host, port }: Address): string =>
  `https://${inBrackets(host)}${port === null ? '' : `:${port}`}`

/** Reads what the user typed, as it is shown in the field. `isName`: an IP address is not possible. */
export function parseAddress(text: string, isName: boolean): Parsed<string> {
  if (text.trim() === '') return { ok: true, value: '' }
  const address = typedHost(text)
  if (address === null) return { ok: false, reason: t`This must be a DNS name, such as api.example.com.` }
  const { host, port } = address
  if (port !== null && (port < 1 || port > 65535))
    return { ok: false, reason: t`A port is a number from 1 to 65535.` }
  if (isIp(host))
    return isName
      ? { ok: false, reason: t`This must be a DNS name, not an IP address.` }
      : { ok: true, value: joinAddress(address) }
  const name = formats['dns-subdomain'](host)
  return name.ok ? { ok: true, value: joinAddress(address) } : name
}
