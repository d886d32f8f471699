import { redactText } from '../core/cluster/secrets/redact.ts'
import { secretPlaceholder } from '../core/text/values/placeholders.ts'

// A diagnosis quotes parts of the logs and errors that a user has pasted. This file masks the secrets in
// them: in YAML, in sentences, and in base64.

export const secretMask = '***'

/** Matches `password: x`, `passwd=x` or `"passphrase": "x`, whatever the value is. */
const passwordAssignmentPattern =
  /\b(?<keyPart>pass(?:word|wd|phrase)?["']?\s{0,5}[:=]\s{0,5}["']?)[^\s"',;)]{1,500}/gi

/** Matches `token=ab12cd`, but not a plain word as in "token: expired". */
const tokenAssignmentPattern = new RegExp(
  [
    /\b(?<keyPart>(?:secret|token|api[-_ ]?key|credentials?)["']?\s{0,5}[:=]\s{0,5}["']?)/.source,
    // The value must have a digit or one of `_+/=-` after its leading letters, or be at least 20 characters
    // long.
    /(?=[a-z]{0,500}[\d_+/=-]|\S{20})/.source,
    /[^\s"',;)]{6,500}/.source,
  ].join(''),
  'gi',
)

/**
 * Matches 60 or more characters of base64 with a digit. These are keys and certificates, which no message
 * needs.
 */
const longBase64Pattern = /(?<![\w/.-])(?=[A-Za-z+/]{0,200}\d)[A-Za-z\d+/]{60,}={0,2}/g

/** Replaces the secrets in a text with `***`. */
export function maskSecrets(text: string): string {
  // `redactText` replaces the secrets in YAML with `secretPlaceholder`.
  return redactText(maskEscapedYaml(text))
    .replaceAll(passwordAssignmentPattern, `$<keyPart>${secretMask}`)
    .replaceAll(tokenAssignmentPattern, `$<keyPart>${secretMask}`)
    .replaceAll(secretPlaceholder, secretMask)
    .replaceAll(longBase64Pattern, secretMask)
}

// Masking YAML inside a log line. A program may log a whole values file as one quoted string, with `\n` for
// each line break:
//
//     level=error msg="bad values a: 1\npassword: x" retry=2
//
// We split the line at its quotes. The YAML starts somewhere in one of the pieces, here after "bad values",
// and runs to the end of that piece.

/** A log line with quoted YAML is cut to this length. Excerpts and messages are much shorter. */
const maxLogLineLength = 100_000
/** Matches a quote without a backslash before it, which starts or ends a string of the log. */
const stringDelimiterPattern = /(?<!\\)"/

/** Masks the secrets in a log line that quotes YAML with escaped line breaks. */
export function maskEscapedYaml(logLine: string): string {
  const firstBreakIndex = logLine.indexOf('\\n')
  if (firstBreakIndex < 0) return logLine
  const pieces = logLine.slice(0, maxLogLineLength).split(stringDelimiterPattern)
  const maskedLine = pieces.map(maskYamlInPiece).join('"')
  // Some logs do not escape the quotes within the YAML, as in `a: 1\npassword: "x"`. The split has then
  // separated `password:` from `x`, so the secret was missed. In that case, treat the whole line as one
  // piece.
  return hasUnescapedQuotedValue(logLine.slice(firstBreakIndex)) ? maskYamlInPiece(maskedLine) : maskedLine
}

/** Checks for the start of a YAML value such as `password: "`. JSON's `"key": "` does not count. */
function hasUnescapedQuotedValue(text: string): boolean {
  return /[^"]: "/.test(text)
}

/** Matches `\n` or `\r\n` with up to 4 backslashes, because a log may have escaped its text several times. */
const repeatedlyEscapedLineBreakPattern = /(?:\\{1,4}r)?\\{1,4}n/g
/** Matches `\"`, `\\\"` and so on: three rounds of escaping give 7 backslashes. */
const repeatedlyEscapedQuotePattern = /\\{1,7}"/g

/** Unescapes the YAML in one piece of a log line, masks its secrets, and escapes it again. */
function maskYamlInPiece(text: string): string {
  const yamlStart = findYamlStart(text)
  if (yamlStart === null) return text
  const yaml = text
    .slice(yamlStart)
    .replaceAll(repeatedlyEscapedLineBreakPattern, '\n')
    .replaceAll(repeatedlyEscapedQuotePattern, '"')
  const maskedYaml = redactText(yaml)
  if (maskedYaml === yaml) return text
  const hadEscapedQuotes = text.includes('\\"')
  const yamlWithQuotes = hadEscapedQuotes ? maskedYaml.replaceAll('"', '\\"') : maskedYaml
  return text.slice(0, yamlStart) + yamlWithQuotes.replaceAll('\n', '\\n')
}

/** Matches the two characters `\n` or `\r`. */
const escapedLineBreakPattern = /\\[nr]/
/** Matches `key:`, `key: value` or `- key: value` at the end of a text. */
const trailingYamlLinePattern = /(?:- )?[\w./-]+:(?: [^\s:]*)?\\*$/
const maxFirstYamlLineLength = 500

/**
 * Returns the index at which YAML starts in a text: at the last key before the first escaped line break, or
 * at that line break if there is no key. In `bad values a: 1\nb: 2`, it starts at `a`. Returns null if the
 * text has no escaped line break.
 */
function findYamlStart(text: string): number | null {
  const firstBreakIndex = text.search(escapedLineBreakPattern)
  if (firstBreakIndex < 0) return null
  const searchStart = Math.max(0, firstBreakIndex - maxFirstYamlLineLength)
  const keyOffset = text.slice(searchStart, firstBreakIndex).search(trailingYamlLinePattern)
  return keyOffset < 0 ? firstBreakIndex : searchStart + keyOffset
}
