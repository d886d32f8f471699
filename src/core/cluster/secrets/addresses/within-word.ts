import { findSecretsInSingleUrl, maskVariablesKeepingLength } from './logins.ts'
import { findConnectionStringSecrets } from './parameters.ts'
import { type SecretSpan, shiftSpans } from '../spans.ts'
import { findUnusualLoginSecrets } from './unusual-logins.ts'

// Finds the secrets of an address, such as a URL or a connection string, that starts in the middle of a word.
// For example, the address in the word `DB=app:hunter2@db` starts after `DB=`.
//
// The start of the address is looked up in a "masked" word. In a masked word, each variable such as
// `${PORT:-5432}` is replaced by zeros, so that the punctuation of a variable is not taken for an address.

/** The result of `String.search` if nothing matches. */
const notFound = -1

/**
 * Calls `findSecrets` with the address that begins at `start`. Returns the positions of the secrets in the
 * whole word.
 */
function searchAddressAt(
  word: string,
  start: number,
  findSecrets: (address: string) => readonly SecretSpan[],
): SecretSpan[] {
  if (start === notFound) return []
  // The address reaches to the end of the word, or to the closing quote in a word such as
  // `('app:hunter2@db')`.
  const lastQuoteIndex = word.lastIndexOf("'")
  const isWithinQuotes = word.slice(0, start).includes("'") && lastQuoteIndex > start
  const end = isWithinQuotes ? lastQuoteIndex : word.length
  return shiftSpans(findSecrets(word.slice(start, end)), start)
}

/** Matches `https://` in `(https://a)`. */
const schemePattern = /(?<![a-z\d+])[a-z][a-z\d+]{0,30}:\/\//i

/** Finds the secrets in a word that contains a URL with a scheme, such as `(https://app:hunter2@db)`. */
export function searchWordWithScheme(word: string): SecretSpan[] {
  const start = maskVariablesKeepingLength(word).search(schemePattern)
  // A URL can also be a connection string, as in `jdbc:sqlserver://db;password=abc`.
  return searchAddressAt(word, start, (url) => [
    ...findSecretsInSingleUrl(url),
    ...findConnectionStringSecrets(url),
  ])
}

/** Finds the secrets in a word without `://`. The word is tried as each of three formats. */
export function searchWordWithoutScheme(word: string): SecretSpan[] {
  const spans: SecretSpan[][] = []
  const mayHaveUrlLogin = word.includes('@')
  if (mayHaveUrlLogin) spans.push(searchAddressAt(word, findUrlLoginStart(word), findSecretsInSingleUrl))
  const mayHaveUnusualLogin = /[:@%]/.test(word)
  if (mayHaveUnusualLogin) {
    spans.push(searchAddressAt(word, findUnusualLoginStart(word), findUnusualLoginSecrets))
  }
  const mayHaveConnectionString = word.includes(';')
  if (mayHaveConnectionString) {
    spans.push(searchAddressAt(word, findConnectionStringStart(word), findConnectionStringSecrets))
  }
  return spans.flat()
}

const urlLoginStartPattern = new RegExp(
  [
    String.raw`(?<![\w.@%/:\\-])\w[\w.@%\\-]{0,100}:`, // a whole user name and a colon: `app:` in `DB=app:hunter2@db`
    '(?<==):', // a login without a user: the colon in `DB=:hunter2@db`
  ].join('|'),
)

function findUrlLoginStart(word: string): number {
  return maskVariablesKeepingLength(word).search(urlLoginStartPattern)
}

/** Matches `DB=` at the start of a text. */
const assignmentPattern = /^[\w-]{1,60}=/

/**
 * An unusual login, such as Oracle's `app/hunter2@//db`, has no typical first characters. So the login is
 * assumed to start after an assignment such as `DB=`, or else at the start of the word.
 */
function findUnusualLoginStart(word: string): number {
  const maskedWord = maskVariablesKeepingLength(word)
  const assignment = assignmentPattern.exec(maskedWord)?.[0] ?? ''
  const hasSecondAssignment = assignmentPattern.test(maskedWord.slice(assignment.length))
  return hasSecondAssignment ? notFound : assignment.length
}

/**
 * Matches `Server=` in `DB=Server=db;Pwd=abc`. A name such as `DB=` does not match if another key or a single
 * quote follows directly.
 */
const connectionStringKeyPattern = /(?<![\w.-])\w{1,60}=(?!\w+=|')/

function findConnectionStringStart(word: string): number {
  return maskVariablesKeepingLength(word).search(connectionStringKeyPattern)
}
