import { symptoms } from '../symptoms/index.ts'
import type { Symptom } from '../symptoms/symptom.ts'
import { WordSearch } from './word-search.ts'

/** A pattern with text that each of its matches contains, so that only few lines of a long log are matched. */
export interface IndexedPattern {
  readonly symptom: Symptom
  readonly pattern: RegExp
  /** Empty if there is no such text, or it is too short to help. */
  readonly words: string
  /** The pattern is only this text. */
  readonly isPhrase: boolean
}

const leastWords = 4

const indexPattern = (symptom: Symptom, { source: whole, flags }: RegExp): readonly IndexedPattern[] =>
  alternativesIn(whole).map((source) => {
    const words = fixedWordsIn(source)
    return {
      symptom,
      pattern: new RegExp(source, flags),
      words: words.length < leastWords ? '' : words,
      isPhrase: words === source,
    }
  })

function buildIndex() {
  const patterns = symptoms.flatMap((symptom) => symptom.seen.flatMap((seen) => indexPattern(symptom, seen)))
  const indexed = patterns.filter(({ words }) => words !== '')
  const others = patterns.filter(({ words }) => words === '')
  return { indexed, others, search: new WordSearch(indexed.map(({ words }) => words)) }
}

let index: ReturnType<typeof buildIndex> | undefined

/** The patterns of all symptoms that may match a text. */
export function candidatePatterns(text: string): ReadonlySet<IndexedPattern> {
  const { indexed, others, search } = (index ??= buildIndex())
  const found = new Set(others)
  search.search(text, (word) => {
    const pattern = indexed[word]
    if (pattern) found.add(pattern)
  })
  return found
}

export function symptomWith(id: string): Symptom {
  const found = symptoms.find((one) => one.id === id)
  if (!found) throw new Error(`unknown symptom ${id}`)
  return found
}

/** A part of a pattern: a character with its backslash, a set in brackets, or one sign. */
const tokens = /\\.|\[(?:[^\]\\]|\\.)*\]|[^]/g

/** The parts between the `|` that are outside of parentheses. */
function alternativesIn(source: string): readonly string[] {
  const parts = ['']
  let depth = 0
  for (const [token] of source.matchAll(tokens)) {
    if (token === '(') depth++
    else if (token === ')') depth--
    if (token === '|' && depth === 0) parts.push('')
    else parts[parts.length - 1] += token
  }
  return parts
}

/** The longest text that every match contains. A line break stands for everything that may differ. */
function fixedWordsIn(source: string): string {
  let text = ''
  let depth = 0
  const all = [...source.matchAll(/\{\d+(?:,\d*)?\}|\\.|\[(?:[^\]\\]|\\.)*\]|[^]/g)].map(([token]) => token)
  for (const token of all) {
    if (/^(?:[?*]|\{\d)/.test(token)) text = `${text.slice(0, -1)}\n`
    else if (token === '(' || token === ')') {
      depth += token === '(' ? 1 : -1
      text += '\n'
    } else if (depth > 0 || /^(?:[.^$+]|\[.*|\\[a-zA-Z0-9])$/s.test(token)) text += '\n'
    else text += token.replace('\\', '')
  }
  return text.split('\n').reduce((longest, one) => (one.length > longest.length ? one : longest), '')
}
