import { findLineIndex, indexTextPositions } from '../../text/values/positions.ts'
import { unquoteShellWord, type ShellVariableLookup, shellWordPattern } from './shell-words.ts'

// Finds the files that a shell script creates with `echo` or `printf`, so that a later `helm -f` can be
// resolved.

/**
 * A file in a script or guide: a here-document (`cat > values.yaml <<EOF`), a here-string of PowerShell or a
 * code block.
 */
export interface WrittenFile {
  /**
   * Null for text that is passed on directly, and for a code block without a name. `${NAME}` for the text of
   * a variable.
   */
  readonly name: string | null
  /** Whether it is a code block of a guide. */
  readonly isBlock: boolean
  /** Whether it is added to the end of the file: `>>`. */
  readonly isAppended: boolean
  /** Whether it is only shown to the user, like the help of a script. */
  readonly isShown: boolean
  /** Whether it is a word of a command, so that its lines are not those of the text. */
  readonly isEchoed?: true
  /** Without the indentation that all lines have. */
  readonly text: string
  readonly indent: number
  /** Its first line, from 0. */
  readonly line: number
}

/**
 * Matches `echo -e `, `printf ` or `export NAME=` before a quote. Captures the program, flags and variable.
 */
const echoOrAssignment =
  /(?<![\w-])(echo|printf)[ \t]+(-[en]+[ \t]+)?(?=["'])|^[ \t]*(?:export |local )?(\w+)=(?=["'])/gm
/** Matches what follows the text: `>`, `>>` or `| tee -a` (captured), or else `|` or `)`. */
const redirection = /[ \t]*(?:(>>?|\|[ \t]*tee(?: -a)?)[ \t]*(?!&)|[|)])/y

/**
 * Finds the texts that `echo` or `printf` write to a file or another command, and multi-line texts that are
 * assigned to a variable.
 */
export function findEchoedFiles(
  text: string,
  getLineVariables: (line: number) => ShellVariableLookup,
): readonly WrittenFile[] {
  const { lineStarts } = indexTextPositions(text)
  const files: WrittenFile[] = []
  let consumedOffset = 0
  for (const { index, 0: head, 1: program, 2: flags = '', 3: variable } of text.matchAll(echoOrAssignment)) {
    if (index < consumedOffset) continue
    // These patterns are sticky: they match exactly at `lastIndex`.
    shellWordPattern.lastIndex = index + head.length
    const argument = shellWordPattern.exec(text)?.[0] ?? ''
    consumedOffset = index + head.length + argument.length
    redirection.lastIndex = consumedOffset
    const [redirectionText, redirect] = redirection.exec(text) ?? []
    const isFile = variable === undefined ? redirectionText !== undefined : argument.includes('\n')
    if (!isFile) continue
    const line = findLineIndex(lineStarts, index)
    const variables = getLineVariables(line)
    shellWordPattern.lastIndex = consumedOffset + (redirectionText?.length ?? 0)
    const file =
      redirect === undefined ? null : unquoteShellWord(shellWordPattern.exec(text)?.[0] ?? '', variables)
    const content = unquoteShellWord(argument, variables).replaceAll('\r', '')
    const hasEscapes = program === 'printf' || flags.includes('e')
    files.push({
      name: variable === undefined ? file : `\${${variable}}`,
      isBlock: false,
      isAppended: redirect === '>>' || redirect?.endsWith('-a') === true,
      isShown: false,
      isEchoed: true,
      text:
        (hasEscapes ? content.replaceAll(String.raw`\n`, '\n') : content) +
        (program === 'printf' ? '' : '\n'),
      indent: 0,
      line,
    })
  }
  return files
}
