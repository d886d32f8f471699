import type { JsonObject, Path } from '../json.ts'
import { read } from './tree.ts'

/**
 * If a path points to a field of an environment variable, such as `env[0].value`, returns the variable's
 * name. Returns null for any other path, and for a variable without a name.
 */
export function findEnvVariableName(values: JsonObject, fieldPath: Path): string | null {
  const variablePath = fieldPath.slice(0, -1)
  const listPath = variablePath.slice(0, -1)
  const listKey = listPath.at(-1)
  if (listKey !== 'env' && listKey !== 'extraEnv') return null
  const name = read.string(values, [...variablePath, 'name'])
  return name === '' ? null : name
}
