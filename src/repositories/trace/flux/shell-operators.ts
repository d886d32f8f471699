import { compileGlob } from '../../../core/text/go/glob.ts'

// Implements the operators of a shell that Flux allows after the name of a variable, as in `${name^^}`,
// `${name:1:3}`, `${name/old/new}` and `${name#prefix}`.

/** Matches `:1`, `:1:3` and `: -2`. */
const substringPattern = /^:\s*(?<startText>-?\d+)(?::(?<lengthText>\d+))?$/
/** Matches `/old/new`, `//old/new`, `/#old/new` and `/%old/new`. */
const replacementPattern = /^(?<operator>\/\/|\/#|\/%|\/)(?<operands>[^]*)$/
/** Matches `#prefix`, `##prefix`, `%suffix` and `%%suffix`. */
const removalPattern = /^(?<operator>##?|%%?)(?<affix>[^]*)$/
const wildcardPattern = /[*?]/

/**
 * A glob is tried against each possible prefix or suffix, which would take long in a long text. This length
 * is enough for names and versions.
 */
const maxGlobMatchLength = 256

/**
 * Applies the modifier, which is the part of an expression that follows the name. For example, `abcd` with
 * `:1:2` gives `bc`. Each helper returns null if the modifier does not have its operator, so an unknown
 * operator changes nothing.
 */
export function applyShellOperator(value: string, modifier: string): string {
  return (
    tryChangingCase(value, modifier) ??
    tryTakingSubstring(value, modifier) ??
    tryReplacing(value, modifier) ??
    tryRemovingAffix(value, modifier) ??
    value
  )
}

function tryChangingCase(value: string, modifier: string): string | null {
  if (modifier === '^') return value.slice(0, 1).toUpperCase() + value.slice(1)
  if (modifier === '^^') return value.toUpperCase()
  if (modifier === ',') return value.slice(0, 1).toLowerCase() + value.slice(1)
  if (modifier === ',,') return value.toLowerCase()
  return null
}

/** A negative start counts from the end. */
function tryTakingSubstring(value: string, modifier: string): string | null {
  const { startText, lengthText } = substringPattern.exec(modifier)?.groups ?? {}
  if (startText === undefined) return null
  const textFromStart = value.slice(Number(startText))
  return lengthText === undefined ? textFromStart : textFromStart.slice(0, Number(lengthText))
}

/**
 * `/` replaces the first match, `//` all matches, `/#` a prefix and `/%` a suffix. Wildcards have no meaning
 * here.
 */
function tryReplacing(value: string, modifier: string): string | null {
  const { operator, operands = '' } = replacementPattern.exec(modifier)?.groups ?? {}
  const [searchText = '', replacement = ''] = operands.split('/')
  if (operator === undefined || searchText === '') return null
  if (operator === '/#') return replacePrefix(value, searchText, replacement)
  if (operator === '/%') return replaceSuffix(value, searchText, replacement)
  // With a function, a `$` in the replacement has no special meaning.
  if (operator === '//') return value.replaceAll(searchText, () => replacement)
  return value.replace(searchText, () => replacement)
}

/** `#` removes the shortest matching prefix, and `##` the longest. `%` and `%%` do the same with a suffix. */
function tryRemovingAffix(value: string, modifier: string): string | null {
  const { operator = '', affix = '' } = removalPattern.exec(modifier)?.groups ?? {}
  if (affix === '') return null
  const isSuffix = operator.startsWith('%')
  const prefersLongest = operator === '##' || operator === '%%'
  if (wildcardPattern.test(affix)) return removeGlobMatch(value, affix, { isSuffix, prefersLongest })
  return isSuffix ? replaceSuffix(value, affix, '') : replacePrefix(value, affix, '')
}

function replacePrefix(value: string, prefix: string, replacement: string): string {
  return value.startsWith(prefix) ? replacement + value.slice(prefix.length) : value
}

function replaceSuffix(value: string, suffix: string, replacement: string): string {
  return value.endsWith(suffix) ? value.slice(0, -suffix.length) + replacement : value
}

function removeGlobMatch(
  value: string,
  glob: string,
  { isSuffix, prefersLongest }: { readonly isSuffix: boolean; readonly prefersLongest: boolean },
): string {
  const matchesGlob = compileGlob(glob, 'fnmatch')
  const maxLength = Math.min(value.length, maxGlobMatchLength)
  const ascendingLengths = Array.from({ length: maxLength + 1 }, (_, length) => length)
  const lengthsToTry = prefersLongest ? ascendingLengths.toReversed() : ascendingLengths
  for (const affixLength of lengthsToTry) {
    const splitOffset = isSuffix ? value.length - affixLength : affixLength
    const head = value.slice(0, splitOffset)
    const tail = value.slice(splitOffset)
    if (isSuffix && matchesGlob(tail)) return head
    if (!isSuffix && matchesGlob(head)) return tail
  }
  return value
}
