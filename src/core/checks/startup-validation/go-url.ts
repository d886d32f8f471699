import { isIpAddressForGo } from './grammars.ts'

// The vCluster control plane parses URLs with Go's `net/url`. This file repeats the checks of that parser,
// which accepts nearly everything: relative paths, missing hosts and unknown schemes.

/** vCluster 0.35 is built with Go 1.26, in which the host of an HTTP or HTTPS URL can have only one colon. */
const firstChartMinorWithColonLimit = 35

/** Matches `https:` at the start of a URL. */
const schemePattern = /^(?<scheme>[A-Za-z][A-Za-z0-9+.-]*):/
const httpSchemePattern = /^https?$/i

/** Matches the part before the `@` of an authority, such as `user:password`. */
const userInfoPattern = /^[A-Za-z0-9\-._~:!$&'()*+,;=%@]*$/

/** Matches `:443`, a colon alone, and the empty text. */
const optionalPortPattern = /^(?::\d*)?$/

// oxlint-disable-next-line no-control-regex
const controlCharacterPattern = /[\u0000-\u001F\u007F]/

/** Matches a percent sign without two hexadecimal digits, as in `%zz`. */
const brokenEscapePattern = /%(?![0-9A-Fa-f]{2})/

/** Matches an escaped ASCII character such as `%20`, except for `%25`, the percent sign itself. */
const escapedAsciiPattern = /%(?!25)[0-7]/

/** Matches a character that no host may contain, such as a space or a backslash. */
const forbiddenHostCharacterPattern = /[^A-Za-z0-9\-_.~!$&'()*+,;=:[\]<>"%\u0080-\uFFFF]/

/**
 * Checks a URL of the form `scheme://authority/path?query#fragment`, in which every part is optional. The
 * chart version decides which version of Go parses it.
 */
export function canControlPlaneParseUrl(url: string, chartMinor: number): boolean {
  const { before: urlWithoutFragment, after: fragment } = splitAtFirst(url, '#')
  if (controlCharacterPattern.test(urlWithoutFragment) || brokenEscapePattern.test(fragment)) return false
  // Go accepts a lone `*`, as in the HTTP request `OPTIONS *`.
  if (urlWithoutFragment === '*') return true

  // Go does not check the query any further.
  const urlWithoutQuery = splitAtFirst(urlWithoutFragment, '?').before
  const scheme = schemePattern.exec(urlWithoutQuery)?.groups?.['scheme']
  if (scheme === undefined) return isValidWithoutScheme(urlWithoutQuery)

  const afterScheme = urlWithoutQuery.slice(`${scheme}:`.length)
  // Without a slash after the scheme, as in `mailto:me`, the rest is not parsed.
  if (!afterScheme.startsWith('/')) return true
  const allowsOnlyOneColon = chartMinor >= firstChartMinorWithColonLimit && httpSchemePattern.test(scheme)
  return isValidAuthorityAndPath(afterScheme, { allowsOnlyOneColon })
}

/** Splits `a#b#c` at `#` into `a` and `b#c`. Without the separator, `after` is empty. */
function splitAtFirst(text: string, separator: string): { readonly before: string; readonly after: string } {
  const index = text.indexOf(separator)
  if (index < 0) return { before: text, after: '' }
  return { before: text.slice(0, index), after: text.slice(index + separator.length) }
}

/** Checks `relative/path`, `/path` or `//host/path`. */
function isValidWithoutScheme(url: string): boolean {
  const isRelativePath = !url.startsWith('/')
  if (isRelativePath) {
    const firstSegment = splitAtFirst(url, '/').before
    return !firstSegment.includes(':')
  }
  // Without a scheme, three slashes begin a path and not an empty authority.
  if (url.startsWith('///')) return isValidPath(url)
  return isValidAuthorityAndPath(url, { allowsOnlyOneColon: false })
}

interface HostOptions {
  readonly allowsOnlyOneColon: boolean
}

/** Checks `//user@host:port/path`, or `/path` alone. */
function isValidAuthorityAndPath(text: string, hostOptions: HostOptions): boolean {
  const hasAuthority = text.startsWith('//')
  if (!hasAuthority) return isValidPath(text)
  const { before: authority, after: path } = splitAtFirst(text.slice('//'.length), '/')
  return isValidAuthority(authority, hostOptions) && isValidPath(path)
}

function isValidPath(path: string): boolean {
  return !brokenEscapePattern.test(path)
}

/** Checks `user@host:port`, or `host:port` alone. */
function isValidAuthority(authority: string, hostOptions: HostOptions): boolean {
  const atSignIndex = authority.lastIndexOf('@')
  if (atSignIndex < 0) return isValidHostAndPort(authority, hostOptions)
  const userInfo = authority.slice(0, atSignIndex)
  const isUserInfoValid = userInfoPattern.test(userInfo) && !brokenEscapePattern.test(userInfo)
  return isUserInfoValid && isValidHostAndPort(authority.slice(atSignIndex + 1), hostOptions)
}

/** Checks `example.com:443` or `[::1]:443`. The port is optional. */
function isValidHostAndPort(hostAndPort: string, { allowsOnlyOneColon }: HostOptions): boolean {
  const bracketIndex = hostAndPort.lastIndexOf('[')
  if (bracketIndex > 0) return false
  if (bracketIndex === 0) return isValidIpv6AndPort(hostAndPort)
  // If the port begins at the first colon, any further colon makes it invalid.
  const portIndex = allowsOnlyOneColon ? hostAndPort.indexOf(':') : hostAndPort.lastIndexOf(':')
  const port = portIndex < 0 ? '' : hostAndPort.slice(portIndex)
  return optionalPortPattern.test(port) && !hasInvalidHostCharacters(hostAndPort)
}

/**
 * Checks `[::1]:443`. The address may have a zone after `%25`, an escaped percent sign: `[fe80::1%25eth0]`.
 */
function isValidIpv6AndPort(hostAndPort: string): boolean {
  const closingIndex = hostAndPort.lastIndexOf(']')
  if (closingIndex < 0) return false
  const [address = '', zone] = hostAndPort.slice(1, closingIndex).split('%25')
  const port = hostAndPort.slice(closingIndex + 1)
  const isIpv6 = address.includes(':') && isIpAddressForGo(address)
  const isZonePresentButEmpty = zone === ''
  return isIpv6 && !isZonePresentButEmpty && optionalPortPattern.test(port)
}

function hasInvalidHostCharacters(host: string): boolean {
  return (
    brokenEscapePattern.test(host) ||
    escapedAsciiPattern.test(host) ||
    forbiddenHostCharacterPattern.test(host)
  )
}
