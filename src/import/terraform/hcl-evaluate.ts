import { isObject, type Json } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import {
  listHclEntries,
  hclFunctions,
  applyHclOperator,
  hclOperatorsByPrecedence,
  type HclValueOrUnknown,
  isKnownHclString,
} from './hcl-functions.ts'
import { mapHclAttributes } from './hcl-positions.ts'
import { HclTokenStream } from './hcl-tokens.ts'

// Evaluates the `${...}` expressions of Terraform's language (HCL) as far as possible without Terraform. A
// value that only Terraform can compute is called "unknown", and is represented by undefined.
//
// The first part of this file finds the expressions in strings and replaces them. The second part parses one
// expression by recursive descent into an `Evaluator`, a function that computes the value. Source: HCL native
// syntax specification.

export interface HclScope {
  /** Returns the value of a name such as `var.teams`, `local.teams` or `each`. */
  readonly lookUp: (name: string) => HclValueOrUnknown
  readonly budget: EvaluationBudget
}

/**
 * Limits the work, which nested loops and locals can multiply. Each expression costs the length of its source
 * text and of its result.
 */
interface EvaluationBudget {
  remainingCharacters: number
}

type Evaluator = (scope: HclScope) => HclValueOrUnknown

const anyExpressionPattern = /./

/**
 * Replaces the known expressions in all strings of a value that the HCL parser returned. Unknown ones stay as
 * they are.
 * @param expressionFilter selects the expressions to evaluate. For example, the caller that expands a
 *   `for_each` evaluates only the expressions that mention `each.`. A selected expression is evaluated
 *   completely, including all expressions nested in it.
 */
export function evaluateHcl(value: Json, scope: HclScope, expressionFilter = anyExpressionPattern): Json {
  const evaluateChild = (child: Json): Json => evaluateHcl(child, scope, expressionFilter)
  if (isObject(value)) return mapHclAttributes(value, evaluateChild)
  if (Array.isArray(value)) return (value as readonly Json[]).map(evaluateChild)
  return typeof value === 'string' ? interpolateString(value, scope, expressionFilter) : value
}

/** Returns a scope with additional names, which hide those of the outer scope. */
export function extendHclScope(scope: HclScope, valuesByName: Readonly<Record<string, Json>>): HclScope {
  return {
    ...scope,
    lookUp: (name) => (Object.hasOwn(valuesByName, name) ? valuesByName[name] : scope.lookUp(name)),
  }
}

/** The text between `${` and `}` is the source of an expression. */
const expressionStartPattern = /\$\{/g

/**
 * Turns `a-${1 + 1}` into `a-2`. A string that is only one expression takes its type, so `${1 + 1}` is the
 * number 2.
 */
function interpolateString(template: string, scope: HclScope, expressionFilter: RegExp): Json {
  let output = ''
  let lastReplacementEnd = 0
  for (const { index: start } of template.matchAll(expressionStartPattern)) {
    if (isBudgetUsedUp(scope)) break
    // Expressions can be nested, as in `${upper("${a}")}`. Replacing the outer expression removes the inner
    // one.
    if (start < lastReplacementEnd) continue

    const source = readUpToClosingBrace(template, start + '${'.length)
    const lengthWithBraces = source.length + '${}'.length
    const result = evaluateSource(source, scope, expressionFilter)
    const isWholeString = lengthWithBraces === template.length
    if (isWholeString && result !== undefined) return result
    if (canBePartOfString(result)) {
      output += template.slice(lastReplacementEnd, start) + String(result)
      lastReplacementEnd = start + lengthWithBraces
    }
  }
  return output + template.slice(lastReplacementEnd)
}

function isBudgetUsedUp({ budget }: HclScope): boolean {
  return budget.remainingCharacters < 0
}

/** Returns the text up to the brace that closes the one before `startOffset`, or else up to the end. */
function readUpToClosingBrace(text: string, startOffset: number): string {
  let depth = 1
  for (let offset = startOffset; offset < text.length; offset++) {
    if (text[offset] === '{') depth++
    if (text[offset] === '}') depth--
    if (depth === 0) return text.slice(startOffset, offset)
  }
  return text.slice(startOffset)
}

/** Returns the value of one expression. The value is unknown if the filter does not select the expression. */
function evaluateSource(source: string, scope: HclScope, expressionFilter: RegExp): HclValueOrUnknown {
  scope.budget.remainingCharacters -= source.length
  if (!expressionFilter.test(source)) return undefined
  const evaluate = parseSource(source)
  return evaluate(scope)
}

function canBePartOfString(value: HclValueOrUnknown): value is string | number | boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
}

