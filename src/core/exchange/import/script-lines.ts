// Splits a script, Makefile or pipeline into lines, and works out from their indentation which block each
// line belongs to. The blocks approximate the scope of variables. All lines count from 0.

/**
 * Lines with the same indentation, such as a branch or a function, together with the more deeply indented
 * lines among them.
 */
export interface IndentedBlock {
  readonly indent: number
  /** The index of the line just above the block; 0 for the block of the whole script. */
  readonly lineIndexAbove: number
  /**
   * The index of the line just below the block. The scan fills it in when it reaches that line, which is
   * after it has yielded the block's lines. Until then, and at the end of the script, it is Infinity.
   */
  lineIndexBelow: number
}

export interface ScriptLine {
  readonly index: number
  /** The line without the white space around it. */
  readonly content: string
  /** Where the content starts in the script. */
  readonly contentOffset: number
  /**
   * The block that contains the line. The entries below a key such as `env:` get the block of that key
   * instead, because the variables are used in that block.
   */
  readonly block: IndentedBlock
  /** Whether the line is an entry of a YAML map of variables, such as `NAME: a` below `env:`. */
  readonly isVariableMapEntry: boolean
}

/** A YAML map of variables, such as `env:` with its entries, through which the scan is passing. */
interface VariableMap {
  readonly keyBlock: IndentedBlock
  readonly keyIndent: number
  /** The indentation of the entries, which the first entry sets. A deeper line continues an entry's value. */
  entryIndent?: number
}

/**
 * Matches the key of a map of variables in GitHub Actions, GitLab, Azure Pipelines, Ansible, Task and
 * Compose, such as `- env:`.
 */
const variableMapKeyPattern =
  /^(?<listDash>- +)?(?:env|variables|vars|environment|(?:[\w.]+\.)?set_fact):[ \t]*$/

/** Yields the lines that are neither blank nor comments. */
export function* scanScriptLines(scriptText: string): Generator<ScriptLine> {
  const rootBlock: IndentedBlock = { indent: 0, lineIndexAbove: 0, lineIndexBelow: Infinity }
  const openBlocks: IndentedBlock[] = []
  let variableMap: VariableMap | null = null
  let nextLineOffset = 0
  for (const [index, line] of scriptText.split('\n').entries()) {
    const lineOffset = nextLineOffset
    nextLineOffset += line.length + '\n'.length
    const content = line.trim()
    if (content === '' || content.startsWith('#')) continue

    const indent = line.search(/\S/)
    closeAndOpenBlocks(openBlocks, index, indent)
    const block = openBlocks.at(-1) ?? rootBlock
    variableMap = continueVariableMap(variableMap, indent)
    yield {
      index,
      content,
      contentOffset: lineOffset + indent,
      block: variableMap?.keyBlock ?? block,
      isVariableMapEntry: variableMap?.entryIndent === indent,
    }
    // The line `env:` is not part of its own map, so a new map applies only from the next line on.
    variableMap = parseVariableMapKey(content, indent, block) ?? variableMap
  }
}

/**
 * Returns the map of variables if a line with this indentation is still inside it, and otherwise null. The
 * first line inside the map also sets the map's `entryIndent`.
 */
function continueVariableMap(variableMap: VariableMap | null, indent: number): VariableMap | null {
  if (!variableMap || indent <= variableMap.keyIndent) return null
  variableMap.entryIndent ??= indent
  return variableMap
}

/**
 * Closes the blocks that are indented more than a line, and opens a block if the line is indented more than
 * the remaining ones.
 */
function closeAndOpenBlocks(openBlocks: IndentedBlock[], lineIndex: number, indent: number): void {
  let innermostBlock = openBlocks.at(-1)
  while (innermostBlock && innermostBlock.indent > indent) {
    innermostBlock.lineIndexBelow = lineIndex
    openBlocks.pop()
    innermostBlock = openBlocks.at(-1)
  }
  const enclosingIndent = innermostBlock?.indent ?? 0
  if (indent > enclosingIndent)
    openBlocks.push({ indent, lineIndexAbove: lineIndex - 1, lineIndexBelow: Infinity })
}

/** Returns the map of variables that a line starts, or null for other lines. */
function parseVariableMapKey(content: string, indent: number, block: IndentedBlock): VariableMap | null {
  const keyMatch = variableMapKeyPattern.exec(content)
  if (!keyMatch) return null
  const listDash = keyMatch.groups?.['listDash'] ?? ''
  return { keyBlock: block, keyIndent: indent + listDash.length }
}
