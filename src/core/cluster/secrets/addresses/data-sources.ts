import { parseUrlHostsAndPath, searchUrlList } from './addresses.ts'
import { readSchemeWithSlashes, findSecretsInSingleUrl } from './logins.ts'
import { couldBeLiteralSecret } from '../names.ts'
import { findParameterSecrets } from './parameters.ts'
import { createAddressSecretSpan, type SecretSpan, shiftSpans } from '../spans.ts'

// Finds the secrets in the connection string of a database, such as vCluster's setting `dataSource`. Such a
// value usually contains a password, so all of it counts as a secret unless it can be parsed.

/** Matches names such as `DATA_SOURCE_NAME`, `dsn`, `DATABASE_URL` and `datastore-endpoint`. */
const connectionStringNamePattern =
  /(?:data[-_]?source(?:[-_]?name)?|dsn|(?:database|db)[-_]?ur[il]|datastore[-_]endpoint)$/i

/**
 * Matches the comments with which the wizard marks a missing value, such as `# dataSource: TO FILL IN`. They
 * must match word for word, because any other text may be a secret that the user has typed into the comment.
 */
const todoCommentPattern =
  /^TO FILL IN(?:, (?:the connection string of your database|a value that the address lacks|a value from the second file))?$/

/** Matches the format of PostgreSQL: `host=db password='a b'`. */
const libpqPattern = /^(?:\s*\w+ *= *(?:'(?:[^'\\]|\\.)*'|[^\s';]+)(?=\s|$))+$/
/** Matches the comma in `https://etcd-0,https://etcd-1`. */
const endpointSeparatorPattern = /,(?=https?:\/\/)/

const maxParsedLength = 10_000

/** Whether the value of this setting, flag or variable is the connection string of a database. */
export function isDatabaseConnectionString(name: string, value: string): boolean {
  if (name === 'dataSource') return true
  return connectionStringNamePattern.test(name) && /[:=]/.test(value)
}

/**
 * Finds the secrets in a connection string. If the string cannot be parsed, for example because it is only
 * half typed, all of it is reported as a password.
 */
export function findDatabaseConnectionSecrets(text: string): readonly SecretSpan[] {
  if (!couldBeLiteralSecret(text)) return []
  const value = text.trim()
  if (todoCommentPattern.test(value.replaceAll(/\s+/g, ' '))) return []
  const spans = findSecretsByParsing(value) ?? [createAddressSecretSpan(0, value.length)]
  const leadingSpaceCount = text.length - text.trimStart().length
  return shiftSpans(spans, leadingSpaceCount)
}

/**
 * Returns the secrets of a value in the format of PostgreSQL or of Go's MySQL driver, or of a list of URLs.
 * Returns null for any other value.
 */
function findSecretsByParsing(value: string): readonly SecretSpan[] | null {
  if (value.length > maxParsedLength) return null
  if (libpqPattern.test(value)) return findParameterSecrets(value, 'space-separated')
  const endpoints = value.split(endpointSeparatorPattern)
  if (!endpoints.every(isCompleteUrlOrMysqlAddress)) return null
  // `isWeb: false` treats every query parameter as a secret unless it is known to be harmless. That also
  // applies to `https://` here, because such a URL leads to etcd and not to a website.
  return searchUrlList(value, (url) => findSecretsInSingleUrl(url, { isWeb: false }))
}

/** Matches Go's MySQL format, which needs no scheme: it has a login, or starts with `/database` or `tcp(`. */
const goMysqlPattern = /@|^\/|^\w+\(/
/** Matches a text that starts with a parameter instead of a login or host, such as `Server=db;Pwd=a@b`. */
const leadingParameterPattern = /^[^:@?]*=/
/**
 * Matches a text that is clearly a host and not a login. It has a domain (`db.example`), has the port of
 * PostgreSQL, MySQL or etcd, or is in brackets (`tcp(db)`).
 */
const clearHostPattern = /\.[a-z\d-]+(?::\d+)?$|:(?:5432|3306|2379)$|\)$/i

/** Whether the text is a URL, or has Go's MySQL format, and does not stop in the middle of its login. */
function isCompleteUrlOrMysqlAddress(url: string): boolean {
  const hostsAndPath = parseUrlHostsAndPath(url)
  if (!hostsAndPath) return false
  const scheme = readSchemeWithSlashes(url)
  const afterScheme = url.slice(scheme.length)
  const isUrlOrMysql = scheme !== '' || goMysqlPattern.test(afterScheme)
  if (!isUrlOrMysql) return false
  const isParameterList = leadingParameterPattern.test(afterScheme)
  if (isParameterList) return false
  // `postgres://admin:1234` looks like a host with a port, but may be a login whose `@` is not typed yet.
  const mayEndInPassword = !hostsAndPath.hasPath && afterScheme.includes(':')
  if (!mayEndInPassword) return true
  return clearHostPattern.test(hostsAndPath.hosts)
}
