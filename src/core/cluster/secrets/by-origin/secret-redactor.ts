import { secretPlaceholder } from '../../../text/values/placeholders.ts'

/** No secret may be shorter, because the redactor looks secrets up by a prefix of this length. */
export const minSecretCharacters = 6
/** Longer secrets are searched in pieces, which limits the work at each position. */
const maxPieceCharacters = 64

/**
 * Replaces many secrets in a text by a placeholder, in a time that does not depend on their number. Each
 * secret is stored as pieces of limited length, which are looked up by their first characters at each
 * position of the text.
 */
export class SecretRedactor {
  readonly #piecesByPrefix = new Map<string, Set<string>>()
  readonly #publicTexts: ReadonlySet<string>

  /** @param publicTexts these stay even if they were added as secrets; the set may grow later */
  constructor(publicTexts: ReadonlySet<string> = new Set()) {
    this.#publicTexts = publicTexts
  }

  addSecret(secret: string): void {
    for (const piece of splitIntoPieces(secret)) {
      const prefix = piece.slice(0, minSecretCharacters)
      const piecesWithPrefix = this.#piecesByPrefix.get(prefix) ?? new Set<string>()
      this.#piecesByPrefix.set(prefix, piecesWithPrefix)
      piecesWithPrefix.add(piece)
      // Messages shorten long values, so each beginning of the piece also counts with an ellipsis: `s3cret…`.
      for (let length = minSecretCharacters; length < piece.length; length++) {
        piecesWithPrefix.add(`${piece.slice(0, length)}…`)
      }
    }
  }

  /**
   * Returns the text with a placeholder for each secret. Matches that touch or overlap share one placeholder.
   */
  redact(text: string): string {
    if (this.#piecesByPrefix.size === 0) return text
    let redactedText = ''
    let hasMatched = false
    let lastMatchEnd = 0
    for (let position = 0; position < text.length; position++) {
      const matchLength = this.#measureLongestMatch(text, position)
      if (matchLength === 0) continue
      // Without `hasMatched`, a first match at position 0 would count as a continuation.
      const continuesLastMatch = hasMatched && position <= lastMatchEnd
      if (!continuesLastMatch) redactedText += text.slice(lastMatchEnd, position) + secretPlaceholder
      hasMatched = true
      lastMatchEnd = Math.max(lastMatchEnd, position + matchLength)
    }
    return redactedText + text.slice(lastMatchEnd)
  }

  /** Returns the length of the longest piece that starts at a position, or 0 if none does. */
  #measureLongestMatch(text: string, position: number): number {
    const prefix = text.slice(position, position + minSecretCharacters)
    const piecesWithPrefix = this.#piecesByPrefix.get(prefix)
    if (!piecesWithPrefix) return 0
    const maxLength = Math.min(maxPieceCharacters, text.length - position)
    for (let length = maxLength; length >= minSecretCharacters; length--) {
      const candidate = text.slice(position, position + length)
      if (piecesWithPrefix.has(candidate) && !this.#publicTexts.has(candidate)) return length
    }
    return 0
  }
}

/**
 * Cuts a secret into pieces of `maxPieceCharacters`. The last piece overlaps the one before it, so that it is
 * not too short to be indexed.
 */
function splitIntoPieces(secret: string): readonly string[] {
  const lastPieceStart = Math.max(0, secret.length - maxPieceCharacters)
  const pieces: string[] = []
  for (let offset = 0; offset < secret.length; offset += maxPieceCharacters) {
    const start = Math.min(offset, lastPieceStart)
    pieces.push(secret.slice(start, start + maxPieceCharacters))
  }
  return pieces
}
