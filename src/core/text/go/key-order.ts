// Sorts the keys of a map as go-yaml does when it writes YAML. It is a natural order: `a2` comes before
// `a10`.

const zeroCode = '0'.charCodeAt(0)
const nineCode = '9'.charCodeAt(0)
const maxAsciiCode = 0x7f
const maxSingleUnitCodePoint = 0xffff
const letterPattern = /^\p{L}/u
const digitPattern = /^\p{Nd}/u

/**
 * At the first difference, punctuation comes before digits, and digits before letters. Runs of digits are
 * ordered by value, and of equal values the shorter comes first. Anything else is ordered by code point.
 */
export function compareGoYamlKeys(a: string, b: string): number {
  const commonLength = Math.min(a.length, b.length)
  for (let index = 0; index < commonLength; index++) {
    if (a.charCodeAt(index) !== b.charCodeAt(index)) return compareAtDifference(a, b, index)
  }
  return a.length - b.length
}

function compareAtDifference(a: string, b: string, index: number): number {
  const codePointOfA = a.codePointAt(index) ?? 0
  const codePointOfB = b.codePointAt(index) ?? 0
  const isLetterInA = isLetter(codePointOfA)
  const isLetterInB = isLetter(codePointOfB)
  if (isLetterInA && isLetterInB) return codePointOfA - codePointOfB
  if (isLetterInA) return 1
  if (isLetterInB) return -1
  return compareDigitRuns(a, b, index) || codePointOfA - codePointOfB
}

/** Compares the digits that start at an index. A key without a digit there has a run of length 0. */
function compareDigitRuns(a: string, b: string, start: number): number {
  // A run can start in the middle of a number: `x1001` and `x12` first differ at the runs `001` and `2`. As
  // numbers, these runs are 1 and 2, which gives the wrong order. So go-yaml puts a 1 before both runs, and
  // compares 1001 with 12.
  const startsWithZero = a.charCodeAt(start) === zeroCode || b.charCodeAt(start) === zeroCode
  const leadingDigit = startsWithZero && followsNonZeroDigit(a, start) ? 1n : 0n
  const runOfA = readDigitRun(a, start, leadingDigit)
  const runOfB = readDigitRun(b, start, leadingDigit)
  if (runOfA.value !== runOfB.value) return runOfA.value < runOfB.value ? -1 : 1
  return runOfA.digitCount - runOfB.digitCount
}

/** Checks whether the digits directly before an index include one that is not 0. */
function followsNonZeroDigit(key: string, start: number): boolean {
  for (let index = start - 1; index >= 0 && isDigit(key.charCodeAt(index)); index--) {
    if (key.charCodeAt(index) !== zeroCode) return true
  }
  return false
}

interface DigitRun {
  readonly value: bigint
  readonly digitCount: number
}

/**
 * Reads the number that starts at an index. Go computes it in 64 bits and reads non-ASCII digits as huge
 * numbers.
 */
function readDigitRun(key: string, start: number, leadingDigit: bigint): DigitRun {
  let value = leadingDigit
  let digitCount = 0
  let index = start
  while (index < key.length) {
    const codePoint = key.codePointAt(index) ?? 0
    if (!isDigit(codePoint)) break
    value = BigInt.asIntN(64, value * 10n + BigInt(codePoint - zeroCode))
    digitCount++
    const utf16UnitCount = codePoint > maxSingleUnitCodePoint ? 2 : 1
    index += utf16UnitCount
  }
  return { value, digitCount }
}

function isLetter(codePoint: number): boolean {
  if (codePoint > maxAsciiCode) return letterPattern.test(String.fromCodePoint(codePoint))
  const isUppercase = codePoint >= 0x41 && codePoint <= 0x5a // A to Z
  const isLowercase = codePoint >= 0x61 && codePoint <= 0x7a // a to z
  return isUppercase || isLowercase
}

function isDigit(codePoint: number): boolean {
  if (codePoint > maxAsciiCode) return digitPattern.test(String.fromCodePoint(codePoint))
  return codePoint >= zeroCode && codePoint <= nineCode
}
