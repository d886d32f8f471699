import {
  GoInt,
  isGoMap,
  getGoKind,
  createGoError,
  getGoType,
  type TemplateEngineServices,
  type GoFunction,
  type GoMap,
  type GoValue,
  type ParameterType,
} from './value.ts'

// Defines the functions that Go templates can call. Each function declares the Go types of its parameters,
// and a wrong argument causes the same error message as in Go.

/** The JavaScript type in which a function receives an argument of each Go type. */
export interface ArgumentTypes {
  any: GoValue
  string: string
  int: number
  bool: boolean
  map: GoMap
}

/**
 * Returns the argument if its type matches the parameter, and throws Go's error otherwise. `undefined` stands
 * for a pipeline without a result, and `null` for an explicit nil.
 */
export function convertArgument(value: GoValue, type: ParameterType): GoValue | number {
  if (type === 'any') return value ?? null
  if (type === 'string') return typeof value === 'string' ? value : throwTypeMismatch(value, type)
  if (type === 'map') {
    // A pipeline without a result counts as an empty map, but nil is rejected.
    if (value === undefined) return {}
    return isGoMap(value) ? value : throwTypeMismatch(value, 'map[string]interface {}')
  }
  if (type === 'int') {
    const isPlainInt = value instanceof GoInt && value.kind === 'int'
    return isPlainInt ? Number(value.value) : throwTypeMismatch(value, 'int')
  }
  // The only remaining type is `bool`.
  return getGoKind(value) === type ? value : throwTypeMismatch(value, type)
}

function throwTypeMismatch(value: GoValue, expected: string): never {
  if (value === undefined) throw createGoError(`invalid value; expected ${expected}`)
  const actualType = value === null ? 'interface {}' : getGoType(value)
  throw createGoError(`wrong type for value; expected ${expected}; got ${actualType}`)
}

export type GoFunctionTable = Readonly<Record<string, GoFunction>>

/**
 * Maps the names of parameter types to the types of the arguments: `['string', 'int']` to `[string, number]`.
 */
type Arguments<P extends readonly ParameterType[]> = { -readonly [K in keyof P]: ArgumentTypes[P[K]] }

/**
 * Defines a function with a fixed number of parameters. The template engine converts the arguments to the
 * parameter types before it calls `run`.
 */
export const defineGoFunction = <const P extends readonly ParameterType[]>(
  parameters: P,
  run: (args: Arguments<P>, engine: TemplateEngineServices) => GoValue,
): GoFunction => ({ parameters, restParameterType: null, call: run })

/**
 * Defines a function that takes any number of arguments of `restType` after its fixed parameters. For
 * example, `['string'], 'any'` is Go's `func(string, ...any)`.
 */
export const defineGoFunctionWithRestArgs = <
  const P extends readonly ParameterType[],
  R extends ParameterType,
>(
  parameters: P,
  restType: R,
  run: (args: Arguments<P>, restArgs: readonly ArgumentTypes[R][], engine: TemplateEngineServices) => GoValue,
): GoFunction => ({
  parameters,
  restParameterType: restType,
  call(args, engine) {
    const fixedArgs = args.slice(0, parameters.length) as Arguments<P>
    const restArgs = args.slice(parameters.length) as ArgumentTypes[R][]
    return run(fixedArgs, restArgs, engine)
  },
})

/**
 * Adds an alias such as `mustFirst` for each of the names, such as `first`. In sprig, the library of Helm's
 * template functions, these variants differ only in how they report errors.
 */
export function addMustPrefixedAliases(
  functions: GoFunctionTable,
  names: readonly string[],
): GoFunctionTable {
  const functionsWithAliases = { ...functions }
  for (const name of names) {
    const alias = `must${name.charAt(0).toUpperCase()}${name.slice(1)}`
    functionsWithAliases[alias] = functions[name] as GoFunction
  }
  return functionsWithAliases
}
