import { t } from '../../../i18n/index.ts'
import { createParseSuccess, createParseFailure, type Parsed } from './numbers.ts'

// Parses durations in the format of Go's `time.ParseDuration`.

const secondsPerUnit: Readonly<Record<string, number>> = {
  ns: 1e-9,
  us: 1e-6,
  µs: 1e-6, // micro sign, U+00B5
  μs: 1e-6, // Greek letter, U+03BC
  ms: 1e-3,
  s: 1,
  m: 60,
  h: 3600,
}

/** Go stores a duration as 64-bit nanoseconds. */
const maxSeconds = 2 ** 63 / 1e9

/** Matches `1m` and then `30s` in `1m30s`. The flag `y` allows no other text between the matches. */
const amountWithUnitPattern = /(?<amount>\d+\.?\d*|\.\d+)(?<unit>[^\d.]+)/gy

/** Matches `15` or `1.5`. */
const plainNumberPattern = /^\d+(\.\d*)?$/

/** Parses a Go duration, such as `15s`, `1m30s` or `1.5h`, into seconds. Only `0` needs no unit. */
export function parseDuration(text: string): Parsed<number> {
  const unsignedText = text.replace(/^[+-]/, '')
  if (unsignedText === '') return createParseFailure(t`Enter a duration, such as 15s or 1m30s.`)
  if (unsignedText === '0') return createParseSuccess(0)
  if (plainNumberPattern.test(unsignedText)) {
    return createParseFailure(t`A duration needs a unit: ${text}s, ${text}m or ${text}h.`)
  }
  const parsedSum = sumSeconds(unsignedText)
  if (!parsedSum.ok) return parsedSum

  const seconds = text.startsWith('-') ? -parsedSum.value : parsedSum.value
  // A signed integer reaches one further below zero than above it.
  const fitsInt64 = -maxSeconds <= seconds && seconds < maxSeconds
  if (!fitsInt64) return createParseFailure(t`This duration is too long.`)
  // `|| 0` turns -0 into 0.
  return createParseSuccess(seconds || 0)
}

/** Adds up the parts of a duration without a sign: 90 for `1m30s`. */
function sumSeconds(text: string): Parsed<number> {
  let totalSeconds = 0
  let matchedLength = 0
  for (const match of text.matchAll(amountWithUnitPattern)) {
    const { amount, unit = '' } = match.groups ?? {}
    const unitSeconds = Object.hasOwn(secondsPerUnit, unit) ? secondsPerUnit[unit] : undefined
    if (unitSeconds === undefined)
      return createParseFailure(t`"${unit}" is not a valid unit; use h, m, s or ms.`)
    totalSeconds += Number(amount) * unitSeconds
    matchedLength += match[0].length
  }
  if (matchedLength < text.length) {
    return createParseFailure(t`A duration consists only of numbers with units, such as 15s, 1m30s or 1.5h.`)
  }
  return createParseSuccess(totalSeconds)
}
