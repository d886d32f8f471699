import { createGoError } from '../template/value.ts'

// Defines the character classes of Go's regular expressions, such as `\d`, `[[:alpha:]]` and `\p{Greek}`. A
// class is a function that tests a code point.

export type CodePointTest = (codePoint: number) => boolean

const isDigit = createAsciiTest(['0-9'])
const isWordCharacter = createAsciiTest(['0-9', 'A-Z', 'a-z', '_'])
const isSpace = createAsciiTest(['\t', '\n', '\f', '\r', ' '])

/** The classes `\d`, `\s`, `\w` and their negations. They contain only ASCII, unlike `\s` in JavaScript. */
export const perlClassesByLetter: Readonly<Record<string, CodePointTest>> = {
  d: isDigit,
  s: isSpace,
  w: isWordCharacter,
  D: negateCodePointTest(isDigit),
  S: negateCodePointTest(isSpace),
  W: negateCodePointTest(isWordCharacter),
}

/** The classes that are written like `[[:alpha:]]`. */
export const posixClassesByName: Readonly<Record<string, CodePointTest>> = {
  alnum: createAsciiTest(['0-9', 'A-Z', 'a-z']),
  alpha: createAsciiTest(['A-Z', 'a-z']),
  ascii: createAsciiTest(['\u0000-\u007f']),
  blank: createAsciiTest(['\t', ' ']),
  cntrl: createAsciiTest(['\u0000-\u001f', '\u007f']),
  digit: isDigit,
  graph: createAsciiTest(['!-~']),
  lower: createAsciiTest(['a-z']),
  print: createAsciiTest([' -~']),
  punct: createAsciiTest(['!-/', ':-@', '[-`', '{-~']),
  space: createAsciiTest(['\t-\r', ' ']),
  upper: createAsciiTest(['A-Z']),
  word: isWordCharacter,
  xdigit: createAsciiTest(['0-9', 'A-F', 'a-f']),
}

/** Each item is a single character, or a range such as `a-z`. */
function createAsciiTest(items: readonly string[]): CodePointTest {
  const ranges = items.map((item) => ({ first: item.charCodeAt(0), last: item.charCodeAt(item.length - 1) }))
  return (codePoint) => ranges.some(({ first, last }) => first <= codePoint && codePoint <= last)
}

export function createSingleCharacterTest(character: string): CodePointTest {
  const expectedCodePoint = character.codePointAt(0)
  return (codePoint) => codePoint === expectedCodePoint
}

/**
 * Creates the test for `\p{name}`, where the name is a general category such as `Lu`, or a script such as
 * `Greek`.
 * @throws HelmError if the name is unknown
 */
export function createUnicodeClassTest(name: string): CodePointTest {
  const pattern = compileUnicodeProperty(name) ?? compileUnicodeProperty(`Script=${name}`)
  if (!pattern) throw createGoError(`error parsing regexp: invalid character class range: \`\\p{${name}}\``)
  return (codePoint) => pattern.test(String.fromCodePoint(codePoint))
}

/** Returns null if JavaScript does not know the property. */
function compileUnicodeProperty(property: string): RegExp | null {
  try {
    return new RegExp(`^\\p{${property}}$`, 'u')
  } catch {
    return null
  }
}

export function negateCodePointTest(test: CodePointTest): CodePointTest {
  return (codePoint) => !test(codePoint)
}

export function createCaseInsensitiveTest(test: CodePointTest): CodePointTest {
  return (codePoint) => {
    const character = String.fromCodePoint(codePoint)
    const spellings = [character, character.toLowerCase(), character.toUpperCase()]
    return spellings.some((spelling) => test(spelling.codePointAt(0) ?? 0))
  }
}
