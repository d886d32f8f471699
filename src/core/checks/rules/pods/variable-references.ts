import type { Json, JsonArray } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'

// Kubernetes expands `$(NAME)` in the value of an environment variable, if NAME is defined earlier in the
// list. These helpers parse such references and order variables by them.

/** A part of the value of an environment variable: a reference, an escaped dollar sign, or plain text. */
interface ValuePart {
  /** The part as the user wrote it. */
  readonly sourceText: string
  /** What the container gets, unless the part refers to an earlier variable. For `$$`, that is `$`. */
  readonly literalText: string
  /** Only a reference has this: `NAME` for `$(NAME)`. */
  readonly referencedName?: string
}

/** Captures `$$` and references such as `$(NAME)`. */
const escapeOrReferencePattern = /(\$\$|\$\([^()]*\))/

/** Splits a value such as `http://$(HOST)/a$$b` into `http://`, `$(HOST)`, `/a`, `$$` and `b`. */
export function splitVariableReferences(value: string): readonly ValuePart[] {
  return value.split(escapeOrReferencePattern).map((sourceText, index) => {
    // `split` returns plain text at even indexes, and the captured separators at odd ones.
    const isPlainText = index % 2 === 0
    if (isPlainText) return { sourceText, literalText: sourceText }
    if (sourceText === '$$') return { sourceText, literalText: '$' }
    const referencedName = sourceText.slice('$('.length, -')'.length)
    return { sourceText, literalText: sourceText, referencedName }
  })
}

/**
 * Moves each variable before the first one that refers to it. Variables that refer to each other in a cycle
 * keep their order.
 */
export function sortByVariableReferences(variables: JsonArray): JsonArray {
  const firstIndexByName = mapNamesToFirstIndex(variables)
  // A Map keeps the order of insertion, so its values are the sorted list.
  const sortedVariablesByIndex = new Map<number, Json>()

  /**
   * Adds the variables that a variable refers to, and then the variable itself. Returns false, without adding
   * the variable, if the references form a cycle.
   * @param waitingIndexes the chain of variables whose references have led to this variable
   */
  function addAfterReferences(index: number, waitingIndexes: readonly number[]): boolean {
    if (sortedVariablesByIndex.has(index)) return true
    if (waitingIndexes.includes(index)) return false
    const variable = variables[index] ?? null
    for (const { referencedName } of splitVariableReferences(read.string(variable, ['value']))) {
      const referencedIndex = referencedName ? firstIndexByName.get(referencedName) : undefined
      if (referencedIndex === undefined || referencedIndex === index) continue
      const isReferenceAdded = addAfterReferences(referencedIndex, [...waitingIndexes, index])
      if (!isReferenceAdded) return false
    }
    sortedVariablesByIndex.set(index, variable)
    return true
  }

  for (const [index, variable] of variables.entries()) {
    const isAdded = addAfterReferences(index, [])
    // No order is right for a cycle, so the variable stays where it is.
    if (!isAdded) sortedVariablesByIndex.set(index, variable)
  }
  return [...sortedVariablesByIndex.values()]
}

function mapNamesToFirstIndex(variables: JsonArray): ReadonlyMap<string, number> {
  const firstIndexByName = new Map<string, number>()
  for (const [index, variable] of variables.entries()) {
    const name = read.string(variable, ['name'])
    if (!firstIndexByName.has(name)) firstIndexByName.set(name, index)
  }
  return firstIndexByName
}
