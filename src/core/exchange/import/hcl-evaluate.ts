import { isObject, type Json } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import {
  listHclEntries,
  hclFunctions,
  applyHclOperator,
  hclOperators,
  type HclValue,
  isResolvedHclText,
} from './hcl-functions.ts'
import { mapHclAttributes } from './hcl.ts'

// Evaluates the `${...}` expressions of Terraform's language (HCL) as far as possible without Terraform. An
// expression is parsed into a function of the scope, which returns undefined if the value is unknown.

export interface HclScope {
  /** The value of `var.teams`, `local.teams` or `each`. */
  readonly lookUp: (name: string) => HclValue
  /** The work that is left. Nested loops and locals can multiply it. */
  readonly budget: { left: number }
}

export const extendHclScope = (scope: HclScope, names: Readonly<Record<string, Json>>): HclScope => ({
  ...scope,
  lookUp: (name) => (Object.hasOwn(names, name) ? names[name] : scope.lookUp(name)),
})

/**
 * Fills the known expressions into a value that the HCL parser returned. All others stay as they are.
 * @param expressionFilter matches the expressions to evaluate
 */
export function evaluateHcl(value: Json, scope: HclScope, expressionFilter = /./): Json {
  if (isObject(value)) return mapHclAttributes(value, (item) => evaluateHcl(item, scope, expressionFilter))
  if (Array.isArray(value))
    return (value as readonly Json[]).map((item) => evaluateHcl(item, scope, expressionFilter))
  if (typeof value !== 'string') return value
  let text = ''
  let copiedLength = 0
  for (const { index } of value.matchAll(/\$\{/g)) {
    if (index < copiedLength || scope.budget.left < 0) continue
    const end = findClosingBrace(value, index + 2)
    const source = value.slice(index + 2, end)
    scope.budget.left -= source.length
    const result = expressionFilter.test(source) ? parseHclExpression(source)(scope) : undefined
    const isWholeString = source.length + '${}'.length === value.length
    // A string that is one expression takes the type of its result.
    if (result !== undefined && isWholeString) return result
    if (result === undefined || typeof result === 'object') continue
    text += value.slice(copiedLength, index) + String(result)
    copiedLength = end + 1
  }
  return text + value.slice(copiedLength)
}

function findClosingBrace(text: string, start: number): number {
  let depth = 1
  for (let index = start; index < text.length; index++) {
    if (text[index] === '{') depth++
    if (text[index] === '}') depth--
    if (depth === 0) return index
  }
  return text.length
}

type Evaluator = (scope: HclScope) => HclValue

/** Matches a string, a name, a number, an operator of two characters, or any other character. */
const tokenPattern = /"(?:\$\{[^{}]*\}|\$(?!\{)|[^"\\$])*"|[A-Za-z_][\w-]*|\d+|[=!<>]=|=>|&&|\|\||\S/g
const maxTokens = 1000
/** Limits the recursion of the parser. */
const maxNestingTokens = 100
const unknownValue: Evaluator = () => undefined
const literals = new Map(Object.entries({ true: true, false: false, null: null }))

const buildMap = (pairs: readonly (readonly [HclValue, Json])[]): HclValue =>
  pairs.every(([key]) => isResolvedHclText(key) || typeof key === 'number')
    ? Object.fromEntries(pairs.map(([key, value]) => [key as string, value]))
    : undefined

/**
 * Parses an expression by recursive descent. Unsupported syntax makes the whole expression unknown. Source:
 * HCL native syntax specification.
 */
