import {
  type Catalog,
  findChartSetting,
  type ChartSetting,
  getAtPath,
  type Path,
} from '../../../core/index.ts'
import { formatFullPath } from '../../../wizard/search/path-text.ts'

// Looks up what the chart's schema says about a setting, such as its type and default, and caches the result.

const cache = new WeakMap<Catalog, Map<string, ChartSetting | null>>()
/** Limits the cache, because users can create any number of keys. */
const maxCachedSettings = 5000

/**
 * Returns null if the chart lacks the setting. Otherwise it returns the same object each time, as form fields
 * require.
 * @param text the path as text, if it is already known
 */
export function lookUpSetting(
  catalog: Catalog,
  path: Path,
  text = formatFullPath(path),
): ChartSetting | null {
  let factsByPath = cache.get(catalog)
  if (!factsByPath || factsByPath.size > maxCachedSettings) {
    factsByPath = new Map()
    cache.set(catalog, factsByPath)
  }
  let facts = factsByPath.get(text)
  if (facts === undefined) {
    facts = findChartSetting(catalog, path)
    // The schema has no defaults for the keys of free-form maps, such as `requests.cpu`. List items have
    // none: Helm replaces lists.
    // A key of only digits is the index of a list item.
    const isInList = path.some((key) => /^\d+$/.test(key))
    if (facts && facts.default === undefined && !isInList)
      facts = { ...facts, default: getAtPath(catalog.defaults, path) }
    factsByPath.set(text, facts)
  }
  return facts
}

/** Like `lookUpSetting`, for a dotted path whose keys contain no dots. */
export const lookUpDottedSetting = (catalog: Catalog, dotted: string): ChartSetting | null =>
  lookUpSetting(catalog, dotted.split('.'), dotted)
