/**
 * Replaces passages of a known text with their position in it. Deflate cannot do that for a backup job: it looks back only 32 KiB, and a
 * match ends after 258 bytes.
 */
export interface PassageCoder {
  /** `a,b,c,x` becomes `␁0.3␁x` if the known text begins with the three tokens `a,b,c,`. */
  readonly shorten: (json: string) => string
  /** Null if a position does not exist, or the result would exceed the limit. */
  readonly expand: (text: string, limit: number) => string | null
}

/** JSON never has this character unescaped. */
const mark = '\u0001'

/** A shorter passage costs less as text. */
const minLength = 20

/** A token ends with a comma, an opening brace or an escaped line break. Links count them, so this must never change. */
const tokensOf = (json: string): readonly string[] => json.split(/(?<=[,{]|\\n)/)

export function passageCoder(knownText: string): PassageCoder {
  const known = tokensOf(knownText)
  const positions = new Map<string | undefined, number[]>(known.map((token) => [token, []]))
  for (const [position, token] of known.entries()) positions.get(token)?.push(position)

  function longestPassage(tokens: readonly string[], from: number): { start: number; count: number } {
    let longest = { start: 0, count: 0 }
    for (const start of positions.get(tokens[from]) ?? []) {
      let count = 1
      while (from + count < tokens.length && tokens[from + count] === known[start + count]) count++
      if (count > longest.count) longest = { start, count }
    }
    return longest
  }

  function shorten(json: string): string {
    const tokens = tokensOf(json)
    let text = ''
    for (let index = 0; index < tokens.length;) {
      const { start, count } = longestPassage(tokens, index)
      const isWorthIt = known.slice(start, start + count).join('').length >= minLength
      text += isWorthIt ? `${mark}${start}.${count}${mark}` : tokens[index]
      index += isWorthIt ? count : 1
    }
    return text
  }

  function passageAt(position: string): string | null {
    if (!/^\d+\.\d+$/.test(position)) return null
    const [start = 0, count = 0] = position.split('.').map(Number)
    return start + count <= known.length ? known.slice(start, start + count).join('') : null
  }

  function expand(text: string, limit: number): string | null {
    let json = ''
    for (const [index, part] of text.split(mark).entries()) {
      const piece = index % 2 === 0 ? part : passageAt(part)
      if (piece === null || json.length + piece.length > limit) return null
      json += piece
    }
    return json
  }

  return { shorten, expand }
}
