import MiniSearch, { type SearchOptions, type SearchResult } from 'minisearch'
import { type Catalog, type JsonObject, memoizePerObject } from '../../core/index.ts'
import { computeSearchEntryWeight } from './entry-weight.ts'
import { splitCamelCaseWords, toSingular } from './query.ts'
import {
  buildCatalogSearchEntries,
  buildGuideEntry,
  buildUserPathSearchEntries,
  type Guide,
  type LoadedLifetimes,
  type SearchEntry,
} from './search-entries.ts'
import { joinDocumentationTerms, synonymsByPath } from './synonyms.ts'
import { legacyKeyRenames } from '../../core/chart/legacy/rows.ts'

// Builds the full-text index of the settings with the library MiniSearch, and looks up words in it. An entry
// of the index is a setting, a section, or a guide such as a chapter of the runbook. A "field" here is one of
// the indexed texts of an entry, as in MiniSearch. A query consists of "words", and the index of "terms".

export interface SearchIndex {
  readonly entriesByPath: ReadonlyMap<string, SearchEntry>
  readonly fullTextIndex: MiniSearch
}

/** An entry that contains words of the query. */
export interface FullTextHit {
  readonly entry: SearchEntry
  readonly score: number
  /** Every word of the query is in its path, title or synonyms, and not just in its help. */
  readonly hasAllWordsOutsideHelp: boolean
  /** A word of the query is in its last key or synonyms, so it is not found only through its parents. */
  readonly matchesOwnKey: boolean
}

type GuideLister = () => readonly Guide[]

/** The indexed fields, each with the factor for a match in it. */
const boostsByField = {
  lastKey: 4,
  path: 1.5,
  title: 4,
  help: 0.5,
  synonyms: 3,
  formerPaths: 1.2,
  documentationTerms: 0.5, // What vCluster's documentation calls the same thing, such as "tenant cluster".
}

/**
 * The fields with running text. All other fields, such as the path and the title, are the "names" of an
 * entry.
 */
const proseFields: ReadonlySet<string> = new Set(['help', 'documentationTerms'])

/** In words up to this length, a typo often yields a different word, so none is allowed. */
const maxTypoFreeLength = 5

/** For each renamed setting, the paths that it had before, separated by spaces. */
const formerPathsByPath = new Map<string, string>()
for (const { from: formerPath, to: path } of legacyKeyRenames) {
  formerPathsByPath.set(path, `${formerPathsByPath.get(path) ?? ''} ${formerPath}`)
}

const listNoGuides: GuideLister = () => []

/** Caches one index for each pair of a function that lists guides, and a catalog. */
const getCachedIndexBuilder = memoizePerObject((listGuides: GuideLister) =>
  memoizePerObject((catalog: Catalog, settingLifetimes: LoadedLifetimes) =>
    indexEntries(buildCatalogSearchEntries(catalog, settingLifetimes, listGuides())),
  ),
)

/**
 * Indexes the guides, and the settings of all chart versions as seen from the catalog's version. The result
 * is cached. `settingLifetimes` is the same for all versions, so it is not part of the cache key.
 */
export function buildSearchIndex(
  catalog: Catalog,
  settingLifetimes: LoadedLifetimes,
  listGuides = listNoGuides,
): SearchIndex {
  const buildIndex = getCachedIndexBuilder(listGuides)
  return buildIndex(catalog, settingLifetimes)
}

/** Indexes paths that only the user's values have. */
export function buildUserPathIndex(
  catalog: Catalog,
  values: JsonObject,
  chartIndex: SearchIndex,
): SearchIndex {
  return indexEntries(buildUserPathSearchEntries(catalog, values, chartIndex.entriesByPath))
}

/** Indexes guides that depend on the configuration, which the cached index therefore cannot have. */
export function buildGuideIndex(guides: readonly Guide[]): SearchIndex {
  return indexEntries(guides.map(buildGuideEntry))
}

/**
 * Returns the entries that have every word of the query, best first. If no index has any, returns those that
 * have some of the words.
 */
export function findFullTextHits(indexes: readonly SearchIndex[], query: string): readonly FullTextHit[] {
  let hits = indexes.flatMap((index) => searchInIndex(index, query, { requiresAllWords: true }))
  if (hits.length === 0) {
    hits = indexes.flatMap((index) => searchInIndex(index, query, { requiresAllWords: false }))
  }
  return hits.toSorted((a, b) => b.score - a.score)
}

