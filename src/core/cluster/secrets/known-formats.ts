import { couldBeLiteralSecret } from './names.ts'
import type { SecretReason, SecretSpan } from './spans.ts'

// Finds secrets that are recognised by their own format, or by the command or header around them. A
// `SecretSpan` is the position of a secret in the text.

const prefixedTokens = {
  jwt: /eyJ[\w-]{8,4000}\.eyJ[\w-]{8,8000}\.[\w-]*/,
  github: /gh[pousr]_\w{20,}/,
  githubFineGrained: /github_pat_\w{20,}/,
  gitlab: /glpat-[\w-]{16,}/,
  slack: /xox[abpr]-[\w-]{10,}/,
  openAi: /sk-[\w-]{20,}/,
  stripe: /[sr]k_live_\w{16,}/,
  tailscale: /tskey-[\w-]{16,}/,
  npm: /npm_\w{30,}/,
  vault: /hv[sb]\.[\w-]{20,}/,
  aws: /A[KS]IA[A-Z\d]{16}/,
  google: /AIza[\w-]{30,}/,
  dockerHub: /dckr_pat_[\w-]{20,}/,
  age: /AGE-SECRET-KEY-1\w+/,
  privateKeyInBase64: /LS0tLS1CRUdJTi(?:BSU0EgUFJJVkFURS|BFQyBQUklWQVRF|BQUklWQVRF)[\w+/=]*/,
}
const prefixedTokenSources = Object.values(prefixedTokens).map(({ source }) => source)
/** Matches any of `prefixedTokens` at the start of a word. */
const prefixedTokenPattern = new RegExp(
  String.raw`(?<![\w-])(?<secret>${prefixedTokenSources.join('|')})`,
  'g',
)

/** In each pattern, the group `secret` must end the match, because its position is counted from there. */
const secretFormats: readonly (readonly [SecretReason, RegExp])[] = [
  // A PEM block, even if its end is cut off.
  [
    'private key',
    /(?<secret>-----BEGIN [A-Z ]{0,30}PRIVATE KEY(?: BLOCK)?-----[^]*?(?:-----END [A-Z ]{0,40}-----|(?=\n?$)))/g,
  ],
  // Go repeats the start of a password that it cannot parse: `invalid port ":abc" after host`.
  ['password in an address', /invalid port \\?":(?<secret>[^\s]{1,300}?)(?=\\?" after host)/g],
  // The first half of the same error: `parse "postgres://user:abc": invalid port`.
  [
    'password in an address',
    /parse \\?"[a-z]{1,20}:\/\/[^\s:"/]{0,100}:(?<secret>[^\s"@/]{1,300}?)(?=\\?": invalid port)/g,
  ],
  // A signed URL: `?sig=abc`.
  ['token', /[?&](?:sig|signature|x-amz-signature|x-goog-signature)=(?<secret>[^\s&"'`]+)/gi],
  // `Authorization: Bearer abc`, also in JSON or in a URL.
  [
    'token',
    /\bauthorization\\?["']?[:=] ?\\?["']?(?:bearer|basic|token|apikey)(?: +|%20|\+)(?<secret>[^\s"'`\\]+)/gi,
  ],
  // `Bearer abc` without the header's name, unless an ordinary word follows: `Basic authentication`.
  ['token', /\b(?:[Bb]earer|[Bb]asic) {1,5}["']?(?![A-Z]?[a-z.-]+(?![\w.~+/=-]))(?<secret>[\w.~+/=-]{12,})/g],
  // A Slack webhook.
  ['token', /hooks\.slack\.com\/services\/(?<secret>[\w/-]+)/g],
  // A bootstrap token of Kubernetes: `abcdef.0123456789abcdef`.
  ['token', /(?<![\w.-])(?=[a-z\d.]{0,22}\d)(?<secret>[a-z\d]{6}\.[a-z\d]{16})(?![\w-]|\.\w)/g],
  // The join token of k3s.
  ['token', /\b(?<secret>K10[\da-f]{64}::[^\s"'`]+)/g],
  ['token', prefixedTokenPattern],
  // `curl -u user:abc`, but not a user and group ID: `-u 1000:1000`.
  ['flag', /(?<!\S)(?:-[uU]|--user)[ =]["']?[^\s:"']{1,200}:(?!\d{1,5}(?!\S))(?<secret>[^\s"']+)/g],
  // `docker login -p abc`
  ['flag', /\b(?:login|sshpass)\b[^\n|;&]{0,200}? -p[ =]?["']?(?<secret>(?<=["'])[^\n"']+|[^\s"']+)/g],
  // `mysql -pabc`
  ['flag', /\b(?:mysql|mariadb)\w{0,5} (?:[^\n|;&]{0,200}? )?-p["']?(?<secret>(?<=["'])[^\n"']+|[^\s"']+)/g],
  // `redis-cli -a abc`
  ['flag', /\bredis-cli\b[^\n|;&]{0,200}? -a ["']?(?<secret>(?<=["'])[^\n"']+|[^\s"']+)/g],
  // `echo abc | docker login --password-stdin`
  ['flag', /\becho (?:-n )?["']?(?<secret>[^\s"']{1,300})(?=["']? ?\|[^\n|]{0,200}--password-stdin)/g],
  // `kubectl create secret generic db --from-literal=key=abc`
  [
    'data of a Secret',
    /\bcreate secret\b(?:[^\n]|(?<=\\)\n){0,300}?--from-literal[= ]["']?[\w.-]+=["']?(?<secret>[^\s"']+)/g,
  ],
  // A line of Fluent Bit's configuration: `HTTP_Passwd abc`.
  [
    'name says secret',
    /^[ \t]{0,40}(?:\w{1,40}_(?:passw(?:or)?d|token)|(?:api|shared|license)_?key|client_secret)[ \t]+(?<secret>[^\s=:/{]\S*|\/[^\s/]+)$/gim,
  ],
  // XML, as in Maven's settings.
  ['name says secret', /<password>(?<secret>[^\n<]+)(?=<\/)/gi],
]

/** A value that starts with `{{`, `${{` or `$(` produces the secret, and is not the secret itself. */
const templateOrCommandPattern = /^\$?(?:\{\{|\$\()/

export function findSecretsInKnownFormats(text: string): SecretSpan[] {
  const spans: SecretSpan[] = []
  for (const [reason, pattern] of secretFormats) {
    // Search first, because `matchAll` copies its pattern, which takes far longer than searching a short
    // text.
    if (text.search(pattern) < 0) continue
    for (const match of text.matchAll(pattern)) {
      const { secret = '' } = match.groups ?? {}
      if (!couldBeLiteralSecret(secret) || templateOrCommandPattern.test(secret)) continue
      const end = match.index + match[0].length
      spans.push({ start: end - secret.length, end, reason })
    }
  }
  return spans
}
