import { secretPlaceholder } from '../../text/values/placeholders.ts'
import type { Extent } from '../../text/values/positions.ts'

/** Why a value was treated as a secret. */
export type SecretReason =
  | 'password in an address'
  | 'private key'
  | 'name says secret'
  | 'environment variable'
  | 'flag'
  | 'token'
  | 'data of a Secret'

/** Where a text has a secret. */
export interface SecretSpan extends Extent {
  readonly reason: SecretReason
  /** Written instead of the bare placeholder. */
  readonly replacement?: string
  /** Set for a guess: the text before it, such as `&magic=`. Elsewhere, the same characters are no secret. */
  readonly guessedAfter?: string
}

/** A text without its secrets, and the reason for the first one. */
export interface Hidden {
  readonly text: string
  readonly reason: SecretReason
}

export const addressSpan = (start: number, end: number): SecretSpan => ({
  start,
  end,
  reason: 'password in an address',
})

export const shiftSpans = (spans: readonly SecretSpan[], by: number): SecretSpan[] =>
  spans.map((span) => ({ ...span, start: span.start + by, end: span.end + by }))

/** The text with the placeholder for each span, or for several that overlap; null if that changes nothing. */
export function hideSpans(text: string, spans: readonly SecretSpan[]): Hidden | null {
  let shown = ''
  let at = 0
  let reason: SecretReason | null = null
  for (const span of spans.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    if (span.end <= span.start || text.slice(span.start, span.end) === secretPlaceholder) continue
    if (span.start >= at) shown += text.slice(at, span.start) + (span.replacement ?? secretPlaceholder)
    at = Math.max(at, span.end)
    reason ??= span.reason
  }
  return reason && { text: shown + text.slice(at), reason }
}

/** Searches some parts of a text as if nothing stood between them, such as lines without their `#`. */
export function searchParts(
  text: string,
  parts: readonly Extent[],
  search: (joined: string) => readonly SecretSpan[],
): SecretSpan[] {
  const spans = search(parts.map(({ start, end }) => text.slice(start, end)).join(''))
  if (spans.length === 0) return []
  const offsets: number[] = []
  for (const { start, end } of parts) for (let at = start; at < end; at++) offsets.push(at)
  return spans.map((span) => ({
    ...span,
    start: offsets[span.start] ?? 0,
    end: (offsets[span.end - 1] ?? -1) + 1,
  }))
}

/** Where a text repeats secrets that are known from elsewhere, all of at least `shortestCopy` characters. */
export function copySearch(secrets: Iterable<string>): (text: string) => SecretSpan[] {
  const known = new Set(secrets)
  const lengths = new Map<string, Set<number>>()
  for (const secret of known) {
    const head = secret.slice(0, shortestCopy)
    if (head.length === shortestCopy)
      lengths.set(head, (lengths.get(head) ?? new Set<number>()).add(secret.length))
  }
  return (text) => {
    const spans: SecretSpan[] = []
    for (let start = 0; lengths.size > 0 && start < text.length; start++) {
      let end = start
      for (const length of lengths.get(text.slice(start, start + shortestCopy)) ?? [])
        if (known.has(text.slice(start, start + length))) end = Math.max(end, start + length)
      if (end === start) continue
      spans.push({ start, end, reason: 'name says secret' })
      start = end - 1
    }
    return spans
  }
}

/** Shorter secrets also occur in unrelated words. */
const shortestCopy = 6
