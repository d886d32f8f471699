// The patterns of values that cannot be secrets, such as a host name, an image or a quantity. Only values
// that match the pattern of their setting are stored in the browser's address bar. That happens while the
// user types, so a pattern must also reject the beginning of a login: `admin:1234` is not a host with a port,
// and `admin:hunter2` is not an image.

/** A longer value is rejected at once, which bounds the time for matching it. */
const maxValueLength = 1000

// The building blocks of the patterns, as sources of regular expressions.
const dnsLabel = '[a-z0-9][a-z0-9-]{0,62}'
const dnsName = String.raw`${dnsLabel}(?:\.${dnsLabel})*`
const nameWithWildcards = '[a-z0-9*][a-z0-9.*-]{0,252}'
const ip = String.raw`\d{1,3}(?:\.\d{1,3}){3}`
const ipWithPrefixLength = String.raw`${ip}/\d{1,2}`
const wellKnownPort = '(?:80|443|2379|5000|5001|6443|8080|8081|8443|9443)'
/**
 * A host name needs a well-known port, because `admin:1234` could be a login. An IP address or `localhost`
 * may have any port.
 */
const hostAndPort = String.raw`(?:(?:${ip}|localhost):\d{1,5}|${dnsName}:${wellKnownPort})`
/**
 * A host name without a port needs a dot, because `https://abc` could be the beginning of
 * `https://TOKEN@host`.
 */
const server = String.raw`(?:${hostAndPort}|${ip}|localhost|${dnsName}\.[a-z][a-z0-9-]{0,62})`
const origin = `https?://${server}`
const pathSegments = '(?:/[a-z0-9][a-z0-9._-]*)*'
const repository = `(?:${hostAndPort}|${dnsName})${pathSegments}`
const latestOrVersion = String.raw`(?:latest|v?\d{1,4}\.\d{1,3}(?:\.\d{1,3})?(?:[-+][a-z0-9.-]{1,30})?)`
const labelKey = `(?:${dnsName}/)?[a-z0-9][\\w.-]{0,62}`
const labelValue = '[a-z0-9][a-z0-9._-]{0,62}'
const taintEffect = '(?:NoSchedule|PreferNoSchedule|NoExecute)'

/** The patterns with a plural name match a comma-separated list. */
export const safeValuePatterns = {
  objectName: /^[a-z0-9][a-z0-9.-]{0,252}$/,
  /** `namespace/name`, or one of the two, with wildcards. */
  namespacedName: matchWhole(`(?:${nameWithWildcards})?(?:/${nameWithWildcards})?`),
  namespacedNames: matchList(`${dnsName}(?:/${dnsName})?`),
  quantity: /^\d{1,15}(?:\.\d{1,9})?(?:[mkMGTPE]|[KMGTPE]i)?$/,
  number: /^\d{1,10}$/,
  percent: /^\d{1,3}%$/,
  duration: /^(?:\d{1,6}(?:ms|[smh])){1,3}$/,
  boolean: /^(?:true|false)$/,
  imageTag: matchWhole(latestOrVersion),
  cidr: matchWhole(ipWithPrefixLength),
  cidrs: matchList(ipWithPrefixLength),
  ip: matchWhole(`${ip}|None`),
  /** `10.0.0.1`, `10.0.0.0/24` or `10.0.0.1-10.0.0.9`. */
  ipPool: matchWhole(`${ip}|${ipWithPrefixLength}|${ip}-${ip}`),
  host: matchWhole(String.raw`(?:\*\.)?${dnsName}`),
  hosts: matchList(String.raw`(?:\*\.)?${dnsName}\.?`),
  /** A server has no path or query, because these often contain tokens. */
  servers: matchList(`${origin}/?|${server}`),
  /** An issuer may have a path, because OpenID Connect publishes its whole address. */
  issuer: matchWhole(`${origin}${pathSegments}/?`),
  repository: matchWhole(`${repository}/?`),
  image: matchWhole(`${repository}(?::${latestOrVersion})?(?:@sha256:[0-9a-f]{64})?`),
  absolutePath: matchWhole(`${pathSegments}/?`),
  labelKey: matchWhole(`${labelKey}|CriticalAddonsOnly`),
  labelValue: matchWhole(`(?:${labelValue})?`),
  /** Azure's machine types have capitals. */
  machineType: matchWhole(String.raw`${labelValue}|Standard_\w{1,30}`),
  /** `key=value:effect`, as in the setting `enforceTolerations`. */
  toleration: matchWhole(String.raw`\*|${labelKey}(?:=${labelValue})?(?::${taintEffect}?)?`),
  featureGates: matchList(String.raw`[\w./-]{1,80}=(?:true|false)`),
  /** Names of admission plugins, controllers, claims and the like. */
  identifiers: matchList(String.raw`[\w*./-]{1,80}:?`),
  /** An IAM role of AWS, or a service account of Google Cloud. */
  cloudIdentity: matchWhole(
    String.raw`arn:aws[a-z-]*:iam::\d{12}:role/[\w+=,.@/-]+|${dnsLabel}@${dnsLabel}\.iam\.gserviceaccount\.com`,
  ),
} as const

/** For the name of a pattern, the keys whose values must match it, separated by whitespace. */
type KeysByPatternName = { readonly [PatternName in keyof typeof safeValuePatterns]?: string }

/**
 * Turns a table such as `{ ip: 'clusterIP hostIP' }` into a map from `clusterIP` and `hostIP` to the pattern
 * `ip`.
 */
export function assignPatternsToKeys(keysByPatternName: KeysByPatternName): ReadonlyMap<string, RegExp> {
  const patternsByKey = new Map<string, RegExp>()
  for (const [patternName, keys] of Object.entries(keysByPatternName)) {
    const pattern = safeValuePatterns[patternName as keyof typeof safeValuePatterns]
    for (const key of splitOnWhitespace(keys)) patternsByKey.set(key, pattern)
  }
  return patternsByKey
}

export function splitOnWhitespace(text: string): readonly string[] {
  return text.trim().split(/\s+/)
}

function matchWhole(source: string): RegExp {
  return new RegExp(`^(?=.{0,${maxValueLength}}$)(?:${source})$`)
}

function matchList(itemSource: string): RegExp {
  return matchWhole(`(?:${itemSource})(?:,(?:${itemSource}))*`)
}
