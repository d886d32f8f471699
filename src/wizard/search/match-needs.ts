import { needPhrases, rulesOfNeeds } from './need-phrases.ts'
import { isFiller, singular, splitWords, normalisedWords } from './query.ts'

/** A need that a query describes. */
interface MatchedNeed {
  /** The setting, followed by its names in other chart versions. */
  readonly paths: readonly string[]
  /** Its phrases explain every word of the query. */
  readonly isWhole: boolean
}

const needs = Object.entries(needPhrases).map(([paths, phrases]) => ({
  paths: paths.split(' '),
  phrases: phrases
    .split(/,\s*/)
    .map((phrase) => phrase.split(/\s+/).map((word) => word.split('|').map(singular))),
}))

/** A word of the query, or neighbours joined into one, with their positions. */
interface Term {
  readonly text: string
  readonly at: readonly number[]
}

/** `PersistentVolumeClaim`, `persistent volume claim` and `persistentvolumeclaim` all give the same term. */
const termsOf = (parts: readonly string[]): readonly Term[] =>
  parts.flatMap((_, from) =>
    [1, 2, 3]
      .filter((length) => from + length <= parts.length)
      .map((length) => ({
        text: parts.slice(from, from + length).join(''),
        at: Array.from({ length }, (__, index) => from + index),
      })),
  )

/** In shorter words, a typo often yields a different word. */
const shortestWithTypo = 7

/** Whether a term is the word, or a long word with one letter added, missing or replaced. */
function isSameWord({ text, at }: Term, word: string): boolean {
  if (singular(text) === word) return true
  const mayHaveTypo = at.length === 1 && word.length >= shortestWithTypo && text[0] === word[0]
  return mayHaveTypo && [text, singular(text)].some((form) => isOneEditApart(form, word))
}

function isOneEditApart(text: string, word: string): boolean {
  let same = 0
  while (same < word.length && text[same] === word[same]) same++
  const [rest, wordRest] = [text.slice(same + 1), word.slice(same + 1)]
  return rest === wordRest || rest === word.slice(same) || text.slice(same) === wordRest
}

/** The positions that a phrase explains; none unless the query has each of its words. */
function positionsOf(phrase: readonly (readonly string[])[], terms: readonly Term[]): readonly number[] {
  const found = phrase.map((words) => terms.filter((term) => words.some((word) => isSameWord(term, word))))
  return found.every((all) => all.length > 0) ? found.flat().flatMap(({ at }) => at) : []
}

/** More needs than this would push all other results off the screen. */
const maxNeeds = 3

/** The needs that have a phrase in the query. Those that explain more of its words come first. */
export function matchNeeds(query: string): readonly MatchedNeed[] {
  const words = normalisedWords(query)
  const parts = words.flatMap((word) =>
    splitWords(word).map((text) => ({ text, counts: !isFiller(word, words) })),
  )
  const terms = termsOf(parts.map(({ text }) => text))
  return needs
    .map(({ paths, phrases }) => {
      const explained = new Set(phrases.flatMap((phrase) => positionsOf(phrase, terms)))
      const isWhole = parts.every(({ counts }, at) => !counts || explained.has(at))
      return { paths, isWhole, size: new Set([...explained].map((at) => parts[at]?.text)).size }
    })
    .filter(({ size }) => size > 0)
    .toSorted((a, b) => b.size - a.size)
    .slice(0, maxNeeds)
}

/** The ID of the rule that answers a question better than any setting. */
export const ruleAnswering = (query: string): string | undefined =>
  rulesOfNeeds[matchNeeds(query)[0]?.paths[0] ?? '']
