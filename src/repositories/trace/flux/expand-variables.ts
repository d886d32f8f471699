import { inputLimits } from '../../../core/text/values/limits.ts'
import type { TracedString } from '../traced.ts'
import { applyShellOperator } from './shell-operators.ts'

// Substitutes `${name}` variables in a text, as a Flux Kustomization does with `postBuild`. Source:
// fluxcd/pkg, envsubst.

/**
 * The value of a variable, and the line that sets it. If we cannot read the value, it is a placeholder, and
 * `encryptedText` is set.
 */
export type FluxVariable = Pick<TracedString, 'value' | 'location' | 'encryptedText'>

export interface FluxVariables {
  readonly get: (name: string) => FluxVariable | undefined
  /**
   * Set if some variables may be in a ConfigMap or Secret that we do not have. It is called for an unknown
   * variable, unless the expression has a default.
   */
  readonly createPlaceholder?: ((name: string) => FluxVariable) | undefined
}

/** A text after the substitution, and the variables that went into it. */
interface Expansion {
  readonly text: string
  readonly usedVariables: readonly FluxVariable[]
}

interface TextExpansion extends Expansion {
  /** Whether the whole text was one expression that uses one variable. */
  readonly isSingleVariable: boolean
}

/** Flux also replaces an expression within a default. Deeper nesting than this is a mistake. */
const maxNestingDepth = 10

const expressionOpening = '${'
const escapedDollar = '$$'
/** Matches `$$` and `${`. */
const dollarSyntaxPattern = /\$[${]/
/** Matches the text between the braces, such as `name`, `#name` or `name:=default`. */
const expressionPattern = /^(?<lengthSign>#?)(?<name>\w+)(?<modifier>[^]*)$/
/**
 * Matches a modifier such as `:=default`. Unlike in a shell, the text after `:?` and `:+` is a default too.
 */
const defaultModifierPattern = /^(?::[-=?+]|[-=])(?<defaultText>[^]*)$/

/** Checks whether a substitution could change a text. */
export const hasFluxVariableSyntax = (text: string): boolean => dollarSyntaxPattern.test(text)

/**
 * Replaces each expression such as `${name}` or `${name:=default}`. An unknown variable is empty, and `$$`
 * becomes `$`, also before a brace. Once the output exceeds our size limit, the rest of the text is left as
 * it is.
 */
export function expandFluxVariables(text: string, variables: FluxVariables, depth = 0): TextExpansion {
  const usedVariables: FluxVariable[] = []
  let output = ''
  let remainingText = text
  let isSingleVariable = false
  while (hasFluxVariableSyntax(remainingText)) {
    if (output.length > inputLimits.textCharacters) break
    const dollarOffset = remainingText.search(dollarSyntaxPattern)
    output += remainingText.slice(0, dollarOffset)
    remainingText = remainingText.slice(dollarOffset)
    if (remainingText.startsWith(escapedDollar)) {
      output += '$'
      remainingText = remainingText.slice(escapedDollar.length)
      continue
    }
    const expression = readLeadingExpression(remainingText)
    if (expression === null) break
    const expansion = evaluateExpression(expression, variables, depth)
    usedVariables.push(...expansion.usedVariables)
    output += expansion.text
    remainingText = remainingText.slice(expression.length)
    const isWholeText = expression === text
    isSingleVariable = isWholeText && expansion.usedVariables.length === 1
  }
  return { text: output + remainingText, usedVariables, isSingleVariable }
}

/** Returns `${a:=${b}}` for the text `${a:=${b}} and more`, or null if the expression is never closed. */
function readLeadingExpression(text: string): string | null {
  let openBraceCount = 0
  for (let offset = 0; offset < text.length; offset++) {
    if (text.startsWith(expressionOpening, offset)) openBraceCount++
    else if (text[offset] === '}') openBraceCount--
    if (openBraceCount === 0) return text.slice(0, offset + 1)
  }
  return null
}

/**
 * Evaluates `${name}`, `${#name}` (its length), `${name:=default}`, or a name with a shell operator such as
 * `${name^^}`.
 */
function evaluateExpression(expression: string, variables: FluxVariables, depth: number): Expansion {
  const textInBraces = expression.slice(expressionOpening.length, -1)
  const { lengthSign, name = '', modifier = '' } = expressionPattern.exec(textInBraces)?.groups ?? {}
  const { defaultText } = defaultModifierPattern.exec(modifier)?.groups ?? {}
  const hasDefault = defaultText !== undefined
  const variable = hasDefault
    ? variables.get(name)
    : (variables.get(name) ?? variables.createPlaceholder?.(name))
  const value = variable?.value ?? ''
  const usedVariables = variable ? [variable] : []
  if (lengthSign === '#') return { text: String(Array.from(value).length), usedVariables }

  const shouldUseDefault = hasDefault && value === '' && depth <= maxNestingDepth
  if (shouldUseDefault) return expandFluxVariables(defaultText, variables, depth + 1)

  const hasOperator = modifier !== '' && !hasDefault
  // An operator would garble the placeholder that stands for a value that we cannot read.
  const isValueUnreadable = variable?.encryptedText !== undefined
  const text = hasOperator && !isValueUnreadable ? applyShellOperator(value, modifier) : value
  return { text, usedVariables }
}
