import { compileRegexProgram, type RegexInstruction } from './compile.ts'
import { type ChargeSteps, getCharacterLength, type MatchOffsets, searchFirstMatch } from './search.ts'
import { parseGoRegex } from './syntax.ts'

// Regular expressions with the syntax and semantics of Go's package `regexp`, for template functions such as
// `regexMatch`. Unlike JavaScript's engine, this one never backtracks, so a hostile pattern cannot hang it.

interface CompiledRegex {
  readonly program: readonly RegexInstruction[]
  readonly groupNames: readonly string[]
}

interface RegexMatch {
  readonly start: number
  readonly end: number
  /** The start and end offset of each group in turn. Group 0 is the whole match. */
  readonly groupOffsets: MatchOffsets
}

const compiledRegexesBySource = new Map<string, CompiledRegex>()
const maxCachedRegexes = 500

/** Matches `$$`, `$name` and `${name}`, where the name may be a number. */
const groupReferencePattern = /\$(?:\$|[\p{L}\p{Nd}_]+|\{[\p{L}\p{Nd}_]+\})/gu

export class GoRegex {
  private readonly source: string
  private readonly compiledRegex: CompiledRegex
  private readonly chargeSteps: ChargeSteps

  /**
   * @param chargeSteps is told how much work a search does, and may throw to stop it; without it, there is no
   *   limit
   * @throws HelmError if the pattern is invalid or too large
   */
  constructor(source: string, chargeSteps: ChargeSteps = () => undefined) {
    this.source = source
    this.chargeSteps = chargeSteps
    this.compiledRegex = compileCached(source)
  }

  /** Checks whether any part of the text matches. */
  matches(text: string): boolean {
    return this.findMatch(text, 0) !== null
  }

  /**
   * Returns up to `maxCount` matches, or all if it is negative. An empty match never directly follows another
   * match.
   */
  findMatches(text: string, maxCount = Number.POSITIVE_INFINITY): RegexMatch[] {
    const limit = maxCount < 0 ? Number.POSITIVE_INFINITY : maxCount
    const matches: RegexMatch[] = []
    let previousEnd: number | null = null
    let offset = 0
    while (offset <= text.length && matches.length < limit) {
      const match = this.findMatch(text, offset)
      if (!match) break
      const isEmptyAfterMatch = match.start === match.end && match.start === previousEnd
      if (!isEmptyAfterMatch) matches.push(match)
      previousEnd = match.end
      // After an empty match at the offset itself, the search moves on by one character.
      offset = match.end > offset ? match.end : offset + getCharacterLength(text, offset)
    }
    return matches
  }

  /**
   * Replaces all matches. The replacement refers to groups with `$1`, `${1}` or `${name}`, and `$$` is a
   * dollar sign.
   */
  replaceAll(text: string, replacement: string): string {
    return this.replaceMatches(text, (match) => this.expandReferences(replacement, text, match))
  }

  /** Replaces all matches with a text in which `$` has no special meaning. */
  replaceAllLiterally(text: string, replacement: string): string {
    return this.replaceMatches(text, () => replacement)
  }

  /** Ports Go's `Split`: returns at most `maxCount` parts, or all if it is negative. */
  split(text: string, maxCount: number): string[] {
    if (maxCount === 0) return []
    if (text === '' && this.source !== '') return ['']
    const parts: string[] = []
    let partStart = 0
    let lastMatchStart = 0
    for (const { start, end } of this.findMatches(text, maxCount)) {
      const isOnlyLastPartLeft = parts.length === maxCount - 1
      if (isOnlyLastPartLeft) break
      // An empty match at the very start of the text does not create an empty first part.
      if (end > 0) parts.push(text.slice(partStart, start))
      lastMatchStart = start
      partStart = end
    }
    // An empty match at the very end of the text does not create an empty last part.
    if (lastMatchStart < text.length) parts.push(text.slice(partStart))
    return parts
  }

  private findMatch(text: string, startOffset: number): RegexMatch | null {
    const groupOffsets = searchFirstMatch(this.compiledRegex.program, text, startOffset, this.chargeSteps)
    if (!groupOffsets) return null
    const [start = 0, end = 0] = groupOffsets
    return { start, end, groupOffsets }
  }

  private replaceMatches(text: string, getReplacement: (match: RegexMatch) => string): string {
    let output = ''
    let previousEnd = 0
    for (const match of this.findMatches(text)) {
      output += text.slice(previousEnd, match.start) + getReplacement(match)
      previousEnd = match.end
    }
    return output + text.slice(previousEnd)
  }

  /** A reference to a group that is unknown, or that did not match, becomes an empty string. */
  private expandReferences(replacement: string, text: string, match: RegexMatch): string {
    return replacement.replace(groupReferencePattern, (reference) => {
      if (reference === '$$') return '$'
      const name = reference.replaceAll(/[${}]/g, '')
      const isGroupNumber = /^\d+$/.test(name)
      const groupIndex = isGroupNumber ? Number(name) : this.compiledRegex.groupNames.indexOf(name)
      if (groupIndex < 0) return ''
      const start = match.groupOffsets[groupIndex * 2]
      const end = match.groupOffsets[groupIndex * 2 + 1]
      return start === undefined || end === undefined ? '' : text.slice(start, end)
    })
  }
}

/** Escapes a string to match it literally, like Go's `regexp.QuoteMeta`. */
export const escapeForGoRegex = (text: string): string => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')

function compileCached(source: string): CompiledRegex {
  const cachedRegex = compiledRegexesBySource.get(source)
  if (cachedRegex) return cachedRegex
  const { root, groupNames } = parseGoRegex(source)
  const compiledRegex = { program: compileRegexProgram(root), groupNames }
  if (compiledRegexesBySource.size >= maxCachedRegexes) compiledRegexesBySource.clear()
  compiledRegexesBySource.set(source, compiledRegex)
  return compiledRegex
}
