import { t } from '../../../i18n/index.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult } from './paste-repair.ts'

// Removes line numbers that were pasted along with a text.

/** Matches a line number as `cat -n`, editors, `grep -n`, numbered lists and `bat` write it. */
const lineNumberPrefix = /^[ \t]*(\d{1,6})(?:[ \t]*[|│┃┆]|[.:)])?(?:(?=[ \t])|$|(?<=[|│┃┆:])(?=\S))/

/** Matches the time at the start of a log line, whose hour is not a line number. */
const timeOfDay = /^[ \t]*\d\d?:[0-5]\d:[0-5]\d(?![\d:])/

/** The frame that `bat` draws around a file. */
const batFrame = /^[ \t]*(?:[─━]+[┬┼┴]?[─━]*|[│┃] File: .*)$/

const describeDamage = (): string => t`Line numbers were copied with the text. They are not part of the file.`

/**
 * Removes numbers in front of every line, or on lines of their own, as some web pages copy them. Returns null
 * if there are none.
 * @param isText recognises a line of the text itself; at least one is needed
 */
export function removeLineNumbers(
  lines: readonly string[],
  isText: (line: string) => boolean = isKeyLine,
): PasteRepairResult | null {
  return removeNumberPrefixes(lines, isText) ?? removeNumberLines(lines, isText)
}

function removeNumberPrefixes(
  lines: readonly string[],
  isText: (line: string) => boolean,
): PasteRepairResult | null {
  let previousNumber: number | null = null
  let firstIndex = 0
  const contents: string[] = []
  for (const [index, line] of lines.entries()) {
    const match = timeOfDay.test(line) ? null : lineNumberPrefix.exec(line)
    if (!match) {
      if (!isBlankLine(line) && !batFrame.test(line)) return null
      contents.push('')
      continue
    }
    const number = Number(match[1])
    if (previousNumber !== null && number !== previousNumber + 1) return null
    if (previousNumber === null) firstIndex = index
    previousNumber = number
    contents.push(line.slice(match[0].length))
  }
  if (previousNumber === null || !contents.some(isText)) return null
  const margins = contents.filter((line) => !isBlankLine(line)).map((line) => line.search(/\S/))
  const margin = margins.reduce((smallest, width) => Math.min(smallest, width), Infinity)
  return {
    lines: contents.map((line) => line.slice(margin)),
    repairedProblem: { message: describeDamage(), line: firstIndex + 1 },
  }
}

/**
 * Empties the lines that are only a number, if there are at least two and they count up. A values file has no
 * such lines.
 */
function removeNumberLines(
  lines: readonly string[],
  isText: (line: string) => boolean,
): PasteRepairResult | null {
  const numberLineIndexes = lines.flatMap((line, index) => (/^\d{1,6}[ \t]*$/.test(line) ? [index] : []))
  const numbers = numberLineIndexes.map((lineIndex) => Number(lines[lineIndex]))
  const [firstNumber = 0] = numbers
  const isCounting = numbers.every((number, index) => number === firstNumber + index)
  const [firstIndex] = numberLineIndexes
  if (firstIndex === undefined || numberLineIndexes.length < 2 || !isCounting || !lines.some(isText))
    return null
  const indexesToRemove = new Set(numberLineIndexes)
  return {
    lines: lines.map((line, index) => (indexesToRemove.has(index) ? '' : line)),
    repairedProblem: { message: describeDamage(), line: firstIndex + 1 },
  }
}
