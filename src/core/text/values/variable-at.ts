import type { JsonObject, Path } from '../json.ts'
import { read } from './tree.ts'

/**
 * If a path points into an environment variable, such as `env[0].value`, returns the variable's name.
 * Otherwise, returns null.
 */
export const findEnvVariableName = (values: JsonObject, path: Path): string | null =>
  /^(?:env|extraEnv)$/.test(path.at(-3) ?? '')
    ? read.string(values, [...path.slice(0, -1), 'name']) || null
    : null
