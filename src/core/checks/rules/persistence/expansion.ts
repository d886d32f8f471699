import type { Json, JsonArray } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'

// Kubernetes expands `$(NAME)` in the value of an environment variable, if NAME is defined earlier in the
// list. These helpers parse such references and order variables by them.

/** A piece of the value of an environment variable. */
interface Piece {
  /** The piece as it appears in the values. */
  readonly written: string
  /** What the container gets, unless the piece refers to an earlier variable. */
  readonly text: string
  /** The name of the variable that the piece refers to. */
  readonly name?: string
}

/**
 * Splits a value into references such as `$(NAME)`, escaped dollar signs (`$$`), and the text between them.
 */
export const splitVariableReferences = (value: string): readonly Piece[] =>
  value.split(/(\$\$|\$\([^()]*\))/).map((written, index) => {
    // `split` returns plain text at even indexes, and the captured separators at odd ones.
    const isPlainText = index % 2 === 0
    if (isPlainText) return { written, text: written }
    if (written === '$$') return { written, text: '$' }
    return { written, text: written, name: written.slice('$('.length, -')'.length) }
  })

/**
 * Moves each variable before the first one that refers to it. Variables that refer to each other in a cycle
 * keep their order.
 */
export function sortByVariableReferences(variables: JsonArray): JsonArray {
  const firstIndexByName = new Map<string, number>()
  for (const [index, variable] of variables.entries()) {
    const name = read.string(variable, ['name'])
    if (!firstIndexByName.has(name)) firstIndexByName.set(name, index)
  }

  // A Map keeps the order of insertion, which is the result.
  const sortedVariables = new Map<number, Json>()

  /**
   * Adds a variable after those that it refers to. `referrers` are the variables that wait for it. Returns
   * false on a cycle.
   */
  const addVariable = (index: number, referrers: readonly number[]): boolean => {
    if (sortedVariables.has(index)) return true
    if (referrers.includes(index)) return false
    const variable = variables[index] ?? null
    let hasCycle = false
    for (const { name } of splitVariableReferences(read.string(variable, ['value']))) {
      const referencedIndex = name ? firstIndexByName.get(name) : undefined
      if (referencedIndex === undefined || referencedIndex === index) continue
      hasCycle = !addVariable(referencedIndex, [...referrers, index])
      if (hasCycle) break
    }
    // A variable in a cycle is added only when its own turn comes.
    if (!hasCycle || referrers.length === 0) sortedVariables.set(index, variable)
    return !hasCycle
  }

  for (const index of variables.keys()) addVariable(index, [])
  return [...sortedVariables.values()]
}