const evaluateAsUnknown: Evaluator = () => undefined

/** Parses one whole expression. Unsupported syntax makes the whole expression unknown. */
function parseSource(source: string): Evaluator {
  const tokens = new HclTokenStream(source)
  if (tokens.isTooComplex()) return evaluateAsUnknown
  const evaluate = parseExpression(tokens)
  return tokens.isFullyRead() ? evaluate : evaluateAsUnknown
}

const lowestPrecedenceLevel = 0

/** Parses an operation, which may be the condition of `condition ? a : b`. */
function parseExpression(tokens: HclTokenStream): Evaluator {
  const evaluateOperation = withBudgetLimit(parseOperation(tokens, lowestPrecedenceLevel))
  if (!tokens.skipOptional('?')) return evaluateOperation
  const evaluateIfTrue = parseTerminatedExpression(tokens, ':')
  const evaluateIfFalse = parseExpression(tokens)
  return (scope) => {
    const condition = evaluateOperation(scope)
    if (typeof condition !== 'boolean') return undefined
    return condition ? evaluateIfTrue(scope) : evaluateIfFalse(scope)
  }
}

function parseTerminatedExpression(tokens: HclTokenStream, closingToken: string): Evaluator {
  const evaluate = parseExpression(tokens)
  tokens.skipRequired(closingToken)
  return evaluate
}

/** Charges each result to the budget. Once that is used up, all results are unknown. */
function withBudgetLimit(evaluate: Evaluator): Evaluator {
  return (scope) => {
    const value = isBudgetUsedUp(scope) ? undefined : evaluate(scope)
    scope.budget.remainingCharacters -= JSON.stringify(value ?? null).length
    return value
  }
}

/** Parses the binary operators of one precedence level and all higher ones. */
function parseOperation(tokens: HclTokenStream, precedenceLevel: number): Evaluator {
  const operators = hclOperatorsByPrecedence[precedenceLevel]
  // Above the highest level, there are only operands.
  if (!operators) return parseAccess(tokens)
  let evaluate = parseOperation(tokens, precedenceLevel + 1)
  while (operators.includes(tokens.peek())) {
    const evaluateLeft = evaluate
    const operator = tokens.take()
    const evaluateRight = parseOperation(tokens, precedenceLevel + 1)
    evaluate = (scope) => applyHclOperator(operator, evaluateLeft(scope), evaluateRight(scope))
  }
  return evaluate
}

/** Parses an operand with any number of `.name` and `[key]` after it. */
function parseAccess(tokens: HclTokenStream): Evaluator {
  let evaluate = parseOperand(tokens)
  while (tokens.peek() === '.' || tokens.peek() === '[') {
    const evaluateParent = evaluate
    const isDotAccess = tokens.take() === '.'
    const evaluateKey = isDotAccess ? parseBareKey(tokens) : parseTerminatedExpression(tokens, ']')
    evaluate = (scope) => {
      const key = evaluateKey(scope)
      return isKnownKey(key) ? getAtPath(evaluateParent(scope) ?? null, [String(key)]) : undefined
    }
  }
  return evaluate
}

/** Parses a name that stands for itself, such as `b` in `a.b` or `{ b = 1 }`. */
function parseBareKey(tokens: HclTokenStream): Evaluator {
  const key = tokens.take()
  return () => key
}

