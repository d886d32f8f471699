import { isNamedSecret, isSecretValue, looksRandom, objectReference } from './names.ts'
import { type SecretSpan, shiftSpans } from './spans.ts'

const span = (start: number, end: number): SecretSpan => ({ start, end, reason: 'password in an address' })

const variable = new RegExp(
  String.raw`\$\{\w+\}|${objectReference}|\$\(\w+\)|\$[A-Z_]+\b|\{\{[^{}]*\}\}|<[a-z_-]+>`,
  'gi',
)

/** Variables and templates become digits, which are valid in a host, a port and a path. */
const withoutVariables = (text: string): string =>
  text.replaceAll(variable, (found) => '0'.repeat(found.length))

const host = String.raw`(?:[\w.%-]+|\[[\da-f:.]+\])(?::\d+)?`
/** What follows the user: hosts or a socket, the database, and parameters. */
const location = new RegExp(
  String.raw`^(?<hosts>(?:tcp6?|unix|udp)\([^()\s@]*\)|${host}(?:,${host}){0,20})?(?<path>/[\w./%-]*)?(?<query>\?[\w.-]+=\S*)?$`,
  'i',
)
/** Without a path, `admin:1234` and `p@ss` can be the beginning of a password. */
const certainHost = /\.[a-z\d-]+(?::\d+)?$|:(?:5432|3306|2379)$|\)$/i

function inParameters(query: string): SecretSpan[] {
  // A `&` that no name follows belongs to the password.
  return [...query.matchAll(/[?&]([\w.-]+)=((?:[^&]|&(?![\w.-]+=))*)/g)].flatMap(
    ({ 0: all, 1: name = '', 2: value = '', index }) =>
      isNamedSecret(name, value) ? [span(index + all.length - value.length, index + all.length)] : [],
  )
}

/** A URL, or Go's MySQL format; null if it is neither. */
function inAddress(address: string): SecretSpan[] | null {
  const start = /^(?:jdbc:)?[a-z][\w+.-]*:\/\//i.exec(address)?.[0].length ?? 0
  const plain = withoutVariables(address)
  const at = plain.lastIndexOf('@')
  const parts = location.exec(plain.slice(Math.max(start, at + 1)))?.groups
  if (!parts || (start === 0 && at < 0 && !/^(?:\/|\w+\()/.test(address))) return null
  const { hosts = '', path, query = '' } = parts
  const colon = plain.indexOf(':', start)
  if (path === undefined && colon >= 0 && !certainHost.test(hosts)) return null
  if (plain.slice(start, Math.max(start, colon < 0 ? at : Math.min(at, colon))).includes('=')) return null
  const from = address.length - query.length
  const hasPassword = colon >= 0 && colon < at && isSecretValue(address.slice(colon + 1, at))
  return [
    ...(hasPassword ? [span(colon + 1, at)] : []),
    ...shiftSpans(inParameters(address.slice(from)), from),
  ]
}

/** The format of libpq, `host=db password='a b'`; null if it is not. */
function inWords(text: string): SecretSpan[] | null {
  const spans: SecretSpan[] = []
  let end = 0
  for (const match of text.matchAll(/\s*(\w+) *= *(?:'((?:[^'\\]|\\.)*)'|([^\s';]+))(?=\s|$)/gy)) {
    const [all, name = '', quoted, bare = ''] = match
    const value = quoted ?? bare
    end = match.index + all.length
    const stop = quoted === undefined ? end : end - 1
    if (isNamedSecret(name, value)) spans.push(span(stop - value.length, stop))
  }
  return end === text.length ? spans : null
}

/** Whether the value of this setting or variable is the address of a database. */
export const isDataSource = (name: string, value: string): boolean =>
  name === 'dataSource' ||
  (/(?:data[-_]?source(?:[-_]?name)?|dsn|(?:database|db)[-_]?ur[il]|datastore[-_]endpoint)$/i.test(name) &&
    /[:=]/.test(value))