function indexEntries(entries: readonly SearchEntry[]): SearchIndex {
  const entriesByPath = new Map(entries.map((entry) => [entry.pathText, entry]))
  const fullTextIndex = new MiniSearch({
    idField: 'pathText',
    fields: Object.keys(boostsByField),
    tokenize: splitFieldIntoTerms,
    processTerm: (term) => toSingular(term.toLowerCase()),
    searchOptions: {
      tokenize: (query) => [...splitCamelCaseWords(query)],
      combineWith: 'AND',
      prefix: true,
      fuzzy: (term) => (term.length > maxTypoFreeLength ? 1 : false),
      boost: boostsByField,
      // These are the parameters of the ranking formula BM25. With `b: 0`, short titles do not rank higher
      // than long ones.
      bm25: { k: 1.2, b: 0, d: 0.5 },
      boostDocument: (pathText) =>
        computeSearchEntryWeight(entriesByPath.get(String(pathText)) as SearchEntry),
    },
  })
  fullTextIndex.addAll(entries.map(toIndexedFields))
  return { entriesByPath, fullTextIndex }
}

function toIndexedFields({ pathText, path, title, help, guide }: SearchEntry): Record<string, string> {
  return {
    pathText,
    lastKey: path.at(-1) ?? '',
    path: path.join(' '),
    title,
    help,
    synonyms: guide?.keywords ?? synonymsByPath[pathText] ?? '',
    formerPaths: formerPathsByPath.get(pathText) ?? '',
    documentationTerms: joinDocumentationTerms(`${title} ${help}`),
  }
}

/** Keys are also indexed whole: `highAvailability` gives high, availability and highavailability. */
function splitFieldIntoTerms(text: string, field?: string): string[] {
  const holdsKeys = field === 'lastKey' || field === 'path'
  const wholeKeys = holdsKeys ? text.toLowerCase().split(' ') : []
  return [...splitCamelCaseWords(text), ...wholeKeys]
}

/** Matches entries with any word of the query. Only the last word of the query may be unfinished. */
const anyWordOptions: SearchOptions = {
  combineWith: 'OR',
  prefix: (_, index, words) => index === words.length - 1,
}

/** A synonym for this very setting is a stronger match than its words elsewhere. */
const exactSynonymBoost = 12

/** Among entries that have only some words of the query, those with more of them in their names win. */
const boostPerWordInNames = 3

function searchInIndex(
  index: SearchIndex,
  query: string,
  { requiresAllWords }: { readonly requiresAllWords: boolean },
): readonly FullTextHit[] {
  const results = index.fullTextIndex.search(query, requiresAllWords ? {} : anyWordOptions)
  return results.map((result) => {
    const entry = index.entriesByPath.get(String(result.id)) as SearchEntry
    const wordsInEntry = new Set(result.queryTerms).size
    // One word of the query can match several terms, as `sync` matches `sync` and `syncer`. So the number of
    // terms is capped at the number of words.
    const wordsInNames = Math.min(wordsInEntry, countTermsInNames(result))
    const synonymBoost = isQueryAmongSynonyms(entry, query) ? exactSynonymBoost : 1
    const nameBoost = requiresAllWords ? 1 : boostPerWordInNames ** wordsInNames
    const matchedFields = Object.values(result.match).flat()
    return {
      entry,
      score: result.score * synonymBoost * nameBoost,
      hasAllWordsOutsideHelp: requiresAllWords && wordsInNames === wordsInEntry,
      matchesOwnKey: matchedFields.includes('lastKey') || matchedFields.includes('synonyms'),
    }
  })
}

function isNameField(field: string): boolean {
  return !proseFields.has(field)
}

function countTermsInNames({ match: fieldsByTerm }: SearchResult): number {
  return Object.values(fieldsByTerm).filter((fields) => fields.some(isNameField)).length
}

/** Checks whether the synonyms of an entry contain the words of the query, complete and in the same order. */
function isQueryAmongSynonyms({ pathText, guide }: SearchEntry, query: string): boolean {
  if (query === '') return false
  const synonymText = guide ? `${guide.title} ${guide.keywords}` : (synonymsByPath[pathText] ?? '')
  // The spaces around both texts keep the query from matching only a part of a word.
  return ` ${synonymText.toLowerCase()} `.includes(` ${query.toLowerCase()} `)
}
