import {
  type Catalog,
  findChartSetting,
  type ChartSetting,
  getAtPath,
  type Path,
} from '../../../core/index.ts'
import { formatFullPath } from '../../../wizard/search/path-text.ts'

// Looks up what the chart's schema says about a setting, such as its type and default, and caches the result.

type SettingsByPathText = Map<string, ChartSetting | null>

const cachesByCatalog = new WeakMap<Catalog, SettingsByPathText>()

/** Limits each cache, because users can create any number of keys. */
const maxCachedSettings = 5000

/** Matches a key that is the index of a list item, such as `0`. */
const listIndexPattern = /^\d+$/

/**
 * Returns the setting at a path, or null if the chart lacks it. Repeated calls return the same object,
 * because the form calls this in store selectors, where a new object would cause another render.
 * @param pathText the key in the cache; pass it if it is already known
 */
export function lookUpSetting(
  catalog: Catalog,
  path: Path,
  pathText = formatFullPath(path),
): ChartSetting | null {
  const cache = getCache(catalog)
  const cachedSetting = cache.get(pathText)
  if (cachedSetting !== undefined) return cachedSetting
  const setting = findSettingWithDefault(catalog, path)
  cache.set(pathText, setting)
  return setting
}

/** Like `lookUpSetting`, for a dotted path whose keys contain no dots. */
export function lookUpDottedSetting(catalog: Catalog, dottedPath: string): ChartSetting | null {
  return lookUpSetting(catalog, dottedPath.split('.'), dottedPath)
}

/** Returns the cache of a catalog. A full cache is replaced with an empty one. */
function getCache(catalog: Catalog): SettingsByPathText {
  const cache = cachesByCatalog.get(catalog)
  if (cache && cache.size <= maxCachedSettings) return cache
  const emptyCache: SettingsByPathText = new Map()
  cachesByCatalog.set(catalog, emptyCache)
  return emptyCache
}

/**
 * The schema has no defaults for the keys of free-form maps, such as `requests.cpu`, so this takes them from
 * the chart's values.
 */
function findSettingWithDefault(catalog: Catalog, path: Path): ChartSetting | null {
  const setting = findChartSetting(catalog, path)
  if (!setting || setting.default !== undefined) return setting
  // Helm replaces a list as a whole, so no default applies within a list item.
  const isInList = path.some((key) => listIndexPattern.test(key))
  if (isInList) return setting
  return { ...setting, default: getAtPath(catalog.defaults, path) }
}
