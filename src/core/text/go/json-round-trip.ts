import { formatGoFloat, toGoJsonString } from './print.ts'
import { HelmError } from './helm-error.ts'

// Before Helm writes a value as YAML, the value makes a "round trip": Go writes it as JSON, and reads that
// text with its YAML parser. This file imitates what the round trip does to numbers, strings and keys.

/** From this size on, JavaScript prints a number with an exponent, which `BigInt` cannot parse. */
const minNumberWithExponent = 1e21

/** In the round trip, whole numbers of up to 64 bits become integers, and all others floats. */
export function formatNumberAfterRoundTrip(value: number): string {
  if (Number.isSafeInteger(value)) return String(value)
  const isPrintedAsDigits = Number.isInteger(value) && Math.abs(value) < minNumberWithExponent
  if (!isPrintedAsDigits) return formatGoFloat(value)
  const digits = String(value)
  return fitsIn64Bits(BigInt(digits)) ? digits : formatGoFloat(value)
}

function fitsIn64Bits(value: bigint): boolean {
  return value >= -(2n ** 63n) && value < 2n ** 64n
}

/** Matches the characters that JSON does not escape, and that Go's YAML parser rejects. */
const rejectedCharacterPattern = /[\u007f-\u0084\u0086-\u009f\ufffe\uffff]/
const unpairedSurrogatePattern = /\p{Surrogate}/gu
/**
 * U+0085, called "next line", is not escaped in JSON. Go's YAML parser takes it for a line break. This
 * pattern matches a run of such line breaks with the spaces around them. The lookbehind lets a match start
 * only at the first of several spaces, which keeps the search fast.
 */
const nextLineRunPattern = /(?<! ) *\u0085(?: *\u0085)* */g
/** Matches any character that the three patterns above are about. It only serves as a quick test. */
const changedByRoundTripPattern = /[\u007f-\u009f\ufffe\uffff]|\p{Surrogate}/u

/**
 * Returns a string as it is after the round trip.
 * @throws HelmError for characters that YAML rejects
 */
export function getStringAfterRoundTrip(text: string): string {
  if (!changedByRoundTripPattern.test(text)) return text
  if (rejectedCharacterPattern.test(text))
    throw new HelmError('render', 'yaml: control characters are not allowed')
  return text.replace(unpairedSurrogatePattern, '\ufffd').replace(nextLineRunPattern, foldLineBreaks)
}

/**
 * Returns what YAML makes of a run of line breaks within quotes. One line break becomes a space. Two become
 * one newline, three become two newlines, and so on.
 */
function foldLineBreaks(run: string): string {
  const breakCount = run.replaceAll(' ', '').length
  return breakCount === 1 ? ' ' : '\n'.repeat(breakCount - 1)
}

/** Go's parser fails with this message for a key that it cannot read in the round trip. */
const unreadableKeyMessage = "yaml: did not find expected ',' or '}'"

/**
 * Returns a key as it is after the round trip.
 * @throws HelmError for characters that YAML rejects, and for U+0085, because a quoted key cannot span lines
 */
export function getKeyAfterRoundTrip(rawKey: string): string {
  const key = getStringAfterRoundTrip(rawKey)
  if (rawKey.includes('\u0085')) throw new HelmError('render', unreadableKeyMessage)
  return key
}

/** Go cannot read a longer key from JSON. The length includes quotes and escapes. */
const maxJsonKeyLength = 1024

/** @throws HelmError if the key is too long for the round trip */
export function enforceKeyLengthLimit(key: string): void {
  if (toGoJsonString(key).length > maxJsonKeyLength) throw new HelmError('render', unreadableKeyMessage)
}