function parseHclExpression(source: string): Evaluator {
  const tokens = source.match(tokenPattern) ?? []
  let position = 0
  const nextToken = (): string => tokens[position++] ?? ''
  const skipToken = (word: string): boolean => {
    if (tokens[position] !== word) return false
    position++
    return true
  }
  /** A syntax error moves the position past the end, which makes the whole expression unknown. */
  const expectToken = (word: string): void => {
    if (!skipToken(word)) position = Infinity
  }

  function parseItems<T>(closingToken: string, item: () => T): readonly T[] {
    const items: T[] = []
    while (position <= tokens.length && !skipToken(closingToken)) {
      items.push(item())
      skipToken(',')
    }
    return items
  }

  function parseExpression(closingToken?: string): Evaluator {
    const condition = parseOperation(0)
    const branches = skipToken('?') ? [parseExpression(':'), parseExpression()] : null
    if (closingToken) expectToken(closingToken)
    return (scope) => {
      const value = scope.budget.left < 0 ? undefined : condition(scope)
      // A result costs as much as it is long.
      scope.budget.left -= JSON.stringify(value ?? null).length
      if (!branches) return value
      return typeof value === 'boolean' ? branches[value ? 0 : 1]?.(scope) : undefined
    }
  }

  /** Parses the binary operators of one precedence level and all higher ones. */
  function parseOperation(level: number): Evaluator {
    const operators = hclOperators[level]
    if (!operators) return parseAccess()
    let term = parseOperation(level + 1)
    while (operators.includes(tokens[position] ?? '')) {
      const [left, operator, right] = [term, nextToken(), parseOperation(level + 1)]
      term = (scope) => applyHclOperator(operator, left(scope), right(scope))
    }
    return term
  }

  function parseIdentifier(): Evaluator {
    const word = nextToken()
    return () => word
  }

  /** Parses an operand with any number of `.name` and `[key]` after it. */
  function parseAccess(): Evaluator {
    let term = parseOperand()
    while (tokens[position] === '.' || tokens[position] === '[') {
      const [parent, step] = [term, nextToken() === '.' ? parseIdentifier() : parseExpression(']')]
      term = (scope) => {
        const key = step(scope)
        return isResolvedHclText(key) || typeof key === 'number'
          ? getAtPath(parent(scope) ?? null, [String(key)])
          : undefined
      }
    }
    return term
  }

  function parseOperand(): Evaluator {
    const word = nextToken()
    if (word === '(') return parseExpression(')')
    if (word === '[') return skipToken('for') ? parseForExpression(']') : parseList()
    if (word === '{') return skipToken('for') ? parseForExpression('}') : parseMap()
    if (word === '!') {
      const inner = parseAccess()
      return (scope) => applyHclOperator('==', inner(scope), false)
    }
    if (/^"./.test(word)) return (scope) => evaluateHcl(word.slice(1, -1), scope)
    if (/^\d/.test(word)) return () => Number(word)
    if (literals.has(word)) return () => literals.get(word)
    if (!/^\w/.test(word)) position = Infinity
    if (skipToken('(')) {
      const values = parseItems(')', parseExpression)
      return (scope) => hclFunctions.get(word)?.(...values.map((argument) => argument(scope)))
    }
    const name = (word === 'var' || word === 'local') && skipToken('.') ? `${word}.${nextToken()}` : word
    return (scope) => scope.lookUp(name)
  }

  /**
   * Parses an item of a list or map. An unknown item keeps its source text, which shows what it depends on.
   */
  function parseMember(): (scope: HclScope) => Json {
    const term = parseExpression()
    return (scope) => {
      const value = term(scope)
      return value === undefined ? `\${unknown(${source.replaceAll(/[{}]/g, ' ')})}` : value
    }
  }

  function parseList(): Evaluator {
    const items = parseItems(']', parseMember)
    return (scope) => items.map((item) => item(scope))
  }

  function parseMap(): Evaluator {
    const pairs = parseItems('}', () => {
      const key = /^\w/.test(tokens[position] ?? '') ? parseIdentifier() : parseOperand()
      if (!skipToken(':')) expectToken('=')
      return [key, parseMember()] as const
    })
    return (scope) => buildMap(pairs.map(([key, value]) => [key(scope), value(scope)]))
  }

  /** Parses `[for k, v in collection : value if condition]`, or the form with `key => value` in braces. */
  function parseForExpression(closingToken: string): Evaluator {
    const first = nextToken()
    const [keyName, valueName] = skipToken(',') ? [first, nextToken()] : ['', first]
    expectToken('in')
    const [collection, key, value] = [
      parseExpression(':'),
      closingToken === '}' ? parseExpression('=>') : null,
      parseMember(),
    ]
    const condition: Evaluator = skipToken('if') ? parseExpression() : () => true
    expectToken(closingToken)
    return (scope) => {
      const itemScopes = listHclEntries(collection(scope))?.map(([itemKey, itemValue]) =>
        extendHclScope(scope, { [keyName]: itemKey, [valueName]: itemValue }),
      )
      const outcomes = itemScopes?.map(condition)
      if (!itemScopes || !outcomes?.every((outcome) => typeof outcome === 'boolean')) return undefined
      const selectedScopes = itemScopes.filter((_, index) => outcomes[index])
      return key
        ? buildMap(selectedScopes.map((itemScope) => [key(itemScope), value(itemScope)]))
        : selectedScopes.map(value)
    }
  }

  if (tokens.length > maxTokens || tokens.filter((token) => '([{!'.includes(token)).length > maxNestingTokens)
    return unknownValue
  const term = parseExpression()
  return position === tokens.length ? term : unknownValue
}
