import { inputLimits } from '../../../core/text/values/limits.ts'
import { compilePathPattern } from '../argo/path-pattern.ts'
import type { TracedString } from '../traced.ts'

// Substitutes `${name}` variables in a text, as a Flux Kustomization does with `postBuild`.

/**
 * The value of a variable, and the line that sets it (`at`). If the value is only a placeholder, `sealed` has
 * its encrypted text.
 */
export type FluxVariable = Pick<TracedString, 'value' | 'location' | 'encryptedText'>

export interface FluxVariables {
  readonly get: (name: string) => FluxVariable | undefined
  /**
   * Returns a placeholder for a variable that may be in a ConfigMap or Secret that we do not have. It is not
   * used if the expression has a default.
   */
  readonly unknown?: ((name: string) => FluxVariable) | undefined
}

/** A text after the substitution, and the variables that it contains. */
interface ExpandedText {
  readonly text: string
  readonly usedVariables: readonly FluxVariable[]
  /** Whether the text consists of one variable, which therefore determines it. */
  readonly isWhole: boolean
}

/** Flux also replaces an expression within a default. Deeper nesting than this is a mistake. */
const maxNestingDepth = 10

/**
 * Replaces `${name}` as Flux does after a build: with defaults, parts of strings and replacements like a
 * shell. An unknown variable is empty, and `$$` becomes `$`, also before a brace. Source: fluxcd/pkg,
 * envsubst.
 */
export function expandVariables(text: string, variables: FluxVariables, depth = 0): ExpandedText {
  const usedVariables: FluxVariable[] = []
  let output = ''
  let offset = 0
  let isWhole = false
  const dollarPattern = /\$[${]/g // Matches `$$` and `${`.
  while (output.length <= inputLimits.textCharacters) {
    dollarPattern.lastIndex = offset
    const start = dollarPattern.exec(text)?.index
    if (start === undefined) break
    if (text[start + 1] === '$') {
      output += text.slice(offset, start + 1)
      offset = start + 2
      continue
    }
    const end = findExpressionEnd(text, start + 2)
    if (end < 0) break
    output += text.slice(offset, start)
    offset = end + 1
    const value = evaluateExpression(text.slice(start + 2, end), variables, depth)
    usedVariables.push(...value.usedVariables)
    output += value.text
    isWhole = start === 0 && offset === text.length && value.usedVariables.length === 1
  }
  return { text: output + text.slice(offset), usedVariables, isWhole }
}

/** Returns the offset of the brace that closes an expression, or -1 if there is none. */
function findExpressionEnd(text: string, from: number): number {
  let openCount = 1
  for (let offset = from; offset < text.length; offset++) {
    if (text.startsWith('${', offset)) openCount++
    else if (text[offset] === '}') openCount--
    if (openCount === 0) return offset
  }
  return -1
}

type ExpandedExpression = Omit<ExpandedText, 'isWhole'>

/** Evaluates the text between `${` and `}`, such as `name`, `#name` (its length) or `name:=default`. */
function evaluateExpression(expression: string, variables: FluxVariables, depth: number): ExpandedExpression {
  const [, lengthSign = '', name = '', operator = ''] = /^(#?)(\w+)([^]*)$/.exec(expression) ?? []
  // The default is the text after `:-`, `:=`, `:?`, `:+`, `-` or `=`.
  const fallback = /^(?::[-=?+]|[-=])([^]*)$/.exec(operator)?.[1]
  const variable = variables.get(name) ?? (fallback === undefined ? variables.unknown?.(name) : undefined)
  const value = variable?.value ?? ''
  const usedVariables = variable ? [variable] : []
  if (lengthSign !== '') return { text: String(Array.from(value).length), usedVariables }
  if (operator === '') return { text: value, usedVariables }
  // An operator is not applied to the placeholder for an encrypted value.
  if (fallback === undefined)
    return {
      text: variable?.encryptedText === undefined ? applyOperator(value, operator) : value,
      usedVariables,
    }
  if (value !== '' || depth > maxNestingDepth) return { text: value, usedVariables }
  return expandVariables(fallback, variables, depth + 1)
}

/**
 * Applies a shell operator: `^^` and `,,` change the case, `:1:3` takes a substring, and `#`, `%` and `/`
 * remove or replace text.
 */
function applyOperator(value: string, operator: string): string {
  const caseOperators: Readonly<Record<string, () => string>> = {
    '^': () => value.slice(0, 1).toUpperCase() + value.slice(1),
    '^^': () => value.toUpperCase(),
    ',': () => value.slice(0, 1).toLowerCase() + value.slice(1),
    ',,': () => value.toLowerCase(),
  }
  const changeCase = caseOperators[operator]
  if (changeCase) return changeCase()
  const substring = /^:\s*(-?\d+)(?::(\d+))?$/.exec(operator)
  if (substring) {
    const [, startText, lengthText] = substring
    const start = Number(startText)
    const from = start < 0 ? Math.max(0, value.length + start) : start
    return value.slice(from, lengthText === undefined ? undefined : from + Number(lengthText))
  }
  // `/` replaces the first match, `//` all, `/#` a prefix and `/%` a suffix. `#` removes a prefix and `%` a
  // suffix; if the sign is doubled, the longest one.
  const [, sign = '', rest = ''] = /^(\/\/|\/#|\/%|\/|##?|%%?)([^]*)$/.exec(operator) ?? []
  const [searchText = '', replacement = ''] = sign.startsWith('/') ? rest.split('/') : [rest]
  if (searchText === '') return value
  if (sign === '//') return value.replaceAll(searchText, () => replacement)
  if (sign === '/') return value.replace(searchText, () => replacement)
  const isSuffix = sign.includes('%')
  if (!sign.startsWith('/') && /[*?]/.test(searchText))
    return stripPattern(value, searchText, isSuffix, sign.length === 2)
  if (!(isSuffix ? value.endsWith(searchText) : value.startsWith(searchText))) return value
  return isSuffix
    ? value.slice(0, -searchText.length) + replacement
    : replacement + value.slice(searchText.length)
}

/**
 * Patterns are for names and versions. Each possible end of a match is tried, which would take long in long
 * texts.
 */
const maxMatchLength = 256

/** Removes the shortest or, if greedy, the longest prefix or suffix that matches a glob pattern. */
function stripPattern(value: string, pattern: string, isSuffix: boolean, isGreedy: boolean): string {
  const matches = compilePathPattern(pattern, 'files')
  const lengths = Array.from({ length: Math.min(value.length, maxMatchLength) + 1 }, (_, length) => length)
  const matchLength =
    (isGreedy ? lengths.toReversed() : lengths).find((length) =>
      matches(isSuffix ? value.slice(value.length - length) : value.slice(0, length)),
    ) ?? 0
  return isSuffix ? value.slice(0, value.length - matchLength) : value.slice(matchLength)
}
