import { type SearchGoal, searchGoals } from './goals.ts'
import { isFillerWord, normaliseQueryWords, splitCamelCaseWords, toSingular } from './query.ts'

// Finds the goals that a search query describes. A goal is something that users want, in their own words
// ("expose app"), together with the setting that provides it (`sync.toHost.ingresses`).

interface GoalMatch {
  readonly goal: SearchGoal
  /** Whether the goal's phrases match every word of the query, apart from filler words. */
  readonly coversWholeQuery: boolean
  readonly matchedWordCount: number
}

/** A lowercase word of the query. A name in camel case gives several. */
interface QueryWord {
  readonly text: string
  /** Whether it says nothing about the setting, like "how" or "the". */
  readonly isFiller: boolean
}

/** A word of the query, or several neighbouring words written as one. */
interface Term {
  readonly text: string
  readonly words: readonly QueryWord[]
}

/**
 * A phrase as the alternatives for each of its words: `expose|publish app` is
 * `[['expose', 'publish'], ['app']]`.
 */
type ParsedPhrase = readonly (readonly string[])[]

/** More goals than this would push all other results off the screen. */
const maxGoals = 3
const maxWordsPerTerm = 3

/** In shorter words, a typo often yields a different word. */
const minTypoWordLength = 7

const parsedGoals = searchGoals.map((goal) => ({ goal, phrases: goal.phrases.map(parsePhrase) }))

/** Returns the goals that have a phrase in the query. Those that match more of its words come first. */
export function findGoalsInQuery(query: string): readonly GoalMatch[] {
  const queryWords = parseQueryWords(query)
  const terms = listTerms(queryWords)
  const matches = parsedGoals.map(({ goal, phrases }): GoalMatch => {
    const matchedWords = phrases.flatMap((phrase) => findWordsOfPhrase(phrase, terms))
    return {
      goal,
      coversWholeQuery: queryWords.every((word) => word.isFiller || matchedWords.includes(word)),
      matchedWordCount: new Set(matchedWords.map(({ text }) => text)).size,
    }
  })
  return matches
    .filter(({ matchedWordCount }) => matchedWordCount > 0)
    .toSorted((a, b) => b.matchedWordCount - a.matchedWordCount)
    .slice(0, maxGoals)
}

/**
 * Returns the rule ID of the goal that best matches the query. A goal has a rule ID only if no setting meets
 * the goal; the lint rule then explains why.
 */
export function findRuleIdForSearchQuery(query: string): string | undefined {
  const [bestMatch] = findGoalsInQuery(query)
  return bestMatch?.goal.ruleId
}

function parsePhrase(phrase: string): ParsedPhrase {
  return phrase.split(/\s+/).map((alternatives) => alternatives.split('|').map(toSingular))
}

function parseQueryWords(query: string): readonly QueryWord[] {
  const typedWords = normaliseQueryWords(query)
  return typedWords.flatMap((typedWord) => {
    const isFiller = isFillerWord(typedWord, { queryWordCount: typedWords.length })
    return splitCamelCaseWords(typedWord).map((text) => ({ text, isFiller }))
  })
}

/**
 * Lists all terms of a query. `PersistentVolumeClaim`, `persistent volume claim` and `persistentvolumeclaim`
 * all have the term `persistentvolumeclaim`.
 */
function listTerms(queryWords: readonly QueryWord[]): readonly Term[] {
  const terms: Term[] = []
  for (const start of queryWords.keys()) {
    const maxEnd = Math.min(start + maxWordsPerTerm, queryWords.length)
    for (let end = start + 1; end <= maxEnd; end++) {
      const words = queryWords.slice(start, end)
      terms.push({ text: words.map(({ text }) => text).join(''), words })
    }
  }
  return terms
}

/**
 * Returns the words of the query that a phrase matches. Returns none unless the query has every word of the
 * phrase.
 */
function findWordsOfPhrase(phrase: ParsedPhrase, terms: readonly Term[]): readonly QueryWord[] {
  const matchedWords: QueryWord[] = []
  for (const alternatives of phrase) {
    const matchingTerms = terms.filter((term) => alternatives.some((word) => isSameWord(term, word)))
    if (matchingTerms.length === 0) return []
    matchedWords.push(...matchingTerms.flatMap(({ words }) => words))
  }
  return matchedWords
}

/**
 * Checks whether a term equals a word of a phrase. A long word may have one letter added, missing or
 * replaced.
 */
function isSameWord({ text, words }: Term, phraseWord: string): boolean {
  const singularText = toSingular(text)
  if (singularText === phraseWord) return true
  const mayHaveTypo =
    words.length === 1 && phraseWord.length >= minTypoWordLength && text[0] === phraseWord[0]
  if (!mayHaveTypo) return false
  return isOneEditApart(text, phraseWord) || isOneEditApart(singularText, phraseWord)
}

function isOneEditApart(text: string, word: string): boolean {
  let prefixLength = 0
  while (prefixLength < word.length && text[prefixLength] === word[prefixLength]) prefixLength++
  // After the common start, skip one letter in both texts, or in only one of them.
  const textRest = text.slice(prefixLength + 1)
  const wordRest = word.slice(prefixLength + 1)
  const isLetterReplaced = textRest === wordRest
  const isLetterAdded = textRest === word.slice(prefixLength)
  const isLetterMissing = text.slice(prefixLength) === wordRest
  return isLetterReplaced || isLetterAdded || isLetterMissing
}
