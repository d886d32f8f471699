import { isObject, asMap } from '../../text/json.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import type { Catalog } from './catalog.ts'
import { buildChartSetting } from './fields.ts'
import {
  type ChartSetting,
  getChildSchemaNode,
  getRootSchemaNode,
  type ChartSchemaNode,
  formatWildcardPath,
} from './schema.ts'

// Lists the settings of a chart version, and compares them between two versions. In their paths, `[]` stands
// for a list item, and `*` for a key that the user chooses, such as the name of a label.

/** A setting that exists in only one of two chart versions, or whose type or default changed. */
export interface SettingChange {
  readonly path: string
  /** The type and default, such as `boolean = false`; null if the version lacks the setting. */
  readonly before: string | null
  readonly after: string | null
}

/** The charts' schemas are about 10 levels deep; a recursive reference would never end. */
const maxSchemaDepth = 25

/**
 * Lists every setting of a chart version that takes a value, in schema order: scalars, lists, and maps whose
 * keys the user chooses. The result is cached per catalog.
 */
export const listChartSettings = memoizePerObject((catalog: Catalog): readonly ChartSetting[] => [
  ...walkSettings(catalog, getRootSchemaNode(catalog)),
])

function* walkSettings(catalog: Catalog, node: ChartSchemaNode): Generator<ChartSetting> {
  const definedKeys = Object.keys(asMap(node.schema['properties']))
  const isSection = definedKeys.length > 0
  if (!isSection && needsOwnSetting(node)) yield buildChartSetting(catalog, node, node.wildcardPath)
  if (node.wildcardPath.length >= maxSchemaDepth) return
  const childSegments = isSection ? definedKeys : listWildcardSegments(node)
  for (const segment of childSegments) {
    const child = getChildSchemaNode(catalog, node, segment)
    if (child) yield* walkSettings(catalog, child)
  }
}

/**
 * Checks whether a node is listed as a setting of its own. An item of a list or map is not, because the
 * parent setting already states the item's type. The exception is an item that is itself a list: only its own
 * setting can state the type of the inner items.
 */
function needsOwnSetting(node: ChartSchemaNode): boolean {
  const lastSegment = node.wildcardPath.at(-1)
  const isItem = lastSegment === '[]' || lastSegment === '*'
  if (!isItem) return true
  return node.schema['type'] === 'array'
}

/** Returns `[]` for a list, `*` for a map whose values the schema defines, and otherwise nothing. */
function listWildcardSegments({ schema }: ChartSchemaNode): readonly string[] {
  if (schema['type'] === 'array') return ['[]']
  return isObject(schema['additionalProperties']) ? ['*'] : []
}

/** Lists the settings that were added, removed or changed between two chart versions, sorted by path. */
export function compareSettings(before: Catalog, after: Catalog): readonly SettingChange[] {
  const oldSummaries = summariseSettingsByPath(before)
  const newSummaries = summariseSettingsByPath(after)
  const allPaths = new Set([...oldSummaries.keys(), ...newSummaries.keys()])
  return [...allPaths]
    .toSorted()
    .map((path) => ({ path, before: oldSummaries.get(path) ?? null, after: newSummaries.get(path) ?? null }))
    .filter((change) => change.before !== change.after)
}

function summariseSettingsByPath(catalog: Catalog): Map<string, string> {
  const summariesByPath = new Map<string, string>()
  for (const setting of listChartSettings(catalog)) {
    const defaultSuffix = setting.default === undefined ? '' : ` = ${JSON.stringify(setting.default)}`
    summariesByPath.set(formatWildcardPath(setting.path), `${setting.type}${defaultSuffix}`)
  }
  return summariesByPath
}
