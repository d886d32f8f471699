import { type Catalog, getAtPath, type JsonObject, type Path } from '../../core/index.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import type { SettingTreeFilter } from './tree.ts'

// The filters of the settings tree. Each shows some of the settings, and expands the sections that lead to
// them. A filter tells for each item whether it is `hidden`, or is shown `collapsed` or `expanded`.

/** `changed` shows the settings that differ from the chart defaults, and `pro` those that need a licence. */
export type SettingsFilterId = 'all' | 'changed' | 'pro' | 'deprecated'

/** Matches the dots and the `[]` in a path such as `a.b[].c`. */
const pathSeparatorPattern = /\.|\[\]/g

export function createTreeFilter(
  filterId: SettingsFilterId,
  catalog: Catalog,
  overrides: JsonObject,
): SettingTreeFilter {
  switch (filterId) {
    case 'all':
      return () => 'collapsed'
    case 'changed':
      return ({ path }) => (getAtPath(overrides, path) === undefined ? 'hidden' : 'expanded')
    case 'pro':
      return createSchemaPathFilter(catalog.pro)
    case 'deprecated':
      return createSchemaPathFilter([...catalog.deprecated, ...catalog.rejected])
  }
}

/**
 * Shows the listed settings, everything below them, and their parents. A listed path may have wildcards, as
 * in `env[].name`. So has the path of an item's `schemaNode`, which is therefore the one that is compared.
 */
function createSchemaPathFilter(pathTexts: readonly string[]): SettingTreeFilter {
  const listedPaths = new Set(pathTexts)
  const parentsOfListedPaths = new Set(pathTexts.flatMap(listParentsOfPathText))
  return ({ schemaNode }) => {
    const isInListedSetting = formatPathPrefixes(schemaNode.path).some((prefix) => listedPaths.has(prefix))
    if (isInListedSetting) return 'collapsed'
    return parentsOfListedPaths.has(formatFullPath(schemaNode.path)) ? 'expanded' : 'hidden'
  }
}

/** The path `['a', 'b']` gives `a` and `a.b`. */
export function formatPathPrefixes(path: Path): readonly string[] {
  return path.map((_, index) => formatFullPath(path.slice(0, index + 1)))
}

/** The text `a.b[].c` gives `a`, `a.b` and `a.b[]`. */
function listParentsOfPathText(pathText: string): readonly string[] {
  const parents: string[] = []
  for (const match of pathText.matchAll(pathSeparatorPattern)) {
    const [separator] = match
    const textBeforeSeparator = pathText.slice(0, match.index)
    parents.push(textBeforeSeparator)
    if (separator === '[]') parents.push(textBeforeSeparator + separator)
  }
  return parents
}
