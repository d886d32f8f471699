import type { Config, NotSecret } from '../../config.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'

function childOf(parent: Json | undefined, key: string): Json | undefined {
  if (Array.isArray(parent)) return (parent as JsonArray)[Number(key)]
  return isObject(parent) && Object.hasOwn(parent, key) ? parent[key] : undefined
}

/** The mark "Not a secret" for the text or number at a path; null if there is none. */
export function markAt(values: JsonObject, path: Path): NotSecret | null {
  const value = path.reduce<Json | undefined>(childOf, values)
  return typeof value === 'string' || typeof value === 'number' ? { path, value } : null
}

/** The marks whose values have not changed. The others contain an earlier value, so they must not leave the tab. */
export const currentMarks = ({
  overrides,
  notSecret = [],
}: Pick<Config, 'overrides' | 'notSecret'>): readonly NotSecret[] =>
  notSecret.filter(({ path, value }) => markAt(overrides, path)?.value === value)
