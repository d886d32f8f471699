import { createGoError } from '../template/value.ts'
import {
  type CodePointTest,
  createCaseInsensitiveTest,
  createSingleCharacterTest,
  createUnicodeClassTest,
  negateCodePointTest,
  perlClassesByLetter,
  posixClassesByName,
} from './character-classes.ts'

// Parses a regular expression in Go's syntax (RE2) into a tree, with Go's error messages.

/** Conditions that do not consume a character. */
export type RegexAssertion =
  | 'textStart'
  | 'textEnd'
  | 'lineStart'
  | 'lineEnd'
  | 'wordBoundary'
  | 'noWordBoundary'

export type RegexNode =
  | { readonly type: 'character'; readonly test: CodePointTest }
  | { readonly type: 'assert'; readonly kind: RegexAssertion }
  | { readonly type: 'sequence'; readonly parts: readonly RegexNode[] }
  | { readonly type: 'choice'; readonly options: readonly RegexNode[] }
  | { readonly type: 'group'; readonly index: number; readonly inner: RegexNode }
  | ({ readonly type: 'repeat'; readonly inner: RegexNode; readonly isLazy: boolean } & RepeatBounds)

interface RepeatBounds {
  readonly min: number
  /** Null if unlimited. */
  readonly max: number | null
}

interface ParsedRegex {
  readonly root: RegexNode
  /** Names of the groups by index; empty for unnamed ones. The first is the whole match. */
  readonly groupNames: readonly string[]
}

/**
 * `i` ignores case, `m` makes `^` and `$` match at lines, `s` lets `.` match a newline, and `U` swaps greedy
 * and lazy.
 */
interface Flags {
  readonly i: boolean
  readonly m: boolean
  readonly s: boolean
  readonly U: boolean
}

const maxRepeats = 1000
const maxNestingDepth = 200
/** Enough characters for `{1000,1000}` or a group of flags. */
const lookaheadLength = 12
const newlineCode = 10

/** Matches `{2}`, `{2,}` and `{2,5}`. */
const repeatBoundsPattern = /^\{(?<minText>\d+)(?:,(?<maxText>\d*))?\}/
/** Matches what follows `(?` in `(?i)` and `(?i-s:…)`. */
const flagGroupPattern = /^(?<enabledFlags>[imsU]*)(?:-(?<disabledFlags>[imsU]+))?(?<terminator>[:)])/
const hexCodePattern = /^[0-9a-fA-F]{1,6}$/
const octalDigitPattern = /^[0-7]$/
const maxOctalDigitCount = 3
const letterOrDigitPattern = /^[A-Za-z0-9]$/
/** Matches the start of an escape that stands for a class of characters, such as `\d` or `\p`. */
const classEscapePattern = /^\\[dswDSWpP]$/

const controlCodesByLetter: Readonly<Record<string, number>> = { a: 7, f: 12, t: 9, n: 10, r: 13, v: 11 }
const assertionsByLetter: Readonly<Record<string, RegexAssertion>> = {
  A: 'textStart',
  z: 'textEnd',
  b: 'wordBoundary',
  B: 'noWordBoundary',
}

/** @throws HelmError if Go rejects the pattern */
export const parseGoRegex = (source: string): ParsedRegex => new RegexParser(source).parse()

/** A recursive-descent parser. Each `parse…` method consumes the characters of what it returns. */
class RegexParser {
  private readonly source: string
  private readonly characters: readonly string[]
  private readonly groupNames = ['']
  private position = 0
  private depth = 0
  private flags: Flags = { i: false, m: false, s: false, U: false }

  constructor(source: string) {
    this.source = source
    this.characters = Array.from(source)
  }

  parse(): ParsedRegex {
    const root = this.parseChoice()
    if (this.position < this.characters.length) throw this.createError('unexpected )')
    return { root, groupNames: this.groupNames }
  }

  /**
   * Parses sequences that are separated by `|`. A change of flags such as `(?i)` also applies to the later
   * sequences, and ends when this method returns.
   */
  private parseChoice(): RegexNode {
    this.depth++
    if (this.depth > maxNestingDepth) throw this.createError('expression nests too deeply')
    const outerFlags = this.flags
    const options = [this.parseSequence()]
    while (this.tryConsume('|')) options.push(this.parseSequence())
    this.flags = outerFlags
    this.depth--
    return { type: 'choice', options }
  }

  private parseSequence(): RegexNode {
    const parts: RegexNode[] = []
    while (!this.isAtSequenceEnd()) {
      if (this.tryConsume('\\Q')) {
        for (const character of this.takeQuotedText()) parts.push(this.createLiteralNode(character))
        continue
      }
      const atom = this.parseAtom()
      if (atom) parts.push(this.parseRepetition(atom))
    }
    return { type: 'sequence', parts }
  }

