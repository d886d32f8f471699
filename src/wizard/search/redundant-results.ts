import { formatFullPath } from './path-text.ts'
import type { SearchEntry } from './search-entries.ts'
import type { FullTextHit } from './search-index.ts'

// Shortens the results of a search for settings, so that each result tells the user something new.

interface SearchResult extends SearchEntry {
  /** Set if the result is exactly what the query asks for, for example because it has the typed path. */
  readonly isDirectMatch?: true
}

/**
 * Returns the results in their order, with three changes:
 * 1. A switch such as `telemetry.enabled` is replaced by its section `telemetry`, if that is a result too.
 * 2. A result is dropped if its path has occurred before.
 * 3. A result is dropped if it adds nothing to a setting that contains it.
 *
 * A direct match is exempt from the changes 1 and 3, and a result with the query as its title from 3.
 */
export function removeRedundantResults(
  rankedResults: readonly SearchResult[],
  hits: readonly FullTextHit[],
  lowerCaseQuery: string,
): readonly SearchResult[] {
  const foundPaths = new Set(rankedResults.map(({ pathText }) => pathText))
  const ownKeyHits = hits.filter(({ matchesOwnKey }) => matchesOwnKey)
  const pathsMatchingOwnKey = new Set(ownKeyHits.map(({ entry }) => entry.pathText))

  const keptResults = new Map<string, SearchResult>()
  for (const result of replaceSwitchesBySections(rankedResults)) {
    if (keptResults.has(result.pathText)) continue
    if (!result.isDirectMatch && result.title.toLowerCase() !== lowerCaseQuery) {
      if (isItemOfFoundList(result, foundPaths)) continue
      // The query "ingress" matches the setting `ingress` by its own key. It matches `ingress.host` only
      // through the parent, so `ingress.host` is dropped once `ingress` is kept.
      const matchesOwnKey = pathsMatchingOwnKey.has(result.pathText)
      if (!matchesOwnKey && hasKeptAncestor(result, keptResults)) continue
    }
    keptResults.set(result.pathText, result)
  }
  return [...keptResults.values()]
}

function replaceSwitchesBySections(results: readonly SearchResult[]): readonly SearchResult[] {
  const sectionsBySwitchPath = new Map<string, SearchResult>()
  for (const result of results) {
    // A section with a switch has the path of that switch as its `editedPath`. For all other entries,
    // `editedPath` equals `path`.
    const isSectionWithSwitch = result.editedPath.length > result.path.length
    if (isSectionWithSwitch) sectionsBySwitchPath.set(formatFullPath(result.editedPath), result)
  }
  return results.map((result) => {
    if (result.isDirectMatch) return result
    return sectionsBySwitchPath.get(result.pathText) ?? result
  })
}

/**
 * Checks whether a result stands for the items of a list, such as `env[]`, and the list `env` was found too.
 */
function isItemOfFoundList({ path }: SearchResult, foundPaths: ReadonlySet<string>): boolean {
  const isListItem = path.at(-1) === '[]'
  return isListItem && foundPaths.has(formatFullPath(path.slice(0, -1)))
}

function hasKeptAncestor({ path }: SearchResult, keptResults: ReadonlyMap<string, SearchResult>): boolean {
  return path.some((_, depth) => keptResults.has(formatFullPath(path.slice(0, depth))))
}
