// Parses `dataSource`, the connection string of an external database. vCluster passes it to kine, which lets
// Kubernetes store its data in MySQL or PostgreSQL. Examples: `mysql://user:pw@tcp(host:3306)/db` and
// `postgres://user:pw@host:5432/db`.

/** The parts of a data source. A missing host is null, and any other missing part is an empty string. */
interface DataSource {
  /** The scheme in lowercase. */
  readonly scheme: string
  readonly isWellFormed: boolean
  readonly host: string | null
  readonly port: string
  readonly password: string
  readonly database: string
  /** Everything after `?`. */
  readonly query: string
  /**
   * A well-formed version of a malformed data source. It is null if none is needed, or if none can be
   * derived.
   */
  readonly correctedDataSource: string | null
  /** Returns the whole data source with another database name. */
  readonly formatWithDatabaseName: (name: string) => string
}

/** The database that kine connects to, without user and password. */
export interface Database {
  readonly engine: 'postgres' | 'mysql'
  readonly host: string
  readonly port: string
  readonly name: string
}

const defaultMysqlPort = '3306'
const defaultPostgresPort = '5432'

const schemePattern = /^(?<scheme>[a-z][a-z0-9+.-]*):\/\/(?<afterScheme>.*)$/is

/** Matches `user:password@tcp(host:3306)/database?query`, in which the login and the query are optional. */
const goMysqlDriverPattern =
  /^(?:(?<user>[^:]*)(?::(?<password>.*))?@)?(?<address>(?:tcp|unix)\([^()]+\))\/(?<database>[^/?]*)(?:\?(?<query>.*))?$/s

/** Matches `tcp(host)`, `tcp(host:3306)` and `tcp([::1]:3306)`. */
const tcpAddressPattern = /^tcp\(\[?(?<host>.*?)\]?(?::(?<port>\d+))?\)$/

/** Matches `user:password@host:3306/database?query`, in which all but the host is optional. */
const mysqlUrlPattern =
  /^(?<loginPrefix>[^@/]+@)?(?<host>[a-z0-9.-]+)(?::(?<port>\d{1,5}))?(?:\/(?<database>[^/?]*))?(?<querySuffix>\?.*)?$/is

