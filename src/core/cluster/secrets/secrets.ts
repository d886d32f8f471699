import type { JsonObject, Path } from '../../text/json.ts'
import { scalarsWithPaths } from '../../text/values/leaves.ts'
import { secretPlaceholder } from './spans.ts'

export { isSecretName } from './names.ts'
export { secretPlaceholder } from './spans.ts'

/** The paths of strings in which a secret was replaced by the placeholder. */
export const findPlaceholders = (values: JsonObject): readonly Path[] =>
  scalarsWithPaths(values)
    .filter(([, value]) => typeof value === 'string' && value.includes(secretPlaceholder))
    .map(([path]) => path)
