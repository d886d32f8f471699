import MiniSearch, { type SearchOptions } from 'minisearch'
import { legacyKeyRenames } from '../../core/exchange/import/index.ts'
import { type Catalog, type JsonObject, memoizePerObject } from '../../core/index.ts'
import { fieldsWithoutLens } from '../steps/field-index.ts'
import { formatFullPath } from './path-text.ts'
import { matchNeeds } from './match-needs.ts'
import { removeFillerWords, isPathQuery, maxQueryLength, toSingular, splitWords } from './query.ts'
import {
  buildCatalogSearchEntries,
  type Guide,
  type LoadedLifetimes,
  buildUserPathSearchEntries,
  type SearchEntry,
} from './search-entries.ts'
import { listUpstreamTerms, synonyms } from './synonyms.ts'

// The full-text search for settings, built on MiniSearch. A `SearchEntry` is the searchable data of one
// setting. A need is a goal in the user's own words, such as "expose app", for which we know the setting.
// `searchSettings` is the entry point.

//
// In a `SearchEntry`, `text` is the path as text, and `field` the path of the value to edit. `elsewhere` is
// set if only other chart versions have the setting, and `guide` if the result is a guide, not a setting.
/** Position of each setting among all fields of the steps, starting at 0. */
const fieldOrderByPath = new Map(
  fieldsWithoutLens.map(({ path }, order) => [path, order]).toReversed() as [string, number][],
)

/** Searchable settings by their path text. */
export interface SearchIndex {
  readonly docs: ReadonlyMap<string, SearchEntry>
  readonly words: MiniSearch
}

/** The factors by which a match is weighted. */
const weights = {
  guide: 1.6,
  firstWizardField: 3,
  wizardPenaltyPerKey: 0.1,
  otherPenaltyPerKey: 0.08,
  penaltyPerWildcard: 0.3,
  otherChartVersion: 0.05,
  deprecated: 0.2,
  exactSynonym: 12,
  perWordInNames: 3,
}

/**
 * Returns the ranking weight of a setting. The wizard's fields rank highest, in their order. Other settings
 * follow by depth. Deprecated settings, and those of other chart versions, come last.
 */
function computeWeight({
  path,
  editedPath,
  stepTitle,
  isDeprecated,
  onlyInOtherVersions,
  guide,
}: SearchEntry): number {
  if (guide) return weights.guide
  // A setting that a step edits without a field of its own ranks after the last field.
  const order =
    fieldOrderByPath.get(formatFullPath(editedPath)) ??
    (stepTitle === null ? undefined : fieldsWithoutLens.length)
  const wildcardCount = path.filter((key) => key === '[]' || key === '*').length
  const rank =
    order === undefined
      ? 1 / (1 + weights.otherPenaltyPerKey * path.length + weights.penaltyPerWildcard * wildcardCount)
      : weights.firstWizardField -
        order / fieldsWithoutLens.length -
        weights.wizardPenaltyPerKey * path.length
  if (onlyInOtherVersions) return rank * weights.otherChartVersion
  return isDeprecated ? rank * weights.deprecated : rank
}

const oldPathsByPath = new Map<string, string>()
for (const { from, to } of legacyKeyRenames) oldPathsByPath.set(to, `${oldPathsByPath.get(to) ?? ''} ${from}`)

function indexDocs(settingDocs: readonly SearchEntry[]): SearchIndex {
  const docs = new Map(settingDocs.map((doc) => [doc.pathText, doc]))
  const words = new MiniSearch({
    idField: 'text',
    // `also` has synonyms, `old` the setting's former paths, and `renamed` the terms of vCluster's
    // documentation.
    fields: ['key', 'path', 'title', 'help', 'also', 'old', 'renamed'],
    // Also index whole keys: highavailability.
    tokenize: (text, field) => [
      ...splitWords(text),
      ...(field === 'key' || field === 'path' ? text.toLowerCase().split(' ') : []),
    ],
    processTerm: (term) => toSingular(term.toLowerCase()),
    searchOptions: {
      tokenize: (query) => [...splitWords(query)],
      combineWith: 'AND',
      prefix: true,
      // Allow one typo in long words only: in short ones, it often yields a different word.
      fuzzy: (term) => (term.length > 5 ? 1 : false),
      boost: { key: 4, title: 4, also: 3, path: 1.5, old: 1.2, help: 0.5, renamed: 0.5 },
      // Short titles should not rank higher than long ones.
      bm25: { k: 1.2, b: 0, d: 0.5 },
      boostDocument: (text) => computeWeight(docs.get(String(text)) as SearchEntry),
    },
  })
  words.addAll(
    settingDocs.map(({ pathText, path, title, help, guide }) => ({
      text: pathText,
      key: path.at(-1) ?? '',
      path: path.join(' '),
      title,
      help,
      also: guide?.keywords ?? synonyms[pathText] ?? '',
      renamed: listUpstreamTerms(`${title} ${help}`),
      old: oldPathsByPath.get(pathText) ?? '',
    })),
  )
  return { docs, words }
}

