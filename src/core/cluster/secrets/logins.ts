import { couldBeLiteralSecret, unreadValuePlaceholderRegexSource } from './names.ts'
import { isWebAddress, findParameterSecrets } from './parameters.ts'
import { createPasswordSpan, type SecretSpan, shiftSpans } from './spans.ts'

// Finds the password or token in one URL or connection string (an "address"), such as
// `postgres://app:hunter2@db/app`, so that it can be redacted. A `SecretSpan` is the position of a secret in
// the text.

/**
 * Matches stand-ins for a value: `${NAME}`, `${Secret db, key url}`, `$(NAME)`, `$NAME`, `{{ .name }}` and
 * `<name>`.
 */
const variablePattern = new RegExp(
  String.raw`\$\{[\w.]+(?::[-=]\d+)?\}|${unreadValuePlaceholderRegexSource}|\$\(\w+\)|\$[A-Z_]+\b|\{\{[^{}@:]*\}\}|<[a-z_-]+>`,
  'gi',
)

/**
 * Replaces variables and templates by as many zeros. Digits are valid in a host, a port and a path, and all
 * offsets stay the same.
 */
export const maskVariables = (text: string): string =>
  text.replaceAll(variablePattern, (match) => '0'.repeat(match.length))

/** Returns `postgres://` or `jdbc:mysql://`, or '' if the address has no scheme. */
export const readUrlScheme = (address: string): string =>
  /^(?:jdbc:)?[a-z][\w+.-]{0,30}:\/\//i.exec(address)?.[0] ?? ''

/**
 * Schemes in which `name@host` has a user name. With others, such as NATS, Redis and Git over HTTP, the name
 * can be a token.
 */
const schemesWithUserNames = /postgres|mysql|maria|mongo|ssh|ftp|amqp/i
const userNamePattern = /^(?:[\w.@\\+-]|%40|%5c){0,100}$/i

/**
 * Matches a host followed by a path, where an `@` marks a version or a person and not a login:
 * `example.com/app@v1`. Most hosts with a port do not match, because `name:1234` could also be a user and a
 * password.
 */
const hostWithPathPattern =
  /^(?:[a-z\d-]+(?:\.[a-z\d-]+)+|0*|\[[\da-f:.]+\](?::\d+)?|(?:localhost|[\d.]{7,15}):\d+)[/?]|^[a-z\d.-]+\.[a-z]+ /

/** Texts that only look like `user:password@host`: mail and Git addresses, and RBAC and IAM subjects. */
const notLoginPattern = /^(?:mailto:|git@|arn:|(?:system|group|serviceAccount):[\w:.-]+@[\w.-]+$)/

/**
 * An e-mail address after a role or an identity provider, alone or among tags:
 * `env:prod owner:jane@corp.example`.
 */
const taggedMailPattern =
  /^(?:[\w.-]+:[\w./-]+[ ,]){0,50}(?:oidc|sso|owners?|team|contact|maintainer|author|e-?mail|oncall|\w{1,20}[-_]by):[a-z][a-z._+-]*@[a-z\d.-]+\.[a-z]+(?:[ ,][^@=]*)?$/i

/**
 * Finds the secret in `login`, the part of an address before the `@`. All of it counts, except for what is
 * certainly a user name.
 */
function findLoginSecret(scheme: string, login: string): SecretSpan[] {
  const masked = maskVariables(login)
  if (scheme !== '' && !/^(?:nats|tls|redis)/i.test(scheme) && hostWithPathPattern.test(masked)) return []
  const colonIndex = masked.indexOf(':')
  const [user, password] =
    colonIndex < 0 ? [masked, ''] : [masked.slice(0, colonIndex), login.slice(colonIndex + 1)]
  // With `user:password`, only the password is secret. GitHub's `TOKEN:x-oauth-basic` has the secret first.
  if (userNamePattern.test(user) && !/^(?:x-oauth-basic)?$/.test(password))
    return couldBeLiteralSecret(password) ? [createPasswordSpan(colonIndex + 1, login.length)] : []
  // Without a password, the login is either a user name or a token.
  const isUser =
    scheme === '' || schemesWithUserNames.test(scheme) ? userNamePattern.test(user) : user === 'git'
  return isUser || !couldBeLiteralSecret(login) ? [] : [createPasswordSpan(0, login.length)]
}

/**
 * Finds the password in an address without an `@`, which may be cut off: `postgres://app:hunter2`. Anything
 * but a port after the colon counts.
 */
function findUnfinishedPassword(scheme: string, rest: string): SecretSpan[] {
  const masked = maskVariables(rest)
  const start = /^[\w.%-]*:/.exec(masked)?.[0].length
  // Addresses without a scheme, and those of files, sockets and containers, have colons for other reasons.
  if (start === undefined || /^(?:$|docker|file|unix|container)/i.test(scheme)) return []
  // A port, a stand-in for one (`%d`, `port`, `*`) or nothing, followed by a separator or the end.
  const isPort = /^(?:\d{1,5}|0+|%[dsv]|port|\*)?(?:[/?,;)\]}'"`<>|\\\s]|[.:]*$)/i.test(masked.slice(start))
  return isPort || !couldBeLiteralSecret(rest.slice(start)) ? [] : [createPasswordSpan(start, rest.length)]
}

/**
 * The secrets of one address, with or without a scheme. A password may contain any character, so only the
 * last `@` ends it. With `isWeb`, a parameter counts only if its name or shape marks it as a secret.
 */
export function findSingleAddressSecrets(
  address: string,
  { isWeb = isWebAddress(address) } = {},
): SecretSpan[] {
  const scheme = readUrlScheme(address)
  const rest = address.slice(scheme.length)
  if (scheme === '' && (notLoginPattern.test(rest) || taggedMailPattern.test(rest))) return []
  // The clone address of Azure DevOps repeats the organisation as its user: `acme@dev.azure.com/acme/`.
  if (/^([\w.-]+)@[\w.-]+\/\1\/[\w./%-]*$/.test(rest)) return []
  // The `@` of an image digest (`@sha256:`), or a last one before a dot, does not end a login.
  const atSignIndex = rest.replace(/@(?=sha\d{3}:|\.[^@]*$)/, '/').lastIndexOf('@')
  const loginSpans =
    atSignIndex < 0
      ? findUnfinishedPassword(scheme, rest)
      : findLoginSecret(scheme, rest.slice(0, atSignIndex))
  return shiftSpans([...loginSpans, ...findParameterSecrets(rest, isWeb ? 'web' : 'query')], scheme.length)
}
