/**
 * Shortens shared links: it replaces passages that also occur in a known text with their position in that
 * text. Deflate cannot do that for long texts such as a backup job: it looks back only 32 KiB, and a match
 * ends after 258 bytes.
 */
export interface KnownTextShortener {
  /** `a,b,c,x` becomes `␁0.3␁x` if the known text begins with the three tokens `a,b,c,`. */
  readonly shorten: (json: string) => string
  /** Reverses `shorten`. Returns null if a position does not exist, or the result would exceed the limit. */
  readonly expand: (text: string, limit: number) => string | null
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
  const positionsByToken = new Map<string | undefined, number[]>(knownTokens.map((token) => [token, []]))
  for (const [position, token] of knownTokens.entries()) positionsByToken.get(token)?.push(position)

  function findLongestPassage(
    tokens: readonly string[],
    firstIndex: number,
  ): { start: number; count: number } {
    let longest = { start: 0, count: 0 }
    for (const start of positionsByToken.get(tokens[firstIndex]) ?? []) {
      let count = 1
      while (firstIndex + count < tokens.length && tokens[firstIndex + count] === knownTokens[start + count])
        count++
      if (count > longest.count) longest = { start, count }
    }
    return longest
  }

  function shorten(json: string): string {
    const tokens = splitTokens(json)
    let text = ''
    for (let index = 0; index < tokens.length;) {
      const { start, count } = findLongestPassage(tokens, index)
      const isLongEnough = knownTokens.slice(start, start + count).join('').length >= minPassageLength
      text += isLongEnough ? `${referenceMark}${start}.${count}${referenceMark}` : tokens[index]
      index += isLongEnough ? count : 1
    }
    return text
  }

  function resolveReference(reference: string): string | null {
    const groups = referencePattern.exec(reference)?.groups
    if (!groups) return null
    const start = Number(groups['start'])
    const end = start + Number(groups['count'])
    return end <= knownTokens.length ? knownTokens.slice(start, end).join('') : null
  }

  function expand(text: string, limit: number): string | null {
    let json = ''
    for (const [index, part] of text.split(referenceMark).entries()) {
      // Plain text and references alternate.
      const piece = index % 2 === 0 ? part : resolveReference(part)
      if (piece === null || json.length + piece.length > limit) return null
      json += piece
    }
    return json
  }

  return { shorten, expand }
}
