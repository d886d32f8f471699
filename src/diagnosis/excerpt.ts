import { redactText } from '../core/cluster/secrets/redact.ts'
import { secretPlaceholder } from '../core/text/values/placeholders.ts'
import type { Evidence } from './evidence/evidence.ts'

/** The relevant part of the text, without secrets. `start` and `end` mark what shows the symptom. */
export interface Excerpt {
  readonly text: string
  readonly start: number
  readonly end: number
  /** The line in the given text, from 1. */
  readonly line: number
}

/** Characters before and after the match. */
const around = { before: 260, after: 400 }
/** Secrets are searched a little further, because a part of one is a secret as well. */
const margin = 2000

/** Words in prose that announce a secret: `password: x`, `token=x`. Behind the second kind, plain words are part of the sentence. */
const announced = [
  /\b(pass(?:word|wd|phrase)?["']?\s{0,5}[:=]\s{0,5}["']?)[^\s"',;)]{1,500}/gi,
  /\b((?:secret|token|api[-_ ]?key|credentials?)["']?\s{0,5}[:=]\s{0,5}["']?)(?=[a-z]{0,500}[\d_+/=-]|\S{20})[^\s"',;)]{6,500}/gi,
]

/** Stands for a secret. */
export const sign = '***'

/** Characters. Excerpts and messages are much shorter. */
const longestQuoted = 100_000

/** Hides the secrets of YAML whose line breaks are escaped. It starts at the last key before the first one. */
function maskEscaped(text: string): string {
  const firstBreak = text.search(/\\[nr]/)
  if (firstBreak < 0) return text
  const from = Math.max(0, firstBreak - 500)
  const key = text.slice(from, firstBreak).search(/(?:- )?[\w./-]+:(?: [^\s:]*)?\\*$/)
  const start = key < 0 ? firstBreak : from + key
  const yaml = text
    .slice(start)
    .replaceAll(/(?:\\{1,4}r)?\\{1,4}n/g, '\n')
    .replaceAll(/\\{1,7}"/g, '"')
  const hidden = redactText(yaml)
  if (hidden === yaml) return text
  const escaped = text.includes('\\"') ? hidden.replaceAll('"', '\\"') : hidden
  return text.slice(0, start) + escaped.replaceAll('\n', '\\n')
}

/** A line of a log without the secrets of the YAML that it quotes. */
export function maskEscapedYaml(line: string): string {
  const firstBreak = line.indexOf('\\n')
  if (firstBreak < 0) return line
  const parts = line.slice(0, longestQuoted).split(/(?<!\\)"/)
  const shown = parts.map(maskEscaped).join('"')
  // Some logs do not escape the quotes within the YAML.
  return /[^"]: "/.test(line.slice(firstBreak)) ? maskEscaped(shown) : shown
}

/** A text without its secrets. */
export const masked = (text: string): string =>
  announced
    .reduce(
      (shown, pattern) => shown.replaceAll(pattern, (_, lead: string) => lead + sign),
      redactText(maskEscapedYaml(text)),
    )
    .replaceAll(secretPlaceholder, sign)
    // Keys and certificates, which no message needs.
    .replaceAll(/(?<![\w/.-])(?=[A-Za-z+/]{0,200}\d)[A-Za-z\d+/]{60,}={0,2}/g, sign)

/** The line that shows something, with the first match of the patterns. A terminal or a mail may have cut it. */
export function excerptAt(number: number, patterns: readonly RegExp[], evidence: Evidence): Excerpt {
  const line = (evidence.origins[number] ?? 0) + 1
  const [first = '', ...others] = evidence.lines
    .slice(number, number + 3)
    .map((one) => maskEscapedYaml(one.trim()))
  for (const text of [first, [first, ...others].join(''), [first, ...others].join(' ')])
    for (const pattern of patterns) {
      const match = pattern.exec(text)
      if (match) return excerptOf({ text, start: match.index, end: match.index + match[0].length, line })
    }
  return excerptOf({ text: first, start: 0, end: 0, line })
}

function excerptOf({ text, start, end, line }: Excerpt): Excerpt {
  const from = Math.max(0, start - margin)
  const near = text.slice(from, end + margin)
  const matched = text.slice(start, end)
  const clean = masked(near).replaceAll(/\s+/g, ' ').trim()
  const found = masked(matched).replaceAll(/\s+/g, ' ').trim()
  const at = clean.indexOf(found)
  // Secrets around the match may have changed it.
  const [first, last] = at < 0 ? [0, 0] : [at, at + found.length]
  const begin = first <= around.before ? 0 : first - around.before
  const stop = Math.min(clean.length, last + around.after)
  const lead = begin > 0 ? '…' : ''
  const shift = lead.length - begin
  return {
    text: `${lead}${clean.slice(begin, stop)}${stop < clean.length ? '…' : ''}`,
    start: first + shift,
    end: last + shift,
    line,
  }
}
