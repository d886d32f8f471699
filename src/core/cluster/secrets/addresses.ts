import { readSchemeWithSlashes, findUrlSecrets, maskVariablesKeepingLength } from './logins.ts'
import { couldBeLiteralSecret } from './names.ts'
import { findConnectionStringSecrets } from './parameters.ts'
import { createUrlPasswordSpan, type SecretSpan, shiftSpans } from './spans.ts'

// Finds the passwords in a text, so that they can be redacted. It knows three formats:
// - A URL, such as `postgres://app:hunter2@db/app`. Its "login" is `app:hunter2@`.
// - A connection string, such as `Server=db;Pwd=hunter2`.
// - An "unusual login", such as Oracle's `app/hunter2@//db`.
//
// It is often unclear where these begin and end. So the text is cut into candidates in four ways, and all
// results count. The upper limits in the patterns, such as `{1,200}`, only keep the search fast on long
// texts.

/** Returns the positions of the secrets in the text that it is given. */
type SecretFinder = (text: string) => readonly SecretSpan[]

/** Every supported format has one of these separators, so a text without them can be skipped. */
const urlSeparatorPattern = /[@=%]|:\S/

// These four patterns cut a text into candidates.
const trimmedLinePattern = /\S(?:.*\S)?/g
/** Matches `"abc"` and `'abc'`, but not from the apostrophe in `it's`. */
const quotedTextPattern = /(?<![\w\\])(?:"(?:[^"\\\n]|\\.){1,9000}"|'[^'\n]{1,9000}')/g
/** Matches 4 or more characters, up to a space, a double quote, a backtick, `\"` or `\n`. */
const wordPattern = /(?:(?!\\["n])[^\s"`]){4,9000}/g
/** Matches `https://user:pass with spaces@host`. Digits after the colon are a port, and do not match. */
const urlWithSpacesPattern =
  /(?<![a-z\d+"'`])[a-z][a-z\d+]{0,30}:\/\/[\w.%-]{0,100}:(?!\d+\b)(?:(?!:\/\/)[^\n@]){1,200}@[^\s"'`]{1,300}/gi

/** Finds the secrets of all three formats, anywhere in a text. */
export function findUrlSecretsInText(text: string): readonly SecretSpan[] {
  if (!urlSeparatorPattern.test(text)) return []
  return [
    // 1. A whole line may be a URL, a connection string or a login.
    ...searchEachMatch(text, trimmedLinePattern, findSecretsInUrlValue),
    // 2. So may a quoted text.
    ...searchEachMatch(text, quotedTextPattern, searchQuotedText),
    // 3. Each format may also start in the middle of a word, as in `(https://…`.
    ...searchEachMatch(text, wordPattern, searchWord),
    // 4. A URL whose password has spaces is not one word. Its match may run on into further URLs of a list.
    ...searchEachMatch(text, urlWithSpacesPattern, (urls) =>
      findSecretsInEachListedUrl(urls, findUrlSecrets),
    ),
  ]
}

/**
 * Searches each match of the pattern. Variables are masked first, so that the spaces in `{{ .a }}` do not end
 * a match.
 */
function searchEachMatch(text: string, pattern: RegExp, findSecrets: SecretFinder): SecretSpan[] {
  return [...maskVariablesKeepingLength(text).matchAll(pattern)].flatMap((match) => {
    const unmaskedMatch = text.slice(match.index, match.index + match[0].length)
    return shiftSpans(findSecrets(unmaskedMatch), match.index)
  })
}

function searchQuotedText(quotedText: string): SecretSpan[] {
  const quoteLength = 1
  const textWithoutQuotes = quotedText.slice(quoteLength, -quoteLength)
  return shiftSpans(findSecretsInUrlValue(textWithoutQuotes), quoteLength)
}

// Searching a whole line or quoted text.

/** Matches `export DB=` or `--url=`, if a connection string (`Server=`), scheme or user (`app:`) follows. */
const assignmentPrefixPattern = /^(?:export )?[\w.-]{1,200} ?= ?(?=[\w .-]{1,60}=|[\w.@%\\+-]*:)/
const passwordKeyPattern = /pwd|pass/i

/**
 * Finds the secrets of a value that is a URL or connection string as a whole, so its password may contain
 * spaces and quotes. The name of a flag or variable may come first, as in `export DB=postgres://…`.
 */
export function findSecretsInUrlValue(value: string): SecretSpan[] {
  const hasSeparator = /[:=]/.test(value)
  if (!hasSeparator) return []
  const trimmedValue = value.trim()
  if (trimmedValue !== value) {
    const leadingSpaceLength = value.search(/\S/)
    return shiftSpans(findSecretsInUrlValue(trimmedValue), leadingSpaceLength)
  }
  const prefix = assignmentPrefixPattern.exec(value)?.[0]
  // In `Pwd=a:b;Server=db`, the prefix is the key of a password, and must not be cut off.
  if (prefix !== undefined && !passwordKeyPattern.test(prefix)) {
    const spansAfterPrefix = searchAllThreeFormats(value.slice(prefix.length))
    if (spansAfterPrefix.length > 0) return shiftSpans(spansAfterPrefix, prefix.length)
  }
  return searchAllThreeFormats(value)
}

/** Matches the start of `https://a` and of `app:hunter2@db`. */
const leadingSchemeOrUserPattern = /^[^\s:/="'{[(]*:\S/

function searchAllThreeFormats(text: string): SecretSpan[] {
  const startsLikeUrl = leadingSchemeOrUserPattern.test(text)
  const urlSpans = startsLikeUrl ? findSecretsInEachListedUrl(text, searchIfRealUrl) : []
  return [...urlSpans, ...findConnectionStringSecrets(text), ...findUnusualLoginSecrets(text)]
}

/** Other texts start like a URL too, such as `note:see below`. So a URL must show a login or a password. */
function searchIfRealUrl(url: string): SecretSpan[] {
  return hasLoginOrPasswordParameter(url) ? findUrlSecrets(url) : []
}

/** Matches a separator that a scheme follows, such as the comma in `https://a,https://b`. */
const listSeparatorPattern = /[,;|(= ](?=[a-z][a-z\d+]{1,12}:\/\/)/

/** Searches each URL of a list such as `https://a,https://b`, and returns the positions in the whole list. */
export function findSecretsInEachListedUrl(list: string, findSecrets: SecretFinder): SecretSpan[] {
  const separatorLength = 1
  let nextStart = 0
  return list.split(listSeparatorPattern).flatMap((url) => {
    const start = nextStart
    nextStart += url.length + separatorLength
    return shiftSpans(findSecrets(url), start)
  })
}

/** Matches `jdbc:mysql://db?password=`. */
const passwordParameterPattern = /^\S*[?&]\w*(?:password|pwd)=/i

function hasLoginOrPasswordParameter(url: string): boolean {
  const hasLogin = url.includes('@') && parseUrlHostsAndPath(url) !== null
  if (hasLogin) return true
  const hasScheme = readSchemeWithSlashes(url) !== ''
  return hasScheme && passwordParameterPattern.test(url)
}

/** Matches `db`, `db:5432` and `[::1]:5432`. */
const hostSource = String.raw`(?:[\w.%-]+|\[[\da-f:.]+\])(?::\d+)?`
/** Matches what follows the login of a URL: `db1,db2/app?ssl=true`, or `tcp(db:3306)/app` for MySQL. */
const hostsAndPathPattern = new RegExp(
  String.raw`^(?<hosts>\w*\([^()\s@]*\)|${hostSource}(?:,${hostSource}){0,20})?(?<path>/[\w./%-]*)?(?:\?[\w.-]+=\S*)?$`,
  'i',
)

/** Parses what follows the scheme and the login of a URL. Returns null if that part is malformed. */
export function parseUrlHostsAndPath(
  url: string,
): { readonly hosts: string; readonly hasPath: boolean } | null {
  const hostsStart = Math.max(readSchemeWithSlashes(url).length, url.lastIndexOf('@') + 1)
  const groups = hostsAndPathPattern.exec(maskVariablesKeepingLength(url).slice(hostsStart))?.groups
  if (!groups) return null
  return { hosts: groups['hosts'] ?? '', hasPath: groups['path'] !== undefined }
}

/**
 * Logins that are not written as `user:password@host`. Each match reaches from the start of the text to the
 * end of the secret.
 */
const unusualLoginPatterns = [
  // A line of `.pgpass` or of a list of proxies: `db:5432:app:user:PASSWORD`. The lookahead rules out a rest
  // of only hexadecimal digits, colons and slashes, as in the IPv6 address `fd00:10:a:b::1`.
  /^(?:[a-z][\w.-]*|[\d.]{7,15}|\*):(?:\d{2,5}|\*):(?![\da-f:/]*$)[a-z*][\w.-]*:(?<secret>.+)/i,
  // Oracle: `user/PASSWORD@//db`
  /^\w+\/(?<secret>.+)(?=@(?:\/\/|[\w.-]+:\d+[/:]|[A-Z]\w+$))/,
  // mymysql: `tcp:db:3306*app/user/PASSWORD`
  /^(?:tcp|unix):[^\s*]*\*\w*\/\w*\/(?<secret>.+)/,
  // A URL that is encoded as a whole: `https%3A%2F%2FLOGIN%40example.com`
  /^\w+%3A%2F%2F(?<secret>.+)(?=%40)/i,
]

function findUnusualLoginSecrets(text: string): SecretSpan[] {
  const spans: SecretSpan[] = []
  for (const pattern of unusualLoginPatterns) {
    const match = pattern.exec(text)
    if (!match) continue
    const { secret = '' } = match.groups ?? {}
    const end = match[0].length
    if (couldBeLiteralSecret(secret)) spans.push(createUrlPasswordSpan(end - secret.length, end))
  }
  return spans
}

// Searching a word.

/** These patterns find where each format starts within a word. */
const startPatterns = {
  /** Matches `https://` in `(https://a)`. */
  scheme: /(?<![a-z\d+])[a-z][a-z\d+]{0,30}:\/\//i,
  /** Matches `app:` in `DB=app:hunter2@db`, or the colon in `DB=:hunter2@db`, which has no user. */
  user: /(?<![\w.@%/:\\-])\w[\w.@%\\-]{0,100}:|(?<==):/,
  /**
   * An unusual login has no typical start. So this matches the position after a prefix such as `DB=` in
   * `DB=user/pw@db`, or the start of a word without such a prefix. The lookahead rules out a position at
   * which another `NAME=` begins.
   */
  unusualLogin: /(?<=^(?:[\w-]{1,60}=)?)(?![\w-]{1,60}=)/,
  /**
   * Matches `Server=` in `DB=Server=db;Pwd=abc`. It skips `DB=`, because another key or a quote follows
   * directly.
   */
  connectionStringKey: /(?<![\w.-])\w{1,60}=(?!\w+=|')/,
}

/** Searches a word in which other characters may precede the URL, login or connection string. */
function searchWord(word: string): SecretSpan[] {
  if (word.includes('://')) return findSecretsInEachListedUrl(word, searchFromScheme)
  const spans: SecretSpan[][] = []
  const mayHaveLogin = word.includes('@')
  if (mayHaveLogin) spans.push(searchFromFirstMatch(word, startPatterns.user, findUrlSecrets))
  const mayHaveUnusualLogin = /[:@%]/.test(word)
  if (mayHaveUnusualLogin) {
    spans.push(searchFromFirstMatch(word, startPatterns.unusualLogin, findUnusualLoginSecrets))
  }
  const mayHaveConnectionString = word.includes(';')
  if (mayHaveConnectionString) {
    spans.push(searchFromFirstMatch(word, startPatterns.connectionStringKey, findConnectionStringSecrets))
  }
  return spans.flat()
}

function searchFromScheme(text: string): SecretSpan[] {
  // A URL can also be a connection string, as in `jdbc:sqlserver://db;password=abc`.
  return searchFromFirstMatch(text, startPatterns.scheme, (url) => [
    ...findUrlSecrets(url),
    ...findConnectionStringSecrets(url),
  ])
}

/**
 * Searches from the first match to the end of the text. If the match is within single quotes, the search ends
 * at the last quote.
 */
function searchFromFirstMatch(text: string, startPattern: RegExp, findSecrets: SecretFinder): SecretSpan[] {
  const start = maskVariablesKeepingLength(text).search(startPattern)
  if (start < 0) return []
  const lastQuoteIndex = text.lastIndexOf("'")
  const isWithinQuotes = text.slice(0, start).includes("'") && lastQuoteIndex > start
  const end = isWithinQuotes ? lastQuoteIndex : text.length
  return shiftSpans(findSecrets(text.slice(start, end)), start)
}
