import type { Config, NotSecret } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { formatPath, get } from '../../text/values/tree.ts'

/** The mark "Not a secret" for the text or number at a path; null if there is none. */
export function markAt(values: JsonObject, path: Path): NotSecret | null {
  const value = get(values, path)
  return typeof value === 'string' || typeof value === 'number' ? { path, value } : null
}

/** The marks whose values have not changed. The others contain an earlier value, so they must not leave the tab. */
export const currentMarks = ({
  overrides,
  notSecret = [],
}: Pick<Config, 'overrides' | 'notSecret'>): readonly NotSecret[] =>
  notSecret.filter(({ path, value }) => markAt(overrides, path)?.value === value)

/** The marks for redacted values. The original ones contain the whole text, with the secrets beside the released parts. */
export const redactedMarks = (marks: readonly NotSecret[], redacted: JsonObject): readonly NotSecret[] =>
  [...new Map(marks.map(({ path }) => [formatPath(path), path])).values()].flatMap(
    (path) => markAt(redacted, path) ?? [],
  )
