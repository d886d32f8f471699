import { splitOnWhitespace } from '../safe-values/safe-value-patterns.ts'
import { isFilePath, isSmallNumberOrDuration, doesNameSuggestSecret, couldBeLiteralSecret } from '../names.ts'

// Judges from its name and value whether one parameter of a URL (`?token=abc`) or of a connection string
// (`Pwd=abc`) may be a secret. A parameter can be known to be harmless, can look like a secret, or can be
// neither.
//
// The two lists of names and `urlCredentialNamePattern` have normalised names, with only lowercase letters:
// `datasource` stands for `Data Source` and `data_source`.

/** These parameters say where to connect, and as whom. A text with one of them is a connection string. */
export const connectionParameterNames = splitOnWhitespace(`
  host hostaddr hostname server address addr datasource driver provider dsn endpoint port dbname database databasename initialcatalog
  user username userid uid accountname`)

/**
 * These parameters of libpq, Go's MySQL driver, JDBC, ODBC, kine, SQLite, object stores, Git and the
 * Kubernetes API never hold a secret.
 */
const harmlessParameterNames = new Set([
  ...connectionParameterNames,
  ...splitOnWhitespace(`
    sslmode sslcert sslkey sslrootcert sslcrl sslnegotiation gssencmode channelbinding targetsessionattrs applicationname clientencoding
    searchpath schema currentschema service passfile connecttimeout tls charset collation loc parsetime timeout servertimezone encrypt
    cache mode journal txlock replicaset authsource bucket region profile defaultendpointsprotocol endpointsuffix
    synchronous sync journalmode lockingmode locking autovacuum vacuum securedelete cachesize mutex vfs
    ref version branch tag tab scope apiversion watch limit resourceversion labelselector fieldselector fieldmanager container`),
])

/**
 * Matches the names that mean a credential only in a URL, such as `key`, the `code` of Azure Functions, and
 * the `p` of InfluxDB.
 */
const urlCredentialNamePattern =
  /^(?:p|code|sid|sas|otp|pin|ticket|bearer)$|(?:key|sig|sign|signature|hmac|jwt|auth|authorization|session|sessionid)$/

/** Matches the names of values that look random, but are public, such as `client_id` and `dashboardUid`. */
const publicIdNamePattern = /(?:[-_]u?id|[a-z](?:Id|ID|Uid)|^commit|^sha|^v)$/

/** Matches names such as `readTimeout` and `maxAllowedPacket`. */
const limitNamePattern = /(?:timeout|time|interval|size|packet|ms)$/i
const digitsPattern = /^\d+$/
const quotedValuePattern = /^(?<quote>["'])(?<content>.*)\k<quote>$/
const uuidPattern = /^[\da-f]{8}-[\da-f-]{27}$/i

/** Matches `:password@` or `token=` in a percent-encoded URL that is the value of a parameter. */
const encodedSecretPattern = /%3A[\w.-]{1,200}%40|(?:token|key|secret|password)%3D/i

/** Matches `https://example.com` at the start of a percent-encoded URL that has a path. */
const encodedOriginPattern = /^https?%3A%2F%2F[\w.-]+(?=%2F)/i

/** Matches a percent-encoded character, or anything but a letter or digit. */
const wordSeparatorPattern = /%[\da-f]{2}|[^a-z\d]/i
const digitBeforeLetterPattern = /\d[a-z]/gi

const minTokenLength = 12
const minDigitLetterPairs = 2

/** Checks whether a parameter is known not to be a secret. Any unknown parameter may be one. */
export function isHarmlessParameter(name: string, value: string): boolean {
  const unquotedValue = value.replace(quotedValuePattern, '$<content>')
  // Empty values, switches and variables cannot be secrets.
  if (!couldBeLiteralSecret(unquotedValue)) return true
  if (isHarmlessParameterName(name)) return true
  if (doesNameSuggestSecret(name)) return false
  const isNumericLimit = limitNamePattern.test(name) && digitsPattern.test(value)
  return isNumericLimit || isSmallNumberOrDuration(value) || isFilePath(value)
}

export function isHarmlessParameterName(name: string): boolean {
  return harmlessParameterNames.has(normaliseName(name))
}

/** Checks for the names that suggest a secret anywhere, and for those that do so only in a URL. */
export function isCredentialParameterName(name: string): boolean {
  return doesNameSuggestSecret(name) || urlCredentialNamePattern.test(normaliseName(name))
}

/** Checks whether the name of a parameter, or the shape of its value, is a positive sign of a secret. */
export function looksLikeSecretParameter(name: string, value: string): boolean {
  if (isCredentialParameterName(name)) return true
  if (looksLikeToken(value) && !publicIdNamePattern.test(name)) return true
  return encodedSecretPattern.test(value)
}

function normaliseName(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z]/g, '')
}

function looksLikeToken(value: string): boolean {
  if (uuidPattern.test(value)) return true
  // A host name is not a token, however random it looks.
  const valueWithoutOrigin = value.replace(encodedOriginPattern, '')
  return valueWithoutOrigin.split(wordSeparatorPattern).some(looksRandom)
}

/** Checks for a long word in which digits and letters alternate: `Zq7vKp2Lm9Xw`, but not `payments2026`. */
function looksRandom(word: string): boolean {
  if (word.length < minTokenLength) return false
  const digitLetterPairs = word.match(digitBeforeLetterPattern) ?? []
  return digitLetterPairs.length >= minDigitLetterPairs
}
