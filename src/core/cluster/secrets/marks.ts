import type { Config, NotSecretMark } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'

// The user can mark a value as "Not a secret", so that it is not redacted. A mark stores the path and the
// exact value, and no longer applies once that value changes.

/** Creates the mark for the value at a path. Returns null unless the value is a string or a number. */
export function createNotSecretMark(values: JsonObject, path: Path): NotSecretMark | null {
  const value = getAtPath(values, path)
  return typeof value === 'string' || typeof value === 'number' ? { path, value } : null
}

/**
 * The "Not a secret" marks whose values are unchanged. A stale mark contains an earlier value, so it must not
 * leave the browser tab.
 */
export const listCurrentMarks = ({
  overrides,
  notSecret = [],
}: Pick<Config, 'overrides' | 'notSecret'>): readonly NotSecretMark[] =>
  notSecret.filter(({ path, value }) => createNotSecretMark(overrides, path)?.value === value)

/**
 * Rebuilds the marks from the redacted values. An original mark holds the whole string, including the secrets
 * that were not marked.
 */
export const redactMarks = (
  marks: readonly NotSecretMark[],
  redacted: JsonObject,
): readonly NotSecretMark[] =>
  marks.flatMap(({ path, part }) => {
    const mark = createNotSecretMark(redacted, path)
    if (!mark) return []
    // `part` is the marked piece of a longer string. Without it, the mark is for the whole value.
    if (part === undefined) return [mark]
    return String(mark.value).includes(part) ? [{ ...mark, part }] : []
  })