function isKnownKey(key: HclValueOrUnknown): key is string | number {
  return isKnownHclString(key) || typeof key === 'number'
}

/** Matches a string token, but not the single `"` of a string that is never closed. */
const stringTokenPattern = /^"./
const numberTokenPattern = /^\d/
const nameTokenPattern = /^\w/
const keywordValues = new Map(Object.entries({ true: true, false: false, null: null }))

function parseOperand(tokens: HclTokenStream): Evaluator {
  const token = tokens.take()
  if (token === '(') return parseTerminatedExpression(tokens, ')')
  if (token === '[') return tokens.skipOptional('for') ? parseForExpression(tokens, ']') : parseList(tokens)
  if (token === '{') return tokens.skipOptional('for') ? parseForExpression(tokens, '}') : parseMap(tokens)
  if (token === '!') return parseNegation(tokens)
  // A string can contain further expressions.
  if (stringTokenPattern.test(token)) return (scope) => evaluateHcl(token.slice(1, -1), scope)
  if (numberTokenPattern.test(token)) return () => Number(token)
  if (keywordValues.has(token)) return () => keywordValues.get(token)
  if (nameTokenPattern.test(token))
    return tokens.skipOptional('(') ? parseCall(tokens, token) : parseVariable(tokens, token)
  tokens.markSyntaxError()
  return evaluateAsUnknown
}

/** `!a` is evaluated as `a == false`, so that it is unknown if `a` is. */
function parseNegation(tokens: HclTokenStream): Evaluator {
  const evaluateOperand = parseAccess(tokens)
  return (scope) => applyHclOperator('==', evaluateOperand(scope), false)
}

function parseCall(tokens: HclTokenStream, functionName: string): Evaluator {
  const argumentEvaluators = parseCommaSeparated(tokens, ')', parseExpression)
  return (scope) => {
    const hclFunction = hclFunctions.get(functionName)
    if (!hclFunction) return undefined
    return hclFunction(...argumentEvaluators.map((evaluate) => evaluate(scope)))
  }
}

/** The scope knows `var.a` and `local.a` by their full names, so these are read as one. */
function parseVariable(tokens: HclTokenStream, firstToken: string): Evaluator {
  const isPrefix = firstToken === 'var' || firstToken === 'local'
  const name = isPrefix && tokens.skipOptional('.') ? `${firstToken}.${tokens.take()}` : firstToken
  return (scope) => scope.lookUp(name)
}

function parseCommaSeparated<Part>(
  tokens: HclTokenStream,
  closingToken: string,
  parsePart: (tokens: HclTokenStream) => Part,
): readonly Part[] {
  const parts: Part[] = []
  while (!tokens.hasSyntaxError() && !tokens.skipOptional(closingToken)) {
    parts.push(parsePart(tokens))
    tokens.skipOptional(',')
  }
  return parts
}

/** Computes an item of a list or map. The result is never undefined. */
type ItemEvaluator = (scope: HclScope) => Json

/**
 * Parses an item of a list or map. An unknown item becomes a placeholder, so that the other items stay
 * usable.
 */
function parseItem(tokens: HclTokenStream): ItemEvaluator {
  const evaluate = parseExpression(tokens)
  return (scope) => {
    const value = evaluate(scope)
    return value === undefined ? buildPlaceholder(tokens.source) : value
  }
}

/**
 * Returns a placeholder that quotes the whole expression around an unknown item. The quote shows on which
 * variables the item may depend. For example, the second item of `[1, var.a]` becomes
 * `${unknown([1, var.a])}`.
 */
function buildPlaceholder(wholeExpressionSource: string): string {
  // A `}` would end the placeholder too early.
  const sourceWithoutBraces = wholeExpressionSource.replaceAll(/[{}]/g, ' ')
  return `\${unknown(${sourceWithoutBraces})}`
}