/** Matches `host:5432/database?query`, in which all but the host is optional. An IPv6 host is in brackets. */
const postgresAddressPattern =
  /^(?<host>\[[0-9a-f:.]+\]|[^/?#[\]@:%\s]+)(?::(?<port>\d{1,5}))?(?:\/(?<database>[^/?#\s]*))?(?:\?(?<query>[^#\s]*))?$/i

/**
 * Matches what Go's URL parser accepts as `user:password`. It may contain `@`, because only the last `@` ends
 * it.
 */
const validLoginPattern = /^(?:[A-Za-z0-9\-._~!$&'()*+,;=:@]|%[0-9A-Fa-f]{2})*$/

const ipv6BracketPattern = /^\[|\]$/g
const loneSurrogatePattern = /[\ud800-\udfff]/gu

/** Parses a data source: MySQL in the format of the Go driver, PostgreSQL as a URL. Never throws. */
export function parseDataSource(text: string): DataSource {
  const { scheme: writtenScheme = '', afterScheme = '' } = schemePattern.exec(text)?.groups ?? {}
  const scheme = writtenScheme.toLowerCase()
  if (scheme === 'mysql') return parseMysql(afterScheme)
  if (scheme === 'postgres' || scheme === 'postgresql') return parsePostgres(scheme, afterScheme)
  // Other schemes are not taken apart. Of these, only SQLite is valid.
  return { ...createMalformedDataSource(scheme, text), isWellFormed: scheme === 'sqlite' }
}

/**
 * Returns the database of a data source, with kine's defaults. Returns null if the data source names no host,
 * or if kine does not support its format. Source: k3s-io/kine pkg/drivers.
 */
export function parseDatabaseAddress(dataSource: string): Database | null {
  const { scheme, host, port, database } = parseDataSource(dataSource)
  if (host === null || host === '') return null
  const name = database || 'kubernetes'
  if (scheme === 'mysql') return { engine: 'mysql', host, port: port || defaultMysqlPort, name }
  // kine converts PostgreSQL names to lowercase.
  return { engine: 'postgres', host, port: port || defaultPostgresPort, name: name.toLowerCase() }
}

function createMalformedDataSource(scheme: string, text: string): DataSource {
  return {
    scheme,
    isWellFormed: false,
    host: null,
    port: '',
    password: '',
    database: '',
    query: '',
    correctedDataSource: null,
    formatWithDatabaseName: () => text,
  }
}

function parseMysql(afterScheme: string): DataSource {
  const scheme = 'mysql'
  const parts = goMysqlDriverPattern.exec(afterScheme)?.groups
  if (!parts) {
    const malformedSource = createMalformedDataSource(scheme, `mysql://${afterScheme}`)
    return { ...malformedSource, correctedDataSource: convertMysqlUrlToDriverFormat(afterScheme) }
  }
  const { address = '', password = '', database = '', query = '' } = parts
  const { host = null, port = '' } = tcpAddressPattern.exec(address)?.groups ?? {}
  const loginAndAddress = afterScheme.slice(0, afterScheme.indexOf(address) + address.length)
  return {
    scheme,
    isWellFormed: true,
    host,
    port,
    password,
    database,
    query,
    correctedDataSource: null,
    formatWithDatabaseName: (name) => `mysql://${loginAndAddress}/${name}${formatQuerySuffix(query)}`,
  }
}

/** Turns `app:pw@db/vc` into `mysql://app:pw@tcp(db:3306)/vc`. Returns null if the text is not such a URL. */
function convertMysqlUrlToDriverFormat(afterScheme: string): string | null {
  const parts = mysqlUrlPattern.exec(afterScheme)?.groups
  if (!parts) return null
  const { loginPrefix = '', host = '', port = defaultMysqlPort, database = '', querySuffix = '' } = parts
  return `mysql://${loginPrefix}tcp(${host}:${port})/${database}${querySuffix}`
}

function parsePostgres(scheme: string, afterScheme: string): DataSource {
  const atSignIndex = afterScheme.lastIndexOf('@')
  const writtenLogin = atSignIndex < 0 ? '' : afterScheme.slice(0, atSignIndex)
  const password = splitLogin(writtenLogin).password ?? ''
  const parts = postgresAddressPattern.exec(afterScheme.slice(atSignIndex + 1))?.groups
  if (!parts) return { ...createMalformedDataSource(scheme, `${scheme}://${afterScheme}`), password }

  const { host = '', port = '', database = '', query = '' } = parts
  function formatUrl(login: string, databaseName: string): string {
    const loginPrefix = login === '' ? '' : `${login}@`
    const portSuffix = port === '' ? '' : `:${port}`
    return `${scheme}://${loginPrefix}${host}${portSuffix}/${databaseName}${formatQuerySuffix(query)}`
  }

  const isLoginValid = validLoginPattern.test(writtenLogin)
  return {
    scheme,
    isWellFormed: isLoginValid,
    host: host.replace(ipv6BracketPattern, ''),
    port,
    password,
    database,
    query,
    correctedDataSource: isLoginValid ? null : formatUrl(encodeLogin(writtenLogin), database),
    formatWithDatabaseName: (name) => formatUrl(writtenLogin, name),
  }
}

function formatQuerySuffix(query: string): string {
  return query === '' ? '' : `?${query}`
}

function splitLogin(login: string): { readonly user: string; readonly password: string | null } {
  const colonIndex = login.indexOf(':')
  if (colonIndex < 0) return { user: login, password: null }
  return { user: login.slice(0, colonIndex), password: login.slice(colonIndex + 1) }
}

function encodeLogin(login: string): string {
  const { user, password } = splitLogin(login)
  return password === null ? percentEncode(user) : `${percentEncode(user)}:${percentEncode(password)}`
}

/** Lone surrogates are removed first, because they cannot be encoded. */
function percentEncode(text: string): string {
  return encodeURIComponent(text.replace(loneSurrogatePattern, ''))
}

export const isPostgresUrl = (text: string): boolean => /^postgres(?:ql)?:\/\//i.test(text)

/** A password may contain `/`, `?` and `@` unencoded, but the @ in `/db?user=me@server` ends no login. */
const postgresUrlPattern =
  /^(?<scheme>\w+:\/\/)(?:(?![^@?]*\/[^@?]*\?\w+=)(?<login>.*@))?(?<address>[^?]*)(?:\?(?<query>.*))?$/s

/** Removes the password of a PostgreSQL URL, from its login and from its query. */
export function withoutPostgresPassword(url: string): string {
  if (!isPostgresUrl(url)) return url
  const { scheme = '', login = '', address = '', query } = postgresUrlPattern.exec(url)?.groups ?? {}
  const loginPrefix = login === '' ? '' : `${splitLogin(login.slice(0, -1)).user}@`
  const parameters = query?.split('&').filter((parameter) => !parameter.startsWith('password=')) ?? []
  const querySuffix = parameters.length > 0 ? `?${parameters.join('&')}` : ''
  return scheme + loginPrefix + address + querySuffix
}
