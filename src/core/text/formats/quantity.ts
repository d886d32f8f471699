import { t } from '../../../i18n/index.ts'
import type { Json } from '../json.ts'
import { createParseSuccess, createParseFailure, type Parsed, parseNatural } from './numbers.ts'

// Parses Kubernetes resource quantities, such as `5Gi`, and counts that may be percentages.

/**
 * Parses a count or a percentage: `2` returns the number, `50%` the string. As in disruption budgets, a
 * percentage is at most 100%.
 */
export function parseIntOrPercent(text: string): Parsed<number | string> {
  if (!text.endsWith('%')) {
    const natural = parseNatural(text)
    return natural.ok
      ? natural
      : createParseFailure(t`Enter a whole number such as 2, or a percentage such as 50%.`)
  }
  const percentage = parseNatural(text.slice(0, -1))
  if (!percentage.ok)
    return createParseFailure(t`A percentage is a whole number and a percent sign, such as 50%.`)
  return percentage.value > 100
    ? createParseFailure(t`A percentage is at most 100%.`)
    : createParseSuccess(text)
}

/** Powers of ten of the suffixes in apimachinery pkg/api/resource; `K` is not one of them. */
export const decimalSuffixExponents: Readonly<Record<string, number>> = {
  n: -9,
  u: -6,
  m: -3,
  '': 0,
  k: 3,
  M: 6,
  G: 9,
  T: 12,
  P: 15,
  E: 18,
}
/** Suffixes for powers of 1024. */
export const binarySuffixes = ['Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei']

/** Matches `5Gi`, `-0.5` and `1e3`. In the last one, `e` is the suffix and `3` the exponent. */
const quantityPattern =
  /^(?<sign>[+-]?)(?<digits>\d+\.?\d*|\.\d+)(?<suffix>[A-Za-zµ]*)(?<exponent>[+-]?\d+)?$/

/**
 * Parses a Kubernetes resource quantity: `5Gi`, `200m`, `0.5`, `1e3`. The value is in base units (bytes,
 * cores), rounded to a double, so use it for comparisons only. Negative quantities are valid, but few fields
 * accept them, so they are rejected unless allowed. A suffix without a number is rejected too, although
 * Kubernetes reads it as zero.
 */
export function parseQuantity(text: string, { allowsNegative = false } = {}): Parsed<number> {
  if (text === '') return createParseFailure(t`Enter a quantity, such as 5Gi or 200m.`)
  if (/^\s|\s$/.test(text)) return createParseFailure(t`Remove the spaces around the quantity.`)
  const parts = quantityPattern.exec(text)?.groups
  if (!parts)
    return createParseFailure(
      t`A quantity is a number with an optional unit and no space, such as 5Gi, 200m or 1.5.`,
    )
  const { sign, digits = '', suffix = '', exponent } = parts
  const magnitude = computeMagnitude(digits, suffix, exponent)
  if (magnitude === null) return createParseFailure(explainUnknownSuffix(suffix + (exponent ?? '')))
  if (!Number.isFinite(magnitude)) return createParseFailure(t`This quantity is too large.`)
  const isNegative = sign === '-' && magnitude > 0
  if (isNegative && !allowsNegative) return createParseFailure(t`This quantity must not be negative.`)
  return createParseSuccess(isNegative ? -magnitude : magnitude)
}

/** Returns the value of a quantity without its sign, or null if the suffix is unknown. */
function computeMagnitude(digits: string, suffix: string, exponent: string | undefined): number | null {
  if (exponent !== undefined) return suffix === 'e' || suffix === 'E' ? Number(`${digits}e${exponent}`) : null
  if (binarySuffixes.includes(suffix)) {
    const binaryExponent = binarySuffixes.indexOf(suffix) + 1
    return Number(digits) * 1024 ** binaryExponent
  }
  if (!Object.hasOwn(decimalSuffixExponents, suffix)) return null
  return Number(`${digits}e${decimalSuffixExponents[suffix]}`)
}

function explainUnknownSuffix(suffix: string): string {
  const suggestion = suggestSuffix(suffix)
  const message = t`"${suffix}" is not a valid unit; use m, k, M, G, T or Ki, Mi, Gi, Ti.`
  return suggestion ? `${message} ${t`Did you mean ${suggestion}?`}` : message
}

/** Guesses the suffix that the user meant, such as `Gi` for `GiB` and `M` for `mb`. */
function suggestSuffix(unknownSuffix: string): string | undefined {
  const unitPrefix = unknownSuffix.replace(/b$/i, '').toLowerCase()
  if (unitPrefix === 'k') return 'Ki'
  return [...binarySuffixes, 'M', 'G', 'T', 'P', 'E'].find((suffix) => suffix.toLowerCase() === unitPrefix)
}

/** Parses a Kubernetes quantity to bytes or cores; null if invalid. */
export function quantityToNumber(value: Json | undefined): number | null {
  if (typeof value === 'number') return value
  if (typeof value !== 'string') return null
  const parsed = parseQuantity(value, { allowsNegative: true })
  return parsed.ok ? parsed.value : null
}

export const bytesPerGibibyte = 1024 ** 3
export const bytesPerMebibyte = 1024 ** 2
