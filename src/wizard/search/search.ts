import { findGoalsInQuery } from './match-goals.ts'
import { removeRedundantResults } from './redundant-results.ts'
import { isPathQuery, maxQueryLength, removeFillerWords } from './query.ts'
import type { SearchEntry } from './search-entries.ts'
import { findFullTextHits, type FullTextHit, type SearchIndex } from './search-index.ts'

// The search for settings. It combines full-text hits with exact paths and with goals, and ranks them. A goal
// is something that users want, in their own words ("expose app"), for which we know the setting.

/** A result of a search. */
export interface FoundSetting extends SearchEntry {
  /**
   * Set if the result has exactly the path or key of the query, or meets the goal that the query describes.
   */
  readonly isDirectMatch?: true
}

type EntryFilter = (entry: SearchEntry) => boolean

/** Matches the start of a command-line flag, such as `--oidc-client-id` or `-v`. */
const flagPattern = /^--?[a-z]/

/** Matches a version of the chart, such as `0.36` or `vcluster v0.36.1`. */
const chartVersionPattern = /^(?:vcluster |chart )?v?0\.\d\d(?:\.\d*)?$/

/** The chart version is not a setting, so the index has its entry under this ID instead of a path. */
const chartVersionEntryId = 'set-up/chart'

/** Finds settings by path, title, help, synonym or goal, best first. `isIncluded` limits the results. */
export function searchSettings(
  indexes: readonly SearchIndex[],
  typedQuery: string,
  isIncluded: EntryFilter = () => true,
): readonly FoundSetting[] {
  const query = typedQuery.slice(0, maxQueryLength).trim()
  const lowerCaseQuery = query.toLowerCase()
  if (flagPattern.test(lowerCaseQuery)) return findFlagSettings(indexes, lowerCaseQuery).filter(isIncluded)
  if (chartVersionPattern.test(lowerCaseQuery)) {
    const versionEntry = findBestEntry(indexes, [chartVersionEntryId])
    return versionEntry && isIncluded(versionEntry) ? [versionEntry] : []
  }

  const hits = findFullTextHits(indexes, removeFillerWords(query))
  const hitEntries = hits.map(({ entry }) => entry)
  const goalEntries = findEntriesOfGoals(indexes, query)
  // The direct matches come first: by the whole path, by the end of the path, and by a goal.
  const directMatches = [
    ...hitEntries.filter(({ pathText }) => pathText.toLowerCase() === lowerCaseQuery),
    // `pickBestPathEndMatches` may keep only the first few entries, so excluded ones are removed beforehand.
    ...pickBestPathEndMatches(hitEntries.filter(isIncluded), query),
    ...goalEntries.wholeQueryEntries,
  ].map(markAsDirectMatch)
  // Then come the goals that only a part of the query describes, and last all full-text hits.
  const partialGoalResults = rankPartialGoals(goalEntries.partialQueryEntries, hits)
  const rankedResults = [...directMatches, ...partialGoalResults, ...hitEntries].filter(isIncluded)
  return removeRedundantResults(rankedResults, hits, lowerCaseQuery)
}

function markAsDirectMatch(entry: SearchEntry): FoundSetting {
  return { ...entry, isDirectMatch: true }
}

/**
 * Finds where to set a flag of a Kubernetes component: in its own form field, or among the extra arguments.
 */
function findFlagSettings(indexes: readonly SearchIndex[], query: string): readonly SearchEntry[] {
  const [flagName = ''] = query.split(/[=\s]/)
  const allEntries = indexes.flatMap((index) => [...index.entriesByPath.values()])
  // The entry for a single flag has it after a slash: `…extraArgs/--oidc-client-id`.
  const flagEntries = allEntries.filter(({ pathText }) => pathText.includes(`/${flagName}`))
  const argumentListEntries = allEntries.filter(({ pathText, stepTitle }) => {
    const isShownInForm = stepTitle !== null
    return isShownInForm && pathText.endsWith('.extraArgs')
  })
  return [...flagEntries, ...argumentListEntries]
}

