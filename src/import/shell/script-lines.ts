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
  readonly openingLineIndex: number
  /** The index of the line just below the block; Infinity if the block reaches the end of the script. */
  exclusiveEndLineIndex: number
}

export interface ScriptLine {
  readonly index: number
  /** The line without the white space around it. */
  readonly content: string
  /** Where the content starts in the script. */
  readonly contentOffset: number
  /**
   * The block in which a variable applies if this line sets it. Usually, that is the line's innermost block.
   */
  readonly block: IndentedBlock
  /** Whether the line is an entry of a YAML map of variables, such as `NAME: a` below `env:`. */
  readonly isVariableMapEntry: boolean
}

interface IndentedLine extends Pick<ScriptLine, 'index' | 'content' | 'contentOffset'> {
  readonly indent: number
  readonly innermostBlock: IndentedBlock
}

/**
 * A YAML map of variables: a key such as `env:`, and the entries below it.
 *
 *     env:
 *       NAME: a
 *     run: helm install $NAME
 */
interface VariableMap {
  /** The block that contains `env:`. The variables apply to this whole block, and so also to `run:`. */
  readonly surroundingBlock: IndentedBlock
  readonly keyIndent: number
  /** A line that is indented more than this continues the value of an entry. */
  readonly entryIndent: number
}

/** Yields the lines that are neither blank nor comments. */
export function* scanScriptLines(scriptText: string): Generator<ScriptLine> {
  const lines = splitIntoIndentedLines(scriptText)
  let variableMap: VariableMap | null = null
  let previousLine: IndentedLine | undefined
  for (const line of lines) {
    const { index, content, contentOffset, indent, innermostBlock } = line
    variableMap = findMapAroundLine(line, previousLine, variableMap)
    const block = variableMap ? variableMap.surroundingBlock : innermostBlock
    const isVariableMapEntry = variableMap !== null && indent === variableMap.entryIndent
    yield { index, content, contentOffset, block, isVariableMapEntry }
    previousLine = line
  }
}

function splitIntoIndentedLines(scriptText: string): readonly IndentedLine[] {
  const wholeScriptBlock: IndentedBlock = { indent: 0, openingLineIndex: 0, exclusiveEndLineIndex: Infinity }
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
    let innermostBlock = openBlocks.at(-1) ?? wholeScriptBlock
    if (indent > innermostBlock.indent) {
      innermostBlock = { indent, openingLineIndex: index - 1, exclusiveEndLineIndex: Infinity }
      openBlocks.push(innermostBlock)
    }
    lines.push({ index, content, contentOffset: lineOffset + indent, indent, innermostBlock })
  }
  return lines
}

/** Ends the open blocks that are indented more than a line. */
function closeDeeperBlocks(openBlocks: IndentedBlock[], lineIndex: number, indent: number): void {
  let innermostBlock = openBlocks.at(-1)
  while (innermostBlock && innermostBlock.indent > indent) {
    innermostBlock.exclusiveEndLineIndex = lineIndex
    openBlocks.pop()
    innermostBlock = openBlocks.at(-1)
  }
}

/**
 * Matches the key of a map of variables in GitHub Actions, GitLab, Azure Pipelines, Ansible, Task and
 * Compose, such as `- env:`.
 */
const variableMapKeyPattern =
  /^(?<listDash>- +)?(?:env|variables|vars|environment|(?:[\w.]+\.)?set_fact):[ \t]*$/

/** Returns the variable map that contains a line, or null if there is none. */
function findMapAroundLine(
  line: IndentedLine,
  previousLine: IndentedLine | undefined,
  mapAroundPreviousLine: VariableMap | null,
): VariableMap | null {
  if (!previousLine) return null
  let map = mapAroundPreviousLine

  // If the previous line is a key such as `env:`, this line may be the first entry of a new map.
  const keyMatch = variableMapKeyPattern.exec(previousLine.content)
  if (keyMatch) {
    const listDash = keyMatch.groups?.['listDash'] ?? ''
    map = {
      surroundingBlock: previousLine.innermostBlock,
      keyIndent: previousLine.indent + listDash.length,
      entryIndent: line.indent,
    }
  }

  // A map ends at the first line that is not indented more than its key.
  return map && line.indent > map.keyIndent ? map : null
}
