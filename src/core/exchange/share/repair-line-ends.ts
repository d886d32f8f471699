import { t } from '../../../i18n/index.ts'
import type { Config } from '../../config.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { convertToLf, hasDamagedLineEnds } from '../../text/values/line-ends.ts'
import { listScalars } from '../../text/values/list-scalars.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'

export const describeRepairedLineEnds = (): string =>
  t`Repaired the line ends, which an earlier version damaged on Windows. Check the files and patches that you have already used for extra blank lines.`

/** Repairs a stored config whose lines end in CR CR LF. Returns any other config itself. */
export function repairConfigLineEnds(config: Config): Config {
  const { text, invalidText } = config
  if (!hasDamagedLineEnds(text) && !hasDamagedLineEnds(invalidText ?? '')) return config
  // The overrides cannot be read from the text again, because they also have the later edits in the form.
  const repairedScalars = mapMisreadScalars(text)
  const repair = (values: JsonObject): JsonObject =>
    JSON.parse(JSON.stringify(values), (_, value: Json) => repairedScalars.get(value) ?? value) as JsonObject
  return {
    ...config,
    text: convertToLf(text),
    invalidText: invalidText && convertToLf(invalidText),
    overrides: repair(config.overrides),
    aside: config.aside.map((answer) => ({ ...answer, wanted: repair(answer.wanted) })),
  }
}

/** Maps each scalar that was read with blank lines to what the user wrote. */
function mapMisreadScalars(damagedText: string): ReadonlyMap<Json, Json | undefined> {
  const misread = readValues(damagedText)
  const intended = readValues(convertToLf(damagedText))
  if (!misread.ok || !intended.ok) return new Map()
  return new Map(
    listScalars(misread.values).map(([path, value]) => [value, getAtPath(intended.values, path)]),
  )
}
