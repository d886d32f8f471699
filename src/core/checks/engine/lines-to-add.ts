import type { Edit } from '../../config.ts'
import { asList, type Json, type JsonObject } from '../../text/json.ts'
import { formatPath, getAtPath, isSameJson } from '../../text/values/tree.ts'
import { dumpYamlFragment } from '../../text/values/write-yaml.ts'

/**
 * Describes what the edits add, for the command line. Of a list, it shows only the new items, so that the
 * user's own text stays out of the report.
 */
export function describeLinesToAdd(edits: readonly Edit[], overrides: JsonObject): string {
  return edits.flatMap((edit) => (edit.op === 'set' ? describeEdit(edit, overrides) : [])).join('\n')
}

function describeEdit(
  { path, value }: Extract<Edit, { op: 'set' }>,
  overrides: JsonObject,
): readonly string[] {
  const setting = formatPath(path)
  if (!Array.isArray(value)) return [`set ${setting} to:`, indent(value)]
  const oldItems = asList(getAtPath(overrides, path))
  const newItems = asList(value).filter((item) => !oldItems.some((oldItem) => isSameJson(item, oldItem)))
  if (newItems.length === 0) return []
  const isReplacement = value.length === oldItems.length
  return [isReplacement ? `in ${setting}, replace this item with:` : `add to ${setting}:`, indent(newItems)]
}

const indent = (value: Json): string => dumpYamlFragment(value).replaceAll(/^/gm, '  ')
