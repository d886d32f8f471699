import { isObject, type Json } from '../../core/index.ts'
import { formatLocalNumber, t } from '../../i18n/index.ts'

// Formats quantities, counts and durations for the short summaries in the form.

const bytesPerBinaryUnit = { Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, Ti: 2 ** 40 } as const
const binaryUnitsLargestFirst = ['Ti', 'Gi', 'Mi', 'Ki'] as const
type BinaryUnit = keyof typeof bytesPerBinaryUnit

/** Matches a quantity such as `512Mi`, `1.5` or `200m`. */
const quantityPattern = /^(?<amount>[\d.]+)(?<unit>[A-Za-z]*)$/
/** Matches a number such as `1.5`. */
const decimalNumberPattern = /^\d+\.\d+$/

const minSecondsShownAsMinutes = 90

/**
 * Formats a Kubernetes quantity with a space before its unit: `10 Gi`. A binary unit may change to a more
 * readable one, so `2048Mi` becomes `2 Gi`. A text that is no quantity stays as it is.
 */
export function formatQuantityWithSpace(value: Json | undefined): string {
  const text = scalarToText(value)
  const { amount, unit } = quantityPattern.exec(text)?.groups ?? {}
  if (amount === undefined || unit === undefined) return text.trim()
  if (isBinaryUnit(unit)) return formatBytes(Number(amount) * bytesPerBinaryUnit[unit])
  // A decimal number gets the decimal mark of the reader's language.
  const localAmount = decimalNumberPattern.test(amount) ? formatLocalNumber(Number(amount)) : amount
  return `${localAmount} ${unit}`.trim()
}

/** Describes the number of entries in a list or map: `none`, `1 entry`, `3 entries`. */
export function describeCollectionSize(value: Json | undefined): string {
  const count = Array.isArray(value) || isObject(value) ? Object.keys(value).length : 0
  if (count === 0) return t`none`
  return count === 1 ? t`1 entry` : t`${count} entries`
}

/** Formats a duration: `24 s`, `about 2 minutes`. */
export function formatRoundedDuration(seconds: number): string {
  if (seconds < minSecondsShownAsMinutes) return t`${formatUpToThreeDecimals(seconds)} s`
  return t`about ${Math.round(seconds / 60)} minutes`
}

/** Returns a string or number as text. Returns `fallback` for an empty string and for any other value. */
export const toNonEmptyTextOr = (value: Json | undefined, fallback: string): string =>
  scalarToText(value) || fallback

/** Formats bytes in the largest binary unit that gives at least 0.5: 512 Mi is `0.5 Gi`. */
function formatBytes(bytes: number): string {
  const unit = binaryUnitsLargestFirst.find((candidate) => bytes >= bytesPerBinaryUnit[candidate] / 2) ?? 'Ki'
  return `${formatUpToThreeDecimals(bytes / bytesPerBinaryUnit[unit])} ${unit}`
}

function isBinaryUnit(unit: string): unit is BinaryUnit {
  return unit in bytesPerBinaryUnit
}

function formatUpToThreeDecimals(value: number): string {
  return formatLocalNumber(Math.round(value * 1000) / 1000)
}

function scalarToText(value: Json | undefined): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}