const listNoGuides = (): readonly Guide[] => []

const getCachedIndexer = memoizePerObject((guides: typeof listNoGuides) =>
  memoizePerObject((catalog: Catalog, lifetimes: LoadedLifetimes) =>
    indexDocs(buildCatalogSearchEntries(catalog, lifetimes, guides())),
  ),
)

/**
 * Indexes the settings of all chart versions, as seen from one of them. Cached per catalog and list of
 * guides.
 */
export const buildSearchIndex = (
  catalog: Catalog,
  lifetimes: LoadedLifetimes,
  guides = listNoGuides,
): SearchIndex => getCachedIndexer(guides)(catalog, lifetimes)

/** Indexes paths that only the user's values have. */
export const buildUserPathIndex = (
  catalog: Catalog,
  values: JsonObject,
  chartIndex: SearchIndex,
): SearchIndex => indexDocs(buildUserPathSearchEntries(catalog, values, chartIndex.docs))

/** A result of a search. */
export interface FoundSetting extends SearchEntry {
  /** Set if the result has exactly the path of the query, or meets the need that the query describes. */
  readonly isAnswer?: true
}

interface Hit {
  readonly doc: SearchEntry
  readonly score: number
  /** Every word of the query is in its path, title or synonyms. */
  readonly matchesNames: boolean
  /** A word of the query is in its own key or synonyms, so it is not found only through its parents. */
  readonly matchesOwnKey: boolean
}

const isSynonymQuery = ({ pathText, guide }: SearchEntry, query: string): boolean =>
  query !== '' &&
  ` ${guide ? `${guide.title} ${guide.keywords}` : (synonyms[pathText] ?? '')} `
    .toLowerCase()
    .includes(` ${query} `)

const proseFields: ReadonlySet<string> = new Set(['help', 'renamed'])

/**
 * Returns the results that match every word, best first. If no index has any, returns those that match some
 * words.
 */
function findHits(indexes: readonly SearchIndex[], query: string): readonly Hit[] {
  const search = (options: SearchOptions, requiresAllWords: boolean): readonly Hit[] =>
    indexes.flatMap(({ words, docs }) =>
      words.search(query, options).map(({ id, score, queryTerms, match }) => {
        const doc = docs.get(String(id)) as SearchEntry
        const fieldsByTerm = Object.values(match)
        const termCount = new Set(queryTerms).size
        const termsInNames = fieldsByTerm.filter((fields) => fields.some((field) => !proseFields.has(field)))
        const nameMatchCount = Math.min(termCount, termsInNames.length)
        // A synonym for this very setting is a stronger match than its words elsewhere.
        const synonymBoost = isSynonymQuery(doc, query.toLowerCase()) ? weights.exactSynonym : 1
        // Among partial matches, those with more words in their names win.
        const nameBoost = requiresAllWords ? 1 : weights.perWordInNames ** nameMatchCount
        return {
          doc,
          score: score * synonymBoost * nameBoost,
          matchesNames: requiresAllWords && nameMatchCount === termCount,
          matchesOwnKey: fieldsByTerm.flat().some((field) => field === 'key' || field === 'also'),
        }
      }),
    )
  let hits = search({}, true)
  if (hits.length === 0) {
    // Only the last word of a sentence may be unfinished.
    hits = search({ combineWith: 'OR', prefix: (_, index, { length }) => index === length - 1 }, false)
  }
  return hits.toSorted((a, b) => b.score - a.score)
}

/**
 * Returns at most one setting from the paths of a need. It prefers one that this chart version has and does
 * not deprecate.
 */
function findDocForNeed(indexes: readonly SearchIndex[], paths: readonly string[]): readonly SearchEntry[] {
  const candidates = paths.flatMap((path) => indexes.flatMap(({ docs }) => docs.get(path) ?? []))
  const bestDoc =
    candidates.find(({ onlyInOtherVersions, isDeprecated }) => !onlyInOtherVersions && !isDeprecated) ??
    candidates[0]
  return bestDoc ? [bestDoc] : []
}

/**
 * Merges a section and its `enabled` switch, or a list and its items, into one result. Also drops results
 * that match only because they are below a better result.
 */