/**
 * Returns the entry for one of several alternative paths. It prefers one that this chart version has and does
 * not deprecate.
 */
function findBestEntry(indexes: readonly SearchIndex[], paths: readonly string[]): SearchEntry | undefined {
  const candidates = paths
    .flatMap((path) => indexes.map((index) => index.entriesByPath.get(path)))
    .filter((entry) => entry !== undefined)
  const currentEntry = candidates.find(
    ({ onlyInOtherVersions, isDeprecated }) => !onlyInOtherVersions && !isDeprecated,
  )
  return currentEntry ?? candidates[0]
}

/**
 * A word such as `name` is the key of dozens of settings, which would push all other results off the screen.
 */
const maxOrdinaryWordMatches = 3

/**
 * Picks entries whose path ends with the query, such as `dnsConfig` or `limits.memory`. Settings of this
 * chart version are preferred, and an ordinary word gets only the first few.
 */
function pickBestPathEndMatches(entries: readonly SearchEntry[], query: string): readonly SearchEntry[] {
  const lowerCaseQuery = query.toLowerCase()
  // The leading dots make only whole keys match.
  const matches = entries.filter(({ path }) =>
    `.${path.join('.')}`.toLowerCase().endsWith(`.${lowerCaseQuery}`),
  )
  const matchesInThisVersion = matches.filter(({ onlyInOtherVersions }) => !onlyInOtherVersions)
  // A query is not an ordinary word if it is a path, or if the chart spells it with capitals. For example,
  // the query `dnsconfig` has matched the key `dnsConfig`, whereas the query `name` has only matched the key
  // `name`.
  const matchedKeys = matches.map(({ path }) => path.at(-1))
  const isSpelledDifferentlyInChart = matchedKeys.some((key) => key !== lowerCaseQuery)
  const isOrdinaryWord = !isSpelledDifferentlyInChart && !isPathQuery(query)
  if (isOrdinaryWord) return matchesInThisVersion.slice(0, maxOrdinaryWordMatches)
  return matchesInThisVersion.length > 0 ? matchesInThisVersion : matches
}

interface GoalEntries {
  /** The entries for goals that the whole query describes. */
  readonly wholeQueryEntries: readonly SearchEntry[]
  /** The entries for goals that only some words of the query describe. */
  readonly partialQueryEntries: readonly SearchEntry[]
}

function findEntriesOfGoals(indexes: readonly SearchIndex[], query: string): GoalEntries {
  const wholeQueryEntries: SearchEntry[] = []
  const partialQueryEntries: SearchEntry[] = []
  const goalMatches = isPathQuery(query) ? [] : findGoalsInQuery(query)
  for (const { goal, coversWholeQuery } of goalMatches) {
    const entry = findBestEntry(indexes, goal.paths)
    if (!entry) continue
    if (coversWholeQuery) wholeQueryEntries.push(entry)
    else partialQueryEntries.push(entry)
  }
  return { wholeQueryEntries, partialQueryEntries }
}

/**
 * Ranks the entries for goals that only a part of the query describes. A full-text hit is a better result if
 * it contains every word of the query outside its help text, for example in its title. Such hits are put
 * before the goals. Without such hits, the goals count as direct matches.
 */
function rankPartialGoals(
  goalEntries: readonly SearchEntry[],
  hits: readonly FullTextHit[],
): readonly FoundSetting[] {
  if (goalEntries.length === 0) return []
  const betterEntries = hits
    .filter(({ hasAllWordsOutsideHelp, entry }) => hasAllWordsOutsideHelp && !entry.onlyInOtherVersions)
    .map(({ entry }) => entry)
  if (betterEntries.length === 0) return goalEntries.map(markAsDirectMatch)
  return [...betterEntries, ...goalEntries]
}
