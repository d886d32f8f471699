import { redactText } from '../core/cluster/secrets/redact.ts'
import { secretPlaceholder } from '../core/text/values/placeholders.ts'
import type { ParsedOutput } from './evidence/evidence.ts'

// Cuts the part that shows a symptom out of the pasted text, and hides the secrets in it.

/** The relevant part of the text, without secrets. `start` and `end` mark what shows the symptom. */
export interface Excerpt {
  readonly text: string
  readonly start: number
  readonly end: number
  /** The line in the given text, from 1. */
  readonly line: number
}

/** Characters before and after the match. */
const contextCharacters = { before: 260, after: 400 }
/** Secrets are searched a little further, because a part of one is a secret as well. */
const secretMarginCharacters = 2000

/**
 * Matches secrets in prose, such as `password: x` or `token=x`. The second pattern skips plain words, as in
 * "token: expired".
 */
const secretAssignments = [
  /\b(pass(?:word|wd|phrase)?["']?\s{0,5}[:=]\s{0,5}["']?)[^\s"',;)]{1,500}/gi,
  /\b((?:secret|token|api[-_ ]?key|credentials?)["']?\s{0,5}[:=]\s{0,5}["']?)(?=[a-z]{0,500}[\d_+/=-]|\S{20})[^\s"',;)]{6,500}/gi,
]

/** Replaces a secret. */
export const secretMask = '***'

/** Excerpts and messages are much shorter than this. */
const maxQuotedCharacters = 100_000

/**
 * Hides the secrets of YAML whose line breaks are escaped. It starts at the last key before the first one.
 */
function maskYamlFragment(text: string): string {
  const firstBreak = text.search(/\\[nr]/)
  if (firstBreak < 0) return text
  const searchStart = Math.max(0, firstBreak - 500)
  // Looks back for the `key:` or `key: value` that ends at the line break.
  const keyOffset = text.slice(searchStart, firstBreak).search(/(?:- )?[\w./-]+:(?: [^\s:]*)?\\*$/)
  const start = keyOffset < 0 ? firstBreak : searchStart + keyOffset
  // Unescapes line breaks and quotes, which may have been escaped several times.
  const yaml = text
    .slice(start)
    .replaceAll(/(?:\\{1,4}r)?\\{1,4}n/g, '\n')
    .replaceAll(/\\{1,7}"/g, '"')
  const redactedYaml = redactText(yaml)
  if (redactedYaml === yaml) return text
  const escaped = text.includes('\\"') ? redactedYaml.replaceAll('"', '\\"') : redactedYaml
  return text.slice(0, start) + escaped.replaceAll('\n', '\\n')
}

/** Hides the secrets in YAML that a log line quotes with escaped line breaks. */
export function maskEscapedYaml(line: string): string {
  const firstBreak = line.indexOf('\\n')
  if (firstBreak < 0) return line
  // Splits at unescaped quotes, so that each quoted string is masked by itself.
  const parts = line.slice(0, maxQuotedCharacters).split(/(?<!\\)"/)
  const maskedLine = parts.map(maskYamlFragment).join('"')
  // Some logs do not escape the quotes within the YAML.
  return /[^"]: "/.test(line.slice(firstBreak)) ? maskYamlFragment(maskedLine) : maskedLine
}

/** Matches 60 or more characters of base64: keys and certificates, which no message needs. */
const longBase64Text = /(?<![\w/.-])(?=[A-Za-z+/]{0,200}\d)[A-Za-z\d+/]{60,}={0,2}/g

/** Replaces the secrets in a text with `***`. */
export function maskSecrets(text: string): string {
  let maskedText = redactText(maskEscapedYaml(text))
  for (const pattern of secretAssignments)
    maskedText = maskedText.replaceAll(pattern, (_, keyPart: string) => keyPart + secretMask)
  return maskedText.replaceAll(secretPlaceholder, secretMask).replaceAll(longBase64Text, secretMask)
}

/**
 * Returns the excerpt of a line, with the first match of the patterns marked. A terminal or a mail may have
 * wrapped the line, so it also tries to join it with the next two.
 */
export function extractExcerpt(
  lineIndex: number,
  patterns: readonly RegExp[],
  evidence: ParsedOutput,
): Excerpt {
  const line = (evidence.originalLineIndexes[lineIndex] ?? 0) + 1
  const [firstLine = '', ...nextLines] = evidence.faultCandidateLines
    .slice(lineIndex, lineIndex + 3)
    .map((text) => maskEscapedYaml(text.trim()))
  for (const text of [firstLine, [firstLine, ...nextLines].join(''), [firstLine, ...nextLines].join(' ')])
    for (const pattern of patterns) {
      const match = pattern.exec(text)
      if (match) return trimAndMask({ text, start: match.index, end: match.index + match[0].length, line })
    }
  return trimAndMask({ text: firstLine, start: 0, end: 0, line })
}

/**
 * Hides the secrets around the match, cuts the text to the match and its context, and moves `start` and `end`
 * accordingly.
 */
function trimAndMask({ text, start, end, line }: Excerpt): Excerpt {
  const nearStart = Math.max(0, start - secretMarginCharacters)
  const nearText = text.slice(nearStart, end + secretMarginCharacters)
  const matchText = text.slice(start, end)
  const maskedText = maskSecrets(nearText).replaceAll(/\s+/g, ' ').trim()
  const maskedMatch = maskSecrets(matchText).replaceAll(/\s+/g, ' ').trim()
  const matchIndex = maskedText.indexOf(maskedMatch)
  // Secrets around the match may have changed it.
  const [matchStart, matchEnd] = matchIndex < 0 ? [0, 0] : [matchIndex, matchIndex + maskedMatch.length]
  const begin = matchStart <= contextCharacters.before ? 0 : matchStart - contextCharacters.before
  const stop = Math.min(maskedText.length, matchEnd + contextCharacters.after)
  const ellipsis = begin > 0 ? '…' : ''
  const shift = ellipsis.length - begin
  return {
    text: `${ellipsis}${maskedText.slice(begin, stop)}${stop < maskedText.length ? '…' : ''}`,
    start: matchStart + shift,
    end: matchEnd + shift,
    line,
  }
}
