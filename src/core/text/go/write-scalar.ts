import { isReservedWord, resolveScalar } from './read-yaml.ts'

type ScalarStyle = 'plain' | 'single' | 'double' | 'literal'

const word = /^[A-Za-z_/][A-Za-z0-9_./-]*$/

/** Whether a string certainly needs no quotes and no line breaks. */
export const isPlainWord = (text: string): boolean =>
  text.length <= 40 && word.test(text) && !isReservedWord(text)

/** How go-yaml writes a string. Keys on one line (`simpleKey`) cannot be block scalars and are quoted if they contain line breaks. */
function scalarStyle(text: string, simpleKey: boolean): ScalarStyle {
  const facts = analyse(text)
  if (text.includes('\n')) return simpleKey || !facts.block ? 'double' : 'literal'
  if (resolveScalar(text).type !== 'text' || sexagesimal.test(text)) return 'double'
  if (facts.breaks && simpleKey) return 'double'
  return facts.plain ? 'plain' : facts.single ? 'single' : 'double'
}

/** YAML 1.1 base 60 numbers, which are read as strings but written with quotes. */
const sexagesimal = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/

interface Facts {
  /** Which styles can represent the string. */
  plain: boolean
  single: boolean
  block: boolean
  breaks: boolean
}

const space = 0x20
const isBreak = (code: number): boolean =>
  code === 0x0a || code === 0x0d || code === 0x85 || code === 0x2028 || code === 0x2029
const isBlank = (code: number): boolean => code === space || code === 0x09
const isPrintable = (code: number): boolean =>
  code === 0x0a ||
  (code >= 0x20 && code <= 0x7e) ||
  (code >= 0xa0 && code < 0xd800) ||
  (code >= 0xe000 && code <= 0xfffd && code !== 0xfeff)

function analyse(text: string): Facts {
  const facts: Facts = { plain: !/^(?:---|\.\.\.)/.test(text), single: true, block: true, breaks: false }
  let before = 0
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    const blankBefore = i === 0 || isBlank(before) || isBreak(before) || before === 0
    if (!isPrintable(code)) facts.plain = facts.single = facts.block = false
    else if (isBreak(code)) {
      facts.breaks = true
      if (before === space) facts.plain = facts.single = facts.block = false
    } else if (code === space && i > 0 && isBreak(before)) facts.plain = facts.single = false
    else if (indicates(text, i, code, blankBefore)) facts.plain = false
    before = code
  }
  const first = text.charCodeAt(0)
  if (facts.breaks || first === space || before === space) facts.plain = false
  if (before === space) facts.block = false
  return facts
}

const leading = new Set(Array.from('#,[]{}&*!|>\'"%@`', (character) => character.charCodeAt(0)))

/** Whether a character would be read as YAML syntax in an unquoted string. */
function indicates(text: string, i: number, code: number, blankBefore: boolean): boolean {
  const blankAfter = i + 1 >= text.length || isBlank(text.charCodeAt(i + 1))
  if (i === 0 && leading.has(code)) return true
  if (code === 0x3a) return blankAfter
  if (code === 0x23) return blankBefore
  return i === 0 && (code === 0x3f || code === 0x2d) && blankAfter
}

/** Lines break at the first single space after this column. */
const width = 80

/** The position of a string in the output. */
interface Place {
  /** Start column of the string. */
  readonly column: number
  /** Indentation of the following lines. */
  readonly indent: number
  /** A key on one line, which is never folded. */
  readonly simpleKey: boolean
}

/** Writes a string like go-yaml, without a newline after it (except for block scalars that end with one). */
export function writeScalar(text: string, place: Place): string {
  const style = scalarStyle(text, place.simpleKey)
  if (style === 'literal') return literal(text, place.indent)
  if (style === 'double') return doubleQuoted(text, place)
  if (style === 'plain' && (place.simpleKey || place.column + text.length <= width)) return text
  return folded(text, style, place)
}

/** A plain or single-quoted string. Line breaks are preserved, and the following line is indented. */
function folded(text: string, style: ScalarStyle, place: Place): string {
  const quoted = style === 'single'
  const pad = ' '.repeat(place.indent)
  let out = quoted ? "'" : ''
  let column = place.column + out.length
  let before = 0
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === 0x20 && column > width && !place.simpleKey && mayFold(text, i, before, quoted)) {
      out += `\n${pad}`
      column = place.indent
    } else if (isBreak(code)) {
      out += text.charAt(i)
      column = 0
    } else {
      if (isBreak(before)) {
        out += pad
        column = place.indent
      }
      out += code === 0x27 && quoted ? "''" : text.charAt(i)
      column += code === 0x27 && quoted ? 2 : 1
    }
    before = code
  }
  return quoted ? `${out}'` : out
}

const mayFold = (text: string, i: number, before: number, quoted: boolean): boolean =>
  before !== 0x20 && text.charCodeAt(i + 1) !== 0x20 && (!quoted || (i > 0 && i < text.length - 1))

function doubleQuoted(text: string, place: Place): string {
  let out = '"'
  let column = place.column + 1
  let before = 0
  for (let i = 0; i < text.length; i++) {
    const code = text.codePointAt(i) ?? 0
    if (code > 0xffff) i++
    const inside = i > 0 && i < text.length - 1
    if (code === 0x20 && before !== 0x20 && column > width && inside && !place.simpleKey) {
      out += `\n${' '.repeat(place.indent)}`
      column = place.indent
      if (text.charCodeAt(i + 1) === 0x20) {
        out += '\\'
        column++
      }
    } else {
      const written = needsEscape(code) ? escape(code) : String.fromCharCode(code)
      out += written
      column += written.length
    }
    before = code
  }
  return `${out}"`
}

const needsEscape = (code: number): boolean =>
  !isPrintable(code) || isBreak(code) || code === 0x22 || code === 0x5c

const named = new Map([
  [0, '\\0'],
  [7, '\\a'],
  [8, '\\b'],
  [9, '\\t'],
  [10, '\\n'],
  [11, '\\v'],
  [12, '\\f'],
  [13, '\\r'],
  [0x1b, '\\e'],
  [0x22, '\\"'],
  [0x5c, '\\\\'],
  [0x85, '\\N'],
  [0xa0, '\\_'],
  [0x2028, '\\L'],
  [0x2029, '\\P'],
])

function escape(code: number): string {
  const hex = code.toString(16).toUpperCase()
  if (code > 0xffff) return `\\U${hex.padStart(8, '0')}`
  return named.get(code) ?? (code > 0xff ? `\\u${hex.padStart(4, '0')}` : `\\x${hex.padStart(2, '0')}`)
}

function literal(text: string, indent: number): string {
  const pad = ' '.repeat(indent)
  const first = text.charCodeAt(0)
  const hint = first === 0x20 || isBreak(first) ? '2' : ''
  const lines = text.replaceAll(/[^\n\r\u0085\u2028\u2029]+/g, (line) => pad + line)
  return `|${hint}${chomping(text)}\n${lines}`
}

/** `-` for no final newline, empty for one, `+` for several. */
function chomping(text: string): string {
  if (!isBreak(text.charCodeAt(text.length - 1))) return '-'
  return text.length === 1 || isBreak(text.charCodeAt(text.length - 2)) ? '+' : ''
}
