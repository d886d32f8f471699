import { t } from '../../../i18n/index.ts'

// Defines the result that all parsers of field texts return, and parses whole numbers.

/** The parsed value of a field, or why it is invalid: a sentence without the field's name. */
export type Parsed<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly reason: string }

export const createParseSuccess = <Value>(value: Value): Parsed<Value> => ({ ok: true, value })

export const createParseFailure = (reason: string): Parsed<never> => ({ ok: false, reason })

/** Parses a whole number, 0 or more, in plain digits. */
export function parseNatural(text: string): Parsed<number> {
  if (text === '') return createParseFailure(t`Enter a whole number.`)
  if (/^-\d+$/.test(text)) return createParseFailure(t`This number must not be negative.`)
  if (!/^\d+$/.test(text)) return createParseFailure(t`This must be a whole number, such as 3.`)
  const value = Number(text)
  return Number.isSafeInteger(value)
    ? createParseSuccess(value)
    : createParseFailure(t`This number is too large.`)
}

/** Parses a whole number, 1 or more, in plain digits. */
export function parsePositive(text: string): Parsed<number> {
  const natural = parseNatural(text)
  return natural.ok && natural.value === 0 ? createParseFailure(t`This number must be 1 or more.`) : natural
}
