import { hexToBytes } from '@noble/hashes/utils.js'
import { decodeUtf8, encodeUtf8, bytesToGoString } from '../../encodings.ts'
import { truncateBytes } from '../../print.ts'
import { defineGoFunction, defineGoFunctionWithRestArgs, type GoFunctionTable } from '../function.ts'
import { quoteGoString, sprint, sprintf } from '../printf.ts'
import {
  formatGoValue,
  unwrapGoObject,
  isGoList,
  registerGoTypeName,
  type GoValue,
  GoInt,
  isGoMap,
  createGoError,
  getGoType,
  getMapEntryOrUndefined,
  type GoMap,
  type TemplateEngineServices,
  createGoMap,
} from '../value.ts'

// The string functions of Helm's templates, which come from Go and its library sprig. Functions that can
// create long strings charge `budget` first, which limits the work of a template.

/** Creates a list of Go type `[]string`. */
export const createGoStringList = (list: readonly string[]): GoValue => registerGoTypeName('[]string', list)

const dropNulls = (values: readonly GoValue[]): readonly GoValue[] =>
  values.filter((value) => value !== null && value !== undefined)

/** sprig's conversion to a list of strings: the items of a list without nulls, or a single value. */
export function toStringList(value: GoValue): string[] {
  const list = unwrapGoObject(value)
  if (isGoList(list)) return dropNulls(list).map(formatGoValue)
  return value === undefined || value === null ? [] : [formatGoValue(value)]
}

function repeatText(text: string, count: number, budget: TemplateEngineServices['budget']): string {
  if (count < 0) throw createGoError('negative Repeat count')
  budget.chargeForString(text.length * count)
  return text.repeat(count)
}

function joinParts(
  parts: readonly string[],
  separator: string,
  budget: TemplateEngineServices['budget'],
): string {
  budget.chargeForString(parts.reduce((sum, part) => sum + part.length + separator.length, 0))
  return parts.join(separator)
}

function indent(width: number, text: string, budget: TemplateEngineServices['budget']): string {
  const pad = repeatText(' ', width, budget)
  return pad + joinParts(text.split('\n'), `\n${pad}`, budget)
}

/** In Go, an empty string matches before every character and at the end. */
function replace(from: string, to: string, text: string, budget: TemplateEngineServices['budget']): string {
  return joinParts(from === '' ? ['', ...Array.from(text), ''] : text.split(from), to, budget)
}

/** Removes all characters of a set from both ends. */
function trimAll(cutset: string, text: string): string {
  const characters = Array.from(text)
  let [start, end] = [0, characters.length]
  while (start < end && cutset.includes(characters[start] ?? '')) start++
  while (end > start && cutset.includes(characters[end - 1] ?? '')) end--
  return characters.slice(start, end).join('')
}

/** Go's white space, which has U+0085 instead of JavaScript's U+FEFF. */
const whiteSpace = '[\\t\\n\\v\\f\\r \\u0085\\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000]'
const whiteSpacePattern = new RegExp(whiteSpace, 'g')
const isSpace = (character: string): boolean => new RegExp(`^${whiteSpace}$`).test(character)

function trimSpace(text: string): string {
  let [start, end] = [0, text.length]
  while (start < end && isSpace(text.charAt(start))) start++
  while (end > start && isSpace(text.charAt(end - 1))) end--
  return text.slice(start, end)
}

/** Numbered parts, as in the result of `split`. */
const toNumberedMap = (parts: readonly string[]): GoValue =>
  registerGoTypeName('map[string]string', createGoMap(parts.map((part, i) => [`_${i}`, part])))

/** With an empty separator, Go splits between all characters. */
const splitText = (separator: string, text: string): string[] =>
  separator === '' ? Array.from(text) : text.split(separator)

function splitLimited(separator: string, count: number, text: string): readonly string[] {
  const parts = splitText(separator, text)
  if (count < 0 || parts.length <= count) return parts
  return count === 0 ? [] : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)]
}

function substring(start: number, end: number, text: string): string {
  const bytes = encodeUtf8(text)
  const from = start < 0 ? 0 : start
  const to = start >= 0 && (end < 0 || end > bytes.length) ? bytes.length : end
  if (from > to || to > bytes.length) throw createGoError('slice bounds out of range')
  return decodeUtf8(bytes.subarray(from, to))
}

/** Go converts characters one by one, without JavaScript's special cases (such as `ß` to `SS`). */
function changeCase(text: string, change: (character: string) => string): string {
  return Array.from(text, (character) => {
    const changed = change(character)
    return Array.from(changed).length === 1 ? changed : character
  }).join('')
}
const toUpper = (text: string): string => changeCase(text, (character) => character.toUpperCase())
const toLower = (text: string): string => changeCase(text, (character) => character.toLowerCase())

/** Capitalises each word, which consists of letters, digits and underscores. */
const toTitle = (text: string): string =>
  text.replace(
    /(^|[^\p{L}\p{Nd}_])(\p{L})/gu,
    (_, before: string, letter: string) => before + toUpper(letter),
  )

