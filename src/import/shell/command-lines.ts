// Prepares prose, YAML and Dockerfiles so that the shell parser can find the commands in them. Line numbers
// never change.

/** Matches a line that starts a folded text, whose lines YAML joins: `run: >` or `- >-`. */
const foldedTextHeaderPattern = /(?::|^\s*-) +>[-+]?\s*$/
/** Matches a line that starts a list of arguments: `command:`, `args: [a, b]` or `CMD ["a"]`. */
const argumentListHeaderPattern =
  /^\s*(?:- +)?(?:(?:command|args|argv|cmd):|CMD|RUN|ENTRYPOINT)\s*(?:\[(?<bracketContent>.*)\]\s*)?$/

/**
 * Rewrites the commands that YAML or a Dockerfile spreads over several lines or list items in the syntax of a
 * shell. For example, `command: [helm, install]` becomes `helm install`.
 */
export function rewriteYamlCommandsAsShell(text: string): string {
  const lines = text.split(/\r?\n/)
  const shellLines: string[] = []
  let lineIndex = 0
  while (lineIndex < lines.length) {
    // A block has at least one line, and keeps its number of lines when it is converted.
    const convertedLines = convertBlock(lines, lineIndex)
    for (const line of convertedLines) shellLines.push(line)
    lineIndex += convertedLines.length
  }
  return shellLines.join('\n')
}

/** Converts the block that starts at `startIndex`: a folded text, a list of arguments or any other line. */
function convertBlock(lines: readonly string[], startIndex: number): readonly string[] {
  const firstLine = lines[startIndex] ?? ''
  if (foldedTextHeaderPattern.test(firstLine)) return [firstLine, ...convertFoldedText(lines, startIndex)]
  if (argumentListHeaderPattern.test(firstLine)) return convertArgumentList(lines, startIndex)
  return [firstLine]
}

/** Returns the indentation of a line, or -1 if the line is blank or does not exist. */
function findIndent(line = ''): number {
  return line.search(/\S/)
}

/** Returns the lines of the folded text below a header, with a backslash after all but the last. */
function convertFoldedText(lines: readonly string[], headerIndex: number): readonly string[] {
  const startIndex = headerIndex + 1
  const textIndent = findIndent(lines[startIndex])
  if (textIndent <= findIndent(lines[headerIndex])) return []

  // The folded text ends before the first line that is blank or less indented.
  let endIndex = startIndex
  while (endIndex < lines.length && findIndent(lines[endIndex]) >= textIndent) endIndex++
  const textLines = lines.slice(startIndex, endIndex)
  const lastLine = textLines.pop() ?? ''
  return [...textLines.map(addTrailingBackslash), lastLine]
}

function addTrailingBackslash(line: string): string {
  return line.trimEnd().endsWith('\\') ? line : `${line} \\`
}

/** Matches a list item such as `- install`, but not a map such as `- name: a`. */
const scalarItemPattern = /^\s*- +(?<item>(?![\w.-]+:(?: |$)).*)$/
/** Matches `helm` or `vcluster`, also with quotes or a folder: `"/usr/bin/helm"`. */
const helmOrVclusterPattern = /^["']?(?:\S*\/)?(?:helm|vcluster)["']?$/

/**
 * Joins the arguments of a helm or vcluster command in the first line of their list. The other lines of the
 * list become empty. A further header continues the list: the two lines `command: [helm]` and
 * `args: [install]` become `helm install` and an empty line.
 */
function convertArgumentList(lines: readonly string[], headerIndex: number): readonly string[] {
  const listLines: string[] = []
  const words: string[] = []
  for (let index = headerIndex; index < lines.length; index++) {
    const line = lines[index] ?? ''
    const isPartOfList = argumentListHeaderPattern.test(line) || scalarItemPattern.test(line)
    if (!isPartOfList) break
    listLines.push(line)
    for (const word of readListItems(line)) words.push(word)

    // The list of another program stays unchanged, so there is no need to read further.
    const [program] = words
    const isOtherProgram = program !== undefined && !helmOrVclusterPattern.test(program)
    if (isOtherProgram) return listLines
  }
  if (words.length === 0) return listLines
  const emptiedLines = listLines.slice(1).fill('')
  return [words.join(' '), ...emptiedLines]
}

/** Matches each of the three items in `"a b", 'c', d`. */
const bracketItemPattern = /"[^"]*"|'[^']*'|[^\s,]+/g

/**
 * Returns the items in one line of an argument list. `args: [a, b]` has two items, `- a` has one, and `args:`
 * has none.
 */
function readListItems(line: string): readonly string[] {
  const header = argumentListHeaderPattern.exec(line)
  if (header) {
    const bracketContent = header.groups?.['bracketContent'] ?? ''
    return bracketContent.match(bracketItemPattern) ?? []
  }
  const item = scalarItemPattern.exec(line)?.groups?.['item']
  return item === undefined ? [] : [item]
}

const wholeLinePattern = /^.*$/gm
const inlineCodePattern = /`(?<code>[^`]+)`/g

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
