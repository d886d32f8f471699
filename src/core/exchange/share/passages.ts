// Shortens shared links by replacing passages that also occur in a known text with a reference to that text.
// Deflate cannot do that for long texts such as a backup job: it looks back only 32 KiB, and a match ends
// after 258 bytes.
//
// Both texts are JSON, and are compared in "tokens": short pieces that end, for example, with a comma.

export interface KnownTextShortener {
  /**
   * Replaces each long passage with a reference. For example, `␁0.3␁` stands for the first 3 tokens of the
   * known text.
   */
  readonly shorten: (json: string) => string
  /** Reverses `shorten`. Returns null if a reference is invalid, or the result would exceed `maxLength`. */
  readonly expand: (text: string, maxLength: number) => string | null
}

/** Consecutive tokens of the known text. */
interface Passage {
  readonly startIndex: number
  readonly tokenCount: number
}

/** Encloses a reference. JSON never has this character unescaped. */
const referenceMark = '\u0001'

/** A shorter passage costs less as text. */
const minPassageLength = 20

/** Matches a reference such as `120.8`, which stands for 8 tokens of the known text, from index 120. */
const referencePattern = /^(?<start>\d+)\.(?<count>\d+)$/

/**
 * A token ends with a comma, an opening brace or an escaped line break. Existing links store token indexes,
 * so this must never change.
 */
const tokenEndPattern = /(?<=[,{]|\\n)/

const splitTokens = (json: string): readonly string[] => json.split(tokenEndPattern)

/** Creates the shortener for a known text. */
export function createKnownTextShortener(knownText: string): KnownTextShortener {
  const knownTokens = splitTokens(knownText)
  const knownIndexesByToken = new Map<string | undefined, number[]>(knownTokens.map((token) => [token, []]))
  for (const [index, token] of knownTokens.entries()) knownIndexesByToken.get(token)?.push(index)

  /** Finds the longest passage of the known text that `tokens` repeat from `firstIndex` on. */
  function findLongestPassage(tokens: readonly string[], firstIndex: number): Passage {
    const remainingCount = tokens.length - firstIndex
    let longest: Passage = { startIndex: 0, tokenCount: 0 }
    for (const startIndex of knownIndexesByToken.get(tokens[firstIndex]) ?? []) {
      let tokenCount = 1
      while (
        tokenCount < remainingCount &&
        tokens[firstIndex + tokenCount] === knownTokens[startIndex + tokenCount]
      ) {
        tokenCount++
      }
      if (tokenCount > longest.tokenCount) longest = { startIndex, tokenCount }
    }
    return longest
  }

  function shorten(json: string): string {
    const tokens = splitTokens(json)
    let text = ''
    let index = 0
    while (index < tokens.length) {
      const { startIndex, tokenCount } = findLongestPassage(tokens, index)
      const passageText = knownTokens.slice(startIndex, startIndex + tokenCount).join('')
      if (passageText.length >= minPassageLength) {
        text += `${referenceMark}${startIndex}.${tokenCount}${referenceMark}`
        index += tokenCount
      } else {
        text += tokens[index]
        index++
      }
    }
    return text
  }

  function resolveReference(reference: string): string | null {
    const groups = referencePattern.exec(reference)?.groups
    if (!groups) return null
    const startIndex = Number(groups['start'])
    const endIndex = startIndex + Number(groups['count'])
    return endIndex <= knownTokens.length ? knownTokens.slice(startIndex, endIndex).join('') : null
  }

  function expand(text: string, maxLength: number): string | null {
    let json = ''
    for (const [index, part] of text.split(referenceMark).entries()) {
      // Plain text and references alternate.
      const isReference = index % 2 === 1
      const piece = isReference ? resolveReference(part) : part
      if (piece === null || json.length + piece.length > maxLength) return null
      json += piece
    }
    return json
  }

  return { shorten, expand }
}
