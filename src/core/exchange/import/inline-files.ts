import { createClosingFenceTest } from '../../text/paste/code-block.ts'
import { findEchoedFiles, type InlineFileContent } from './echoed-files.ts'
import {
  expandShellVariables,
  fillCiTemplateVariables,
  unquoteShellWord,
  type ShellVariableLookup,
} from './shell-words.ts'
import { createVariableLookupByLine } from './variables.ts'

export type { InlineFileContent } from './echoed-files.ts'

// Finds the files whose content is written inline in a script or guide: here-documents
// (`cat > values.yaml <<EOF`), fenced code blocks, and the strings of `echo`. A here-string of PowerShell
// (`@" … "@`) counts as a here-document.

/** What the opening line of an inline file tells about the file. */
interface FileOpening {
  /**
   * The text that may contain the file's name: the command of a here-document, or the text around a code
   * fence.
   */
  readonly introduction: string
  readonly contentStartIndex: number
  readonly isCodeBlock: boolean
  readonly findVariable: ShellVariableLookup
  readonly shouldExpandShellVariables: boolean
  readonly isClosingLine: (line: string) => boolean
}

interface CodeBlockOpening extends FileOpening {
  readonly isYaml: boolean
  /**
   * A block with commands is not a file itself. A block counts as a script if its fence says so, or as soon
   * as a here-document is found in it.
   */
  isScript: boolean
}

type HereDocumentSyntax = Pick<FileOpening, 'shouldExpandShellVariables' | 'isClosingLine'>

/** Limits the work of the patterns. No real script has a longer command. */
const maxIntroductionLength = 1000

