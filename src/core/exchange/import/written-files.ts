import { createClosingFenceTest } from '../../text/paste/code-block.ts'
import { findEchoedFiles, type WrittenFile } from './echoed-files.ts'
import {
  expandShellVariables,
  fillCiTemplateVariables,
  unquoteShellWord,
  type ShellVariableLookup,
} from './shell-words.ts'
import { trackScriptVariables } from './variables.ts'

// Finds the files that are embedded in a script or guide: here-documents (`cat > values.yaml <<EOF`),
// here-strings of PowerShell, and fenced code blocks.

const hereDocument = /(?<!<)<<-?[ \t]*(["']|\\)?(\w[\w-]*)["']?/
const hereString = /@(["'])[ \t]*$/
/**
 * Matches the assignment of the text to a variable. Up to version 1.4, our command for the vCluster CLI
 * stored it in base64, which that CLI decodes: `{ values=$(base64); } <<'VALUES'`.
 */
const targetVariable =
  /(\w+)[ \t]*=[ \t]*(?:"?\$\((?:cat\b|base64\))|@["']|\[Convert\]::ToBase64String\()|\bread\b.* (\w+)\s*$/
/** Captures the file after `>`, `tee`, or `Out-File` and its relatives in PowerShell. */
const targetFile =
  /(?:(?<!2)>|\btee[ \t]+(?:-a[ \t]+)?|\b(?:Out-File|Set-Content|Add-Content)[ \t]+(?:-(?:File)?Path[ \t]+)?)[ \t]*(?!\/dev\/)((?:\$\(\w+\)|[^\s<>|&;()-])(?:\$\(\w+\)|[^\s<>|&;()])*)/i

export type { WrittenFile } from './echoed-files.ts'

/** Languages of code blocks that contain commands, with files written inside. */
const scriptFence =
  /^\s*(?:[`~]{3,}|\{code:)[ \t]*(?:ba|z|k|c)?(?:sh|shell|console|powershell|ps1?|terminal|cmd|bat|dockerfile|make|makefile|shell-session)\b/i
const yamlFence = /^\s*(?:[`~]{3,}|\{code:)[ \t{.]*(?:ya?ml|helm)\b/i

/** An embedded file whose start has been found, but not yet its end. */
interface OpenFile {
  /** The text that may name the file: the command, or the caption of a code block. */
  readonly head: string
  readonly line: number
  readonly isBlock: boolean
  readonly variables: ShellVariableLookup
  /** Whether the shell fills in variables. */
  readonly isExpanded: boolean
  /** Checks whether a line closes the file. */
  ends(line: string): boolean
}

function openHereDocument(
  lines: readonly string[],
  index: number,
  variables: ShellVariableLookup,
): OpenFile | null {
  const line = lines[index] ?? ''
  // A `#` before one of these programs is the prompt of root, not a comment.
  if (line.trimStart().startsWith('#') && !/^#\s*(?:cat|tee|helm|kubectl)\b/.test(line)) return null
  const [, quote, delimiter] = hereDocument.exec(line) ?? []
  const [, hereStringQuote] = hereString.exec(line) ?? []
  if (delimiter === undefined && hereStringQuote === undefined) return null
  // The text begins after the whole command.
  let end = index + 1
  while (lines[end - 1]?.endsWith('\\') === true) end++
  const head = lines.slice(index, end).join(' ').replace(hereDocument, '').slice(0, maxHeaderLength)
  return {
    head,
    line: end,
    isBlock: false,
    variables,
    isExpanded: delimiter === undefined ? hereStringQuote === '"' : quote === undefined,
    ends: (other) =>
      delimiter === undefined
        ? other.trimStart().startsWith(`${hereStringQuote ?? ''}@`)
        : other.trim().replace(/\)"?$/, '') === delimiter,
  }
}

/** Limits the work of the patterns. No real script has a longer command. */
const maxHeaderLength = 1000

/** Finds the files that a text contains, in order. */
export function findWrittenFiles(
  text: string,
  getLineVariables = trackScriptVariables(text),
): readonly WrittenFile[] {
  const files: WrittenFile[] = []
  const lines = text.split(/\r?\n/)
  let hereDoc: OpenFile | null = null
  // The current code block. One with commands (`isScript`) is not a file itself, but may contain files.
  let block: (OpenFile & { isScript: boolean }) | null = null
  for (const [index, line] of lines.entries()) {
    if (hereDoc) {
      if (index < hereDoc.line || !hereDoc.ends(line)) continue
      files.push(buildFile(lines.slice(hereDoc.line, index), hereDoc, line))
      hereDoc = null
      continue
    }
    if (block?.ends(line)) {
      if (!block.isScript) files.push(buildFile(lines.slice(block.line, index), block))
      block = null
      continue
    }
    const variables = getLineVariables(index)
    const isInYamlBlock: boolean =
      block !== null && !block.isScript && yamlFence.test(lines[block.line - 1] ?? '')
    // In YAML, `<<` is a merge key.
    hereDoc = isInYamlBlock ? null : openHereDocument(lines, index, variables)
    if (hereDoc && block) block.isScript = true
    const ends: OpenFile['ends'] | null = block || hereDoc ? null : createClosingFenceTest(line)
    if (ends)
      block = {
        head: getCaption(lines, index),
        line: index + 1,
        isBlock: true,
        variables: () => undefined,
        isExpanded: false,
        isScript: scriptFence.test(line),
        ends,
      }
  }
  // A paste may end early.
  const unclosedFile = hereDoc ?? (block?.isScript === false ? block : null)
  if (unclosedFile) files.push(buildFile(lines.slice(unclosedFile.line), unclosedFile))
  return [...files, ...findEchoedFiles(text, getLineVariables)].toSorted((a, b) => a.line - b.line)
}

/**
 * Returns the text in which a guide may name a code block: its opening fence, a comment on its first line,
 * and the sentence above it.
 */
function getCaption(lines: readonly string[], index: number): string {
  const [fence = '', firstLine = ''] = lines.slice(index, index + 2)
  const sentenceAbove = lines[index - 1]?.trim() || (lines[index - 2] ?? '')
  return [fence, firstLine.trimStart().startsWith('#') ? firstLine : '', sentenceAbove]
    .join(' ')
    .slice(0, maxHeaderLength)
}

function findFileName({ head, isBlock, variables }: OpenFile, closingLine: string): string | null {
  if (isBlock) return /(?<![\w./-])[\w./-]+\.ya?ml\b/.exec(head)?.[0] ?? null
  const file = (targetFile.exec(head) ?? targetFile.exec(closingLine))?.[1]
  if (file !== undefined) return unquoteShellWord(file, variables)
  const [, assigned, readVariable] = targetVariable.exec(head) ?? []
  const name = assigned ?? readVariable
  return name === undefined ? null : `\${${name}}`
}

function buildFile(lines: readonly string[], openFile: OpenFile, closingLine = ''): WrittenFile {
  const { head, line, isBlock, variables, isExpanded } = openFile
  const smallestIndent = lines.reduce(
    (smallest, fileLine) => (fileLine.trim() === '' ? smallest : Math.min(smallest, fileLine.search(/\S/))),
    Infinity,
  )
  const indent = smallestIndent === Infinity ? 0 : smallestIndent
  return {
    name: findFileName(openFile, closingLine),
    isBlock,
    isAppended: !isBlock && />>|\btee +-a\b|Add-Content|-Append\b/i.test(`${head} ${closingLine}`),
    // A `cat` without a target only shows the text to the user.
    isShown: !isBlock && /^\s*cat\s*(?:1?>&2\s*)?$/.test(head),
    text: lines
      .map((fileLine) => fileLine.slice(indent))
      .map(
        (fileLine) =>
          `${isExpanded ? expandShellVariables(fileLine, variables, { isFileContent: true }) : fillCiTemplateVariables(fileLine, variables)}\n`,
      )
      .join(''),
    indent,
    line,
  }
}

/**
 * Returns the embedded files as the YAML documents of one text, in which every line keeps its number. Returns
 * null if there are none.
 */
export function joinEmbeddedFiles(text: string): string | null {
  const files = findWrittenFiles(text).filter(({ isEchoed }) => !isEchoed)
  if (files.length === 0) return null
  const lines = text.split(/\r?\n/).map(() => '')
  for (const file of files) {
    lines[file.line - 1] = '---'
    for (const [index, line] of file.text.split('\n').slice(0, -1).entries())
      lines[file.line + index] = line === '' ? '' : ' '.repeat(file.indent) + line
  }
  return lines.join('\n')
}
