// Prepares prose, YAML and Dockerfiles so that the shell parser can find the commands in them. Line numbers
// never change.

const wholeLinePattern = /^.*$/gm
const inlineCodePattern = /`(?<code>[^`]+)`/g
/** Matches a line that starts a folded text, whose lines YAML joins: `run: >` or `- >-`. */
const foldedTextHeaderPattern = /(?::|^\s*-) +>[-+]?\s*$/
/** Matches a line that starts a list of arguments: `command:`, `args: [a, b]` or `CMD ["a"]`. */
const argumentListHeaderPattern =
  /^\s*(?:- +)?(?:(?:command|args|argv|cmd):|CMD|RUN|ENTRYPOINT)\s*(?:\[(?<bracketContent>.*)\]\s*)?$/
/** Matches each of the three items in `"a b", 'c', d`. */
const bracketItemPattern = /"[^"]*"|'[^']*'|[^\s,]+/g
/** Matches a list item such as `- install`, but not a map such as `- name: a`. */
const scalarItemPattern = /^\s*- +(?<item>(?![\w.-]+:(?: |$)).*)$/
/** Matches `helm` or `vcluster`, also with quotes or a folder: `"/usr/bin/helm"`. */
const helmOrVclusterPattern = /^["']?(?:\S*\/)?(?:helm|vcluster)["']?$/

/**
 * Rewrites the commands that YAML or a Dockerfile spreads over several lines or list items in the syntax of a
 * shell. For example, `command: [helm, install]` becomes `helm install`.
 */
export function rewriteYamlCommandsAsShell(text: string): string {
  const lines = text.split(/\r?\n/)
  const shellLines: string[] = []
  let lineIndex = 0
  while (lineIndex < lines.length) {
    const convertedLines = convertBlock(lines, lineIndex)
    for (const line of convertedLines) shellLines.push(line)
    lineIndex += convertedLines.length
  }
  return shellLines.join('\n')
}

/** Converts the block that starts in a line. The result has one line for each line that was read. */
function convertBlock(lines: readonly string[], startIndex: number): readonly string[] {
  const firstLine = lines[startIndex] ?? ''
  if (foldedTextHeaderPattern.test(firstLine)) return [firstLine, ...convertFoldedText(lines, startIndex)]
  if (argumentListHeaderPattern.test(firstLine)) return convertArgumentList(lines, startIndex)
  return [firstLine]
}

/** Returns the lines of the folded text below a header, with a backslash after all but the last. */
function convertFoldedText(lines: readonly string[], headerIndex: number): readonly string[] {
  const startIndex = headerIndex + 1
  const textIndent = findIndent(lines[startIndex])
  if (textIndent <= findIndent(lines[headerIndex])) return []

  let endIndex = startIndex
  while (findIndent(lines[endIndex]) >= textIndent) endIndex++
  const textLines = lines.slice(startIndex, endIndex)
  const lastLine = textLines.pop() ?? ''
  return [...textLines.map(addTrailingBackslash), lastLine]
}

/** Returns the indentation of a line, or -1 if the line is blank or does not exist. */
function findIndent(line = ''): number {
  return line.search(/\S/)
}

function addTrailingBackslash(line: string): string {
  return line.trimEnd().endsWith('\\') ? line : `${line} \\`
}

/**
 * Converts the list that starts at `headerIndex`, such as `command:` followed by `args:`. All items are
 * joined in the first line, and the other lines become empty. If the first item is not helm or vcluster,
 * reading stops there, and the lines read so far are returned unchanged.
 */
function convertArgumentList(lines: readonly string[], headerIndex: number): readonly string[] {
  const listLines: string[] = []
  const words: string[] = []
  for (let index = headerIndex; index < lines.length; index++) {
    const line = lines[index] ?? ''
    const wordsInLine = readListItems(line)
    if (wordsInLine === null) break
    listLines.push(line)
    for (const word of wordsInLine) words.push(word)
    const [program] = words
    if (program !== undefined && !helmOrVclusterPattern.test(program)) return listLines
  }
  if (words.length === 0) return listLines
  const emptiedLines = listLines.slice(1).fill('')
  return [words.join(' '), ...emptiedLines]
}

/** Returns the items in one line of an argument list, or null if the line is not part of such a list. */
function readListItems(line: string): readonly string[] | null {
  const header = argumentListHeaderPattern.exec(line)
  if (header) return header.groups?.['bracketContent']?.match(bracketItemPattern) ?? []
  const item = scalarItemPattern.exec(line)?.groups?.['item']
  return item === undefined ? null : [item]
}

/**
 * Keeps only the code between backticks. The pieces of code in one line are joined with a semicolon, and a
 * line without code becomes empty.
 */
export function extractInlineCode(text: string): string {
  return text.replaceAll(wholeLinePattern, (line) => {
    const matches = [...line.matchAll(inlineCodePattern)]
    return matches.map((match) => match.groups?.['code'] ?? '').join(' ; ')
  })
}
