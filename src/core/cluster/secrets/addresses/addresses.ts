import { readSchemeWithSlashes, findSecretsInSingleUrl, maskVariablesKeepingLength } from './logins.ts'
import { findConnectionStringSecrets } from './parameters.ts'
import { type SecretSpan, shiftSpans } from '../spans.ts'
import { findUnusualLoginSecrets } from './unusual-logins.ts'
import { searchWordWithoutScheme, searchWordWithScheme } from './within-word.ts'

// Finds the secrets in addresses, so that they can be redacted. An "address" has one of three formats:
// - A URL, such as `postgres://app:hunter2@db/app`. Its "login" is `app:hunter2@`.
// - A connection string, such as `Server=db;Pwd=hunter2`.
// - An "unusual login", such as Oracle's `app/hunter2@//db`.
//
// The file has three parts, and each builds on the earlier ones: helpers for URLs, the search of a value that
// is an address as a whole, and the scan of a free text. The upper limits in the patterns, such as `{1,200}`,
// only keep the search fast on long texts.

/** Returns the positions of the secrets in the text that it is given. */
type SecretFinder = (text: string) => readonly SecretSpan[]

// Part 1: helpers for URLs.

/** Matches `db`, `db:5432` and `[::1]:5432`. */
const hostSource = String.raw`(?:[\w.%-]+|\[[\da-f:.]+\])(?::\d+)?`
/** Matches `tcp(db:3306)`, which is how MySQL writes a host. */
const mysqlHostSource = String.raw`\w*\([^()\s@]*\)`
/** Matches what follows the login of a URL, such as `db1,db2/app?ssl=true`. */
const hostsAndPathPattern = new RegExp(
  [
    `^(?<hosts>${mysqlHostSource}|${hostSource}(?:,${hostSource}){0,20})?`,
    String.raw`(?<path>/[\w./%-]*)?`,
    String.raw`(?:\?[\w.-]+=\S*)?$`, // the query
  ].join(''),
  'i',
)

/** Parses what follows the scheme and the login of a URL. Returns null if that part is malformed. */
export function parseUrlHostsAndPath(
  url: string,
): { readonly hosts: string; readonly hasPath: boolean } | null {
  const hostsStart = Math.max(readSchemeWithSlashes(url).length, url.lastIndexOf('@') + 1)
  // Masking replaces a variable such as `${HOST}` by zeros, which are valid in a host, a port and a path.
  const groups = hostsAndPathPattern.exec(maskVariablesKeepingLength(url).slice(hostsStart))?.groups
  if (!groups) return null
  return { hosts: groups['hosts'] ?? '', hasPath: groups['path'] !== undefined }
}

