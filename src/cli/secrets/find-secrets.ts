import type { JsonObject } from '../../core/index.ts'
import { listSecrets } from '../../core/cluster/secrets/index.ts'
import { escapeMarkdownText } from '../../core/text/markdown.ts'

// The command line removes the secrets of its inputs from everything that it prints. This file finds those
// secrets, and lists the forms in which they could appear in the output.

const maxNestingDepth = 3
/** Matches `"text"` and `'text'`. */
const quotedTextPattern = /^(?<quote>["'])(?<content>.*)\k<quote>$/s
/** Matches a line without spaces. A line that ends in a colon is a YAML key, and does not match. */
const singleWordPattern = /^\S*[^\s:]$/
/** Matches a control character other than white space, or the mark for bytes that are not UTF-8. */
const binaryCharacterPattern = /(?!\s)\p{C}|\ufffd/u
const base64Pattern = /^[A-Za-z\d+/]+={0,2}$/
const base64GroupLength = 4

/**
 * Finds the secrets in a text or in values, including nested ones. For example, a Secret may contain a file
 * in base64, which contains a URL with a password.
 */
export function findNestedSecrets(input: string | JsonObject): readonly string[] {
  return listSecrets(input).flatMap((secret) => listWithInnerSecrets(secret, maxNestingDepth))
}

/** Lists a secret without its quotes, followed by the secrets inside it. */
function listWithInnerSecrets(rawSecret: string, remainingDepth: number): readonly string[] {
  const secret = rawSecret.trim().replace(quotedTextPattern, '$<content>')
  const directSecrets = splitIntoSecretLines(secret)
  if (remainingDepth === 0) return directSecrets
  const decodedText = decodeBase64Text(secret)
  const innerTexts = decodedText === null ? listSecrets(secret) : [...listSecrets(secret), decodedText]
  const innerSecrets = innerTexts
    .filter((text) => text !== '' && text !== secret)
    .flatMap((text) => listWithInnerSecrets(text, remainingDepth - 1))
  return [...directSecrets, ...innerSecrets]
}

/**
 * In a secret of several lines, only lines without spaces count, such as those of a private key. The other
 * lines are ordinary text.
 */
function splitIntoSecretLines(secret: string): readonly string[] {
  if (!secret.includes('\n')) return [secret]
  const lines = secret.split('\n').map((line) => line.trim())
  return lines.filter((line) => singleWordPattern.test(line))
}

/** Returns null if the input is not base64, or does not contain text. */
function decodeBase64Text(text: string): string | null {
  const isBase64 = text.length % base64GroupLength === 0 && base64Pattern.test(text)
  if (!isBase64) return null
  const decodedText = Buffer.from(text, 'base64').toString()
  return binaryCharacterPattern.test(decodedText) ? null : decodedText
}

/** Lists the ways in which a report may write a secret, starting with the secret itself. */
export function listEscapedAndEncodedForms(secret: string): readonly string[] {
  const jsonForm = JSON.stringify(secret).slice(1, -1)
  const yamlForm = secret.replaceAll("'", "''")
  const shellForm = secret.replaceAll("'", "'\\''")
  const bytes = Buffer.from(secret)
  // The detour through bytes replaces unpaired surrogates, for which `encodeURIComponent` would throw.
  const urlForm = encodeURIComponent(bytes.toString())
  return [
    secret,
    escapeMarkdownText(secret),
    jsonForm,
    escapeMarkdownText(jsonForm),
    yamlForm,
    shellForm,
    urlForm,
    bytes.toString('base64'),
  ]
}
