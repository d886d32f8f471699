import { couldBeLiteralSecret, unreadValuePlaceholderRegexSource } from '../names.ts'
import { isWebAddress, findParameterSecrets } from './parameters.ts'
import { createAddressSecretSpan, type SecretSpan, shiftSpans } from '../spans.ts'

// Finds the positions of passwords and tokens in one URL, such as `postgres://app:hunter2@db/app`, so that
// they can be redacted. The "login" is the part between the scheme and the `@`, here `app:hunter2`. The
// scheme may be missing, as it is in many connection strings.

/** Matches `acme@dev.azure.com/acme/app`. Azure DevOps repeats the organisation as the user. */
const azureCloneAddressPattern = /^(?<organisation>[\w.-]+)@[\w.-]+\/\k<organisation>\/[\w./%-]*$/

/**
 * Finds the secrets in the login and in the query of one URL. In a web address (`isWeb`), a query parameter
 * is a secret only if its name or its shape says so. In any other URL, every parameter is a secret unless it
 * is known to be harmless.
 */
export function findSecretsInSingleUrl(url: string, { isWeb = isWebAddress(url) } = {}): SecretSpan[] {
  const scheme = readSchemeWithSlashes(url)
  const afterScheme = url.slice(scheme.length)
  if (scheme === '' && isMailAddressOrSubject(afterScheme)) return []
  if (azureCloneAddressPattern.test(afterScheme)) return []

  const login = readLogin(afterScheme)
  const loginSpans = login === null ? findCutOffPassword(scheme, afterScheme) : findLoginSecret(scheme, login)
  const querySpans = findParameterSecrets(afterScheme, isWeb ? 'web-query' : 'query')
  return shiftSpans([...loginSpans, ...querySpans], scheme.length)
}

/** Matches the variables and templates that stand for a value. */
const variablePattern = new RegExp(
  [
    String.raw`\$\{[\w.]+(?::[-=]\d+)?\}`, // ${NAME} or ${PORT:-5432}
    unreadValuePlaceholderRegexSource, // ${Secret db, key url}, which we write for a value that we cannot read
    String.raw`\$\(\w+\)`, // $(NAME)
    String.raw`\$[A-Z_]+\b`, // $NAME
    String.raw`\{\{[^{}@:]*\}\}`, // {{ .name }}
    '<[a-z_-]+>', // <name>
  ].join('|'),
  'gi',
)

/**
 * Replaces each character of a variable or template by a zero. Digits are valid in a host, a port and a path,
 * and all offsets stay the same.
 */
export function maskVariablesKeepingLength(text: string): string {
  return text.replaceAll(variablePattern, (variable) => '0'.repeat(variable.length))
}

/** Matches `postgres://` and `jdbc:mysql://`. */
const schemePattern = /^(?:jdbc:)?[a-z][\w+.-]{0,30}:\/\//i

/** Returns a prefix such as `postgres://`, or '' if the URL has no scheme. */
export function readSchemeWithSlashes(url: string): string {
  return schemePattern.exec(url)?.[0] ?? ''
}

/** Matches mail and Git addresses, and RBAC and IAM subjects, which only look like `user:password@host`. */
const addressOrSubjectPattern = /^(?:mailto:|git@|arn:|(?:system|group|serviceAccount):[\w:.-]+@[\w.-]+$)/

/**
 * Matches an e-mail address after a role or an identity provider, such as `env:prod owner:jane@corp.example`.
 */
const taggedMailPattern = new RegExp(
  [
    String.raw`^(?:[\w.-]+:[\w./-]+[ ,]){0,50}`, // Earlier tags, such as `env:prod `.
    String.raw`(?:oidc|sso|owners?|team|contact|maintainer|author|e-?mail|oncall|\w{1,20}[-_]by):`,
    String.raw`[a-z][a-z._+-]*@[a-z\d.-]+\.[a-z]+`, // The e-mail address.
    '(?:[ ,][^@=]*)?$', // Later tags.
  ].join(''),
  'i',
)

function isMailAddressOrSubject(text: string): boolean {
  return addressOrSubjectPattern.test(text) || taggedMailPattern.test(text)
}

/**
 * Matches an `@` that ends no login: that of an image digest (`app@sha256:…`), or of a systemd unit
 * (`app@.service`).
 */
const unrelatedAtSignPattern = /@(?=sha\d{3}:|\.[^@]*$)/

/**
 * Returns `app:p@ss` for `app:p@ss@db/app`, or null if there is no login. A password may contain any
 * character, so only the last `@` ends the login.
 */
function readLogin(afterScheme: string): string | null {
  const lastAtSignIndex = afterScheme.lastIndexOf('@')
  if (lastAtSignIndex < 0) return null
  const beforeLastAtSign = afterScheme.slice(0, lastAtSignIndex)
  const isLastAtSignUnrelated = afterScheme.search(unrelatedAtSignPattern) === lastAtSignIndex
  if (!isLastAtSignUnrelated) return beforeLastAtSign

  // In `app:hunter2@registry/app@sha256:…`, the login ends at the `@` before that.
  const previousAtSignIndex = beforeLastAtSign.lastIndexOf('@')
  return previousAtSignIndex < 0 ? null : afterScheme.slice(0, previousAtSignIndex)
}

