import { replaceExpansions, replaceQuotingSegments, wordPartSource } from './shell-word-parts.ts'

// Reads a shell command without running anything, in two stages:
// 1. `readShellWords` splits the command into words, which still have their quotes.
// 2. `expandShellArguments` turns each word into the arguments that the program gets. It removes the quotes
//    and fills in the variables. A value that is only known at run time becomes a placeholder, `${NAME}`.
//
// Commands also come from Makefiles, PowerShell, batch files and CI workflows, so their syntax is accepted
// too.

/** Words of a command as they are written, with their quotes. */
export interface RawWords {
  readonly words: readonly string[]
  /** The word after `<` or `<<<`. */
  readonly stdinWord: string | null
  /** The offset after the last word. */
  readonly end: number
  /**
   * If a line does not end with a backslash but the next line starts with an option, we read on anyway. This
   * is the offset of the first such option, or null if no backslash is missing.
   */
  readonly missingBackslashOffset: number | null
}

/** Matches one word, such as `--set=name="$(whoami)"`. */
export const shellWordPattern = new RegExp(`(?:${wordPartSource})+`, 'sy')

/** Matches a redirection with its destination, such as `> out.yaml` or `2>&1`. */
const outputRedirectionPattern = /(?:\d|&)?>>?(?:&[\d-]|[ \t]*[^\s(;&|]+)/y
/** Matches the start of a here-document, such as `<<EOF` or `<<-'EOF'`. */
const hereDocumentPattern = /<<-?[ \t]*["'\\]?[\w-]+["']?/y
/** Matches a file that another command prints: `<(envsubst < values.yaml)`. */
const processSubstitutionPattern = /<\((?:[^()]|\([^()]*\))*\)/y
/** Matches the operator `<` or `<<<`, without the word after it. */
const inputRedirectionPattern = /<{3}[ \t]*|<(?![<(])[ \t]*/y
/** Matches a line break that is followed by an option, such as `--set` or `-f`. */
const lineBreakBeforeOptionPattern = /\r?\n[ \t]*(?=--[a-z]|-[a-z][ \t])/y

type TokenKind = 'ignored-redirection' | 'word' | 'input-operator' | 'line-break-before-option'

/**
 * The pieces of which a command consists. The first pattern that matches wins. For example, `<name>` is a
 * word, although `<` alone is an input operator.
 */
const tokenPatterns: readonly { readonly kind: TokenKind; readonly pattern: RegExp }[] = [
  { kind: 'ignored-redirection', pattern: outputRedirectionPattern },
  { kind: 'ignored-redirection', pattern: hereDocumentPattern },
  { kind: 'word', pattern: shellWordPattern },
  { kind: 'word', pattern: processSubstitutionPattern },
  { kind: 'input-operator', pattern: inputRedirectionPattern },
  { kind: 'line-break-before-option', pattern: lineBreakBeforeOptionPattern },
]

/** Returns the text that a sticky pattern (flag `y`) matches exactly at an offset, or null. */
function matchAtOffset(pattern: RegExp, text: string, offset: number): string | null {
  pattern.lastIndex = offset
  return pattern.exec(text)?.[0] ?? null
}

/**
 * Returns the token at an offset. Returns null if the command ends there, for example at `;` or a comment.
 */
function readToken(text: string, offset: number): { readonly kind: TokenKind; readonly text: string } | null {
  const startsComment = text.charAt(offset) === '#'
  if (startsComment) return null
  for (const { kind, pattern } of tokenPatterns) {
    const tokenText = matchAtOffset(pattern, text, offset)
    if (tokenText !== null) return { kind, text: tokenText }
  }
  return null
}

/**
 * Matches the space between words. A line continues after a backslash, a backtick (PowerShell) or a caret
 * (cmd). A backslash within a line counts too, because some web pages leave it behind from a line break.
 */
const wordSeparatorPattern = /(?:[ \t]|[\\`^][ \t]*\r?\n|\\(?=[ \t]+-))*/y
/** Matches the space between the items of an array, which may include line breaks and comments. */
const arrayItemSeparatorPattern = /(?:\s|\\\r?\n|#.*)*/y

/**
 * Reads the words from an offset to the end of the command. The items of an array continue over line breaks.
 */
export function readShellWords(text: string, start: number, { isArray = false } = {}): RawWords {
  const separatorPattern = isArray ? arrayItemSeparatorPattern : wordSeparatorPattern
  const words: string[] = []
  let offset = start
  let stdinWord: string | null = null
  let missingBackslashOffset: number | null = null
  for (;;) {
    offset += matchAtOffset(separatorPattern, text, offset)?.length ?? 0
    const token = readToken(text, offset)
    if (!token) break
    offset += token.text.length

    if (token.kind === 'word') {
      words.push(token.text)
    } else if (token.kind === 'input-operator') {
      stdinWord = matchAtOffset(shellWordPattern, text, offset)
      offset += stdinWord?.length ?? 0
    } else if (token.kind === 'line-break-before-option') {
      missingBackslashOffset ??= offset
    }
  }
  return { words, stdinWord, end: offset, missingBackslashOffset }
}

/** The value of a variable. */
export interface ShellVariable {
  readonly text: string
  /** The items, if the variable is an array. */
  readonly arrayItems?: readonly string[]
  /** Whether a tool sets it before a shell runs, such as Make or GitHub Actions. */
  readonly isSetByTool?: boolean
}

/** Looks up a variable among those that are known at one place of a text. */
export type ShellVariableLookup = (name: string) => ShellVariable | undefined

/** Matches a word that is only a variable: `$A`, `"${A[@]}"` or `$(A)`. */
const soleVariablePattern = /^"?\$[{(]?(?<name>\w+)(?:\[[@*]\])?[)}]?"?$/

/**
 * Returns the arguments that a word expands to. An array, or a variable without quotes, can expand to
 * several.
 */
export function expandShellArguments(text: string, findVariable: ShellVariableLookup): readonly string[] {
  const name = soleVariablePattern.exec(text)?.groups?.['name']
  const items = name === undefined ? undefined : findVariable(name)?.arrayItems
  if (items) return items
  const value = unquoteShellWord(text, findVariable)
  const isUnquotedVariable = name !== undefined && !text.startsWith('"')
  if (!isUnquotedVariable) return [value]
  // A shell splits the value of an unquoted variable into words. The value is already expanded, so no
  // variable is looked up again.
  const { words } = readShellWords(value, 0, { isArray: true })
  return words.map((word) => unquoteShellWord(word, () => undefined))
}

/** Removes the quotes of a word and expands its variables: `"$NAME"-'$a'` becomes `demo-$a`. */
export const unquoteShellWord = (text: string, findVariable: ShellVariableLookup): string =>
  replaceQuotingSegments(replaceScriptFolderCommands(text), ({ quoting, content }) => {
    if (quoting === 'backslash') return content
    // A CI tool fills in `${{ env.NAME }}` before the shell runs, so single quotes do not protect such a tag.
    if (quoting === 'single-quotes') return fillCiTemplateVariables(content, findVariable)
    return expandShellVariables(content, findVariable)
  })

/**
 * Matches a command that prints the folder of the script, or a folder above it, such as `$(dirname "$0")` or
 * `$(cd … && pwd)`.
 */
const scriptFolderCommandPattern = new RegExp(
  [
    String.raw`(?=\$\( ?(?:dirname|cd|git rev-parse) )`, // checks the name of the command
    String.raw`\$\((?:[^()\n]|\((?:[^()\n]|\([^()\n]*\))*\)){1,200}\)`, // `$(…)`, with two levels of nesting
  ].join(''),
  'g',
)

/**
 * The placeholder for the output of such a command. It has a fixed name, so that a path that starts at the
 * script's folder can be recognised later.
 */
export const scriptFolderPlaceholder = '${script_dir}'

export const replaceScriptFolderCommands = (text: string): string =>
  text.replaceAll(scriptFolderCommandPattern, () => scriptFolderPlaceholder)

/** Matches `${{ env.NAME }}`, `{{ name }}` and `{{.NAME}}`, and captures the name. */
const ciTemplateVariablePattern = /\$?\{\{ *(?:env\.|variables\.|\.)?([\w-]+) *\}\}/g

/**
 * Fills in the template variables of GitHub Actions, Ansible, Task and just. An unknown variable stays as it
 * is.
 */
export const fillCiTemplateVariables = (text: string, findVariable: ShellVariableLookup): string =>
  text.replaceAll(ciTemplateVariablePattern, (match, name: string) => {
    const variable = findVariable(name)
    return variable?.isSetByTool ? variable.text : match
  })

/** Creates a placeholder for text that is only known when the script runs: `whoami` becomes `${whoami}`. */
export const createShellPlaceholder = (source: string): string =>
  `\${${source.replaceAll(/[{}`]/g, '').replaceAll(/\s+/g, ' ')}}`

/**
 * Fills in the variables of a text. Unknown variables and the output of commands become placeholders.
 *
 * Set `isFileContent` for text that a script writes to a file, such as a here-document.
 */
export const expandShellVariables = (
  text: string,
  findVariable: ShellVariableLookup,
  { isFileContent = false } = {},
): string =>
  replaceExpansions(fillCiTemplateVariables(text, findVariable), ({ kind, content }) => {
    if (kind === 'plain-variable') return findVariable(content)?.text ?? createShellPlaceholder(content)
    if (kind === 'escaped-character') return expandEscapedCharacter(content, isFileContent)
    if (kind === 'backticks') return expandBackticks(content, findVariable, isFileContent)
    if (kind === 'substitution') return expandSubstitution(content, findVariable)
    return expandBracedVariable(content, findVariable)
  })

/** Expands the character after a backslash. In a file, `\"` keeps its backslash. */
function expandEscapedCharacter(character: string, isFileContent: boolean): string {
  const keepsBackslash = isFileContent && character === '"'
  return keepsBackslash ? `\\${character}` : character
}

/** Expands the text between two backticks, which is normally a command. */
function expandBackticks(content: string, findVariable: ShellVariableLookup, isFileContent: boolean): string {
  if (!isFileContent) return createShellPlaceholder(content)
  // In a file, backticks are rarely a command: comments use them, and so do Traefik's routing rules. So the
  // backticks stay, and only the variables between them are filled in.
  const expandedContent = expandShellVariables(content, findVariable, { isFileContent })
  return `\`${expandedContent}\``
}

/**
 * Expands the content of `$(…)`, which is a variable in Make and in Azure Pipelines, and a command in a
 * shell.
 */
function expandSubstitution(content: string, findVariable: ShellVariableLookup): string {
  const variable = findVariable(content)
  if (!variable) return createShellPlaceholder(content)
  // A shell variable can have the name of a command. Commands are written in lowercase, as in `$(whoami)`, so
  // only `$(NAME)` is taken to mean the variable.
  const isUppercase = content === content.toUpperCase()
  const meansVariable = variable.isSetByTool === true || isUppercase
  return meansVariable ? variable.text : createShellPlaceholder(content)
}

/** Matches `NAME`, `NAME:-default` or `NAME##prefix`. The colon before `-`, `=` and `?` is optional. */
const parameterPattern = /^(?<name>\w+)(?:(?<operator>:?[-=?]|##?|%%?)(?<operand>.*))?$/

/** Expands the content of `${...}`. Source: POSIX, Shell Command Language, 2.6.2. */
function expandBracedVariable(expression: string, findVariable: ShellVariableLookup): string {
  const { name = '', operator, operand = '' } = parameterPattern.exec(expression)?.groups ?? {}
  const value = findVariable(name)?.text
  // `${NAME}` and `${NAME:?message}`.
  if (operator === undefined || operator.endsWith('?'))
    return value ?? createShellPlaceholder(name || expression)
  // `${NAME:-default}` and `${NAME:=default}`. With the colon, an empty value counts as unset.
  const isDefaultOperator = /[-=]/.test(operator)
  if (isDefaultOperator) {
    const isUnset = value === undefined || (value === '' && operator.startsWith(':'))
    return isUnset ? expandDefault(name, operand, findVariable) : value
  }
  // `${NAME#prefix}` and `${NAME%suffix}`. Wildcards are not evaluated.
  const hasWildcardOrVariable = /[*?[$]/.test(operand)
  if (value === undefined || hasWildcardOrVariable) return createShellPlaceholder(expression)
  if (operator.startsWith('#')) return value.startsWith(operand) ? value.slice(operand.length) : value
  return value.endsWith(operand) ? value.slice(0, value.length - operand.length) : value
}

const quotedTextPattern = /^(?<quote>["'])(?<content>.*)\k<quote>$/

/** Expands the default in `${NAME:-default}`, for a variable that is not set. */
function expandDefault(name: string, defaultText: string, findVariable: ShellVariableLookup): string {
  // A script that writes `${1:-}` checks its argument later, so the empty default is not the real value.
  const isScriptArgument = /^\d$/.test(name)
  if (isScriptArgument && defaultText === '') return createShellPlaceholder(name)
  const unquotedDefault = defaultText.replace(quotedTextPattern, '$<content>')
  return expandShellVariables(unquotedDefault, findVariable)
}
