import { t } from '../../../i18n/index.ts'
import { createParseSuccess, createParseFailure, type Parsed, parseNatural } from './numbers.ts'

// Validates Kubernetes names, labels and ports. Each function returns the value, or a sentence that tells the
// user what is wrong.

const maxLabelLength = 63
const maxSubdomainLength = 253

const capitalLetterPattern = /[A-Z]/
/** Matches `-team` and `team-`. */
const outerHyphenPattern = /^-|-$/
/**
 * Matches a text that has only the characters that the key or value of a label allows, such as `My_app.v-1`.
 */
const labelCharactersPattern = /^[A-Za-z0-9_.-]*$/
/** Matches `_tier` and `tier.`. */
const outerPunctuationPattern = /^[_.-]|[_.-]$/

/**
 * Parses a DNS label (RFC 1123), such as the name of a namespace. Source: apimachinery pkg/util/validation.
 */
export function parseDnsLabel(text: string): Parsed<string> {
  if (text === '') return createParseFailure(t`Enter a name.`)
  if (text.length > maxLabelLength)
    return createParseFailure(t`A name can have at most 63 characters; this one has ${text.length}.`)
  if (capitalLetterPattern.test(text)) return createParseFailure(t`A name cannot contain capital letters.`)
  if (!/^[a-z0-9-]*$/.test(text))
    return createParseFailure(t`A name can contain only lowercase letters, digits and hyphens.`)
  if (outerHyphenPattern.test(text))
    return createParseFailure(t`A name must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

/**
 * Parses a DNS subdomain (RFC 1123), such as `a.example.com`. As in apimachinery pkg/util/validation, its
 * parts may be longer than a DNS label.
 */
export function parseDnsSubdomain(text: string): Parsed<string> {
  if (text === '') return createParseFailure(t`Enter a name.`)
  if (text.length > maxSubdomainLength)
    return createParseFailure(t`A name can have at most 253 characters; this one has ${text.length}.`)
  if (capitalLetterPattern.test(text)) return createParseFailure(t`A name cannot contain capital letters.`)
  if (!/^[a-z0-9.-]*$/.test(text))
    return createParseFailure(t`A name can contain only lowercase letters, digits, hyphens and dots.`)
  const hasInvalidPart = text.split('.').some((part) => part === '' || outerHyphenPattern.test(part))
  if (hasInvalidPart)
    return createParseFailure(t`Each part between dots must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

/** Parses a DNS label that starts with a letter (RFC 1035), as the name of a Service must. */
export function parseDns1035Label(text: string): Parsed<string> {
  const label = parseDnsLabel(text)
  if (!label.ok) return label
  const startsWithDigit = /^\d/.test(text)
  return startsWithDigit ? createParseFailure(t`This name must start with a letter.`) : label
}

/**
 * Parses the key of a label or annotation: a name of at most 63 characters, optionally after a DNS subdomain
 * and a slash, `example.com/tier`.
 */
export function parseLabelKey(text: string): Parsed<string> {
  const parts = text.split('/')
  const name = parts.at(-1) ?? ''
  if (parts.length > 2) return createParseFailure(t`A key can have at most one slash.`)
  if (parts.length === 2) {
    const prefix = parseDnsSubdomain(parts[0] ?? '')
    if (!prefix.ok) return createParseFailure(t`The part before the slash must be a domain. ${prefix.reason}`)
  }
  if (name === '') return createParseFailure(t`Enter a key.`)
  if (name.length > maxLabelLength)
    return createParseFailure(
      t`A key can have at most 63 characters after the slash; this one has ${name.length}.`,
    )
  if (!labelCharactersPattern.test(name))
    return createParseFailure(t`A key can contain only letters, digits, hyphens, underscores and dots.`)
  if (outerPunctuationPattern.test(name))
    return createParseFailure(t`A key must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

/** Parses the value of a label, which may be empty. Source: apimachinery pkg/util/validation. */
export function parseLabelValue(text: string): Parsed<string> {
  if (text.length > maxLabelLength)
    return createParseFailure(t`A label value can have at most 63 characters; this one has ${text.length}.`)
  if (!labelCharactersPattern.test(text))
    return createParseFailure(
      t`A label value can contain only letters, digits, hyphens, underscores and dots.`,
    )
  if (outerPunctuationPattern.test(text))
    return createParseFailure(t`A label value must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

export function parsePort(text: string): Parsed<number> {
  const wholeNumber = parseNatural(text)
  if (!wholeNumber.ok) return wholeNumber
  const isInRange = wholeNumber.value >= 1 && wholeNumber.value <= 65_535
  return isInRange ? wholeNumber : createParseFailure(t`A port is a number from 1 to 65535.`)
}
