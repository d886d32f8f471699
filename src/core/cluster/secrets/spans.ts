import { secretPlaceholder } from '../../text/values/placeholders.ts'
import type { OffsetRange } from '../../text/values/positions.ts'

// A span is the position of a secret in a text. This file has the helpers that move spans, search for them,
// and replace them by the placeholder.

/** Why a value was treated as a secret. The page shows a translation of these phrases. */
export type SecretReason =
  | 'password in an address'
  | 'private key'
  | 'name says secret'
  | 'environment variable'
  | 'flag'
  | 'token'
  | 'data of a Secret'

/** The offsets at which a secret starts and ends in a text. */
export interface SecretSpan extends OffsetRange {
  readonly reason: SecretReason
  /** The text to write instead of the usual placeholder. */
  readonly replacement?: string
  /**
   * This is set only if we merely guess that the value is a secret, as with `abc` in `&magic=abc`. Other
   * occurrences of `abc` are then redacted only if they also follow this prefix, `&magic=`.
   */
  readonly prefixOfGuessedSecret?: string
}

/** A text without its secrets, and the reason for the first one. */
export interface RedactedText {
  readonly text: string
  readonly reason: SecretReason
}

export function createAddressSecretSpan(start: number, end: number): SecretSpan {
  return { start, end, reason: 'password in an address' }
}

export function shiftSpans(spans: readonly SecretSpan[], offset: number): SecretSpan[] {
  return spans.map((span) => ({ ...span, start: span.start + offset, end: span.end + offset }))
}

/**
 * Replaces each span, or each run of overlapping spans, by the placeholder. Returns null if that changes
 * nothing.
 */
export function redactSpans(text: string, spans: readonly SecretSpan[]): RedactedText | null {
  let redactedText = ''
  let processedEnd = 0
  let firstReason: SecretReason | null = null
  for (const span of spans.toSorted(compareByStartThenLongest)) {
    const isEmpty = span.end <= span.start
    if (isEmpty || text.slice(span.start, span.end) === secretPlaceholder) continue
    const overlapsEarlierSpan = span.start < processedEnd
    if (!overlapsEarlierSpan) {
      redactedText += text.slice(processedEnd, span.start) + (span.replacement ?? secretPlaceholder)
    }
    processedEnd = Math.max(processedEnd, span.end)
    firstReason ??= span.reason
  }
  if (firstReason === null) return null
  return { text: redactedText + text.slice(processedEnd), reason: firstReason }
}

function compareByStartThenLongest(a: SecretSpan, b: SecretSpan): number {
  return a.start - b.start || b.end - a.end
}

/**
 * Joins some parts of a text, such as comment lines without their `#`, and searches the joined text for
 * secrets. The returned spans have the offsets of the whole text.
 */
export function findSecretsInJoinedParts(
  text: string,
  parts: readonly OffsetRange[],
  findSecrets: (joinedText: string) => readonly SecretSpan[],
): SecretSpan[] {
  const joinedText = parts.map(({ start, end }) => text.slice(start, end)).join('')
  const spans = findSecrets(joinedText)
  if (spans.length === 0) return []

  const originalOffsets = listCharacterOffsets(parts)
  return spans.map((span) => {
    // The end follows from the last character, because the next character may belong to another part. An
    // offset outside the joined text becomes 0.
    const lastCharacterOffset = originalOffsets[span.end - 1]
    const end = lastCharacterOffset === undefined ? 0 : lastCharacterOffset + 1
    return { ...span, start: originalOffsets[span.start] ?? 0, end }
  })
}

/** For each character of the joined parts, returns its offset in the whole text. */
function listCharacterOffsets(parts: readonly OffsetRange[]): readonly number[] {
  const offsets: number[] = []
  for (const { start, end } of parts) {
    for (let offset = start; offset < end; offset++) offsets.push(offset)
  }
  return offsets
}

/**
 * The search below looks secrets up by this many first characters. Shorter secrets are not searched for,
 * because they also occur in unrelated words.
 */
const secretPrefixLength = 6

/** Returns a function that finds all occurrences of the given secrets in one pass over a text. */
export function createKnownSecretSearch(knownSecrets: Iterable<string>): (text: string) => SecretSpan[] {
  const secrets = new Set(knownSecrets)
  const lengthsByPrefix = indexLengthsByPrefix(secrets)
  if (lengthsByPrefix.size === 0) return () => []

  /** Returns the length of the longest secret that starts at the offset, or 0 if there is none. */
  function measureSecret(text: string, start: number): number {
    const prefix = text.slice(start, start + secretPrefixLength)
    let longestLength = 0
    for (const length of lengthsByPrefix.get(prefix) ?? []) {
      if (secrets.has(text.slice(start, start + length))) longestLength = Math.max(longestLength, length)
    }
    return longestLength
  }

  return (text) => {
    const spans: SecretSpan[] = []
    let start = 0
    while (start < text.length) {
      const secretLength = measureSecret(text, start)
      if (secretLength === 0) {
        start++
        continue
      }
      // The original reason is not known here, so the most general one is used.
      spans.push({ start, end: start + secretLength, reason: 'name says secret' })
      start += secretLength
    }
    return spans
  }
}

function indexLengthsByPrefix(secrets: ReadonlySet<string>): ReadonlyMap<string, ReadonlySet<number>> {
  const lengthsByPrefix = new Map<string, Set<number>>()
  for (const secret of secrets) {
    if (secret.length < secretPrefixLength) continue
    const prefix = secret.slice(0, secretPrefixLength)
    const lengths = lengthsByPrefix.get(prefix) ?? new Set<number>()
    lengths.add(secret.length)
    lengthsByPrefix.set(prefix, lengths)
  }
  return lengthsByPrefix
}
