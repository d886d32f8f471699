import { t } from '../../../i18n/index.ts'
import { createParseSuccess, createParseFailure, type Parsed, parseNatural } from './numbers.ts'

// Validates Kubernetes names, labels and ports. Each function returns the value, or a sentence that tells the
// user what is wrong.

/**
 * RFC 1123 label as in apimachinery pkg/util/validation: names of namespaces, most resources and their parts.
 */
export function parseDnsLabel(text: string): Parsed<string> {
  if (text === '') return createParseFailure(t`Enter a name.`)
  if (text.length > 63)
    return createParseFailure(t`A name can have at most 63 characters; this one has ${text.length}.`)
  if (/[A-Z]/.test(text)) return createParseFailure(t`A name cannot contain capital letters.`)
  if (!/^[a-z0-9-]*$/.test(text))
    return createParseFailure(t`A name can contain only lowercase letters, digits and hyphens.`)
  if (/^-|-$/.test(text)) return createParseFailure(t`A name must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

/** RFC 1123 subdomain as in apimachinery pkg/util/validation; its parts may be longer than a label. */
export function parseDnsSubdomain(text: string): Parsed<string> {
  if (text === '') return createParseFailure(t`Enter a name.`)
  if (text.length > 253)
    return createParseFailure(t`A name can have at most 253 characters; this one has ${text.length}.`)
  if (/[A-Z]/.test(text)) return createParseFailure(t`A name cannot contain capital letters.`)
  if (!/^[a-z0-9.-]*$/.test(text))
    return createParseFailure(t`A name can contain only lowercase letters, digits, hyphens and dots.`)
  if (text.split('.').some((part) => part === '' || /^-|-$/.test(part)))
    return createParseFailure(t`Each part between dots must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

/** RFC 1035 label: a DNS label that starts with a letter, as names of Services must. */
export function parseDns1035Label(text: string): Parsed<string> {
  const label = parseDnsLabel(text)
  return label.ok && /^\d/.test(text) ? createParseFailure(t`This name must start with a letter.`) : label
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
  if (name.length > 63)
    return createParseFailure(
      t`A key can have at most 63 characters after the slash; this one has ${name.length}.`,
    )
  if (!/^[A-Za-z0-9_.-]*$/.test(name))
    return createParseFailure(t`A key can contain only letters, digits, hyphens, underscores and dots.`)
  if (/^[_.-]|[_.-]$/.test(name))
    return createParseFailure(t`A key must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

/** Parses the value of a label as in apimachinery pkg/util/validation; may be empty. */
export function parseLabelValue(text: string): Parsed<string> {
  if (text.length > 63)
    return createParseFailure(t`A label value can have at most 63 characters; this one has ${text.length}.`)
  if (!/^[A-Za-z0-9_.-]*$/.test(text))
    return createParseFailure(
      t`A label value can contain only letters, digits, hyphens, underscores and dots.`,
    )
  if (/^[_.-]|[_.-]$/.test(text))
    return createParseFailure(t`A label value must start and end with a letter or digit.`)
  return createParseSuccess(text)
}

export function parsePort(text: string): Parsed<number> {
  const wholeNumber = parseNatural(text)
  if (!wholeNumber.ok) return wholeNumber
  const isInRange = wholeNumber.value >= 1 && wholeNumber.value <= 65_535
  return isInRange ? wholeNumber : createParseFailure(t`A port is a number from 1 to 65535.`)
}
