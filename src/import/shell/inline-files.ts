import { createClosingFenceTest } from '../../core/text/paste/code-block.ts'
import { findEchoedFiles, type FileWrite } from './echoed-files.ts'
import { findHereDocumentDestination } from './here-document-destination.ts'
import { expandShellVariables, fillCiTemplateVariables, type ShellVariableLookup } from './shell-words.ts'
import { createVariableLookupByLine } from './variables.ts'

export type { FileWrite } from './echoed-files.ts'

// Finds the files whose content is written inline in a script or guide: here-documents
// (`cat > values.yaml <<EOF`), fenced code blocks, and the strings of `echo`. A here-string of PowerShell
// (`@" … "@`) counts as a here-document.
// Each inline file is returned as a `FileWrite`, which has its name, content and position.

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
  /** Whether the fence names a language for commands, such as `bash`. */
  readonly hasScriptFence: boolean
}

/** Limits the work of the patterns. No real script has a longer command. */
const maxIntroductionLength = 1000

const lineBreakPattern = /\r?\n/

/** Finds the inline files of a text, in the order of their lines. */
export function findInlineFiles(
  text: string,
  getLineVariables = createVariableLookupByLine(text),
): readonly FileWrite[] {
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

type VariablesByLine = (lineIndex: number) => ShellVariableLookup

/** The files of one here-document or code block, and the line at which it ends. */
interface Section {
  readonly files: readonly FileWrite[]
  readonly closingIndex: number
}

function findHereDocumentsAndCodeBlocks(
  lines: readonly string[],
  getLineVariables: VariablesByLine,
): readonly FileWrite[] {
  const sections: Section[] = []
  let index = 0
  while (index < lines.length) {
    const section =
      readHereDocument(lines, index, getLineVariables) ?? readCodeBlock(lines, index, getLineVariables)
    if (section) sections.push(section)
    index = section ? section.closingIndex + 1 : index + 1
  }
  return sections.flatMap(({ files }) => files)
}

/** Returns null if no here-document opens at the line. */
function readHereDocument(
  lines: readonly string[],
  openingIndex: number,
  getLineVariables: VariablesByLine,
): Section | null {
  const opening = parseHereDocumentOpening(lines, openingIndex, getLineVariables(openingIndex))
  if (!opening) return null
  const closingIndex = findClosingIndex(opening, lines)
  return { files: [buildFile(opening, lines, closingIndex)], closingIndex }
}

/**
 * Returns null if no code block opens at the line. A block is either a file itself, or a script whose
 * here-documents are the files.
 */
function readCodeBlock(
  lines: readonly string[],
  openingIndex: number,
  getLineVariables: VariablesByLine,
): Section | null {
  const opening = parseCodeBlockOpening(lines, openingIndex)
  if (!opening) return null
  const hereDocumentFiles: FileWrite[] = []
  let index = opening.contentStartIndex
  // A pasted text may end in the middle of a code block.
  while (index < lines.length && !opening.isClosingLine(lines[index] ?? '')) {
    // In YAML, `<<` is a merge key and does not open a here-document.
    const hereDocument = opening.isYaml ? null : readHereDocument(lines, index, getLineVariables)
    if (hereDocument) hereDocumentFiles.push(...hereDocument.files)
    index = hereDocument ? hereDocument.closingIndex + 1 : index + 1
  }
  const isScript = opening.hasScriptFence || hereDocumentFiles.length > 0
  return { files: isScript ? hereDocumentFiles : [buildFile(opening, lines, index)], closingIndex: index }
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

/** Matches `<<EOF`, `<<-'EOF'` or `<<\EOF`, but not `<<<`. */
const hereDocumentPattern = /(?<!<)<<-?[ \t]*(?<quote>["']|\\)?(?<delimiter>\w[\w-]*)["']?/
/** Matches `# cat` or `# helm`, where the `#` is the prompt of root and not a comment. */
const rootPromptPattern = /^#\s*(?:cat|tee|helm|kubectl)\b/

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

type HereDocumentSyntax = Pick<FileOpening, 'shouldExpandShellVariables' | 'isClosingLine'>

/** Matches the `)` or `)"` after the delimiter of a here-document inside `"$(cat <<EOF`. */
const substitutionEndPattern = /\)"?$/

function parseShellHereDocumentSyntax(openingLine: string): HereDocumentSyntax | null {
  const { quote, delimiter } = hereDocumentPattern.exec(openingLine)?.groups ?? {}
  if (delimiter === undefined) return null
  return {
    shouldExpandShellVariables: quote === undefined,
    isClosingLine: (line) => line.trim().replace(substitutionEndPattern, '') === delimiter,
  }
}

/** Matches `@"` or `@'` at the end of a line. */
const hereStringPattern = /@(?<quote>["'])[ \t]*$/

function parseHereStringSyntax(openingLine: string): HereDocumentSyntax | null {
  const quote = hereStringPattern.exec(openingLine)?.groups?.['quote']
  if (quote === undefined) return null
  return {
    shouldExpandShellVariables: quote === '"',
    isClosingLine: (line) => line.trimStart().startsWith(`${quote}@`),
  }
}

/** Matches the opening fence of a block with commands, such as `~~~bash` or Jira's `{code:shell}`. */
const scriptFencePattern =
  /^\s*(?:[`~]{3,}|\{code:)[ \t]*(?:ba|z|k|c)?(?:sh|shell|console|powershell|ps1?|terminal|cmd|bat|dockerfile|make|makefile|shell-session)\b/i
/** Matches the opening fence of a YAML block, such as `~~~yaml`. */
const yamlFencePattern = /^\s*(?:[`~]{3,}|\{code:)[ \t{.]*(?:ya?ml|helm)\b/i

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
    hasScriptFence: scriptFencePattern.test(line),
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

function buildFile(opening: FileOpening, lines: readonly string[], closingIndex: number): FileWrite {
  const { introduction, contentStartIndex, isCodeBlock, findVariable } = opening
  const contentLines = lines.slice(contentStartIndex, closingIndex)
  const indent = measureCommonIndent(contentLines)
  const resolvedLines = contentLines.map((line) => resolveVariables(line.slice(indent), opening))
  const { name, isAppended, isOnlyPrinted } = isCodeBlock
    ? { name: findYamlFileName(introduction), isAppended: false, isOnlyPrinted: false }
    : findHereDocumentDestination({
        command: introduction,
        closingLine: lines[closingIndex] ?? '',
        findVariable,
      })
  return {
    name,
    isCodeBlock,
    isAppended,
    isOnlyPrinted,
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

/** Matches `config/values.yaml` in a sentence. */
const yamlFileNamePattern = /(?<![\w./-])[\w./-]+\.ya?ml\b/

function findYamlFileName(text: string): string | null {
  return yamlFileNamePattern.exec(text)?.[0] ?? null
}
