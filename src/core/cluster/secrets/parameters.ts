import { splitOnWhitespace } from './forms.ts'
import {
  isFilePath,
  isSmallNumberOrDuration,
  doesNameSuggestPassword,
  doesNameSuggestSecret,
  couldBeLiteralSecret,
} from './names.ts'
import { createPasswordSpan, type SecretSpan } from './spans.ts'

// Finds secrets among the parameters of a URL (`?token=abc`) or a connection string (`Server=db;Pwd=abc`), so
// that they can be redacted. A `SecretSpan` is the position of a secret in the text.

/** Parameters that say where to connect. A text with one of them is a connection string. */
const locationParameters = splitOnWhitespace(`
  host hostaddr hostname server address addr datasource driver provider dsn endpoint port dbname database databasename initialcatalog
  user username userid uid accountname`)

/**
 * Parameters of libpq, Go's MySQL driver, JDBC, ODBC, kine, object stores, Git and the Kubernetes API that
 * never hold a secret.
 */
const harmlessParameters = new Set([
  ...locationParameters,
  ...splitOnWhitespace(`
    sslmode sslcert sslkey sslrootcert sslcrl sslnegotiation gssencmode channelbinding targetsessionattrs applicationname clientencoding
    searchpath schema currentschema service passfile connecttimeout tls charset collation loc parsetime timeout servertimezone encrypt
    cache mode journal txlock replicaset authsource bucket region profile defaultendpointsprotocol endpointsuffix
    ref version branch tag tab scope apiversion watch limit resourceversion labelselector fieldselector fieldmanager container`),
])

const normaliseName = (name: string): string => name.toLowerCase().replaceAll(/[^a-z]/g, '')

