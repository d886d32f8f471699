import { parseUrlHostsAndPath, findSecretsInEachListedUrl } from './addresses.ts'
import { readSchemeWithSlashes, findUrlSecrets } from './logins.ts'
import { couldBeLiteralSecret } from './names.ts'
import { findParameterSecrets } from './parameters.ts'
import { createUrlPasswordSpan, type SecretSpan, shiftSpans } from './spans.ts'

// Finds the secrets in the connection string of a database, such as vCluster's setting `dataSource`. Such a
// value usually contains a password, so all of it counts as a secret unless it can be parsed.

/** Matches names such as `DATA_SOURCE_NAME`, `dsn`, `DATABASE_URL` and `datastore-endpoint`. */
const connectionStringNamePattern =
  /(?:data[-_]?source(?:[-_]?name)?|dsn|(?:database|db)[-_]?ur[il]|datastore[-_]endpoint)$/i

/**
 * Matches the wizard's to-do comments word for word, because any other text may be a secret that the user
 * typed there.
 */
const todoCommentPattern =
  /^TO FILL IN(?:, (?:the connection string of your database|a value that the address lacks|a value from the second file))?$/

/** Matches the format of PostgreSQL: `host=db password='a b'`. */
const libpqPattern = /^(?:\s*\w+ *= *(?:'(?:[^'\\]|\\.)*'|[^\s';]+)(?=\s|$))+$/
/** Matches the comma in `https://etcd-0,https://etcd-1`. */
const endpointSeparatorPattern = /,(?=https?:\/\/)/
/** Matches Go's MySQL format, which needs no scheme: it has a login, or starts with `/database` or `tcp(`. */
const goMysqlPattern = /@|^\/|^\w+\(/
/** Matches the start of `Server=db`. */
const leadingParameterPattern = /^[^:@?]*=/
/**
 * Matches a host with a domain (`db.example`), with the port of PostgreSQL, MySQL or etcd, or in brackets
 * (`tcp(db)`).
 */
const unambiguousHostPattern = /\.[a-z\d-]+(?::\d+)?$|:(?:5432|3306|2379)$|\)$/i

const maxParsedLength = 10_000

/** Whether the value of this setting, flag or variable is the connection string of a database. */
export function isDatabaseConnectionString(name: string, value: string): boolean {
  if (name === 'dataSource') return true
  return connectionStringNamePattern.test(name) && /[:=]/.test(value)
}

/**
 * Finds the secrets in a connection string. If it cannot be parsed, as while it is typed, all of it is a
 * secret.
 */
export function findDatabaseConnectionSecrets(text: string): readonly SecretSpan[] {
  if (!couldBeLiteralSecret(text)) return []
  const value = text.trim()
  if (todoCommentPattern.test(value.replaceAll(/\s+/g, ' '))) return []
  const spans = findSecretsByParsing(value) ?? [createUrlPasswordSpan(0, value.length)]
  const leadingSpaceCount = text.length - text.trimStart().length
  return shiftSpans(spans, leadingSpaceCount)
}

/** Returns null if the value has no known format. */
function findSecretsByParsing(value: string): readonly SecretSpan[] | null {
  if (value.length > maxParsedLength) return null
  if (libpqPattern.test(value)) return findParameterSecrets(value, 'space-separated')
  const endpoints = value.split(endpointSeparatorPattern)
  if (!endpoints.every(isCompleteUrl)) return null
  // Even with `https://`, this is no web address, so every query parameter counts unless it is known to be
  // harmless.
  return findSecretsInEachListedUrl(value, (url) => findUrlSecrets(url, { isWeb: false }))
}

/** Whether the text is a URL, or has Go's MySQL format, and does not stop in the middle of its login. */
function isCompleteUrl(url: string): boolean {
  const hostsAndPath = parseUrlHostsAndPath(url)
  if (!hostsAndPath) return false
  const scheme = readSchemeWithSlashes(url)
  const afterScheme = url.slice(scheme.length)
  const isUrlOrMysql = scheme !== '' || goMysqlPattern.test(afterScheme)
  if (!isUrlOrMysql || leadingParameterPattern.test(afterScheme)) return false
  // `postgres://admin:1234` looks like a host with a port, but may be a login whose `@` is not typed yet.
  const mayEndInPassword = !hostsAndPath.hasPath && afterScheme.includes(':')
  return !mayEndInPassword || unambiguousHostPattern.test(hostsAndPath.hosts)
}
