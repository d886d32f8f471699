import { isGoAddress } from './grammars.ts'

/**
 * Whether Go's `net/url` parses a text. It accepts nearly everything: relative paths, missing hosts, unknown schemes.
 * Since Go 1.26 (vCluster 0.35), the host of a web address can have only one colon.
 */
export function isGoUrl(text: string, minor: number): boolean {
  const hash = text.indexOf('#')
  const front = hash < 0 ? text : text.slice(0, hash)
  if (hasControl(front) || (hash >= 0 && hasBadEscape(text.slice(hash + 1)))) return false
  if (front === '*') return true
  const scheme = /^([A-Za-z][A-Za-z0-9+.-]*):/.exec(front)?.[1]
  if (scheme === undefined && front.startsWith(':')) return false
  const [rest = ''] = (scheme === undefined ? front : front.slice(scheme.length + 1)).split('?')
  if (!rest.startsWith('/')) return scheme !== undefined || !(rest.split('/')[0] ?? '').includes(':')
  if (!rest.startsWith('//') || (scheme === undefined && rest.startsWith('///'))) return !hasBadEscape(rest)
  const [authority = ''] = rest.slice(2).split('/')
  const isStrict = minor >= 35 && /^https?$/i.test(scheme ?? '')
  return isAuthority(authority, isStrict) && !hasBadEscape(rest.slice(2 + authority.length))
}

function isAuthority(text: string, isStrict: boolean): boolean {
  const at = text.lastIndexOf('@')
  const user = text.slice(0, Math.max(at, 0))
  if (!/^[A-Za-z0-9\-._~:!$&'()*+,;=%@]*$/.test(user) || hasBadEscape(user)) return false
  const host = text.slice(at + 1)
  const open = host.lastIndexOf('[')
  if (open > 0) return false
  if (open === 0) return isBracketed(host)
  const colon = isStrict ? host.indexOf(':') : host.lastIndexOf(':')
  return (colon < 0 || /^:\d*$/.test(host.slice(colon))) && !hasBadHostText(host)
}

function isBracketed(host: string): boolean {
  const close = host.lastIndexOf(']')
  const [address = '', zone] = host.slice(1, close).split('%25')
  const isIPv6 = address.includes(':') && isGoAddress(address)
  return close > 0 && /^(?::\d*)?$/.test(host.slice(close + 1)) && zone !== '' && isIPv6
}

// oxlint-disable-next-line no-control-regex
const hasControl = (text: string): boolean => /[\u0000-\u001F\u007F]/.test(text)

const hasBadEscape = (text: string): boolean => /%(?![0-9A-Fa-f]{2})/.test(text)

const hasBadHostText = (text: string): boolean =>
  hasBadEscape(text) ||
  /%(?!25)[0-7]/.test(text) ||
  /[^A-Za-z0-9\-_.~!$&'()*+,;=:[\]<>"%\u0080-\uFFFF]/.test(text)
