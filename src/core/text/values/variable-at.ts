import type { JsonObject, Path } from '../json.ts'
import { read } from './tree.ts'

/** The name of the variable whose name or value is at a path, such as `env[0].value`; null for any other path. */
export const variableAt = (values: JsonObject, path: Path): string | null =>
  /^(?:env|extraEnv)$/.test(path.at(-3) ?? '')
    ? read.text(values, [...path.slice(0, -1), 'name']) || null
    : null
