import { couldBeLiteralSecret } from '../names.ts'
import { createAddressSecretSpan, type SecretSpan } from '../spans.ts'

// Finds the secrets in "unusual logins", which are logins that are not written as `user:password@host`. There
// is one pattern for each of four formats. In the examples, SECRET stands for the part that must be redacted.
//
// Each match starts at the beginning of the text, and ends with the group `secret`.

/** Matches a line of `.pgpass` or of a list of proxies: `db:5432:app:user:SECRET`. */
const colonSeparatedLoginPattern = new RegExp(
  [
    String.raw`^(?:[a-z][\w.-]*|[\d.]{7,15}|\*):`, // a host name, an IPv4 address or `*`
    String.raw`(?:\d{2,5}|\*):`, // a port or `*`
    String.raw`(?![\da-f:/]*$)`, // not the rest of an IPv6 address, such as `fd00:10:a:b::1`
    String.raw`[a-z*][\w.-]*:`, // a database or a user
    '(?<secret>.+)', // all that follows, so in `.pgpass` also the user
  ].join(''),
  'i',
)

/** Matches an Oracle login, such as `user/SECRET@//db`. */
const oracleLoginPattern = new RegExp(
  [
    String.raw`^\w+\/`, // the user and a slash
    '(?<secret>.+)',
    String.raw`(?=@(?:\/\/|[\w.-]+:\d+[/:]|[A-Z]\w+$))`, // followed by `@//`, `@db:1521/` or an alias such as `@PROD`
  ].join(''),
)

/** Matches a login of the Go driver mymysql: `tcp:db:3306*app/user/SECRET`. */
const mymysqlLoginPattern = /^(?:tcp|unix):[^\s*]*\*\w*\/\w*\/(?<secret>.+)/

/** Matches a URL that is percent-encoded as a whole: `https%3A%2F%2FSECRET%40example.com`. */
const encodedUrlLoginPattern = /^\w+%3A%2F%2F(?<secret>.+)(?=%40)/i

const unusualLoginPatterns = [
  colonSeparatedLoginPattern,
  oracleLoginPattern,
  mymysqlLoginPattern,
  encodedUrlLoginPattern,
]

/** Returns the positions of the secrets, if the text starts with an unusual login. */
export function findUnusualLoginSecrets(text: string): SecretSpan[] {
  const spans: SecretSpan[] = []
  for (const pattern of unusualLoginPatterns) {
    const match = pattern.exec(text)
    if (!match) continue
    const { secret = '' } = match.groups ?? {}
    const end = match[0].length
    if (couldBeLiteralSecret(secret)) spans.push(createAddressSecretSpan(end - secret.length, end))
  }
  return spans
}
