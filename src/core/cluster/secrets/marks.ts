import type { Config, NotSecretMark } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'

// The user can mark a value, or a substring of it, as "Not a secret", so that it is not redacted. A mark
// stores the path and the whole value, and is valid only until that value changes.

/** Creates the mark for the value at a path. Returns null unless the value is a string or a number. */
export function createNotSecretMark(values: JsonObject, path: Path): NotSecretMark | null {
  const value = readMarkableValue(values, path)
  return value === undefined ? null : { path, value }
}

/**
 * Lists the marks whose values are unchanged. A stale mark contains an earlier value, so it must not leave
 * the browser tab.
 */
export function listValidNotSecretMarks(
  config: Pick<Config, 'overrides' | 'notSecret'>,
): readonly NotSecretMark[] {
  const marks = config.notSecret ?? []
  return marks.filter((mark) => readMarkableValue(config.overrides, mark.path) === mark.value)
}

/**
 * Replaces the value in each mark by its redacted version. If the user has marked only `4096` in
 * `--max-tokens=4096 --password=abc`, the mark still stores the whole string, including the password.
 */
export function redactNotSecretMarks(
  marks: readonly NotSecretMark[],
  redactedValues: JsonObject,
): readonly NotSecretMark[] {
  const redactedMarks: NotSecretMark[] = []
  for (const { path, part: markedSubstring } of marks) {
    const redactedMark = createNotSecretMark(redactedValues, path)
    if (!redactedMark) continue
    if (markedSubstring === undefined) {
      redactedMarks.push(redactedMark)
    } else if (String(redactedMark.value).includes(markedSubstring)) {
      redactedMarks.push({ ...redactedMark, part: markedSubstring })
    }
  }
  return redactedMarks
}

function readMarkableValue(values: JsonObject, path: Path): string | number | undefined {
  const value = getAtPath(values, path)
  return typeof value === 'string' || typeof value === 'number' ? value : undefined
}
