import { wordsIn } from './forms.ts'
import { isFilePath, isMeasure, isPasswordName, isSecretName, isSecretValue } from './names.ts'
import { addressSpan, type SecretSpan } from './spans.ts'

/** Parameters that say where to connect. A text with one of them is a connection string. */
const locating = wordsIn(`
  host hostaddr hostname server address addr datasource driver provider dsn endpoint port dbname database databasename initialcatalog
  user username userid uid accountname`)

/** Parameters of libpq, Go's MySQL driver, JDBC, ODBC, kine, object stores, Git and the Kubernetes API that never hold a secret. */
const known = new Set([
  ...locating,
  ...wordsIn(`
    sslmode sslcert sslkey sslrootcert sslcrl sslnegotiation gssencmode channelbinding targetsessionattrs applicationname clientencoding
    searchpath schema currentschema service passfile connecttimeout tls charset collation loc parsetime timeout servertimezone encrypt
    cache mode journal txlock replicaset authsource bucket region profile defaultendpointsprotocol endpointsuffix
    ref version branch tag tab scope apiversion watch limit resourceversion labelselector fieldselector fieldmanager container`),
])

const plain = (name: string): string => name.toLowerCase().replaceAll(/[^a-z]/g, '')

/** An unknown parameter may hold anything, unless its value is a switch, a small number or a file. */
function isHarmless(name: string, value: string): boolean {
  if (!isSecretValue(value.replace(/^(["'])(.*)\1$/, '$2'))) return true
  if (known.has(plain(name))) return true
  const isLimit = /(?:timeout|time|interval|size|packet|ms)$/i.test(name) && /^\d+$/.test(value)
  return !isSecretName(name) && (isLimit || isMeasure(value) || isFilePath(value))
}

export const isWebAddress = (text: string): boolean => /^(?:http|ws)s?:\/\//i.test(text)

/** Names that mean a credential only in an address: `?key=`, `?code=` of Azure Functions, `?p=` of InfluxDB. */
const credentialParameter =
  /^(?:p|code|sid|sas|otp|pin|ticket|bearer)$|(?:key|sig|sign|signature|hmac|jwt|auth|authorization|session|sessionid)$/

const isCredentialName = (name: string): boolean =>
  isSecretName(name) || credentialParameter.test(plain(name))

/** A UUID, or a long run in which letters and digits alternate: `Zq7vKp2Lm9Xw`, but not `payments2026`. */
const looksLikeToken = (value: string): boolean =>
  /^[\da-f]{8}-[\da-f-]{27}$/i.test(value) ||
  value
    .replace(/^https?%3A%2F%2F[\w.-]+(?=%2F)/i, '')
    .split(/%[\da-f]{2}|[^a-z\d]/i)
    .some((run) => run.length >= 12 && run.split(/\d[a-z]/i).length > 2)

/** An encoded address within a parameter can have a login or a token of its own. */
const encodedSecret = /%3A[\w.-]{1,200}%40|(?:token|key|secret|password)%3D/i

/** They look random, but only name something: `client_id`, `dashboardUid`. */
const publicId = /(?:[-_]u?id|[a-z](?:Id|ID|Uid)|^commit|^sha|^v)$/

const isWebSecret = (name: string, value: string): boolean =>
  isCredentialName(name) || (looksLikeToken(value) && !publicId.test(name)) || encodedSecret.test(value)

const quoted = String.raw`"(?:[^"]|""){0,9000}"|'(?:[^'\\]|\\.|''){0,9000}'|\{(?!\{)(?:[^}]|\}\}){0,9000}\}`

const query = /[?&#;]([\w.%-]{1,60})=/g

/** The start of each parameter, with its value if that is in quotes. */
const starts = {
  query,
  web: query,
  semicolons: new RegExp(String.raw`(?:^|; {0,9})([a-z][\w .-]{0,60})= {0,9}(${quoted})?`, 'gi'),
  spaces: new RegExp(String.raw`(?:^|\s)(\w{1,60}) {0,9}= {0,9}(${quoted})?`, 'gi'),
}

/**
 * The values that are not proven harmless. A password may contain the separator, so it ends only at a parameter that we know. Logs look
 * like the format of libpq, which rejects unknown parameters: there, only a name makes a secret. In a web address, a name or a shape does.
 */
export function secretsOfParameters(text: string, format: keyof typeof starts): SecretSpan[] {
  const all = [...text.matchAll(starts[format])].map(
    ({ 0: whole, 1: name = '', 2: inQuotes = '', index }) => ({
      name: name.trim(),
      inQuotes,
      index,
      start: index + whole.length - inQuotes.length,
    }),
  )
  const endOf = (at: number): number => all[at + 1]?.index ?? text.trimEnd().replace(/;$/, '').length
  const spans: SecretSpan[] = []
  let done = -1
  for (const [at, { name, index, start, inQuotes }] of all.entries()) {
    const isOther = format === 'spaces' && !isSecretName(name) && !name.endsWith('_key')
    const value = text.slice(start, endOf(at)).trim()
    if (at <= done || isOther || isHarmless(name, value)) continue
    if (format === 'web' && !isWebSecret(name, value)) continue
    done = at
    if (start + inQuotes.length === endOf(at) && !inQuotes.startsWith('{'))
      spans.push(addressSpan(start + 1, endOf(at) - 1))
    else {
      if (format !== 'web' || isPasswordName(name))
        while (!known.has(plain(all[done + 1]?.name ?? 'host'))) done++
      const isGuess = !all.slice(at, done + 1).some((parameter) => isCredentialName(parameter.name))
      spans.push({
        ...addressSpan(start, endOf(done)),
        ...(isGuess && { guessedAfter: text.slice(index, start) }),
      })
    }
  }
  return spans
}

const locatingName = locating.map((name) => name.split('').join('[ _]?')).join('|')
const withSemicolons = new RegExp(
  String.raw`(?:^|;) ?(?:${locatingName}) ?=|^[\w:]+://[^\s;]*;\w|\w; ?pwd ?=`,
  'i',
)
const withSpaces = /(?:^|\s)(?:host|hostaddr|dbname|user|port|sslmode) ?=/

/** The secrets of `Server=db;Pwd=abc` and `host=db password=abc`; none for any other text. */
export const secretsOfKeywords = (text: string): SecretSpan[] =>
  /^[\w .-]{1,60}=|^[\w:]{1,60}:\/\//.test(text) && !isWebAddress(text)
    ? [
        ...(/^\S*;|^[\w .-]+=[^=]*;/.test(text) && withSemicolons.test(text)
          ? secretsOfParameters(text, 'semicolons')
          : []),
        ...(withSpaces.test(text) && /\s\w+ ?=/.test(text) ? secretsOfParameters(text, 'spaces') : []),
      ]
    : []
