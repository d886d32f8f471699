// Small helpers for file paths, lines and sorted lists.

/** Returns the last part of a path, with `/` or `\` between its parts. */
export function getBaseName(filePath: string): string {
  const lastSeparatorIndex = Math.max(filePath.lastIndexOf('/'), filePath.lastIndexOf('\\'))
  return filePath.slice(lastSeparatorIndex + 1)
}

/** Returns the folder of a path, without a slash at its end. The result is empty if there is none. */
export function getFolderPath(filePath: string): string {
  const baseNameStart = filePath.length - getBaseName(filePath).length
  const hasFolder = baseNameStart > 0
  return hasFolder ? filePath.slice(0, baseNameStart - 1) : ''
}

/** Counts the white space at the start of a line. For a blank line, that is its whole length. */
export const measureIndent = (line: string): number => line.length - line.trimStart().length

/**
 * Counts the matching items at the start of a list, which is also the index of the first item that does not
 * match. It uses binary search, so no item after that one may match. For `[1, 3, 8]` and
 * `(item) => item < 5`, the result is 2.
 */
export function countLeadingMatches<Item>(
  sortedItems: readonly Item[],
  isMatch: (item: Item) => boolean,
): number {
  let low = 0
  let high = sortedItems.length
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (isMatch(sortedItems[middle] as Item)) {
      low = middle + 1
    } else {
      high = middle
    }
  }
  return low
}

export const escapeAsUnicode = (character: string): string =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
