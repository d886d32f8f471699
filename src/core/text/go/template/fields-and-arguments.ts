import {
  createGoError,
  type GoValue,
  getMapEntryOrZeroValue,
  getGoType,
  type GoMap,
  type ParameterType,
  type GoFunction,
} from './value.ts'
import type { Expression } from './syntax-tree.ts'

// Go's rules for reading a field and for passing arguments to a call in a template, with Go's error messages.
// `undefined` stands for Go's "no value", and `null` for nil.

/**
 * Go's option `missingkey`, which decides what reading a key that a map lacks does:
 * - `default` yields no value, on which any further field can be read;
 * - `zero` yields nil, on which reading a field fails;
 * - `error` fails at once.
 */
export type MissingKeyMode = 'default' | 'zero' | 'error'

/**
 * The result of the previous command of a pipeline. It is wrapped, because the value itself may be undefined.
 */
export interface PipedArgument {
  readonly value: GoValue
}

/**
 * In `.name | trunc 5`, the call of `trunc` has the expression `5`, and the name as its piped, last argument.
 */
export interface CallArguments {
  readonly expressions: readonly Expression[]
  readonly pipedArgument: PipedArgument | null
}
export const noArguments: CallArguments = { expressions: [], pipedArgument: null }

/**
 * The nil that a command returns counts as no value. So if `.a` is nil, `(.a).b` yields no value, whereas
 * `.a.b` fails.
 */
export function nilToNoValue(value: GoValue): GoValue {
  return value ?? undefined
}

/** Reads `.name` of a map. */
export function readMapKey(map: GoMap, name: string, missingKey: MissingKeyMode): GoValue {
  if (Object.hasOwn(map, name)) return map[name] ?? null
  switch (missingKey) {
    case 'error':
      throw createGoError(`map has no entry for key "${name}"`)
    case 'default':
      return undefined
    case 'zero':
      return readMissingKeyAsZero(map, name)
  }
}

/**
 * Returns the zero value of the map's entries, such as nil. The one exception is `.Values.AsMap`. It looks
 * like a missing key, but is a method of Helm's type `common.Values`, and returns the values as an ordinary
 * map.
 */
function readMissingKeyAsZero(map: GoMap, name: string): GoValue {
  const isAsMapCall = name === 'AsMap' && getGoType(map) === 'common.Values'
  return isAsMapCall ? { ...map } : getMapEntryOrZeroValue(map, name)
}

export function rejectArgumentsOfField(name: string, callArguments: CallArguments): void {
  if (countArguments(callArguments) > 0) throw createGoError(`${name} is not a method but has arguments`)
}

export function createMissingFieldError(name: string, receiver: GoValue): Error {
  return createGoError(`can't evaluate field ${name} in type ${getGoType(receiver)}`)
}

export function countArguments({ expressions, pipedArgument }: CallArguments): number {
  return pipedArgument ? expressions.length + 1 : expressions.length
}

export function checkArgumentCount(
  name: string,
  { parameters, restParameterType }: GoFunction,
  count: number,
): void {
  const hasTooFew = count < parameters.length
  const hasTooMany = count > parameters.length && restParameterType === null
  if (hasTooFew || hasTooMany) {
    throw createGoError(`wrong number of args for ${name}: want ${parameters.length} got ${count}`)
  }
}

export function getParameterType(
  { parameters, restParameterType }: GoFunction,
  index: number,
): ParameterType {
  return parameters[index] ?? restParameterType ?? 'any'
}
