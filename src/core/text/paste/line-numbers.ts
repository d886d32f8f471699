import { t } from '../../../i18n/index.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult } from './paste-repair.ts'

// Removes line numbers that were pasted along with a text.

/**
 * Matches the number in `12 a`, `12. a`, `12) a`, `12 │ a` and `12:a`, as `cat -n`, editors, numbered lists,
 * `bat` and `grep -n` write it.
 */
const lineNumberPrefixPattern = new RegExp(
  [
    /^[ \t]*(?<number>\d{1,6})/,
    // An optional separator: a vertical bar or a punctuation mark.
    /(?:[ \t]*[|│┃┆]|[.:)])?/,
    // A space or the end of the line follows. Only after a bar or a colon may the content follow directly.
    /(?:(?=[ \t])|$|(?<=[|│┃┆:])(?=\S))/,
  ]
    .map(({ source }) => source)
    .join(''),
)
const onlyNumberPattern = /^\d{1,6}[ \t]*$/
/** Matches the time at the start of a log line, such as `12:30:05`, whose hour is not a line number. */
const timeOfDayPattern = /^[ \t]*\d\d?:[0-5]\d:[0-5]\d(?![\d:])/
/** Matches the frame that `bat` draws around a file: `───┬───` and `│ File: values.yaml`. */
const batFramePattern = /^[ \t]*(?:[─━]+[┬┼┴]?[─━]*|[│┃] File: .*)$/

type LineTest = (line: string) => boolean

/**
 * Removes numbers in front of every line, or on lines of their own, as some web pages copy them. Returns null
 * if there are none.
 * @param isContentLine recognises a line of the expected content; at least one such line is needed
 */
export function removeLineNumbers(
  lines: readonly string[],
  isContentLine: LineTest = isKeyLine,
): PasteRepairResult | null {
  return removeNumberPrefixes(lines, isContentLine) ?? removeStandaloneNumbers(lines, isContentLine)
}

/**
 * Removes the number from each line, if the numbers count up and only blank lines and the frame of `bat` lack
 * one.
 */
function removeNumberPrefixes(lines: readonly string[], isContentLine: LineTest): PasteRepairResult | null {
  let previousNumber: number | null = null
  let firstNumberedIndex: number | null = null
  const linesWithoutNumbers: string[] = []
  for (const [index, line] of lines.entries()) {
    const match = timeOfDayPattern.test(line) ? null : lineNumberPrefixPattern.exec(line)
    if (!match) {
      if (!isBlankLine(line) && !batFramePattern.test(line)) return null
      linesWithoutNumbers.push('')
      continue
    }
    const number = Number(match.groups?.['number'])
    if (previousNumber !== null && number !== previousNumber + 1) return null
    firstNumberedIndex ??= index
    previousNumber = number
    linesWithoutNumbers.push(line.slice(match[0].length))
  }
  if (firstNumberedIndex === null || !linesWithoutNumbers.some(isContentLine)) return null
  return buildRepairResult(removeCommonIndent(linesWithoutNumbers), firstNumberedIndex)
}

/** Removes the white space that all lines start with, which had separated them from their numbers. */
function removeCommonIndent(lines: readonly string[]): readonly string[] {
  const indents = lines.filter((line) => !isBlankLine(line)).map((line) => line.search(/\S/))
  const commonIndent = indents.reduce((smallest, indent) => Math.min(smallest, indent), Infinity)
  return lines.map((line) => line.slice(commonIndent))
}

/**
 * Empties the lines that are only a number, if there are at least two and they count up. A values file has no
 * such lines.
 */
function removeStandaloneNumbers(
  lines: readonly string[],
  isContentLine: LineTest,
): PasteRepairResult | null {
  const numbers = lines.filter(isOnlyNumber).map(Number)
  const [firstNumber = 0] = numbers
  const isCountingUp = numbers.length >= 2 && numbers.every((number, index) => number === firstNumber + index)
  if (!isCountingUp || !lines.some(isContentLine)) return null
  const repairedLines = lines.map((line) => (isOnlyNumber(line) ? '' : line))
  return buildRepairResult(repairedLines, lines.findIndex(isOnlyNumber))
}

function isOnlyNumber(line: string): boolean {
  return onlyNumberPattern.test(line)
}

function buildRepairResult(repairedLines: readonly string[], firstNumberedIndex: number): PasteRepairResult {
  const message = t`Line numbers were copied with the text. They are not part of the file.`
  return { lines: repairedLines, repairedProblem: { message, line: firstNumberedIndex + 1 } }
}
