// Wraps the comments that we write into values files, so that they fit the editor.

/** The columns that the editor shows in a window of 1280 px. */
export const commentWidth = 56

/** A last line with fewer characters, such as a single `for`, looks like a mistake. */
const minLastLineLength = 16

/** Even a deeply indented comment gets this many characters in each line. */
const minTextWidth = 24

/** A line may end after a clause only if this many characters come before the punctuation mark. */
const minClauseLength = 15
/** Matches a text up to its last punctuation mark that a space follows. */
const clausesPattern = new RegExp(`^.{${minClauseLength},}[;:,.](?= )`)

/** Returns the lines of a comment that starts at a column, without their indentation. */
export function wrapComment(text: string, column: number, prefix = '# '): readonly string[] {
  const maxLength = Math.max(minTextWidth, commentWidth - column - prefix.length)
  if (text.length <= maxLength) return [prefix + text]
  const spaceIndex = findBreakingSpace(text, maxLength)
  const canBreak = spaceIndex > 0
  if (!canBreak) return [prefix + text]
  return [prefix + text.slice(0, spaceIndex), ...wrapComment(text.slice(spaceIndex + 1), column, prefix)]
}

/**
 * Returns the index of the space at which the first line ends, or -1 if no space fits. A line ends with a
 * clause if it can.
 */
function findBreakingSpace(text: string, maxLength: number): number {
  // The space itself is not printed, so it may be one character beyond the limit.
  const longestLine = text.slice(0, maxLength + 1)
  const fittingClauses = clausesPattern.exec(longestLine)?.[0]
  if (fittingClauses !== undefined) return fittingClauses.length
  const lastSpaceIndex = longestLine.lastIndexOf(' ')
  const isRestLongEnough = text.length - lastSpaceIndex > minLastLineLength
  if (isRestLongEnough) return lastSpaceIndex
  // Only a word or two would be left, so the last two lines get a similar length instead.
  const middleIndex = Math.floor(text.length / 2) - 1
  const middleSpaceIndex = longestLine.indexOf(' ', middleIndex)
  return middleSpaceIndex > 0 ? middleSpaceIndex : lastSpaceIndex
}

/**
 * Joins each comment line to the line above, so that two texts can be compared regardless of where their
 * comments are wrapped.
 */
export const unwrapComments = (text: string): string => text.replaceAll(/\r?\n *# +/g, ' ')