  private isAtSequenceEnd(): boolean {
    const nextCharacter = this.peek()
    return nextCharacter === '' || nextCharacter === '|' || nextCharacter === ')'
  }

  /** Takes the literal text of `\Q…\E`, which runs to the end if no `\E` follows. */
  private takeQuotedText(): string {
    let text = ''
    while (this.peek() !== '' && !this.tryConsume('\\E')) text += this.take()
    return text
  }

  /** Wraps a node in the repetition that follows it, if there is one. */
  private parseRepetition(inner: RegexNode): RegexNode {
    const bounds = this.parseRepeatBounds()
    if (!bounds) return inner
    const hasLazyMark = this.tryConsume('?')
    const isLazy = this.flags.U ? !hasLazyMark : hasLazyMark
    if (this.parseRepeatBounds()) throw this.createError('invalid nested repetition operator')
    return { type: 'repeat', inner, ...bounds, isLazy }
  }

  private parseRepeatBounds(): RepeatBounds | null {
    if (this.tryConsume('*')) return { min: 0, max: null }
    if (this.tryConsume('+')) return { min: 1, max: null }
    if (this.tryConsume('?')) return { min: 0, max: 1 }
    const groups = this.tryConsumePattern(repeatBoundsPattern)
    if (!groups) return null
    // Without a comma, the maximum is the minimum.
    const { minText, maxText = minText } = groups
    const min = Number(minText)
    const max = maxText === '' ? null : Number(maxText)
    const isMaxValid = max === null || (max >= min && max <= maxRepeats)
    if (min > maxRepeats || !isMaxValid) throw this.createError('invalid repeat count')
    return { min, max }
  }

  /** Parses one element of a sequence. Returns null for a change of flags. */
  private parseAtom(): RegexNode | null {
    const character = this.take()
    if (character === '(') return this.parseGroup()
    if (character === '[') return this.createCharacterNode(this.parseBracketClass())
    if (character === '.') return this.createDotNode()
    if (character === '^') return { type: 'assert', kind: this.flags.m ? 'lineStart' : 'textStart' }
    if (character === '$') return { type: 'assert', kind: this.flags.m ? 'lineEnd' : 'textEnd' }
    if (['*', '+', '?'].includes(character)) throw this.createError('missing argument to repetition operator')
    if (character !== '\\') return this.createLiteralNode(character)
    const escapedCharacter = this.take()
    const kind = assertionsByLetter[escapedCharacter]
    return kind
      ? { type: 'assert', kind }
      : this.createCharacterNode(this.parseEscapedClass(escapedCharacter))
  }

  private createDotNode(): RegexNode {
    const { s: matchesNewline } = this.flags
    return { type: 'character', test: (codePoint) => matchesNewline || codePoint !== newlineCode }
  }

  private createLiteralNode(character: string): RegexNode {
    return this.createCharacterNode(createSingleCharacterTest(character))
  }

  private createCharacterNode(test: CodePointTest): RegexNode {
    return { type: 'character', test: this.flags.i ? createCaseInsensitiveTest(test) : test }
  }

  /**
   * Parses a group after its `(`. Returns null for one like `(?i)`, which changes the flags for the rest of
   * the outer group.
   */
  private parseGroup(): RegexNode | null {
    if (!this.tryConsume('?')) return this.parseCapturingGroup('')
    if (this.tryConsume('P<') || this.tryConsume('<')) return this.parseCapturingGroup(this.takeUntil('>'))
    const groups = this.tryConsumePattern(flagGroupPattern)
    if (!groups) throw this.createError('invalid or unsupported Perl syntax')
    const { enabledFlags = '', disabledFlags = '', terminator } = groups
    const outerFlags = this.flags
    for (const letter of enabledFlags) this.flags = { ...this.flags, [letter]: true }
    for (const letter of disabledFlags) this.flags = { ...this.flags, [letter]: false }
    if (terminator === ')') return null
    const inner = this.parseGroupBody()
    this.flags = outerFlags
    return inner
  }

  private parseCapturingGroup(name: string): RegexNode {
    const index = this.groupNames.length
    this.groupNames.push(name)
    return { type: 'group', index, inner: this.parseGroupBody() }
  }

  private parseGroupBody(): RegexNode {
    const body = this.parseChoice()
    if (!this.tryConsume(')')) throw this.createError('missing closing )')
    return body
  }

  /**
   * Parses an escape such as `\d`, `\p{Greek}` or `\n`, of which the character after the backslash has been
   * taken.
   */
  private parseEscapedClass(escapedCharacter: string): CodePointTest {
    const perlClass = perlClassesByLetter[escapedCharacter]
    if (perlClass) return perlClass
    if (escapedCharacter === 'p') return this.parseUnicodeClass()
    if (escapedCharacter === 'P') return negateCodePointTest(this.parseUnicodeClass())
    const codePoint = this.parseEscapedCodePoint(escapedCharacter)
    return createSingleCharacterTest(String.fromCodePoint(codePoint))
  }