function withoutRepeats(
  rankedResults: readonly FoundSetting[],
  hits: readonly Hit[],
): readonly FoundSetting[] {
  const pathsMatchingOwnKey = new Set(
    hits.filter(({ matchesOwnKey }) => matchesOwnKey).map(({ doc }) => doc.pathText),
  )
  const sections = new Map(
    rankedResults
      .filter(({ path, editedPath }) => editedPath.length > path.length)
      .map((doc) => [formatFullPath(doc.editedPath), doc]),
  )
  const rankedPaths = new Set(rankedResults.map(({ pathText }) => pathText))
  const resultsByPath = new Map<string, FoundSetting>()
  for (const result of rankedResults) {
    const doc = (result.isAnswer ? undefined : sections.get(result.pathText)) ?? result
    const isBelowEarlierResult = doc.path.some((_, length) =>
      resultsByPath.has(formatFullPath(doc.path.slice(0, length))),
    )
    const isItemOfListedSetting =
      !doc.isAnswer && doc.path.at(-1) === '[]' && rankedPaths.has(formatFullPath(doc.path.slice(0, -1)))
    const matchesOnlyThroughParent =
      isBelowEarlierResult && !doc.isAnswer && !pathsMatchingOwnKey.has(doc.pathText)
    if (resultsByPath.has(doc.pathText) || isItemOfListedSetting || matchesOnlyThroughParent) continue
    resultsByPath.set(doc.pathText, doc)
  }
  return [...resultsByPath.values()]
}

const markAsAnswer = (doc: SearchEntry): FoundSetting => ({ ...doc, isAnswer: true })

/**
 * A word such as `name` is the key of dozens of settings, which would push all other results off the screen.
 */
const maxExactKeyResults = 3

/**
 * Returns the settings whose path ends with the query, such as `dnsConfig` or `limits.memory`, best first.
 */
function findExactKeys(docs: readonly SearchEntry[], query: string): readonly SearchEntry[] {
  const lowerCaseQuery = query.toLowerCase()
  const exactDocs = docs.filter(({ path }) =>
    `.${path.join('.')}`.toLowerCase().endsWith(`.${lowerCaseQuery}`),
  )
  const docsInThisVersion = exactDocs.filter(({ onlyInOtherVersions }) => !onlyInOtherVersions)
  const isPlainWord = exactDocs.every(({ path }) => path.at(-1) === lowerCaseQuery) && !isPathQuery(query)
  if (isPlainWord) return docsInThisVersion.slice(0, maxExactKeyResults)
  return docsInThisVersion.length > 0 ? docsInThisVersion : exactDocs
}

/**
 * Finds settings by path, title, help or synonym. The order: the exact path, exact keys, needs that the whole
 * query describes, settings with all words in their names, needs that a part of the query describes, and
 * scattered words.
 */
export function searchSettings(
  indexes: readonly SearchIndex[],
  query: string,
  isIncluded: (doc: SearchEntry) => boolean = () => true,
): readonly FoundSetting[] {
  const trimmedQuery = query.slice(0, maxQueryLength).trim()
  const lowerCaseQuery = trimmedQuery.toLowerCase()
  const isFlag = /^--?[a-z]/.test(lowerCaseQuery)
  if (isFlag) return findFlagSettings(indexes, lowerCaseQuery).filter(isIncluded)
  // A version number leads to the choice of the chart version.
  if (/^(?:vcluster |chart )?v?0\.\d\d(?:\.\d*)?$/.test(lowerCaseQuery))
    return findDocForNeed(indexes, ['set-up/chart']).filter(isIncluded)
  const hits = findHits(indexes, removeFillerWords(trimmedQuery))
  const hitDocs = hits.map(({ doc }) => doc)
  const needs = isPathQuery(trimmedQuery) ? [] : matchNeeds(trimmedQuery)
  const findNeedDocs = (isWhole: boolean): readonly SearchEntry[] =>
    needs.filter((need) => need.isWhole === isWhole).flatMap(({ paths }) => findDocForNeed(indexes, paths))
  const partialNeedDocs = findNeedDocs(false)
  const nameHits =
    partialNeedDocs.length === 0
      ? []
      : hits.filter(({ matchesNames, doc }) => matchesNames && !doc.onlyInOtherVersions)
  const exactPaths = hitDocs.filter(({ pathText }) => pathText.toLowerCase() === lowerCaseQuery)
  const rankedResults = [
    ...[...exactPaths, ...findExactKeys(hitDocs.filter(isIncluded), trimmedQuery), ...findNeedDocs(true)].map(
      markAsAnswer,
    ),
    ...nameHits.map(({ doc }) => doc),
    ...(nameHits.length > 0 ? partialNeedDocs : partialNeedDocs.map(markAsAnswer)),
    ...hitDocs,
  ]
  return withoutRepeats(rankedResults.filter(isIncluded), hits)
}

/** Finds where to set a flag of a Kubernetes component: in its own field, or among the extra flags. */
function findFlagSettings(indexes: readonly SearchIndex[], query: string): readonly SearchEntry[] {
  const [flag = ''] = query.split(/[=\s]/)
  const allDocs = indexes.flatMap(({ docs }) => [...docs.values()])
  const flagFields = allDocs.filter(({ pathText }) => pathText.includes(`/${flag}`))
  return [
    ...flagFields,
    ...allDocs.filter(({ pathText, stepTitle }) => stepTitle !== null && pathText.endsWith('.extraArgs')),
  ]
}
