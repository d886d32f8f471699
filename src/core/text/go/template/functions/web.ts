import { hexToBytes } from '@noble/hashes/utils.js'
import { bytesToGoString } from '../../encodings.ts'
import { defineGoFunction, type GoFunctionTable } from '../function.ts'
import { quoteGoString } from '../printf.ts'
import { createGoError, getMapEntryOrUndefined, type GoMap, type GoValue } from '../value.ts'

// The functions of Helm's templates that escape text for HTML and URLs, and that split and join URLs.

const htmlEscapesByCharacter: Readonly<Record<string, string>> = {
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '\u0000': '\ufffd',
}

const schemePart = '(?:(?<scheme>[A-Za-z][A-Za-z0-9+.-]*):)?'
const authorityPart = '(?://(?:(?<userinfo>[^/?#@]*)@)?(?<host>[^/?#]*))?'
const pathPart = '(?<path>[^?#]*)'
const queryPart = String.raw`(?:\?(?<query>[^#]*))?`
const fragmentPart = '(?:#(?<fragment>.*))?'
/** Matches `scheme://userinfo@host/path?query#fragment`, where each part is optional. */
const urlPattern = new RegExp(`^${schemePart}${authorityPart}${pathPart}${queryPart}${fragmentPart}$`, 's')

/** Matches a `%` that two hexadecimal digits do not follow, such as `%zz`. */
const invalidEscapePattern = /%(?![\da-f]{2}).{0,2}/i
/** Matches consecutive escapes, such as `%c3%a4`. */
const escapeRunPattern = /(?:%..)+/g

export const urlAndHtmlFunctions: GoFunctionTable = {
  html: defineGoFunction(['string'], ([text]) => escapeHtml(text)),
  urlquery: defineGoFunction(['string'], ([text]) => escapeQuery(text)),
  urlParse: defineGoFunction(['string'], ([text]) => parseUrl(text)),
  urlJoin: defineGoFunction(['map'], ([parts]) => joinUrl(parts)),
}

function escapeHtml(text: string): string {
  return text.replace(/["'&<>\0]/g, (character) => htmlEscapesByCharacter[character] ?? character)
}

/**
 * Ports Go's `QueryEscape`, which escapes five more characters than JavaScript, and writes a space as `+`.
 */
function escapeQuery(text: string): string {
  return encodeURIComponent(text)
    .replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+')
}

function parseUrl(text: string): GoValue {
  const parts = urlPattern.exec(text)?.groups
  if (!parts) throw createGoError('unable to parse url')
  const { scheme = '', userinfo = '', host = '', path = '', query = '', fragment = '' } = parts
  // Go calls a URL such as `mailto:a@example.com` opaque.
  const isOpaque = scheme !== '' && host === '' && path !== '' && !path.startsWith('/')
  const hostWithoutPort = host.replace(/:\d*$/, '')
  const hostWithoutBrackets = hostWithoutPort.replace(/^\[|\]$/g, '')
  return {
    scheme: scheme.toLowerCase(),
    host,
    hostname: hostWithoutBrackets,
    path: isOpaque ? '' : unescapeUrl(path),
    query,
    opaque: isOpaque ? path : '',
    fragment: unescapeUrl(fragment),
    userinfo,
  }
}

/** Unlike `decodeURIComponent`, Go accepts bytes that are not UTF-8, such as `%ff`. */
function unescapeUrl(text: string): string {
  const invalidEscape = invalidEscapePattern.exec(text)?.[0]
  if (invalidEscape)
    throw createGoError(`unable to parse url: invalid URL escape ${quoteGoString(invalidEscape)}`)
  return text.replaceAll(escapeRunPattern, (escapes) =>
    bytesToGoString(hexToBytes(escapes.replaceAll('%', ''))),
  )
}

/** Builds a URL from a map like the one that `parseUrl` returns. */
function joinUrl(parts: GoMap): string {
  const scheme = readUrlPart(parts, 'scheme')
  const authority = formatAuthority(readUrlPart(parts, 'userinfo'), readUrlPart(parts, 'host'))
  const path = readUrlPart(parts, 'path')
  const opaqueText = readUrlPart(parts, 'opaque')
  let url = scheme ? `${scheme}:` : ''
  url += opaqueText === '' ? authority + encodeURI(path) : opaqueText
  const query = readUrlPart(parts, 'query')
  if (query) url += `?${query}`
  const fragment = readUrlPart(parts, 'fragment')
  if (fragment) url += `#${fragment}`
  return url
}

function formatAuthority(userinfo: string, host: string): string {
  if (userinfo) return `//${userinfo}@${host}`
  return host ? `//${host}` : ''
}

function readUrlPart(parts: GoMap, name: string): string {
  const value = getMapEntryOrUndefined(parts, name) ?? ''
  if (typeof value !== 'string') throw createGoError(`unable to parse ${name} key`)
  return value
}
