import { fitsInt64 } from '../print.ts'
import { parseGoInt } from '../parse-int.ts'
import type { NumberLiteral } from './syntax-tree.ts'
import { createGoError } from './value.ts'

// Parses the number and character literals of Go templates, with the same errors as Go.

/** Matches a hexadecimal float such as `0x1Fp-2`, which is 0x1F times 2 to the power of -2. */
const hexFloatPattern = /^(?<mantissa>[-+]?0[xX][0-9a-fA-F]+)[pP](?<exponent>[-+]?\d{1,4})$/
/** Matches an underscore that is not between two digits, as in `1__0`, `1_`, `1_.5` and `_1`. */
const misplacedUnderscorePattern = /__|_$|_[.eE]|[.eE]_|^[-+]?_/
const fractionOrExponentPattern = /[.eEpP]/

/** Parses a number such as `42`, `0x2A`, `1_000` or `1.5e3`. */
export function parseNumberLiteral(text: string): NumberLiteral {
  if (misplacedUnderscorePattern.test(text)) throw createGoError(`bad number syntax: ${text}`)
  const int = parseGoInt(text, /* allowsUnderscores */ true)
  if (int !== null) {
    if (!fitsInt64(int)) throw createGoError(`${text} overflows int`)
    return { type: 'number', int, float: Number(int), isWrittenAsFloat: false }
  }
  const float = parseFloatLiteral(text)
  const isValidFloat = Number.isFinite(float) && fractionOrExponentPattern.test(text)
  if (!isValidFloat) throw createGoError(`bad number syntax: ${text}`)
  const wholeValue = Number.isSafeInteger(float) ? BigInt(float) : null
  return { type: 'number', int: wholeValue, float, isWrittenAsFloat: true }
}

function parseFloatLiteral(text: string): number {
  const { mantissa, exponent } = hexFloatPattern.exec(text)?.groups ?? {}
  if (mantissa === undefined) return Number(text.replaceAll('_', ''))
  return Number(parseGoInt(mantissa, /* allowsUnderscores */ false)) * 2 ** Number(exponent)
}

/** Converts the content of a literal such as `'a'` to its code point, 97. */
export function parseCharacterLiteral(text: string): NumberLiteral {
  const codePoint = text.codePointAt(0)
  const isOneCharacter = codePoint !== undefined && String.fromCodePoint(codePoint) === text
  if (!isOneCharacter) throw createGoError('malformed character constant')
  return { type: 'number', int: BigInt(codePoint), float: codePoint, isWrittenAsFloat: false }
}
