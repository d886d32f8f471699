import { goError } from '../template/value.ts'

/** Whether a class contains a code point. */
export type Test = (code: number) => boolean

/** Conditions that do not consume a character. */
export type Assertion = 'textStart' | 'textEnd' | 'lineStart' | 'lineEnd' | 'word' | 'noWord'

export type RegexNode =
  | { readonly type: 'character'; readonly test: Test }
  | { readonly type: 'assert'; readonly kind: Assertion }
  | { readonly type: 'sequence'; readonly parts: readonly RegexNode[] }
  | { readonly type: 'choice'; readonly options: readonly RegexNode[] }
  | { readonly type: 'group'; readonly index: number; readonly inner: RegexNode }
  | {
      readonly type: 'repeat'
      readonly inner: RegexNode
      readonly min: number
      /** Null if unlimited. */
      readonly max: number | null
      readonly lazy: boolean
    }

export interface Pattern {
  readonly root: RegexNode
  /** Names of the groups by index; empty for unnamed ones. The first is the whole match. */
  readonly groups: readonly string[]
}

const ranges = (spelling: string): Test => {
  const pairs = Array.from(spelling.matchAll(/([^])-([^])/gu), ([, from = '', to = '']) => [
    from.codePointAt(0) ?? 0,
    to.codePointAt(0) ?? 0,
  ])
  return (code) => pairs.some(([from = 0, to = 0]) => from <= code && code <= to)
}

const not =
  (test: Test): Test =>
  (code) =>
    !test(code)

const digit = ranges('0-9')
const word = ranges('0-9A-Za-z_-_')
const space = ranges('\t-\n\f-\r - ')

/** `\d`, `\s`, `\w` and their negations: ASCII only, unlike in JavaScript. */
const perlClasses: Readonly<Record<string, Test>> = {
  d: digit,
  s: space,
  w: word,
  D: not(digit),
  S: not(space),
  W: not(word),
}

/** `[[:alpha:]]` and others. */
const posixClasses: Readonly<Record<string, Test>> = {
  alnum: ranges('0-9A-Za-z'),
  alpha: ranges('A-Za-z'),
  ascii: ranges('\u0000-\u007f'),
  blank: ranges('\t-\t - '),
  cntrl: ranges('\u0000-\u001f\u007f-\u007f'),
  digit,
  graph: ranges('!-~'),
  lower: ranges('a-z'),
  print: ranges(' -~'),
  punct: ranges('!-/:-@[-`{-~'),
  space: ranges('\t-\r - '),
  upper: ranges('A-Z'),
  word,
  xdigit: ranges('0-9A-Fa-f'),
}

/** `\p{Greek}`: a general category or a script. */
function unicodeClass(name: string): Test {
  for (const property of [name, `Script=${name}`])
    try {
      const pattern = new RegExp(`^\\p{${property}}$`, 'u')
      return (code) => pattern.test(String.fromCodePoint(code))
    } catch {
      // Not a name of this type.
    }
  throw goError(`error parsing regexp: invalid character class range: \`\\p{${name}}\``)
}

/** A class that ignores case. */
const foldCase =
  (test: Test): Test =>
  (code) => {
    const text = String.fromCodePoint(code)
    return [text, text.toLowerCase(), text.toUpperCase()].some((form) => test(form.codePointAt(0) ?? 0))
  }

interface Flags {
  readonly i: boolean
  readonly m: boolean
  readonly s: boolean
  readonly U: boolean
}

const maxRepeats = 1000
const deepest = 200

const controls: Readonly<Record<string, number>> = { a: 7, f: 12, t: 9, n: 10, r: 13, v: 11 }
const assertions: Readonly<Record<string, Assertion>> = {
  A: 'textStart',
  z: 'textEnd',
  b: 'word',
  B: 'noWord',
}

export const parsePattern = (source: string): Pattern => new PatternParser(source).pattern()

class PatternParser {
  private readonly characters: readonly string[]
  private readonly groups = ['']
  private at = 0
  private depth = 0
  private flags: Flags = { i: false, m: false, s: false, U: false }

  constructor(source: string) {
    this.characters = Array.from(source)
  }

  pattern(): Pattern {
    const root = this.choice()
    if (this.at < this.characters.length) throw this.wrong('unexpected )')
    return { root, groups: this.groups }
  }

  private wrong(what: string): Error {
    return goError(`error parsing regexp: ${what}: \`${this.characters.join('')}\``)
  }

  private peek(): string {
    return this.characters[this.at] ?? ''
  }

  private take(): string {
    return this.characters[this.at++] ?? ''
  }

  /** Consumes a string if it comes next. */
  private skip(text: string): boolean {
    if (this.characters.slice(this.at, this.at + text.length).join('') !== text) return false
    this.at += text.length
    return true
  }

  private until(end: string): string {
    const start = this.at
    while (!this.skip(end)) if (this.take() === '') throw this.wrong(`missing ${end}`)
    return this.characters.slice(start, this.at - end.length).join('')
  }

  private choice(): RegexNode {
    if (++this.depth > deepest) throw this.wrong('expression nests too deeply')
    const outer = this.flags
    const options = [this.sequence()]
    while (this.skip('|')) options.push(this.sequence())
    this.flags = outer
    this.depth--
    return { type: 'choice', options }
  }

  private sequence(): RegexNode {
    const parts: RegexNode[] = []
    while (!['', '|', ')'].includes(this.peek())) {
      if (this.skip('\\Q')) {
        const end = this.characters.join('').includes('\\E') ? '\\E' : ''
        const text = end ? this.until(end) : this.characters.slice(this.at).join('')
        if (!end) this.at = this.characters.length
        for (const character of text) parts.push(this.character(literal(character)))
        continue
      }
      const atom = this.atom()
      if (atom) parts.push(this.repeated(atom))
    }
    return { type: 'sequence', parts }
  }

