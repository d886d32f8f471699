// Splits a script, Makefile or pipeline into lines, and works out from their indentation which block each
// line belongs to. The blocks approximate the scope of variables. All lines count from 0.

/**
 * Lines with the same indentation, such as a branch or a function, together with the more deeply indented
 * lines among them.
 */
export interface IndentedBlock {
  readonly indent: number
  /**
   * The index of the line just above the block. The block of the whole script has no such line, and uses 0.
   */
  readonly lineIndexAbove: number
  /** The index of the line just below the block; Infinity if the block reaches the end of the script. */
  lineIndexBelow: number
}

export interface ScriptLine {
  readonly index: number
  /** The line without the white space around it. */
  readonly content: string
  /** Where the content starts in the script. */
  readonly contentOffset: number
  /** The block in which a variable applies if this line sets it. */
  readonly block: IndentedBlock
  /** Whether the line is an entry of a YAML map of variables, such as `NAME: a` below `env:`. */
  readonly isVariableMapEntry: boolean
}

interface IndentedLine extends Pick<ScriptLine, 'index' | 'content' | 'contentOffset'> {
  readonly indent: number
  /** The innermost block that contains the line. */
  readonly ownBlock: IndentedBlock
}

/** A YAML map of variables: a key such as `env:`, and the entries below it. */
interface VariableMap {
  readonly keyBlock: IndentedBlock
  readonly keyIndent: number
  /** A line that is indented more than this continues the value of an entry. */
  readonly entryIndent: number
}

/** Yields the lines that are neither blank nor comments. */
export function* scanScriptLines(scriptText: string): Generator<ScriptLine> {
  const lines = splitIntoIndentedLines(scriptText)
  const variableMapByLine = findVariableMaps(lines)
  for (const line of lines) {
    const { index, content, contentOffset, indent, ownBlock } = line
    const variableMap = variableMapByLine.get(line)
    // The variables below `env:` are meant for the lines beside `env:`, such as `run:`.
    const block = variableMap ? variableMap.keyBlock : ownBlock
    yield { index, content, contentOffset, block, isVariableMapEntry: variableMap?.entryIndent === indent }
  }
}

function splitIntoIndentedLines(scriptText: string): readonly IndentedLine[] {
  const wholeScriptBlock: IndentedBlock = { indent: 0, lineIndexAbove: 0, lineIndexBelow: Infinity }
  const openBlocks: IndentedBlock[] = []
  const lines: IndentedLine[] = []
  let nextLineOffset = 0
  for (const [index, lineText] of scriptText.split('\n').entries()) {
    const lineOffset = nextLineOffset
    nextLineOffset += lineText.length + '\n'.length
    const content = lineText.trim()
    if (content === '' || content.startsWith('#')) continue

    const indent = lineText.search(/\S/)
    closeDeeperBlocks(openBlocks, index, indent)
    let ownBlock = openBlocks.at(-1) ?? wholeScriptBlock
    if (indent > ownBlock.indent) {
      ownBlock = { indent, lineIndexAbove: index - 1, lineIndexBelow: Infinity }
      openBlocks.push(ownBlock)
    }
    lines.push({ index, content, contentOffset: lineOffset + indent, indent, ownBlock })
  }
  return lines
}

/** Ends the open blocks that are indented more than a line. */
function closeDeeperBlocks(openBlocks: IndentedBlock[], lineIndex: number, indent: number): void {
  let innermostBlock = openBlocks.at(-1)
  while (innermostBlock && innermostBlock.indent > indent) {
    innermostBlock.lineIndexBelow = lineIndex
    openBlocks.pop()
    innermostBlock = openBlocks.at(-1)
  }
}

/** Finds the lines below a key such as `env:`, and returns the variable map for each of them. */
function findVariableMaps(lines: readonly IndentedLine[]): ReadonlyMap<IndentedLine, VariableMap> {
  const variableMapByLine = new Map<IndentedLine, VariableMap>()
  for (const [position, line] of lines.entries()) {
    const previousLine = lines[position - 1]
    if (!previousLine) continue
    // The previous line either starts a map, or may be inside one.
    const variableMap = parseVariableMapStart(previousLine, line) ?? variableMapByLine.get(previousLine)
    if (variableMap && line.indent > variableMap.keyIndent) variableMapByLine.set(line, variableMap)
  }
  return variableMapByLine
}

/**
 * Matches the key of a map of variables in GitHub Actions, GitLab, Azure Pipelines, Ansible, Task and
 * Compose, such as `- env:`.
 */
const variableMapKeyPattern =
  /^(?<listDash>- +)?(?:env|variables|vars|environment|(?:[\w.]+\.)?set_fact):[ \t]*$/

/** Returns the variable map that `keyLine` starts, or null if that line is not a key such as `env:`. */
function parseVariableMapStart(keyLine: IndentedLine, nextLine: IndentedLine): VariableMap | null {
  const keyMatch = variableMapKeyPattern.exec(keyLine.content)
  if (!keyMatch) return null
  const listDash = keyMatch.groups?.['listDash'] ?? ''
  return {
    keyBlock: keyLine.ownBlock,
    keyIndent: keyLine.indent + listDash.length,
    entryIndent: nextLine.indent,
  }
}
