import { isIpAddressForGo } from './grammars.ts'

/**
 * Checks whether Go's `net/url`, which the vCluster control plane uses, can parse a text. It accepts nearly
 * everything: relative paths, missing hosts, unknown schemes. Since Go 1.26 (vCluster 0.35), the host of a
 * web address can have only one colon.
 */
export function isGoUrl(text: string, minor: number): boolean {
  // A URL is `scheme://authority/path?query#fragment`, and is taken apart from the outside in.
  const hashIndex = text.indexOf('#')
  const withoutFragment = hashIndex < 0 ? text : text.slice(0, hashIndex)
  if (hasControlCharacter(withoutFragment) || (hashIndex >= 0 && hasBadEscape(text.slice(hashIndex + 1))))
    return false
  if (withoutFragment === '*') return true
  const scheme = /^([A-Za-z][A-Za-z0-9+.-]*):/.exec(withoutFragment)?.[1]
  if (scheme === undefined && withoutFragment.startsWith(':')) return false
  const [afterScheme = ''] = (
    scheme === undefined ? withoutFragment : withoutFragment.slice(scheme.length + 1)
  ).split('?')
  // `mailto:me` or a relative path, whose first segment must have no colon.
  if (!afterScheme.startsWith('/'))
    return scheme !== undefined || !(afterScheme.split('/')[0] ?? '').includes(':')
  // An absolute path without a host.
  if (!afterScheme.startsWith('//') || (scheme === undefined && afterScheme.startsWith('///')))
    return !hasBadEscape(afterScheme)
  const [authority = ''] = afterScheme.slice(2).split('/')
  const isStrict = minor >= 35 && /^https?$/i.test(scheme ?? '')
  return isAuthority(authority, isStrict) && !hasBadEscape(afterScheme.slice(2 + authority.length))
}

/** Checks `user@host:port`. With `isStrict`, the port begins at the first colon instead of the last. */
function isAuthority(text: string, isStrict: boolean): boolean {
  const atSignIndex = text.lastIndexOf('@')
  const user = text.slice(0, Math.max(atSignIndex, 0))
  if (!/^[A-Za-z0-9\-._~:!$&'()*+,;=%@]*$/.test(user) || hasBadEscape(user)) return false
  const host = text.slice(atSignIndex + 1)
  const bracketIndex = host.lastIndexOf('[')
  if (bracketIndex > 0) return false
  if (bracketIndex === 0) return isBracketedIpv6(host)
  const colonIndex = isStrict ? host.indexOf(':') : host.lastIndexOf(':')
  return (colonIndex < 0 || /^:\d*$/.test(host.slice(colonIndex))) && !hasBadHostText(host)
}

/** Checks `[::1]:443`. The address may have a zone after `%25`, an escaped percent sign. */
function isBracketedIpv6(host: string): boolean {
  const closingIndex = host.lastIndexOf(']')
  const [address = '', zone] = host.slice(1, closingIndex).split('%25')
  const isIPv6 = address.includes(':') && isIpAddressForGo(address)
  return closingIndex > 0 && /^(?::\d*)?$/.test(host.slice(closingIndex + 1)) && zone !== '' && isIPv6
}

// oxlint-disable-next-line no-control-regex
const hasControlCharacter = (text: string): boolean => /[\u0000-\u001F\u007F]/.test(text)

const hasBadEscape = (text: string): boolean => /%(?![0-9A-Fa-f]{2})/.test(text)

/**
 * A host may escape only non-ASCII bytes and the percent sign, and may contain only the listed characters.
 */
const hasBadHostText = (text: string): boolean =>
  hasBadEscape(text) ||
  /%(?!25)[0-7]/.test(text) ||
  /[^A-Za-z0-9\-_.~!$&'()*+,;=:[\]<>"%\u0080-\uFFFF]/.test(text)
