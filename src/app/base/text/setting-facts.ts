import { type Catalog, describe, type Field, get, type Path } from '../../../core/index.ts'
import { pathText } from '../../../wizard/search/path-text.ts'

const cache = new WeakMap<Catalog, Map<string, Field | null>>()
/** Limits the cache, because users can create any number of keys. */
const maxKnown = 5000

/**
 * Schema facts for any path; null if the chart lacks the setting. Returns the same object each time, as fields require.
 * @param text the path as text, if it is already known
 */
export function factsAt(catalog: Catalog, path: Path, text = pathText(path)): Field | null {
  let known = cache.get(catalog)
  if (!known || known.size > maxKnown) cache.set(catalog, (known = new Map()))
  let facts = known.get(text)
  if (facts === undefined) {
    facts = describe(catalog, path)
    // The schema has no defaults for the keys of free-form maps, such as `requests.cpu`. List items have none: Helm replaces lists.
    const isInList = path.some((key) => /^\d+$/.test(key))
    if (facts && facts.default === undefined && !isInList)
      facts = { ...facts, default: get(catalog.defaults, path) }
    known.set(text, facts)
  }
  return facts
}

/** The same for a dotted path of fixed keys. */
export const factsOf = (catalog: Catalog, dotted: string): Field | null =>
  factsAt(catalog, dotted.split('.'), dotted)
