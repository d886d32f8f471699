import { readUrlScheme, findSingleAddressSecrets, maskVariables } from './logins.ts'
import { couldBeLiteralSecret } from './names.ts'
import { findConnectionStringSecrets, findParameterSecrets } from './parameters.ts'
import { createPasswordSpan, type SecretSpan, shiftSpans } from './spans.ts'

// Finds passwords in the URLs and connection strings ("addresses") within a text, such as
// `postgres://app:hunter2@db/app`, so that they can be redacted. A `SecretSpan` is the position of one
// secret. This file only finds where an address may begin and end. In doubt, it tries each reading, and all
// their secrets count.

type Search = (text: string) => readonly SecretSpan[]

/**
 * Runs `search` on each match of the pattern. A template such as `{{ .a }}` does not end a match, although it
 * has spaces.
 */
const searchMatches = (text: string, pattern: RegExp, search: Search): SecretSpan[] =>
  [...maskVariables(text).matchAll(pattern)].flatMap(({ 0: { length }, index }) =>
    shiftSpans(search(text.slice(index, index + length)), index),
  )

/** Matches a separator that a scheme follows, such as the comma in `https://a,https://b`. */
const listSeparatorPattern = /[,;|(= ](?=[a-z][a-z\d+]{1,12}:\/\/)/

/** Searches each address of a list. */
function searchAddressList(text: string, search: Search): SecretSpan[] {
  let nextStart = 0
  return text.split(listSeparatorPattern).flatMap((address) => {
    const start = nextStart
    nextStart += address.length + 1
    return shiftSpans(search(address), start)
  })
}

const hostPattern = String.raw`(?:[\w.%-]+|\[[\da-f:.]+\])(?::\d+)?`
/** What follows the login: hosts or a socket, the database, and parameters. */
const locationPattern = new RegExp(
  String.raw`^(?<hosts>\w*\([^()\s@]*\)|${hostPattern}(?:,${hostPattern}){0,20})?(?<path>/[\w./%-]*)?(?:\?[\w.-]+=\S*)?$`,
  'i',
)

const parseLocation = (address: string) =>
  locationPattern.exec(
    maskVariables(address).slice(Math.max(readUrlScheme(address).length, address.lastIndexOf('@') + 1)),
  )?.groups

/**
 * Logins in another order or spelling: a line of `.pgpass` or of a list of proxies, Oracle, mymysql, and a
 * URL that is encoded as a whole.
 */
const otherLoginPatterns = [
  // `db:5432:app:user:PASSWORD`
  /^(?:[a-z][\w.-]*|[\d.]{7,15}|\*):(?:\d{2,5}|\*):(?![\da-f:/]*$)[a-z*][\w.-]*:(.+)/i,
  // `user/PASSWORD@//db`
  /^\w+\/(.+)(?=@(?:\/\/|[\w.-]+:\d+[/:]|[A-Z]\w+$))/,
  // `tcp:db:3306*app/user/PASSWORD`
  /^(?:tcp|unix):[^\s*]*\*\w*\/\w*\/(.+)/,
  // `https%3A%2F%2FLOGIN%40example.com`
  /^\w+%3A%2F%2F(.+)(?=%40)/i,
]

const findOtherLoginSecrets = (text: string): SecretSpan[] =>
  otherLoginPatterns.flatMap((pattern) => {
    // Each pattern matches from the start of the text to the end of the secret.
    const [match = '', secret = ''] = pattern.exec(text) ?? []
    return couldBeLiteralSecret(secret) ? createPasswordSpan(match.length - secret.length, match.length) : []
  })

const isAddress = (part: string): boolean =>
  (part.includes('@') && parseLocation(part) !== undefined) ||
  (readUrlScheme(part) !== '' && /^\S*[?&]\w*(?:password|pwd)=/i.test(part))

/** Treats the whole text as one address, whose password can then contain spaces and quotes. */
function findWholeAddressSecrets(text: string): SecretSpan[] {
  const startsWithSchemeOrUser = /^[^\s:/="'{[(]*:\S/.test(text)
  return [
    ...(startsWithSchemeOrUser
      ? searchAddressList(text, (part) => (isAddress(part) ? findSingleAddressSecrets(part) : []))
      : []),
    ...findConnectionStringSecrets(text),
    ...findOtherLoginSecrets(text),
  ]
}

/**
 * Treats a value as one address. The name of a flag or variable may come first, as in
 * `export DB=postgres://…`.
 */
export function findAddressSecretsInValue(text: string): SecretSpan[] {
  if (!/[:=]/.test(text)) return []
  if (text !== text.trim()) return shiftSpans(findAddressSecretsInValue(text.trim()), text.search(/\S/))
  // The name with its `=`, if an address or a connection string follows it.
  const name = /^(?:export )?[\w.-]{1,200} ?= ?(?=[\w .-]{1,60}=|[\w.@%\\+-]*:)/.exec(text)?.[0] ?? ''
  const spansAfterName = name === '' ? [] : findWholeAddressSecrets(text.slice(name.length))
  return spansAfterName.length > 0 && !/pwd|pass/i.test(name)
    ? shiftSpans(spansAfterName, name.length)
    : findWholeAddressSecrets(text)
}

/** Searches from the first match to the end, or to the quote that closes an earlier one. */
const searchFromFirstMatch = (pattern: RegExp, text: string, search: Search): SecretSpan[] => {
  const start = maskVariables(text).search(pattern)
  const end =
    text.slice(0, start).includes("'") && text.lastIndexOf("'") > start ? text.lastIndexOf("'") : undefined
  return start < 0 ? [] : shiftSpans(search(text.slice(start, end)), start)
}

/** Searches a word from its first scheme, user or keyword to its end. */
function findWordSecrets(word: string): SecretSpan[] {
  if (word.includes('://'))
    return searchAddressList(word, (part) =>
      searchFromFirstMatch(/(?<![a-z\d+])[a-z][a-z\d+]{0,30}:\/\//i, part, (url) => [
        ...findSingleAddressSecrets(url),
        ...findConnectionStringSecrets(url),
      ]),
    )
  return [
    // A login without a scheme: `app:hunter2@db`.
    ...(word.includes('@')
      ? searchFromFirstMatch(/(?<![\w.@%/:\\-])\w[\w.@%\\-]{0,100}:|(?<==):/, word, findSingleAddressSecrets)
      : []),
    // One of `otherLoginPatterns`, after an optional `NAME=`.
    ...(/[:@%]/.test(word)
      ? searchFromFirstMatch(/(?<=^(?:[\w-]{1,60}=)?)(?![\w-]{1,60}=)/, word, findOtherLoginSecrets)
      : []),
    // A connection string: `Server=db;Pwd=abc`.
    ...(word.includes(';')
      ? searchFromFirstMatch(/(?<![\w.-])\w{1,60}=(?!\w+=|')/, word, findConnectionStringSecrets)
      : []),
  ]
}

/** In running text, a URL goes on to the next `@` if no port follows its colon. */
const urlWithSpacesPattern =
  /(?<![a-z\d+"'`])[a-z][a-z\d+]{0,30}:\/\/[\w.%-]{0,100}:(?!\d+\b)(?:(?!:\/\/)[^\n@]){1,200}@[^\s"'`]{1,300}/gi

/** The secrets of all addresses and connection strings in a text: as a line, in quotes, or as a word. */
export const findAddressSecretsInText = (text: string): readonly SecretSpan[] =>
  /[@=%]|:\S/.test(text)
    ? [
        // Each line, without the spaces around it.
        ...searchMatches(text, /\S(?:.*\S)?/g, findAddressSecretsInValue),
        // Each text in double or single quotes.
        ...searchMatches(text, /(?<![\w\\])(?:"(?:[^"\\\n]|\\.){1,9000}"|'[^'\n]{1,9000}')/g, (part) =>
          shiftSpans(findAddressSecretsInValue(part.slice(1, -1)), 1),
        ),
        // Each word of 4 or more characters.
        ...searchMatches(text, /(?:(?!\\["n])[^\s"`]){4,9000}/g, findWordSecrets),
        ...searchMatches(text, urlWithSpacesPattern, (part) =>
          searchAddressList(part, findSingleAddressSecrets),
        ),
      ]
    : []

/** Whether the value of this setting or variable is the address of a database. */
export const isDataSource = (name: string, value: string): boolean =>
  name === 'dataSource' ||
  (/(?:data[-_]?source(?:[-_]?name)?|dsn|(?:database|db)[-_]?ur[il]|datastore[-_]endpoint)$/i.test(name) &&
    /[:=]/.test(value))

/**
 * Matches what is certainly a host. Without a path, other texts such as `admin:1234` and `p@ss` can be the
 * beginning of a password.
 */
const certainHostPattern = /\.[a-z\d-]+(?::\d+)?$|:(?:5432|3306|2379)$|\)$/i
/** Matches the format of PostgreSQL: `host=db password='a b'`. */
const libpqPattern = /^(?:\s*\w+ *= *(?:'(?:[^'\\]|\\.)*'|[^\s';]+)(?=\s|$))+$/
const maxAddressLength = 10_000

/** Whether it is a finished URL, or has Go's MySQL format. */
function isCompleteAddress(address: string): boolean {
  const rest = address.slice(readUrlScheme(address).length)
  const parts = parseLocation(address)
  if (!parts) return false
  // Without a scheme, Go's MySQL format has a login, or starts with `/database` or `tcp(`.
  const isUrlOrMysql = rest !== address || /@|^\/|^\w+\(/.test(rest)
  const startsWithParameter = /^[^:@?]*=/.test(rest)
  if (!isUrlOrMysql || startsWithParameter) return false
  return parts['path'] !== undefined || !rest.includes(':') || certainHostPattern.test(parts['hosts'] ?? '')
}

/**
 * The wizard's to-do comments for a data source, word for word: anything else may be a secret that the user
 * typed there.
 */
const todoCommentPattern =
  /^TO FILL IN(?:, (?:the connection string of your database|a value that the address lacks|a value from the second file))?$/

/** The secrets of a data source. If it cannot be parsed, as while it is typed, all of it is a secret. */
export function findDataSourceSecrets(text: string): readonly SecretSpan[] {
  if (!couldBeLiteralSecret(text)) return []
  const value = text.trim()
  if (todoCommentPattern.test(value.replaceAll(/\s+/g, ' '))) return []
  const isShort = value.length <= maxAddressLength
  let spans: readonly SecretSpan[]
  if (isShort && libpqPattern.test(value)) spans = findParameterSecrets(value, 'space-separated')
  else if (isShort && value.split(/,(?=https?:\/\/)/).every(isCompleteAddress))
    spans = searchAddressList(value, (address) => findSingleAddressSecrets(address, { isWeb: false }))
  else spans = [createPasswordSpan(0, value.length)]
  return shiftSpans(spans, text.length - text.trimStart().length)
}