/** Matches a separator that a scheme follows, such as the comma in `https://a,https://b`. */
const listSeparatorPattern = /[,;|(= ](?=[a-z][a-z\d+]{1,12}:\/\/)/

/**
 * Calls `findSecrets` with each URL of a list such as `https://a,https://b`. Returns the positions of the
 * secrets in the whole list. A single URL counts as a list too.
 */
export function searchUrlList(list: string, findSecrets: SecretFinder): SecretSpan[] {
  const separatorLength = 1
  let nextStart = 0
  return list.split(listSeparatorPattern).flatMap((url) => {
    const start = nextStart
    nextStart += url.length + separatorLength
    return shiftSpans(findSecrets(url), start)
  })
}

// Part 2: a value that is an address as a whole.

/** Matches an assignment in front of an address, such as `export DB=` in `export DB=app:hunter2@db`. */
const assignmentPrefixPattern = new RegExp(
  [
    String.raw`^(?:export )?[\w.-]{1,200} ?= ?`, // `export DB=` or `--url=`
    String.raw`(?=[\w .-]{1,60}=|[\w.@%\\+-]*:)`, // followed by a key (`Server=`), or a scheme or user (`app:`)
  ].join(''),
)
const passwordKeyPattern = /pwd|pass/i

/**
 * Finds the secrets of a value that is an address as a whole, so the password may contain spaces and quotes.
 * The name of a flag or variable may come first, as in `export DB=postgres://…`.
 */
export function searchWholeAddress(value: string): SecretSpan[] {
  const hasSeparator = /[:=]/.test(value)
  if (!hasSeparator) return []
  const trimmedValue = value.trim()
  const leadingSpaceLength = value.search(/\S/)
  const prefix = assignmentPrefixPattern.exec(trimmedValue)?.[0]
  // In `Pwd=a:b;Server=db`, the prefix is the key of a password, and must not be cut off.
  if (prefix !== undefined && !passwordKeyPattern.test(prefix)) {
    const spansAfterPrefix = tryAllThreeFormats(trimmedValue.slice(prefix.length))
    if (spansAfterPrefix.length > 0) return shiftSpans(spansAfterPrefix, leadingSpaceLength + prefix.length)
  }
  return shiftSpans(tryAllThreeFormats(trimmedValue), leadingSpaceLength)
}

/** Matches the start of `https://a` and of `app:hunter2@db`. */
const leadingSchemeOrUserPattern = /^[^\s:/="'{[(]*:\S/

function tryAllThreeFormats(address: string): SecretSpan[] {
  const spansOfOtherFormats = [...findConnectionStringSecrets(address), ...findUnusualLoginSecrets(address)]
  const startsLikeUrl = leadingSchemeOrUserPattern.test(address)
  if (!startsLikeUrl) return spansOfOtherFormats
  // A sentence such as `note:see below` starts like a URL too. So a URL must also show a login or a password.
  const urlSpans = searchUrlList(address, (url) =>
    hasLoginOrPasswordParameter(url) ? findSecretsInSingleUrl(url) : [],
  )
  return [...urlSpans, ...spansOfOtherFormats]
}

/** Matches `jdbc:mysql://db?password=`. */
const passwordParameterPattern = /^\S*[?&]\w*(?:password|pwd)=/i

function hasLoginOrPasswordParameter(url: string): boolean {
  const hasLogin = url.includes('@') && parseUrlHostsAndPath(url) !== null
  if (hasLogin) return true
  const hasScheme = readSchemeWithSlashes(url) !== ''
  return hasScheme && passwordParameterPattern.test(url)
}

// Part 3: a free text, in which addresses may be anywhere.

/**
 * Finds the secrets of all addresses in a text. It is often unclear where an address begins and ends. So the
 * text is cut into pieces in four ways, and the secrets from all pieces count.
 */
export function scanTextForAddressSecrets(text: string): readonly SecretSpan[] {
  const mayContainAddress = /[@=%]|:\S/.test(text)
  if (!mayContainAddress) return []
  return [...scanLines(text), ...scanQuotedTexts(text), ...scanWords(text), ...scanUrlsWithSpaces(text)]
}

/**
 * Calls `findSecrets` with each piece of the text that matches the pattern. Returns the positions of the
 * secrets in the whole text.
 */
function scanPieces(text: string, piecePattern: RegExp, findSecrets: SecretFinder): SecretSpan[] {
  // Variables are masked, so that the spaces in `{{ .a }}` do not end a piece.
  return [...maskVariablesKeepingLength(text).matchAll(piecePattern)].flatMap((match) => {
    const unmaskedPiece = text.slice(match.index, match.index + match[0].length)
    return shiftSpans(findSecrets(unmaskedPiece), match.index)
  })
}

const trimmedLinePattern = /\S(?:.*\S)?/g

/** Treats each line as a whole address. */
function scanLines(text: string): SecretSpan[] {
  return scanPieces(text, trimmedLinePattern, searchWholeAddress)
}

/** Matches `"abc"` and `'abc'`. The apostrophe in `it's` does not start a match. */
const quotedTextPattern = /(?<![\w\\])(?:"(?:[^"\\\n]|\\.){1,9000}"|'[^'\n]{1,9000}')/g

/** Treats the content of each pair of quotes as a whole address. */
function scanQuotedTexts(text: string): SecretSpan[] {
  const quoteLength = 1
  return scanPieces(text, quotedTextPattern, (quotedText) => {
    const content = quotedText.slice(quoteLength, -quoteLength)
    return shiftSpans(searchWholeAddress(content), quoteLength)
  })
}

/** Matches 4 or more characters, up to a space, a double quote, a backtick, `\"` or `\n`. */
const wordPattern = /(?:(?!\\["n])[^\s"`]){4,9000}/g

/** Searches each word for an address, which may start in the middle of the word, as in `(https://…`. */
function scanWords(text: string): SecretSpan[] {
  return scanPieces(text, wordPattern, (word) =>
    word.includes('://') ? searchUrlList(word, searchWordWithScheme) : searchWordWithoutScheme(word),
  )
}

/** Matches `https://user:pass with spaces@host`. */
const urlWithSpacesPattern = new RegExp(
  [
    String.raw`(?<![a-z\d+"'\x60])`, // not within a word, and not after a quote or a backtick (`\x60`)
    String.raw`[a-z][a-z\d+]{0,30}:\/\/`, // the scheme
    String.raw`[\w.%-]{0,100}:`, // the user
    String.raw`(?!\d+\b)`, // not a port, as in `https://host:443`
    String.raw`(?:(?!:\/\/)[^\n@]){1,200}@`, // the password, which must not contain another `://`
    String.raw`[^\s"'\x60]{1,300}`, // the host and the rest of the word
  ].join(''),
  'gi',
)

/** Searches the URLs whose password has spaces, because such a URL is not one word. */
function scanUrlsWithSpaces(text: string): SecretSpan[] {
  // A match may run on into further URLs of a list.
  return scanPieces(text, urlWithSpacesPattern, (urls) => searchUrlList(urls, findSecretsInSingleUrl))
}
