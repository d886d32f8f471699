/**
 * Everything that the commands print may contain names and values from files, and ends up in terminals and CI
 * logs. These functions make such text harmless. Files that a command prints (YAML) stay exact.
 */

/** Control characters, and those that change the direction of text. Line breaks are handled separately. */
const controlCharacters =
  /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]+/g // oxlint-disable-line no-control-regex

/**
 * Matches the `##` of `##[error]` and `##vso[task.complete]`. Azure Pipelines and GitHub run such commands
 * anywhere in a line.
 */
const hashCommandPattern = /##(?=\[|vso\[)/gi

/**
 * Matches the indentation and the first colon of `::error::`. GitHub runs such a command at the start of a
 * line.
 */
const colonCommandPattern = /^(?<indent>[^\S\n]*):(?=:)/gm

/**
 * Removes escape codes from a text of one or more lines, and disarms commands to the CI system: `::name`
 * becomes `: :name`, and `##[name]` becomes `# #[name]`.
 */
export const toLogSafeText = (text: string): string =>
  text
    .replaceAll(controlCharacters, ' ')
    .replaceAll(colonCommandPattern, '$<indent>: ')
    .replaceAll(hashCommandPattern, '# #')

/** Puts a name or value on one line, without control characters. */
export const toPrintableLine = (text: string): string =>
  text.replaceAll(controlCharacters, ' ').replaceAll(/ *\n+ */g, ' ')

/** Returns JSON in which control characters and CI commands are escaped. It parses to the same value. */
export const toLogSafeJson = (value: unknown, indent?: number): string =>
  JSON.stringify(value, null, indent)
    .replaceAll(controlCharacters, (characters) => Array.from(characters, toUnicodeEscape).join(''))
    .replaceAll(hashCommandPattern, `${toUnicodeEscape('#')}#`)

const toUnicodeEscape = (character: string): string =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`

/** Aligns the columns of a table. */
export function formatColumns(rawRows: readonly (readonly string[])[]): string {
  const rows = rawRows.map((row) => row.map(toPrintableLine))
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)))
  const formatRow = (row: readonly string[]): string => {
    const paddedCells = row.map((cell, column) => cell.padEnd(widths[column] ?? 0))
    return `${paddedCells.join('  ').trimEnd()}\n`
  }
  return rows.map(formatRow).join('')
}
