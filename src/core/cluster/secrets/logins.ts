import { isSecretValue, objectReference } from './names.ts'
import { isWebAddress, secretsOfParameters } from './parameters.ts'
import { addressSpan, type SecretSpan, shiftSpans } from './spans.ts'

const variable = new RegExp(
  String.raw`\$\{[\w.]+(?::[-=]\d+)?\}|${objectReference}|\$\(\w+\)|\$[A-Z_]+\b|\{\{[^{}@:]*\}\}|<[a-z_-]+>`,
  'gi',
)

/** Variables and templates become digits, which are valid in a host, a port and a path. */
export const withoutVariables = (text: string): string =>
  text.replaceAll(variable, (found) => '0'.repeat(found.length))

export const schemeOf = (address: string): string =>
  /^(?:jdbc:)?[a-z][\w+.-]{0,30}:\/\//i.exec(address)?.[0] ?? ''

/** With these, a login without a colon is a user. With others, such as NATS, Redis and Git over HTTP, it can be a token. */
const withUsers = /postgres|mysql|maria|mongo|ssh|ftp|amqp/i
const userName = /^(?:[\w.@\\+-]|%40|%5c){0,100}$/i

/** A host and its path, in which an `@` marks a version or a person. With a port, it could also be a user and a password. */
const hostWithPath =
  /^(?:[a-z\d-]+(?:\.[a-z\d-]+)+|0*|\[[\da-f:.]+\](?::\d+)?|(?:localhost|[\d.]{7,15}):\d+)[/?]|^[a-z\d.-]+\.[a-z]+ /

/** What only looks like a login: addresses of mail and Git, and subjects of RBAC and IAM. */
const notLogin = /^(?:mailto:|git@|arn:|(?:system|group|serviceAccount):[\w:.-]+@[\w.-]+$)/

/** An e-mail address behind a role or an identity provider, alone or among tags: `env:prod owner:jane@corp.example`. */
const taggedMail =
  /^(?:[\w.-]+:[\w./-]+[ ,]){0,50}(?:oidc|sso|owners?|team|contact|maintainer|author|e-?mail|oncall|\w{1,20}[-_]by):[a-z][a-z._+-]*@[a-z\d.-]+\.[a-z]+(?:[ ,][^@=]*)?$/i

/** All before the `@` is a secret, except for what is certainly the name of a user. */
function inLogin(scheme: string, login: string): SecretSpan[] {
  const plain = withoutVariables(login)
  if (scheme !== '' && !/^(?:nats|tls|redis)/i.test(scheme) && hostWithPath.test(plain)) return []
  const colon = plain.indexOf(':')
  const [user, password] = colon < 0 ? [plain, ''] : [plain.slice(0, colon), login.slice(colon + 1)]
  if (userName.test(user) && !/^(?:x-oauth-basic)?$/.test(password))
    return isSecretValue(password) ? [addressSpan(colon + 1, login.length)] : []
  const isUser = scheme === '' || withUsers.test(scheme) ? userName.test(user) : user === 'git'
  return isUser || !isSecretValue(login) ? [] : [addressSpan(0, login.length)]
}

/** Without an `@`, the login may be unfinished, so a colon must be followed by a port. */
function inUnfinished(scheme: string, rest: string): SecretSpan[] {
  const plain = withoutVariables(rest)
  const start = /^[\w.%-]*:/.exec(plain)?.[0].length
  if (start === undefined || /^(?:$|docker|file|unix|container)/i.test(scheme)) return []
  const isPort = /^(?:\d{1,5}|0+|%[dsv]|port|\*)?(?:[/?,;)\]}'"`<>|\\\s]|[.:]*$)/i.test(plain.slice(start))
  return isPort || !isSecretValue(rest.slice(start)) ? [] : [addressSpan(start, rest.length)]
}

/** The secrets of one address, with or without a scheme. A password may contain any character, so only the last `@` ends it. */
export function secretsOfAddress(address: string, isWeb = isWebAddress(address)): SecretSpan[] {
  const scheme = schemeOf(address)
  const rest = address.slice(scheme.length)
  if (scheme === '' && (notLogin.test(rest) || taggedMail.test(rest))) return []
  // The clone address of Azure DevOps repeats the organisation as its user: `acme@dev.azure.com/acme/`.
  if (/^([\w.-]+)@[\w.-]+\/\1\/[\w./%-]*$/.test(rest)) return []
  const at = rest.replace(/@(?=sha\d{3}:|\.[^@]*$)/, '/').lastIndexOf('@')
  const login = at < 0 ? inUnfinished(scheme, rest) : inLogin(scheme, rest.slice(0, at))
  return shiftSpans([...login, ...secretsOfParameters(rest, isWeb ? 'web' : 'query')], scheme.length)
}
