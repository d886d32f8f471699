// Small helpers for file paths, lines and sorted lists.

/** Returns the last part of a path, with `/` or `\` between its parts. */
export const getBaseName = (filePath: string): string =>
  filePath.slice(Math.max(filePath.lastIndexOf('/'), filePath.lastIndexOf('\\')) + 1)

/** Returns the folder of a path, without a slash at its end. The result is empty if there is none. */
export const getFolderPath = (filePath: string): string =>
  filePath.slice(0, Math.max(0, filePath.length - getBaseName(filePath).length - 1))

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
    const middle = (low + high) >> 1
    if (isMatch(sortedItems[middle] as Item)) {
      low = middle + 1
    } else {
      high = middle
    }
  }
  return low
}
