import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { unquoteShellWord, type ShellVariableLookup, shellWordPattern } from './shell-words.ts'

// Finds the files that a shell script creates with `echo` or `printf`, so that a later `helm -f` can be
// resolved.

/**
 * Content that a script or guide spells out, and that a command may read as a file or as its standard input.
 * It is a here-document (`cat > values.yaml <<EOF`), a here-string of PowerShell, a quoted string
 * (`echo "a: 1" > values.yaml`) or a code block.
 */
export interface FileWrite {
  /**
   * The file that receives the content, or `${NAME}` for a variable. Null if the content is passed directly
   * to a command, or is a code block without a name.
   */
  readonly name: string | null
  readonly isCodeBlock: boolean
  /** Whether it is added to the end of the file: `>>`. */
  readonly isAppended: boolean
  /** Whether it is only shown to the user, like the help of a script. */
  readonly isOnlyPrinted: boolean
  /** Its quotes and escapes were removed, so positions in `text` do not correspond to those in the script. */
  readonly isQuotedString?: true
  /** The content, without the indentation that all of its lines have. */
  readonly text: string
  /** The width of that indentation. */
  readonly indent: number
  /** The line of the script in which it starts, from 0. */
  readonly firstLineIndex: number
}

/** A statement with a quoted string: `echo -e "a" > b` or `NAME="a"`. */
interface StringStatement {
  readonly startOffset: number
  /** `echo` or `printf`; null for an assignment. */
  readonly program: string | null
  readonly flags: string
  /** The assigned variable; null for `echo` and `printf`. */
  readonly variable: string | null
  readonly quotedString: string
  readonly redirection: Redirection | null
}

interface Redirection {
  /** The file name as the script writes it, with any quotes. Null if the output goes to another command. */
  readonly quotedFileName: string | null
  readonly isAppended: boolean
}

/**
 * Matches what comes before the opening quote in `echo -e "a"` or `printf "a"`, or else in `export NAME="a"`.
 */
const echoOrAssignmentPattern =
  /(?<![\w-])(?<program>echo|printf)[ \t]+(?<flags>-[en]+[ \t]+)?(?=["'])|^[ \t]*(?:export |local )?(?<variable>\w+)=(?=["'])/gm
/**
 * Matches `>`, `>>`, `| tee` or `| tee -a` before a file name, but not `>&2`. Otherwise it matches a `|` or
 * `)`, which passes the output to another command.
 */
const redirectionPattern = /[ \t]*(?:(?<fileOperator>>>?|\|[ \t]*tee(?: -a)?)[ \t]*(?!&)|[|)])/y

/**
 * Finds the strings that `echo` or `printf` write to a file or another command, and multi-line strings that
 * are assigned to a variable.
 */
export function findEchoedFiles(
  script: string,
  getLineVariables: (lineIndex: number) => ShellVariableLookup,
): readonly FileWrite[] {
  const { lineStarts } = indexTextPositions(script)
  const fileStatements = findStringStatements(script).filter(canSupplyFile)
  return fileStatements.map((statement): FileWrite => {
    const lineIndex = findLineIndex(lineStarts, statement.startOffset)
    const variables = getLineVariables(lineIndex)
    return {
      name: resolveDestinationName(statement, variables),
      isCodeBlock: false,
      isAppended: statement.redirection?.isAppended ?? false,
      isOnlyPrinted: false,
      isQuotedString: true,
      text: resolveContent(statement, variables),
      indent: 0,
      firstLineIndex: lineIndex,
    }
  })
}

function findStringStatements(script: string): readonly StringStatement[] {
  const statements: StringStatement[] = []
  let lastStringEnd = 0
  for (const match of script.matchAll(echoOrAssignmentPattern)) {
    const isInsideLastString = match.index < lastStringEnd
    if (isInsideLastString) continue
    const { program = null, flags = '', variable = null } = match.groups ?? {}
    const stringStart = match.index + match[0].length
    const quotedString = readShellWord(script, stringStart)
    lastStringEnd = stringStart + quotedString.length
    const redirection = readRedirection(script, lastStringEnd)
    statements.push({ startOffset: match.index, program, flags, variable, quotedString, redirection })
  }
  return statements
}

function readRedirection(script: string, offset: number): Redirection | null {
  const match = matchAtOffset(redirectionPattern, script, offset)
  if (!match) return null
  const fileOperator = match.groups?.['fileOperator']
  if (fileOperator === undefined) return { quotedFileName: null, isAppended: false }
  return {
    quotedFileName: readShellWord(script, offset + match[0].length),
    isAppended: fileOperator === '>>' || fileOperator.endsWith('-a'),
  }
}

function readShellWord(script: string, offset: number): string {
  return matchAtOffset(shellWordPattern, script, offset)?.[0] ?? ''
}

function matchAtOffset(stickyPattern: RegExp, script: string, offset: number): RegExpExecArray | null {
  stickyPattern.lastIndex = offset
  return stickyPattern.exec(script)
}

/**
 * Checks whether a statement can stand for a file: an assignment of several lines, or an `echo` or `printf`
 * whose output is redirected.
 */
function canSupplyFile({ variable, quotedString, redirection }: StringStatement): boolean {
  if (variable !== null) return quotedString.includes('\n')
  return redirection !== null
}

function resolveDestinationName(statement: StringStatement, variables: ShellVariableLookup): string | null {
  if (statement.variable !== null) return `\${${statement.variable}}`
  const quotedFileName = statement.redirection?.quotedFileName ?? null
  return quotedFileName === null ? null : unquoteShellWord(quotedFileName, variables)
}

function resolveContent(
  { program, flags, quotedString }: StringStatement,
  variables: ShellVariableLookup,
): string {
  const unquotedString = unquoteShellWord(quotedString, variables).replaceAll('\r', '')
  const shouldExpandEscapes = program === 'printf' || flags.includes('e')
  const content = shouldExpandEscapes ? unquotedString.replaceAll(String.raw`\n`, '\n') : unquotedString
  // Unlike `echo`, `printf` adds no line break.
  return program === 'printf' ? content : `${content}\n`
}
