import { schemeOf, secretsOfAddress, withoutVariables } from './logins.ts'
import { isSecretValue } from './names.ts'
import { secretsOfKeywords, secretsOfParameters } from './parameters.ts'
import { addressSpan, type SecretSpan, shiftSpans } from './spans.ts'

// This module only finds where an address may begin and end. In doubt, it tries each reading, and all their secrets count.

type Search = (text: string) => readonly SecretSpan[]

/** Searches each match. Templates do not end one, although they have spaces. */
const inMatches = (text: string, pattern: RegExp, search: Search): SecretSpan[] =>
  [...withoutVariables(text).matchAll(pattern)].flatMap(({ 0: { length }, index }) =>
    shiftSpans(search(text.slice(index, index + length)), index),
  )

/** Searches each address of a list. */
function inList(text: string, search: Search): SecretSpan[] {
  let end = -1
  return text.split(/[,;|(= ](?=[a-z][a-z\d+]{1,12}:\/\/)/).flatMap((part) => {
    end += part.length + 1
    return shiftSpans(search(part), end - part.length)
  })
}

const host = String.raw`(?:[\w.%-]+|\[[\da-f:.]+\])(?::\d+)?`
/** What follows the login: hosts or a socket, the database, and parameters. */
const location = new RegExp(
  String.raw`^(?<hosts>\w*\([^()\s@]*\)|${host}(?:,${host}){0,20})?(?<path>/[\w./%-]*)?(?:\?[\w.-]+=\S*)?$`,
  'i',
)

const locationOf = (address: string) =>
  location.exec(
    withoutVariables(address).slice(Math.max(schemeOf(address).length, address.lastIndexOf('@') + 1)),
  )?.groups

/** Logins in another order or spelling: a line of `.pgpass` or of a list of proxies, Oracle, mymysql, and a URL that is encoded as a whole. */
const otherLogins = [
  /^(?:[a-z][\w.-]*|[\d.]{7,15}|\*):(?:\d{2,5}|\*):(?![\da-f:/]*$)[a-z*][\w.-]*:(.+)/i,
  /^\w+\/(.+)(?=@(?:\/\/|[\w.-]+:\d+[/:]|[A-Z]\w+$))/,
  /^(?:tcp|unix):[^\s*]*\*\w*\/\w*\/(.+)/,
  /^\w+%3A%2F%2F(.+)(?=%40)/i,
]

const inOtherLogin = (text: string): SecretSpan[] =>
  otherLogins.flatMap((pattern) => {
    const [start = '', secret = ''] = pattern.exec(text) ?? []
    return isSecretValue(secret) ? addressSpan(start.length - secret.length, start.length) : []
  })

const isAddress = (part: string): boolean =>
  (part.includes('@') && locationOf(part) !== undefined) ||
  (schemeOf(part) !== '' && /^\S*[?&]\w*(?:password|pwd)=/i.test(part))

/** A text that may be one address from end to end. Its password can then have spaces and quotes. */
function inWhole(text: string): SecretSpan[] {
  return [
    ...(/^[^\s:/="'{[(]*:\S/.test(text)
      ? inList(text, (part) => (isAddress(part) ? secretsOfAddress(part) : []))
      : []),
    ...secretsOfKeywords(text),
    ...inOtherLogin(text),
  ]
}

/** Like `inWhole`, also behind the name of a flag or variable. */
export function secretsOfValue(text: string): SecretSpan[] {
  if (!/[:=]/.test(text)) return []
  if (text !== text.trim()) return shiftSpans(secretsOfValue(text.trim()), text.search(/\S/))
  const name = /^(?:export )?[\w.-]{1,200} ?= ?(?=[\w .-]{1,60}=|[\w.@%\\+-]*:)/.exec(text)?.[0] ?? ''
  const behind = name === '' ? [] : inWhole(text.slice(name.length))
  return behind.length > 0 && !/pwd|pass/i.test(name) ? shiftSpans(behind, name.length) : inWhole(text)
}

/** Searches from the first match to the end, or to the quote that closes an earlier one. */
const searchFrom = (pattern: RegExp, text: string, search: Search): SecretSpan[] => {
  const start = withoutVariables(text).search(pattern)
  const end =
    text.slice(0, start).includes("'") && text.lastIndexOf("'") > start ? text.lastIndexOf("'") : undefined
  return start < 0 ? [] : shiftSpans(search(text.slice(start, end)), start)
}

/** From the first scheme, user or keyword of a word to its end. */
function inWord(word: string): SecretSpan[] {
  if (word.includes('://'))
    return inList(word, (part) =>
      searchFrom(/(?<![a-z\d+])[a-z][a-z\d+]{0,30}:\/\//i, part, (url) => [
        ...secretsOfAddress(url),
        ...secretsOfKeywords(url),
      ]),
    )
  return [
    ...(word.includes('@')
      ? searchFrom(/(?<![\w.@%/:\\-])\w[\w.@%\\-]{0,100}:|(?<==):/, word, secretsOfAddress)
      : []),
    ...(/[:@%]/.test(word) ? searchFrom(/(?<=^(?:[\w-]{1,60}=)?)(?![\w-]{1,60}=)/, word, inOtherLogin) : []),
    ...(word.includes(';') ? searchFrom(/(?<![\w.-])\w{1,60}=(?!\w+=|')/, word, secretsOfKeywords) : []),
  ]
}

/** In running text, a URL goes on to the next `@` if no port follows its colon. */
const brokenUrl =
  /(?<![a-z\d+"'`])[a-z][a-z\d+]{0,30}:\/\/[\w.%-]{0,100}:(?!\d+\b)(?:(?!:\/\/)[^\n@]){1,200}@[^\s"'`]{1,300}/gi

/** The secrets of all addresses and connection strings in a text: as a line, in quotes, or as a word. */
export const secretsOfAddresses = (text: string): readonly SecretSpan[] =>
  /[@=%]|:\S/.test(text)
    ? [
        ...inMatches(text, /\S(?:.*\S)?/g, secretsOfValue),
        ...inMatches(text, /(?<![\w\\])(?:"(?:[^"\\\n]|\\.){1,9000}"|'[^'\n]{1,9000}')/g, (part) =>
          shiftSpans(secretsOfValue(part.slice(1, -1)), 1),
        ),
        ...inMatches(text, /(?:(?!\\["n])[^\s"`]){4,9000}/g, inWord),
        ...inMatches(text, brokenUrl, (part) => inList(part, secretsOfAddress)),
      ]
    : []

/** Whether the value of this setting or variable is the address of a database. */
export const isDataSource = (name: string, value: string): boolean =>
  name === 'dataSource' ||
  (/(?:data[-_]?source(?:[-_]?name)?|dsn|(?:database|db)[-_]?ur[il]|datastore[-_]endpoint)$/i.test(name) &&
    /[:=]/.test(value))

/** Without a path, `admin:1234` and `p@ss` can be the beginning of a password. */
const certainHost = /\.[a-z\d-]+(?::\d+)?$|:(?:5432|3306|2379)$|\)$/i
const libpq = /^(?:\s*\w+ *= *(?:'(?:[^'\\]|\\.)*'|[^\s';]+)(?=\s|$))+$/
const longestAddress = 10_000

/** Whether it is a finished URL, or has Go's MySQL format. */
function isComplete(address: string): boolean {
  const rest = address.slice(schemeOf(address).length)
  const parts = locationOf(address)
  if (!parts || (rest === address && !/@|^\/|^\w+\(/.test(rest)) || /^[^:@?]*=/.test(rest)) return false
  return parts['path'] !== undefined || !rest.includes(':') || certainHost.test(parts['hosts'] ?? '')
}

/** The wizard's to-do comments for a data source, word for word: anything else may be a secret that the user typed there. */
const todoComment =
  /^TO FILL IN(?:, (?:the connection string of your database|a value that the address lacks|a value from the second file))?$/

/** The secrets of a data source. If it cannot be parsed, as while it is typed, all of it is a secret. */
export function secretsOfDataSource(text: string): readonly SecretSpan[] {
  if (!isSecretValue(text)) return []
  const value = text.trim()
  if (todoComment.test(value.replaceAll(/\s+/g, ' '))) return []
  const isShort = value.length <= longestAddress
  const isParsed = isShort && value.split(/,(?=https?:\/\/)/).every(isComplete)
  const spans =
    isShort && libpq.test(value)
      ? secretsOfParameters(value, 'spaces')
      : isParsed
        ? inList(value, (address) => secretsOfAddress(address, false))
        : [addressSpan(0, value.length)]
  return shiftSpans(spans, text.length - text.trimStart().length)
}