  /** Parses what follows `\p`: `L`, `{Greek}` or the negation `{^Greek}`. */
  private parseUnicodeClass(): CodePointTest {
    const name = this.tryConsume('{') ? this.takeUntil('}') : this.take()
    const test = createUnicodeClassTest(name.replace('^', ''))
    return name.startsWith('^') ? negateCodePointTest(test) : test
  }

  /**
   * Parses an escape for one character: `\n`, `\x41`, `\x{41}`, the octal `\101`, or punctuation such as
   * `\.`.
   */
  private parseEscapedCodePoint(escapedCharacter: string): number {
    const controlCode = controlCodesByLetter[escapedCharacter]
    if (controlCode !== undefined) return controlCode
    if (escapedCharacter === 'x') {
      const digits = this.tryConsume('{') ? this.takeUntil('}') : this.take() + this.take()
      if (!hexCodePattern.test(digits)) throw this.createError('invalid escape sequence')
      return Number.parseInt(digits, 16)
    }
    if (octalDigitPattern.test(escapedCharacter)) {
      let digits = escapedCharacter
      while (digits.length < maxOctalDigitCount && octalDigitPattern.test(this.peek())) digits += this.take()
      return Number.parseInt(digits, 8)
    }
    const isUnknownEscape = escapedCharacter === '' || letterOrDigitPattern.test(escapedCharacter)
    if (isUnknownEscape) throw this.createError('invalid escape sequence')
    return escapedCharacter.codePointAt(0) ?? 0
  }

  /** Parses a class such as `[^a-z\d]`, after its opening bracket. */
  private parseBracketClass(): CodePointTest {
    const isNegated = this.tryConsume('^')
    const tests: CodePointTest[] = []
    // The first member is parsed before we look for the closing bracket, because a leading `]` is an ordinary
    // character.
    do {
      if (this.peek() === '') throw this.createError('missing closing ]')
      tests.push(this.parseClassMember())
    } while (!this.tryConsume(']'))
    const matchesAny: CodePointTest = (codePoint) => tests.some((test) => test(codePoint))
    return isNegated ? negateCodePointTest(matchesAny) : matchesAny
  }

  /**
   * Parses one member of a bracket class: `[:alpha:]`, `\d`, a range such as `a-z`, or a single character.
   */
  private parseClassMember(): CodePointTest {
    if (this.tryConsume('[:')) return this.parsePosixClass()
    const isEscapedClass = classEscapePattern.test(this.peekText(2))
    if (isEscapedClass) {
      this.tryConsume('\\')
      return this.parseEscapedClass(this.take())
    }
    const firstCodePoint = this.parseClassCharacter()
    // A hyphen before the closing bracket is an ordinary character.
    const isRange = this.peekText(2) !== '-]' && this.tryConsume('-')
    const lastCodePoint = isRange ? this.parseClassCharacter() : firstCodePoint
    if (lastCodePoint < firstCodePoint) throw this.createError('invalid character class range')
    return (codePoint) => firstCodePoint <= codePoint && codePoint <= lastCodePoint
  }

  private parsePosixClass(): CodePointTest {
    const name = this.takeUntil(':]')
    const test = posixClassesByName[name.replace('^', '')]
    if (!test) throw this.createError('invalid character class range')
    return name.startsWith('^') ? negateCodePointTest(test) : test
  }

  private parseClassCharacter(): number {
    const character = this.take()
    return character === '\\' ? this.parseEscapedCodePoint(this.take()) : (character.codePointAt(0) ?? 0)
  }

  /** Returns the next character, or an empty string at the end. */
  private peek(): string {
    return this.characters[this.position] ?? ''
  }

  private peekText(length: number): string {
    return this.characters.slice(this.position, this.position + length).join('')
  }

  private take(): string {
    return this.characters[this.position++] ?? ''
  }

  /** Takes the text before a terminator, and consumes the terminator too. */
  private takeUntil(terminator: string): string {
    let text = ''
    while (!this.tryConsume(terminator)) {
      if (this.peek() === '') throw this.createError(`missing ${terminator}`)
      text += this.take()
    }
    return text
  }

  /** Consumes a string if it comes next, and returns whether it did. */
  private tryConsume(text: string): boolean {
    if (this.peekText(text.length) !== text) return false
    this.position += text.length
    return true
  }

  /** Consumes a match of the pattern if it comes next, and returns its named groups. */
  private tryConsumePattern(pattern: RegExp): Readonly<Record<string, string>> | null {
    const match = pattern.exec(this.peekText(lookaheadLength))
    if (!match?.groups) return null
    this.position += match[0].length
    return match.groups
  }

  private createError(problem: string): Error {
    return createGoError(`error parsing regexp: ${problem}: \`${this.source}\``)
  }
}
