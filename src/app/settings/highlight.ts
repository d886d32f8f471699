interface TextPart {
  readonly text: string
  readonly isMatch: boolean
}

/**
 * Splits a text into the parts that match a search word and those that do not, so that the matches can be
 * highlighted. With the word `sync`, the text `toSyncer` becomes `to`, `Sync` and `er`.
 * @param searchWords must be in lower case, and none may be empty
 */
export function splitBySearchMatches(text: string, searchWords: readonly string[]): readonly TextPart[] {
  const matchedIndexes = findMatchedIndexes(text, searchWords)
  const parts: TextPart[] = []
  let partStart = 0
  for (let index = 1; index <= text.length; index++) {
    const isMatch = matchedIndexes.has(partStart)
    const isEndOfPart = index === text.length || matchedIndexes.has(index) !== isMatch
    if (!isEndOfPart) continue
    parts.push({ text: text.slice(partStart, index), isMatch })
    partStart = index
  }
  return parts
}

/** Returns the indexes of all characters that belong to an occurrence of a search word. */
function findMatchedIndexes(text: string, searchWords: readonly string[]): ReadonlySet<number> {
  const matchedIndexes = new Set<number>()
  const lowerText = text.toLowerCase()
  // In some languages, lower case has another length. The indexes would be wrong, so nothing is highlighted.
  if (lowerText.length !== text.length) return matchedIndexes
  for (const word of searchWords) {
    let start = lowerText.indexOf(word)
    while (start >= 0) {
      const end = start + word.length
      for (let index = start; index < end; index++) matchedIndexes.add(index)
      start = lowerText.indexOf(word, end)
    }
  }
  return matchedIndexes
}
