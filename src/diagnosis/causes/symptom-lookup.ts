import { findLongestFixedText, splitAlternatives } from '../regexp-parts.ts'
import { symptoms } from '../symptoms/index.ts'
import type { Symptom } from '../symptoms/symptom.ts'
import { SubstringSearch } from './substring-search.ts'

// Looks up symptoms (known error messages), by their ID or by a text that may show them. Running every
// regular expression on every line of a long log would be slow, so the lookup by text searches only for a
// fixed text that each expression requires.

/** One alternative of a symptom's pattern: `/a|b/` has the alternatives `/a/` and `/b/`. */
export interface PatternAlternative {
  readonly symptom: Symptom
  readonly pattern: RegExp
  /** A text that every match contains. It may be empty. */
  readonly fixedText: string
  /** Whether the pattern is plain text, without any syntax of regular expressions. */
  readonly isPlainText: boolean
}

interface PatternIndex {
  /** Finds the fixed texts of `searchableAlternatives`, and reports their indices in that list. */
  readonly fixedTextSearch: SubstringSearch
  readonly searchableAlternatives: readonly PatternAlternative[]
  /** These have no useful fixed text, so they may match any text. */
  readonly unsearchableAlternatives: readonly PatternAlternative[]
}

/** A shorter text occurs in too many lines to narrow the search. */
const minFixedTextLength = 4

let cachedIndex: PatternIndex | undefined

export function getSymptomById(id: string): Symptom {
  const symptom = symptoms.find((candidate) => candidate.id === id)
  if (!symptom) throw new Error(`unknown symptom ${id}`)
  return symptom
}

/** Returns the patterns of all symptoms that may match a text. The caller must still run them. */
export function findCandidatePatterns(text: string): ReadonlySet<PatternAlternative> {
  cachedIndex ??= buildPatternIndex()
  const { fixedTextSearch, searchableAlternatives, unsearchableAlternatives } = cachedIndex
  const candidates = new Set(unsearchableAlternatives)
  fixedTextSearch.forEachMatch(text, (alternativeIndex) => {
    const alternative = searchableAlternatives[alternativeIndex]
    if (alternative) candidates.add(alternative)
  })
  return candidates
}

function buildPatternIndex(): PatternIndex {
  const alternatives = symptoms.flatMap((symptom) =>
    symptom.patterns.flatMap((pattern) => listAlternatives(symptom, pattern)),
  )
  const searchableAlternatives = alternatives.filter(isSearchable)
  return {
    fixedTextSearch: new SubstringSearch(searchableAlternatives.map(({ fixedText }) => fixedText)),
    searchableAlternatives,
    unsearchableAlternatives: alternatives.filter((alternative) => !isSearchable(alternative)),
  }
}

function listAlternatives(symptom: Symptom, wholePattern: RegExp): readonly PatternAlternative[] {
  return splitAlternatives(wholePattern.source).map((source) => {
    const fixedText = findLongestFixedText(source)
    const pattern = new RegExp(source, wholePattern.flags)
    return { symptom, pattern, fixedText, isPlainText: fixedText === source }
  })
}

function isSearchable({ fixedText }: PatternAlternative): boolean {
  return fixedText.length >= minFixedTextLength
}