function parseList(tokens: HclTokenStream): Evaluator {
  const itemEvaluators = parseCommaSeparated(tokens, ']', parseItem)
  return (scope) => itemEvaluators.map((evaluate) => evaluate(scope))
}

function parseMap(tokens: HclTokenStream): Evaluator {
  const entries = parseCommaSeparated(tokens, '}', parseMapEntry)
  return (scope) =>
    buildMap(
      entries.map(({ evaluateKey, evaluateItem }) => ({
        key: evaluateKey(scope),
        item: evaluateItem(scope),
      })),
    )
}

/** Parses `key = item` or `key: item`. */
function parseMapEntry(tokens: HclTokenStream): { evaluateKey: Evaluator; evaluateItem: ItemEvaluator } {
  const evaluateKey = nameTokenPattern.test(tokens.peek()) ? parseBareKey(tokens) : parseOperand(tokens)
  if (!tokens.skipOptional(':')) tokens.skipRequired('=')
  const evaluateItem = parseItem(tokens)
  return { evaluateKey, evaluateItem }
}

/** A map is unknown if one of its keys is. */
function buildMap(entries: readonly { key: HclValueOrUnknown; item: Json }[]): HclValueOrUnknown {
  if (!entries.every(({ key }) => isKnownKey(key))) return undefined
  return Object.fromEntries(entries.map(({ key, item }) => [key as string, item]))
}

/** The parts of `for key, value in collection`, and of the optional `if condition`. */
interface ForLoop {
  readonly keyName: string | null
  readonly valueName: string
  readonly evaluateCollection: Evaluator
  readonly evaluateCondition: Evaluator
}

/**
 * Parses what follows `for` in `[for k, v in collection : item if condition]`, or in the form for maps,
 * `{for k, v in collection : key => item}`.
 */
function parseForExpression(tokens: HclTokenStream, closingToken: ']' | '}'): Evaluator {
  const loopNames = parseLoopNames(tokens)
  tokens.skipRequired('in')
  const evaluateCollection = parseTerminatedExpression(tokens, ':')
  const evaluateKey = closingToken === '}' ? parseTerminatedExpression(tokens, '=>') : null
  const evaluateItem = parseItem(tokens)
  const evaluateCondition = tokens.skipOptional('if') ? parseExpression(tokens) : () => true
  tokens.skipRequired(closingToken)
  const loop: ForLoop = { ...loopNames, evaluateCollection, evaluateCondition }
  return (scope) => {
    const itemScopes = listIterationScopes(loop, scope)
    if (!itemScopes) return undefined
    if (!evaluateKey) return itemScopes.map(evaluateItem)
    return buildMap(
      itemScopes.map((itemScope) => ({ key: evaluateKey(itemScope), item: evaluateItem(itemScope) })),
    )
  }
}

/** Parses `key, value` or only `value`. */
function parseLoopNames(tokens: HclTokenStream): Pick<ForLoop, 'keyName' | 'valueName'> {
  const firstName = tokens.take()
  if (!tokens.skipOptional(',')) return { keyName: null, valueName: firstName }
  return { keyName: firstName, valueName: tokens.take() }
}

/**
 * Returns a scope for each item that meets the condition, or null if the collection or a condition is
 * unknown.
 */
function listIterationScopes(loop: ForLoop, outerScope: HclScope): readonly HclScope[] | null {
  const { keyName, valueName, evaluateCollection, evaluateCondition } = loop
  const entries = listHclEntries(evaluateCollection(outerScope))
  if (!entries) return null
  const iterations = entries.map(([key, value]) => {
    const valuesByName = keyName === null ? { [valueName]: value } : { [keyName]: key, [valueName]: value }
    const scope = extendHclScope(outerScope, valuesByName)
    return { scope, condition: evaluateCondition(scope) }
  })
  if (iterations.some(({ condition }) => typeof condition !== 'boolean')) return null
  return iterations.filter(({ condition }) => condition).map(({ scope }) => scope)
}
