import { limits } from '../../../core/text/values/limits.ts'
import { pathPattern } from '../argo/path-pattern.ts'
import type { TracedText } from '../traced.ts'

/** The value of a variable, and where it is. */
export type FluxVariable = Pick<TracedText, 'value' | 'at' | 'sealed'>

export interface FluxVariables {
  readonly get: (name: string) => FluxVariable | undefined
  /** Stands for a variable that may be in an absent object, unless it has a default. */
  readonly unknown?: ((name: string) => FluxVariable) | undefined
}

/** A text after the substitution, and the variables that it contains. */
interface Expanded {
  readonly text: string
  readonly used: readonly FluxVariable[]
  /** Whether the text consists of one variable, which therefore determines it. */
  readonly isWhole: boolean
}

/** Flux replaces an expression within a default, too. Deeper ones are mistakes. */
const deepest = 10

/**
 * Replaces `${name}` as Flux does after a build: with defaults, parts of strings and replacements like a shell. An unknown variable is
 * empty, and `$$` becomes `$`, also before a brace. Source: fluxcd/pkg, envsubst.
 */
export function expandVariables(text: string, variables: FluxVariables, depth = 0): Expanded {
  const used: FluxVariable[] = []
  let out = ''
  let at = 0
  let isWhole = false
  const next = /\$[${]/g
  while (out.length <= limits.length) {
    next.lastIndex = at
    const start = next.exec(text)?.index
    if (start === undefined) break
    if (text[start + 1] === '$') {
      out += text.slice(at, start + 1)
      at = start + 2
      continue
    }
    const end = endOfExpression(text, start + 2)
    if (end < 0) break
    out += text.slice(at, start)
    at = end + 1
    const value = evaluate(text.slice(start + 2, end), variables, depth)
    used.push(...value.used)
    out += value.text
    isWhole = start === 0 && at === text.length && value.used.length === 1
  }
  return { text: out + text.slice(at), used, isWhole }
}

/** Offset of the bracket that closes an expression; -1 if there is none. */
function endOfExpression(text: string, from: number): number {
  let open = 1
  for (let at = from; at < text.length; at++) {
    if (text.startsWith('${', at)) open++
    else if (text[at] === '}' && --open === 0) return at
  }
  return -1
}

type Part = Omit<Expanded, 'isWhole'>

function evaluate(expression: string, variables: FluxVariables, depth: number): Part {
  const [, hash = '', name = '', operator = ''] = /^(#?)(\w+)([^]*)$/.exec(expression) ?? []
  const fallback = /^(?::[-=?+]|[-=])([^]*)$/.exec(operator)?.[1]
  const variable = variables.get(name) ?? (fallback === undefined ? variables.unknown?.(name) : undefined)
  const value = variable?.value ?? ''
  const used = variable ? [variable] : []
  if (hash !== '') return { text: String(Array.from(value).length), used }
  if (operator === '') return { text: value, used }
  if (fallback === undefined)
    return { text: variable?.sealed === undefined ? changeText(value, operator) : value, used }
  if (value !== '' || depth > deepest) return { text: value, used }
  return expandVariables(fallback, variables, depth + 1)
}

/** `^^` and `,,` change the case, `:1:3` takes a part, `#`, `%` and `/` remove or replace text. */
function changeText(value: string, operator: string): string {
  const simple: Readonly<Record<string, () => string>> = {
    '^': () => value.slice(0, 1).toUpperCase() + value.slice(1),
    '^^': () => value.toUpperCase(),
    ',': () => value.slice(0, 1).toLowerCase() + value.slice(1),
    ',,': () => value.toLowerCase(),
  }
  const known = simple[operator]
  if (known) return known()
  const part = /^:\s*(-?\d+)(?::(\d+))?$/.exec(operator)
  if (part) {
    const start = Number(part[1])
    const from = start < 0 ? Math.max(0, value.length + start) : start
    return value.slice(from, part[2] === undefined ? undefined : from + Number(part[2]))
  }
  const [, sign = '', rest = ''] = /^(\/\/|\/#|\/%|\/|##?|%%?)([^]*)$/.exec(operator) ?? []
  const [old = '', next = ''] = sign.startsWith('/') ? rest.split('/') : [rest]
  if (old === '') return value
  if (sign === '//') return value.replaceAll(old, () => next)
  if (sign === '/') return value.replace(old, () => next)
  const isEnd = sign.includes('%')
  if (!sign.startsWith('/') && /[*?]/.test(old)) return withoutPattern(value, old, isEnd, sign.length === 2)
  if (!(isEnd ? value.endsWith(old) : value.startsWith(old))) return value
  return isEnd ? value.slice(0, -old.length) + next : next + value.slice(old.length)
}

/** Patterns are for names and versions. Each possible end of a match is tried, which would take long in long texts. */
const longestMatch = 256

function withoutPattern(value: string, pattern: string, isEnd: boolean, isGreedy: boolean): string {
  const matches = pathPattern(pattern, 'files')
  const lengths = Array.from({ length: Math.min(value.length, longestMatch) + 1 }, (_, length) => length)
  const found =
    (isGreedy ? lengths.toReversed() : lengths).find((length) =>
      matches(isEnd ? value.slice(value.length - length) : value.slice(0, length)),
    ) ?? 0
  return isEnd ? value.slice(0, value.length - found) : value.slice(found)
}