/** The passwords of a data source. If it cannot be parsed, as while it is typed, all of it is a secret. */
export function secretsOfDataSource(text: string): readonly SecretSpan[] {
  if (!isSecretValue(text)) return []
  const value = text.trim()
  const parts = value.split(/,(?=https?:\/\/)/)
  let start = text.length - text.trimStart().length
  const all = [span(start, start + value.length)]
  const spans: SecretSpan[][] = []
  for (const part of parts) {
    const found = part.length > longestAddress ? null : (inWords(part) ?? inAddress(part))
    if (!found) return all
    spans.push(shiftSpans(found, start))
    start += part.length + 1
  }
  return spans.flat()
}

const longestAddress = 10_000
const database = /^(?:postgres|mysql|maria|mongo|redis|amqp|nats|sqlserver)/i
const port = /^(?:\d{1,5}|0+|%[dsv])(?:[/?#,;)\]'>\\]|[.:]?$)/

/** The secret in what follows `scheme://`, up to the end of the word. `next` is the text behind it. */
function inUrl(scheme: string, rest: string, next: string): SecretSpan[] {
  const plain = withoutVariables(rest)
  const colon = plain.indexOf(':')
  const at = plain.replaceAll('@sha256:', '/sha256/').lastIndexOf('@')
  const user = /^[^:/?@]*(?=@|:(?:x-oauth-basic)?@)/.exec(plain)?.[0] ?? ''
  if (
    /^(?:git\+)?http/i.test(scheme) &&
    user.length >= 8 &&
    !/^0+$/.test(user) &&
    (looksRandom(user) || user.length >= 20)
  )
    return [span(0, colon >= 0 && colon < at ? at : user.length)]
  if (colon < 0 || /[/?[]/.test(plain.slice(0, colon))) return []
  const isPort = port.test(plain.slice(colon + 1))
  if (at > colon) {
    const isPath = isPort && (!database.test(scheme) || /[?&]\w+=/.test(plain.slice(0, at)))
    return !isPath && isSecretValue(rest.slice(colon + 1, at)) ? [span(colon + 1, at)] : []
  }
  if (isPort || !database.test(scheme) || /^(?:[^:]*@)?\w+\(/.test(plain)) return []
  // The address is cut off, or its password has a space or a quote.
  const more = /^[^\n@/]*(?=@[\w.-]+[:/])/.exec(next)?.[0].length ?? 0
  return isSecretValue(rest.slice(colon + 1) + next.slice(0, more))
    ? [span(colon + 1, rest.length + more)]
    : []
}

/**
 * A password with a quote or a space, which would otherwise end the URL. If the URL is the whole text, everything up to its last `@` counts.
 * In a longer text, the first `@` ends it, and a port is no password.
 */
function inBrokenWord(line: string, word: string, isWhole: boolean): SecretSpan | null {
  const [, user, password] =
    (isWhole ? /^([^:/]*:)(.*)@[\w.[\]:-]+(?:\/\S*)?$/ : /^([^\s"`:/@]*:)([^@]*(?:@\S*)?)@[\w.-]+/).exec(
      line,
    ) ?? []
  if (user === undefined || password === undefined || user.length + password.length < word.length) return null
  const hasPort = port.test(withoutVariables(word).slice(user.length))
  const isOther = password.includes('://') || (!isWhole && (hasPort || word.includes('@')))
  return isOther || !isSecretValue(password) ? null : span(user.length, user.length + password.length)
}

/** The passwords and tokens of URLs in free text. */
export function secretsOfUrls(text: string): readonly SecretSpan[] {
  const urls =
    /(?<![a-z\d+])([a-z][a-z\d+]{0,30}):\/\/((?:(?![,;=|(][a-z]{2,12}:\/\/|\\["n])[^\s"`]){1,2000})/gi
  return [...text.matchAll(urls)].flatMap(({ 0: all, 1: scheme = '', 2: rest = '', index }) => {
    const end = index + all.length
    const start = end - rest.length
    const [line = ''] = text.slice(start, end + 200).split('\n', 1)
    const isWhole = index === 0 && start + line.length === text.length
    // The quote that opened the URL also closes it.
    const broken =
      text[index - 1] === text[end] && /["`]/.test(text[end] ?? '') ? null : inBrokenWord(line, rest, isWhole)
    if (broken) return shiftSpans([broken], start)
    const word = text[index - 1] === "'" && rest.includes("'") ? rest.slice(0, rest.lastIndexOf("'")) : rest
    return shiftSpans(inUrl(scheme, word, word === rest ? text.slice(end, end + 100) : ''), start)
  })
}