  private repeated(inner: RegexNode): RegexNode {
    const bounds = this.bounds()
    if (!bounds) return inner
    const lazy = this.skip('?') !== this.flags.U
    if (this.bounds()) throw this.wrong('invalid nested repetition operator')
    return { type: 'repeat', inner, ...bounds, lazy }
  }

  private bounds(): { readonly min: number; readonly max: number | null } | null {
    if (this.skip('*')) return { min: 0, max: null }
    if (this.skip('+')) return { min: 1, max: null }
    if (this.skip('?')) return { min: 0, max: 1 }
    const match = /^\{(\d+)(?:(,)(\d*))?\}/.exec(this.characters.slice(this.at, this.at + 12).join(''))
    if (!match) return null
    const min = Number(match[1])
    const max = match[2] === undefined ? min : match[3] === '' ? null : Number(match[3])
    if (min > maxRepeats || (max ?? 0) > maxRepeats || (max !== null && max < min))
      throw this.wrong('invalid repeat count')
    this.at += match[0].length
    return { min, max }
  }

  /** One element of a sequence; null for a change of flags. */
  private atom(): RegexNode | null {
    const character = this.take()
    if (character === '(') return this.group()
    if (character === '[') return this.character(this.set())
    if (character === '.') return this.any()
    if (character === '^') return { type: 'assert', kind: this.flags.m ? 'lineStart' : 'textStart' }
    if (character === '$') return { type: 'assert', kind: this.flags.m ? 'lineEnd' : 'textEnd' }
    if ('*+?'.includes(character)) throw this.wrong('missing argument to repetition operator')
    if (character !== '\\') return this.character(literal(character))
    const kind = assertions[this.peek()]
    if (kind) {
      this.at++
      return { type: 'assert', kind }
    }
    return this.character(this.escape())
  }

  private any(): RegexNode {
    const { s } = this.flags
    return { type: 'character', test: (code) => s || code !== 10 }
  }

  private character(test: Test): RegexNode {
    return { type: 'character', test: this.flags.i ? foldCase(test) : test }
  }

  private group(): RegexNode | null {
    if (!this.skip('?')) return this.capture('')
    if (this.skip('P<') || this.skip('<')) return this.capture(this.until('>'))
    const set = /^([imsU]*)(?:-([imsU]+))?([:)])/.exec(this.characters.slice(this.at, this.at + 12).join(''))
    if (!set) throw this.wrong('invalid or unsupported Perl syntax')
    const [whole, on = '', off = '', end] = set
    this.at += whole.length
    const outer = this.flags
    for (const [letters, value] of [[on, true] as const, [off, false] as const])
      for (const letter of letters) this.flags = { ...this.flags, [letter]: value }
    if (end === ')') return null
    const inner = this.choice()
    this.flags = outer
    this.close()
    return inner
  }

  private capture(name: string): RegexNode {
    const index = this.groups.push(name) - 1
    const inner = this.choice()
    this.close()
    return { type: 'group', index, inner }
  }

  private close(): void {
    if (!this.skip(')')) throw this.wrong('missing closing )')
  }

  /** The escape after a backslash, as a class of one or more characters. */
  private escape(): Test {
    const character = this.take()
    const perl = perlClasses[character]
    if (perl) return perl
    if (character === 'p' || character === 'P') {
      const name = this.skip('{') ? this.until('}') : this.take()
      const test = unicodeClass(name.replace('^', ''))
      return name.startsWith('^') === (character === 'P') ? test : not(test)
    }
    return literal(String.fromCodePoint(this.code(character)))
  }

  private code(character: string): number {
    const control = controls[character]
    if (control !== undefined) return control
    if (character === 'x') {
      const digits = this.skip('{') ? this.until('}') : this.take() + this.take()
      if (!/^[0-9a-fA-F]{1,6}$/.test(digits)) throw this.wrong('invalid escape sequence')
      return Number.parseInt(digits, 16)
    }
    if (/^[0-7]$/.test(character)) {
      let digits = character
      while (digits.length < 3 && /^[0-7]$/.test(this.peek())) digits += this.take()
      return Number.parseInt(digits, 8)
    }
    if (character === '' || /^[A-Za-z0-9]$/.test(character)) throw this.wrong('invalid escape sequence')
    return character.codePointAt(0) ?? 0
  }

  /** The content of brackets. */
  private set(): Test {
    const negated = this.skip('^')
    const tests: Test[] = []
    do {
      if (this.peek() === '') throw this.wrong('missing closing ]')
      tests.push(this.member())
    } while (!this.skip(']'))
    const any: Test = (code) => tests.some((test) => test(code))
    return negated ? not(any) : any
  }

  private member(): Test {
    if (this.skip('[:')) {
      const name = this.until(':]')
      const test = posixClasses[name.replace('^', '')]
      if (!test) throw this.wrong('invalid character class range')
      return name.startsWith('^') ? not(test) : test
    }
    if (this.peek() === '\\' && /^[dswDSWpP]$/.test(this.characters[this.at + 1] ?? '')) {
      this.at++
      return this.escape()
    }
    const from = this.bound()
    if (this.peek() !== '-' || this.characters[this.at + 1] === ']') return (code) => code === from
    this.at++
    const to = this.bound()
    if (to < from) throw this.wrong('invalid character class range')
    return (code) => from <= code && code <= to
  }

  private bound(): number {
    const character = this.take()
    return character === '\\' ? this.code(this.take()) : (character.codePointAt(0) ?? 0)
  }
}

function literal(character: string): Test {
  const wanted = character.codePointAt(0)
  return (code) => code === wanted
}