/** Matches `app`, `jane@corp` and `DOMAIN\jane`, also with `@` and `\` percent-encoded. */
const userNamePattern = /^(?:[\w.@\\+-]|%40|%5c){0,100}$/i

/**
 * Finds the secret in the text before the `@`. All of it counts, except for what is certainly a user name.
 */
function findLoginSecret(scheme: string, login: string): SecretSpan[] {
  // The structure is read from the masked login, so that the colon in `${PORT:-5432}` does not count. Whether
  // a part is a secret depends on its real text, which has the same offsets.
  const maskedLogin = maskVariablesKeepingLength(login)
  if (isAtSignAfterHost(scheme, maskedLogin)) return []

  const colonIndex = maskedLogin.indexOf(':')
  const hasColon = colonIndex >= 0
  const maskedUser = hasColon ? maskedLogin.slice(0, colonIndex) : maskedLogin
  const passwordStart = hasColon ? colonIndex + 1 : login.length
  const password = login.slice(passwordStart)

  // In GitHub's `TOKEN:x-oauth-basic`, the secret comes first.
  const hasPassword = password !== '' && password !== 'x-oauth-basic'
  if (hasPassword && userNamePattern.test(maskedUser)) {
    return couldBeLiteralSecret(password) ? [createAddressSecretSpan(passwordStart, login.length)] : []
  }

  // There is no ordinary `user:password`, so the whole login may be a token, as in `https://TOKEN@host`.
  const mayBeToken = !isCertainlyUserName(scheme, maskedUser) && couldBeLiteralSecret(login)
  return mayBeToken ? [createAddressSecretSpan(0, login.length)] : []
}

/** Matches a variable such as `${HOST}` after `maskVariablesKeepingLength` has turned it into zeros. */
const maskedVariableSource = '0+'

/**
 * The forms of a host that cannot be a login. `name:1234` is not among them, because it could also be a user
 * and a password.
 */
const hostSources = [
  String.raw`[a-z\d-]+(?:\.[a-z\d-]+)+`, // example.com
  String.raw`\[[\da-f:.]+\](?::\d+)?`, // [::1]:8080
  String.raw`(?:localhost|[\d.]{7,15}):\d+`, // localhost:8080 or 10.0.0.1:8080
  maskedVariableSource,
  '', // No host, as in file:///app
]

/** Matches `example.com/` in `example.com/app@v1`, where the `@` marks a version or a person. */
const hostBeforePathPattern = new RegExp(`^(?:${hostSources.join('|')})[/?]`)

/** Matches `example.com ` in `example.com ask jane@corp`, where the URL ends before the `@`. */
const hostBeforeSpacePattern = /^[a-z\d.-]+\.[a-z]+ /

/**
 * Checks whether the `@` comes after the host, as in `https://example.com/app@v1`, so that there is no login.
 */
function isAtSignAfterHost(scheme: string, maskedTextBeforeAtSign: string): boolean {
  // With these schemes, even a text that looks like a host and a path is a login, as in
  // `nats://abc.def/ghi@host`.
  const isAlwaysLogin = scheme === '' || /^(?:nats|tls|redis)/i.test(scheme)
  if (isAlwaysLogin) return false
  return (
    hostBeforePathPattern.test(maskedTextBeforeAtSign) || hostBeforeSpacePattern.test(maskedTextBeforeAtSign)
  )
}

/** Checks whether the `name` in `name@host` is a user, and not a token. */
function isCertainlyUserName(scheme: string, name: string): boolean {
  const doesSchemeHaveUsers = scheme === '' || /postgres|mysql|maria|mongo|ssh|ftp|amqp/i.test(scheme)
  if (doesSchemeHaveUsers) return userNamePattern.test(name)
  // Other schemes, such as NATS, Redis and Git over HTTP, accept a token there. Only the conventional user
  // `git` is certainly no token.
  return name === 'git'
}

/** Matches `app:` in `app:hunter2`. */
const nameAndColonPattern = /^[\w.%-]*:/

/** What can follow the colon after a host. */
const portSources = [
  String.raw`\d{1,5}`, // 5432
  maskedVariableSource,
  '%[dsv]', // A placeholder of printf.
  String.raw`port|\*`, // A placeholder in a manual or a pattern.
  '', // The port is left out.
]

/** Matches what ends a port: a separator, or the end of the text after optional punctuation. */
const portEndPattern = /[/?,;)\]}'"`<>|\\\s]|[.:]*$/
const portAndEndPattern = new RegExp(`^(?:${portSources.join('|')})(?:${portEndPattern.source})`, 'i')

/**
 * Finds the password in a URL that ends before its `@`, such as `postgres://app:hunter2`. Anything after the
 * colon counts, except for a port.
 */
function findCutOffPassword(scheme: string, afterScheme: string): SecretSpan[] {
  // The addresses of files, sockets and containers have colons that do not start a password.
  const isFileOrContainer = /^(?:docker|file|unix|container)/i.test(scheme)
  if (scheme === '' || isFileOrContainer) return []
  const maskedText = maskVariablesKeepingLength(afterScheme)
  const passwordStart = nameAndColonPattern.exec(maskedText)?.[0].length
  if (passwordStart === undefined) return []

  const isPort = portAndEndPattern.test(maskedText.slice(passwordStart))
  if (isPort || !couldBeLiteralSecret(afterScheme.slice(passwordStart))) return []
  return [createAddressSecretSpan(passwordStart, afterScheme.length)]
}