function getLength(argument: GoValue): number {
  const value = unwrapGoObject(argument)
  if (typeof value === 'string') return encodeUtf8(value).length
  if (isGoList(value)) return value.length
  if (isGoMap(value)) return Object.keys(value).length
  throw createGoError(`len of type ${getGoType(value)}`)
}

const trimAllFunction = defineGoFunction(['string', 'string'], ([cutset, text]) => trimAll(cutset, text))

/** sprig's string functions. */
export const stringFunctions: GoFunctionTable = {
  print: defineGoFunctionWithRestArgs([], 'any', (_, values) => sprint(values)),
  println: defineGoFunctionWithRestArgs([], 'any', (_, values) => `${values.map(formatGoValue).join(' ')}\n`),
  printf: defineGoFunctionWithRestArgs(['string'], 'any', ([format], values) => sprintf(format, values)),
  quote: defineGoFunctionWithRestArgs([], 'any', (_, values) =>
    dropNulls(values)
      .map((value) => quoteGoString(formatGoValue(value)))
      .join(' '),
  ),
  squote: defineGoFunctionWithRestArgs([], 'any', (_, values) =>
    dropNulls(values)
      .map((value) => `'${formatGoValue(value)}'`)
      .join(' '),
  ),
  toString: defineGoFunction(['any'], ([value]) => formatGoValue(value)),
  toStrings: defineGoFunction(['any'], ([value]) => createGoStringList(toStringList(value))),
  upper: defineGoFunction(['string'], ([text]) => toUpper(text)),
  lower: defineGoFunction(['string'], ([text]) => toLower(text)),
  title: defineGoFunction(['string'], ([text]) => toTitle(text)),
  untitle: defineGoFunction(['string'], ([text]) => text.replace(/(^|\s)(\S)/gu, (start) => toLower(start))),
  trim: defineGoFunction(['string'], ([text]) => trimSpace(text)),
  trimAll: trimAllFunction,
  trimall: trimAllFunction,
  trimPrefix: defineGoFunction(['string', 'string'], ([prefix, text]) =>
    text.startsWith(prefix) ? text.slice(prefix.length) : text,
  ),
  trimSuffix: defineGoFunction(['string', 'string'], ([suffix, text]) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  trunc: defineGoFunction(['int', 'string'], ([count, text]) => truncateBytes(count, text)),
  substr: defineGoFunction(['int', 'int', 'string'], (args) => substring(...args)),
  replace: defineGoFunction(['string', 'string', 'string'], (args, { budget }) => replace(...args, budget)),
  repeat: defineGoFunction(['int', 'string'], ([count, text], { budget }) => repeatText(text, count, budget)),
  nospace: defineGoFunction(['string'], ([text]) => text.replaceAll(whiteSpacePattern, '')),
  contains: defineGoFunction(['string', 'string'], ([part, text]) => text.includes(part)),
  hasPrefix: defineGoFunction(['string', 'string'], ([prefix, text]) => text.startsWith(prefix)),
  hasSuffix: defineGoFunction(['string', 'string'], ([suffix, text]) => text.endsWith(suffix)),
  indent: defineGoFunction(['int', 'string'], (args, { budget }) => indent(...args, budget)),
  nindent: defineGoFunction(['int', 'string'], (args, { budget }) => `\n${indent(...args, budget)}`),
  cat: defineGoFunctionWithRestArgs([], 'any', (_, values) => dropNulls(values).map(formatGoValue).join(' ')),
  plural: defineGoFunction(['string', 'string', 'int'], ([singular, plural, count]) =>
    count === 1 ? singular : plural,
  ),
  join: defineGoFunction(['string', 'any'], ([separator, value], { budget }) =>
    joinParts(toStringList(value), separator, budget),
  ),
  split: defineGoFunction(['string', 'string'], ([separator, text]) =>
    toNumberedMap(splitText(separator, text)),
  ),
  splitList: defineGoFunction(['string', 'string'], ([separator, text]) =>
    createGoStringList(splitText(separator, text)),
  ),
  splitn: defineGoFunction(['string', 'int', 'string'], (args) => toNumberedMap(splitLimited(...args))),
  len: defineGoFunction(['any'], ([value]) => new GoInt(getLength(value), 'int')),
}

const capitalise = (word: string): string => word.slice(0, 1).toUpperCase() + word.slice(1)

/** Converts `some_words` to `SomeWords`. */
const toPascalCase = (text: string): string =>
  text
    .split(/[-_\s]+/)
    .map(capitalise)
    .join('')

/** Converts `HTTPServer2xx` to `http_server_2xx`. */
const joinWords = (text: string, connector: string): string =>
  text
    .replace(/([\p{Ll}\p{Nd}])(\p{Lu})/gu, '$1 $2')
    .replace(/(\p{Lu})(\p{Lu}\p{Ll})/gu, '$1 $2')
    .replace(/(\p{L})(\p{Nd}+\p{Ll})/gu, '$1 $2')
    .toLowerCase()
    .replace(/[-_\s]+/g, connector)

const swapCase = (text: string): string =>
  Array.from(text, (letter) =>
    letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase(),
  ).join('')

/**
 * Shows `width` characters from `start`, including the dots. It needs room for one character besides `...` at
 * one end (4) or both (7).
 */
function abbreviate(start: number, width: number, text: string): string {
  if (width < 4 || (start > 0 && width < 7) || text.length <= width) return text
  const from = Math.min(start, text.length - (width - 3))
  if (from <= 4) return `${text.slice(0, width - 3)}...`
  return `...${from + width - 3 < text.length ? abbreviate(0, width - 3, text.slice(from)) : text.slice(3 - width)}`
}

/**
 * Breaks lines of more than `width` characters at spaces; longer words are only broken with `breaksWords`.
 */
function wrapText(text: string, width: number, lineEnd: string, breaksWords: boolean): string {
  const lines: string[] = []
  let rest = text
  while (rest.length > width) {
    if (rest.startsWith(' ')) {
      rest = rest.slice(1)
      continue
    }
    const space = rest.lastIndexOf(' ', width)
    let end = space
    if (space < 0) end = breaksWords ? width : rest.indexOf(' ', width)
    if (end < 0) break
    lines.push(rest.slice(0, end))
    rest = rest.slice(space < 0 && breaksWords ? end : end + 1)
  }
  return [...lines, rest].join(lineEnd)
}

const htmlEntities: Readonly<Record<string, string>> = {
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '\u0000': '\ufffd',
}

/** Go's `QueryEscape`. */
const escapeQuery = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+')

/** Captures the parts of `scheme://userinfo@host/path?query#fragment`. */
const urlPattern =
  /^(?:([A-Za-z][A-Za-z0-9+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s

/** Unlike `decodeURIComponent`, Go accepts bytes that are not UTF-8, such as `%ff`. */
function unescapeUrl(text: string): string {
  const [invalid] = /%(?![\da-f]{2}).{0,2}/i.exec(text) ?? []
  if (invalid) throw createGoError(`unable to parse url: invalid URL escape ${quoteGoString(invalid)}`)
  return text.replaceAll(/(?:%..)+/g, (escapes) => bytesToGoString(hexToBytes(escapes.replaceAll('%', ''))))
}

function parseUrl(text: string): GoValue {
  const match = urlPattern.exec(text)
  if (!match) throw createGoError('unable to parse url')
  const [, scheme = '', userinfo = '', host = '', path = '', query = '', fragment = ''] = match
  const isOpaque = scheme !== '' && host === '' && path !== '' && !path.startsWith('/')
  return {
    scheme: scheme.toLowerCase(),
    host,
    hostname: host.replace(/:\d*$/, '').replace(/^\[|\]$/g, ''),
    path: isOpaque ? '' : unescapeUrl(path),
    query,
    opaque: isOpaque ? path : '',
    fragment: unescapeUrl(fragment),
    userinfo,
  }
}

function joinUrl(parts: GoMap): string {
  const getPart = (name: string): string => {
    const value = getMapEntryOrUndefined(parts, name) ?? ''
    if (typeof value !== 'string') throw createGoError(`unable to parse ${name} key`)
    return value
  }
  const [scheme, user, host, path] = ['scheme', 'userinfo', 'host', 'path'].map(getPart)
  const userPrefix = user ? `${user}@` : ''
  const authority = host || user ? `//${userPrefix}${host}` : ''
  const location = getPart('opaque') || authority + encodeURI(path ?? '')
  const [query, fragment] = ['query', 'fragment'].map(getPart)
  return (
    (scheme ? `${scheme}:` : '') + location + (query ? `?${query}` : '') + (fragment ? `#${fragment}` : '')
  )
}

/** Functions for naming styles and for web text. */
export const wordFunctions: GoFunctionTable = {
  camelcase: defineGoFunction(['string'], ([text]) => toPascalCase(text)),
  snakecase: defineGoFunction(['string'], ([text]) => joinWords(text, '_')),
  kebabcase: defineGoFunction(['string'], ([text]) => joinWords(text, '-')),
  swapcase: defineGoFunction(['string'], ([text]) => swapCase(text)),
  initials: defineGoFunction(['string'], ([text]) =>
    Array.from(text.matchAll(/(?:^|\s)(\S)/g), ([, initial]) => initial).join(''),
  ),
  abbrev: defineGoFunction(['int', 'string'], ([width, text]) => abbreviate(0, width, text)),
  abbrevboth: defineGoFunction(['int', 'int', 'string'], (args) => abbreviate(...args)),
  wrap: defineGoFunction(['int', 'string'], ([width, text]) => wrapText(text, width, '\n', false)),
  wrapWith: defineGoFunction(['int', 'string', 'string'], ([width, end, text]) =>
    wrapText(text, width, end, true),
  ),
  html: defineGoFunction(['string'], ([text]) =>
    text.replace(/["'&<>\0]/g, (character) => htmlEntities[character] ?? character),
  ),
  urlquery: defineGoFunction(['string'], ([text]) => escapeQuery(text)),
  urlParse: defineGoFunction(['string'], ([text]) => parseUrl(text)),
  urlJoin: defineGoFunction(['map'], ([parts]) => joinUrl(parts)),
}