/** Matches `<<EOF`, `<<-'EOF'` or `<<\EOF`, but not `<<<`. */
const hereDocumentPattern = /(?<!<)<<-?[ \t]*(?<quote>["']|\\)?(?<delimiter>\w[\w-]*)["']?/
/** Matches `@"` or `@'` at the end of a line. */
const hereStringPattern = /@(?<quote>["'])[ \t]*$/
/** Matches the `)` or `)"` after the delimiter of a here-document inside `"$(cat <<EOF`. */
const substitutionEndPattern = /\)"?$/
/** Matches `# cat` or `# helm`, where the `#` is the prompt of root and not a comment. */
const rootPromptPattern = /^#\s*(?:cat|tee|helm|kubectl)\b/
/**
 * Matches the variable that receives a here-document: `values=$(cat`, `$values = @"` or `read -r values`. It
 * also matches the base64 form that the wizard printed up to its version 1.4: `values=$(base64)`.
 */
const destinationVariablePattern =
  /(?<assignedName>\w+)[ \t]*=[ \t]*(?:"?\$\((?:cat\b|base64\))|@["']|\[Convert\]::ToBase64String\()|\bread\b.* (?<readName>\w+)\s*$/
/**
 * Matches the file that receives a here-document: `> a.yaml`, `tee -a a.yaml` or `Out-File -FilePath a.yaml`.
 * It skips `2>` and files in `/dev/`.
 */
const destinationFilePattern =
  /(?:(?<!2)>|\btee[ \t]+(?:-a[ \t]+)?|\b(?:Out-File|Set-Content|Add-Content)[ \t]+(?:-(?:File)?Path[ \t]+)?)[ \t]*(?!\/dev\/)(?<fileName>(?:\$\(\w+\)|[^\s<>|&;()-])(?:\$\(\w+\)|[^\s<>|&;()])*)/i
/** Matches the ways to append to a file, such as `>>` and `tee -a`. */
const appendPattern = />>|\btee +-a\b|Add-Content|-Append\b/i
/** Matches `cat` or `cat >&2` without a destination, which only shows the text to the user. */
const printOnlyPattern = /^\s*cat\s*(?:1?>&2\s*)?$/
/** Matches the opening fence of a block with commands, such as `~~~bash` or Jira's `{code:shell}`. */
const scriptFencePattern =
  /^\s*(?:[`~]{3,}|\{code:)[ \t]*(?:ba|z|k|c)?(?:sh|shell|console|powershell|ps1?|terminal|cmd|bat|dockerfile|make|makefile|shell-session)\b/i
/** Matches the opening fence of a YAML block, such as `~~~yaml`. */
const yamlFencePattern = /^\s*(?:[`~]{3,}|\{code:)[ \t{.]*(?:ya?ml|helm)\b/i
/** Matches `config/values.yaml` in a sentence. */
const yamlFileNamePattern = /(?<![\w./-])[\w./-]+\.ya?ml\b/
const lineBreakPattern = /\r?\n/

/** Finds the inline files of a text, in the order of their lines. */
export function findInlineFiles(
  text: string,
  getLineVariables = createVariableLookupByLine(text),
): readonly InlineFileContent[] {
  const files = [
    ...findHereDocumentsAndCodeBlocks(text.split(lineBreakPattern), getLineVariables),
    ...findEchoedFiles(text, getLineVariables),
  ]
  return files.toSorted((a, b) => a.firstLineIndex - b.firstLineIndex)
}

/**
 * Returns the here-documents and code blocks as the YAML documents of one text, in which every line keeps its
 * number. Returns null if there are none.
 */
export function joinInlineFilesAsYaml(text: string): string | null {
  // The quoted string of an `echo` is left out, because its lines do not correspond to those of the text.
  const files = findInlineFiles(text).filter((file) => !file.isQuotedString)
  if (files.length === 0) return null
  const joinedLines = text.split(lineBreakPattern).map(() => '')
  for (const file of files) {
    const openingLineIndex = file.firstLineIndex - 1
    joinedLines[openingLineIndex] = '---'
    // The content ends with a line break, so the last piece of the split is not a line.
    const contentLines = file.text.split('\n').slice(0, -1)
    for (const [offset, line] of contentLines.entries()) {
      joinedLines[file.firstLineIndex + offset] = line === '' ? '' : ' '.repeat(file.indent) + line
    }
  }
  return joinedLines.join('\n')
}

/**
 * Reads the lines from top to bottom. A code block becomes a file when it closes, unless it is a script. A
 * here-document, inside or outside of a block, becomes a file at once, and its lines are skipped.
 */
function findHereDocumentsAndCodeBlocks(
  lines: readonly string[],
  getLineVariables: (lineIndex: number) => ShellVariableLookup,
): readonly InlineFileContent[] {
  const files: InlineFileContent[] = []
  let currentBlock: CodeBlockOpening | null = null
  for (let index = 0; index < lines.length; index++) {
    if (currentBlock?.isClosingLine(lines[index] ?? '')) {
      if (!currentBlock.isScript) files.push(buildFile(currentBlock, lines, index))
      currentBlock = null
      continue
    }
    const findVariable = getLineVariables(index)
    // In YAML, `<<` is a merge key and does not open a here-document.
    const hereDocument: FileOpening | null = currentBlock?.isYaml
      ? null
      : parseHereDocumentOpening(lines, index, findVariable)
    if (hereDocument) {
      if (currentBlock) currentBlock.isScript = true
      const closingIndex = findClosingIndex(hereDocument, lines)
      files.push(buildFile(hereDocument, lines, closingIndex))
      index = closingIndex
    } else if (!currentBlock) {
      currentBlock = parseCodeBlockOpening(lines, index)
    }
  }
  // A pasted text may end in the middle of a code block.
  if (currentBlock && !currentBlock.isScript) files.push(buildFile(currentBlock, lines, lines.length))
  return files
}

/** Returns the index of the closing line, or the number of lines if the text ends before it. */
function findClosingIndex(
  { contentStartIndex, isClosingLine }: FileOpening,
  lines: readonly string[],
): number {
  for (let index = contentStartIndex; index < lines.length; index++) {
    if (isClosingLine(lines[index] ?? '')) return index
  }
  return lines.length
}

function parseHereDocumentOpening(
  lines: readonly string[],
  index: number,
  findVariable: ShellVariableLookup,
): FileOpening | null {
  const line = lines[index] ?? ''
  const isComment = line.trimStart().startsWith('#') && !rootPromptPattern.test(line)
  if (isComment) return null
  const syntax = parseShellHereDocumentSyntax(line) ?? parseHereStringSyntax(line)
  if (!syntax) return null
  // A backslash continues the command on the next line. The content begins after the whole command.
  let lastCommandIndex = index
  while (lines[lastCommandIndex]?.endsWith('\\') === true) lastCommandIndex++
  const contentStartIndex = lastCommandIndex + 1
  const command = lines.slice(index, contentStartIndex).join(' ')
  const introduction = command.replace(hereDocumentPattern, '').slice(0, maxIntroductionLength)
  return { ...syntax, introduction, contentStartIndex, isCodeBlock: false, findVariable }
}

function parseShellHereDocumentSyntax(openingLine: string): HereDocumentSyntax | null {
  const { quote, delimiter } = hereDocumentPattern.exec(openingLine)?.groups ?? {}
  if (delimiter === undefined) return null
  return {
    shouldExpandShellVariables: quote === undefined,
    isClosingLine: (line) => line.trim().replace(substitutionEndPattern, '') === delimiter,
  }
}

function parseHereStringSyntax(openingLine: string): HereDocumentSyntax | null {
  const quote = hereStringPattern.exec(openingLine)?.groups?.['quote']
  if (quote === undefined) return null
  return {
    shouldExpandShellVariables: quote === '"',
    isClosingLine: (line) => line.trimStart().startsWith(`${quote}@`),
  }
}

function parseCodeBlockOpening(lines: readonly string[], index: number): CodeBlockOpening | null {
  const line = lines[index] ?? ''
  const closingFenceTest = createClosingFenceTest(line)
  const opensCodeBlock = closingFenceTest !== null
  if (!opensCodeBlock) return null
  return {
    introduction: getCodeBlockIntroduction(lines, index),
    contentStartIndex: index + 1,
    isCodeBlock: true,
    findVariable: () => undefined,
    shouldExpandShellVariables: false,
    isClosingLine: closingFenceTest,
    isYaml: yamlFencePattern.test(line),
    isScript: scriptFencePattern.test(line),
  }
}

/**
 * Returns the text in which a guide may name a code block: its opening fence, a comment on its first line,
 * and the sentence above it.
 */
function getCodeBlockIntroduction(lines: readonly string[], fenceIndex: number): string {
  const [fence = '', firstLine = ''] = lines.slice(fenceIndex, fenceIndex + 2)
  const comment = firstLine.trimStart().startsWith('#') ? firstLine : ''
  // A blank line may separate the sentence from the fence.
  const sentenceAbove = lines[fenceIndex - 1]?.trim() || (lines[fenceIndex - 2] ?? '')
  return [fence, comment, sentenceAbove].join(' ').slice(0, maxIntroductionLength)
}

function buildFile(opening: FileOpening, lines: readonly string[], closingIndex: number): InlineFileContent {
  const { introduction, contentStartIndex, isCodeBlock } = opening
  const contentLines = lines.slice(contentStartIndex, closingIndex)
  // PowerShell names the destination on the closing line: `"@ | Out-File values.yaml`.
  const closingLine = lines[closingIndex] ?? ''
  const indent = measureCommonIndent(contentLines)
  const resolvedLines = contentLines.map((line) => resolveVariables(line.slice(indent), opening))
  return {
    name: isCodeBlock ? findYamlFileName(introduction) : findHereDocumentDestination(opening, closingLine),
    isCodeBlock,
    isAppended: !isCodeBlock && appendPattern.test(`${introduction} ${closingLine}`),
    isOnlyPrinted: !isCodeBlock && printOnlyPattern.test(introduction),
    text: resolvedLines.map((line) => `${line}\n`).join(''),
    indent,
    firstLineIndex: contentStartIndex,
  }
}

function measureCommonIndent(lines: readonly string[]): number {
  const indents = lines.filter((line) => line.trim() !== '').map((line) => line.search(/\S/))
  if (indents.length === 0) return 0
  return indents.reduce((smallest, indent) => Math.min(smallest, indent))
}

function resolveVariables(line: string, { shouldExpandShellVariables, findVariable }: FileOpening): string {
  if (shouldExpandShellVariables) return expandShellVariables(line, findVariable, { isFileContent: true })
  // A CI system fills in `${{ env.NAME }}` before the shell runs, so a quoted delimiter does not prevent it.
  return fillCiTemplateVariables(line, findVariable)
}

function findYamlFileName(text: string): string | null {
  return yamlFileNamePattern.exec(text)?.[0] ?? null
}

/** Returns the file that receives a here-document, `${NAME}` if a variable receives it, or else null. */
function findHereDocumentDestination(
  { introduction, findVariable }: FileOpening,
  closingLine: string,
): string | null {
  const fileMatch = destinationFilePattern.exec(introduction) ?? destinationFilePattern.exec(closingLine)
  const quotedFileName = fileMatch?.groups?.['fileName']
  if (quotedFileName !== undefined) return unquoteShellWord(quotedFileName, findVariable)
  const { assignedName, readName } = destinationVariablePattern.exec(introduction)?.groups ?? {}
  const variableName = assignedName ?? readName
  return variableName === undefined ? null : `\${${variableName}}`
}