/** An unknown parameter may hold anything, unless its value is a switch, a small number or a file. */
function isHarmless(name: string, value: string): boolean {
  // The value is judged without its quotes.
  if (!couldBeLiteralSecret(value.replace(/^(["'])(.*)\1$/, '$2'))) return true
  if (harmlessParameters.has(normaliseName(name))) return true
  const isLimit = /(?:timeout|time|interval|size|packet|ms)$/i.test(name) && /^\d+$/.test(value)
  return !doesNameSuggestSecret(name) && (isLimit || isSmallNumberOrDuration(value) || isFilePath(value))
}

export const isWebAddress = (text: string): boolean => /^(?:http|ws)s?:\/\//i.test(text)

/**
 * Names that mean a credential only in an address: `?key=`, `?code=` of Azure Functions, `?p=` of InfluxDB.
 */
const credentialParameter =
  /^(?:p|code|sid|sas|otp|pin|ticket|bearer)$|(?:key|sig|sign|signature|hmac|jwt|auth|authorization|session|sessionid)$/

const isCredentialName = (name: string): boolean =>
  doesNameSuggestSecret(name) || credentialParameter.test(normaliseName(name))

/** A UUID, or a long run in which letters and digits alternate: `Zq7vKp2Lm9Xw`, but not `payments2026`. */
const looksLikeToken = (value: string): boolean =>
  /^[\da-f]{8}-[\da-f-]{27}$/i.test(value) ||
  value
    .replace(/^https?%3A%2F%2F[\w.-]+(?=%2F)/i, '')
    .split(/%[\da-f]{2}|[^a-z\d]/i)
    .some((run) => run.length >= 12 && run.split(/\d[a-z]/i).length > 2)

/** An encoded address within a parameter can have a login or a token of its own. */
const encodedSecret = /%3A[\w.-]{1,200}%40|(?:token|key|secret|password)%3D/i

/** Matches the names of parameters whose values look random, but are public: `client_id`, `dashboardUid`. */
const publicId = /(?:[-_]u?id|[a-z](?:Id|ID|Uid)|^commit|^sha|^v)$/

const isWebSecret = (name: string, value: string): boolean =>
  isCredentialName(name) || (looksLikeToken(value) && !publicId.test(name)) || encodedSecret.test(value)

/** A value in double quotes, single quotes, or the braces of ODBC. */
const quotedValue = String.raw`"(?:[^"]|""){0,9000}"|'(?:[^'\\]|\\.|''){0,9000}'|\{(?!\{)(?:[^}]|\}\}){0,9000}\}`

const queryPattern = /[?&#;]([\w.%-]{1,60})=/g

/** For each format, the pattern for the start of a parameter, including its value if that is in quotes. */
const parameterPatterns = {
  query: queryPattern,
  web: queryPattern,
  semicolons: new RegExp(String.raw`(?:^|; {0,9})([a-z][\w .-]{0,60})= {0,9}(${quotedValue})?`, 'gi'),
  spaces: new RegExp(String.raw`(?:^|\s)(\w{1,60}) {0,9}= {0,9}(${quotedValue})?`, 'gi'),
}

/**
 * Finds the parameter values that are not known to be harmless. A password may contain the separator, so it
 * ends only at a known parameter. The format `spaces` (libpq) also matches logs, so there only the name can
 * mark a secret. In the format `web`, the name or the shape of the value must do so.
 */
export function findParameterSecrets(text: string, format: keyof typeof parameterPatterns): SecretSpan[] {
  const parameters = [...text.matchAll(parameterPatterns[format])].map(
    ({ 0: match, 1: name = '', 2: quotedPart = '', index }) => ({
      name: name.trim(),
      inQuotes: quotedPart,
      index,
      start: index + match.length - quotedPart.length,
    }),
  )
  /** A value ends where the next parameter begins, or at the end of the text. */
  const findValueEnd = (position: number): number =>
    parameters[position + 1]?.index ?? text.trimEnd().replace(/;$/, '').length
  const spans: SecretSpan[] = []
  let lastConsumed = -1
  for (const [position, { name, index, start, inQuotes: quotedPart }] of parameters.entries()) {
    const isLogField = format === 'spaces' && !doesNameSuggestSecret(name) && !name.endsWith('_key')
    const value = text.slice(start, findValueEnd(position)).trim()
    if (position <= lastConsumed || isLogField || isHarmless(name, value)) continue
    if (format === 'web' && !isWebSecret(name, value)) continue
    lastConsumed = position
    // Of a value that is completely in quotes, only the content is secret.
    if (start + quotedPart.length === findValueEnd(position) && !quotedPart.startsWith('{'))
      spans.push(createPasswordSpan(start + 1, findValueEnd(position) - 1))
    else {
      // The secret extends over the following parameters, up to a harmless one or the end.
      const isBoundary = (next: number): boolean => {
        const parameter = parameters[next]
        return !parameter || harmlessParameters.has(normaliseName(parameter.name))
      }
      if (format !== 'web' || doesNameSuggestPassword(name))
        while (!isBoundary(lastConsumed + 1)) lastConsumed++
      const isGuess = !parameters
        .slice(position, lastConsumed + 1)
        .some((parameter) => isCredentialName(parameter.name))
      spans.push({
        ...createPasswordSpan(start, findValueEnd(lastConsumed)),
        ...(isGuess && { guessedAfter: text.slice(index, start) }),
      })
    }
  }
  return spans
}

/**
 * Matches the location parameters with spaces or underscores between their letters too: `Data Source`,
 * `user_id`.
 */
const locationNamePattern = locationParameters.map((name) => name.split('').join('[ _]?')).join('|')
const semicolonFormatPattern = new RegExp(
  String.raw`(?:^|;) ?(?:${locationNamePattern}) ?=|^[\w:]+://[^\s;]*;\w|\w; ?pwd ?=`,
  'i',
)
const spaceFormatPattern = /(?:^|\s)(?:host|hostaddr|dbname|user|port|sslmode) ?=/

/** Finds the secrets of `Server=db;Pwd=abc` and `host=db password=abc`. Any other text has none. */
export function findConnectionStringSecrets(text: string): SecretSpan[] {
  // A connection string starts with `name=` or with a scheme.
  if (!/^[\w .-]{1,60}=|^[\w:]{1,60}:\/\//.test(text) || isWebAddress(text)) return []
  const usesSemicolons = /^\S*;|^[\w .-]+=[^=]*;/.test(text) && semicolonFormatPattern.test(text)
  const usesSpaces = spaceFormatPattern.test(text) && /\s\w+ ?=/.test(text)
  return [
    ...(usesSemicolons ? findParameterSecrets(text, 'semicolons') : []),
    ...(usesSpaces ? findParameterSecrets(text, 'spaces') : []),
  ]
}
