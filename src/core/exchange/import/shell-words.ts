// Reads a shell command without running anything. Each step uses the next one where it needs it:
// 1. `readShellWords` splits the command into words, which still have their quotes.
// 2. `expandShellArguments` turns one word into the arguments that the program gets.
// 3. `unquoteShellWord` removes the quotes of a word.
// 4. `expandShellVariables` fills in the variables of a text.
//
// A value that is only known at run time becomes a placeholder, `${NAME}`.
//
// Commands also come from Makefiles, PowerShell, batch files and CI workflows, so their syntax is accepted
// too. Some of these tools fill in "template tags", such as `${{ env.NAME }}`, before the shell runs.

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

/**
 * The sources of the regular expressions for the parts of a word, in the order in which they are tried. The
 * limits on length keep an unclosed part from swallowing the rest of the text.
 */
const wordPartSources = {
  /** `{{ name }}` or `${{ env.NAME }}`. */
  templateTag: /\$?\{\{[^\r\n]{0,500}?\}\}/.source,
  doubleQuoted: /"(?:\\.|[^"\\])*"/.source,
  singleQuoted: /'[^']*'/.source,
  escapedCharacter: /\\[^\r\n]/.source,
  /** `$(command)`, with one level of nesting. */
  commandSubstitution: /\$\((?:[^()\n]|\([^()\n]*\))*\)/.source,
  /** `${NAME}`, with one level of nesting. */
  bracedVariable: /\$\{(?:[^{}\n]|\{[^{}\n]*\})*\}/.source,
  /** `<name>`, which guides use for something that the reader fills in. */
  guidePlaceholder: /<[A-Za-z][\w .-]{0,60}(?<! )>/.source,
  backtickCommand: /`[^`\s][^`\n]{0,200}`/.source,
  plainCharacter: /[^\s"'\\;&|<>()`]/.source,
}

/** Matches one word, such as `--set=name="$(whoami)"`. */
export const shellWordPattern = new RegExp(`(?:${Object.values(wordPartSources).join('|')})+`, 'sy')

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
  readonly words?: readonly string[]
  /** Whether a tool sets it before a shell runs, such as Make or GitHub Actions. */
  readonly isSetBeforeShellRuns?: boolean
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
  const items = name === undefined ? undefined : findVariable(name)?.words
  if (items) return items
  const value = unquoteShellWord(text, findVariable)
  const isUnquotedVariable = name !== undefined && !text.startsWith('"')
  if (!isUnquotedVariable) return [value]
  // A shell splits the value of an unquoted variable into words. The value is already expanded, so no
  // variable is looked up again.
  const { words } = readShellWords(value, 0, { isArray: true })
  return words.map((word) => unquoteShellWord(word, () => undefined))
}

/** Matches `(text)`, with one level of nesting. */
const parenthesesSource = /\((?:[^()\n]|\([^()\n]*\))*\)/.source

/**
 * Matches a command that prints the folder of the script, or one above it: `$(dirname "$0")`,
 * `$(cd … && pwd)`. The lookahead checks the name of the command, and the rest matches the whole `$(…)`.
 */
const scriptFolderCommandPattern = new RegExp(
  String.raw`(?=\$\( ?(?:dirname|cd|git rev-parse) )\$\((?:[^()\n]|${parenthesesSource}){1,200}\)`,
  'g',
)

/**
 * The placeholder for the output of such a command. It has a fixed name, so that a path that starts at the
 * script's folder can be recognised later.
 */
export const scriptFolderPlaceholder = '${script_dir}'

export const replaceScriptFolderCommands = (text: string): string =>
  text.replaceAll(scriptFolderCommandPattern, () => scriptFolderPlaceholder)

/**
 * Matches a stretch of a word with one kind of quoting: `"a"`, `'a'`, `\a`, or text without quotes. A part
 * such as `${NAME:-"a"}` is matched as a whole, so that the quotes inside the part do not end the stretch.
 */
const quotingSegmentPattern = new RegExp(
  [
    String.raw`"(?<doubleQuoted>(?:\\.|${wordPartSources.bracedVariable}|[^"\\])*)"`,
    "'(?<singleQuoted>[^']*)'",
    String.raw`\\(?<escapedCharacter>.)`,
    String.raw`(?<unquoted>(?:${wordPartSources.templateTag}|${wordPartSources.bracedVariable}|${wordPartSources.commandSubstitution}|[^"'\\])+)`,
  ].join('|'),
  'gs',
)

type NamedGroups = Readonly<Record<string, string | undefined>>

/** Like `replaceAll`, but passes the named groups of each match as one object. */
function replaceByGroups(
  text: string,
  pattern: RegExp,
  replace: (groups: NamedGroups, match: string) => string,
): string {
  // `replaceAll` passes the named groups as the last argument of its callback.
  return text.replaceAll(pattern, (match, ...details: unknown[]) =>
    replace(details.at(-1) as NamedGroups, match),
  )
}

/** Removes the quotes of a word and expands its variables: `"$NAME"-'$a'` becomes `demo-$a`. */
export const unquoteShellWord = (text: string, findVariable: ShellVariableLookup): string =>
  replaceByGroups(replaceScriptFolderCommands(text), quotingSegmentPattern, (groups) => {
    const { doubleQuoted, singleQuoted, escapedCharacter, unquoted } = groups
    // Template tags are filled in before the shell runs, so single quotes do not protect them.
    if (singleQuoted !== undefined) return fillCiTemplateVariables(singleQuoted, findVariable)
    if (escapedCharacter !== undefined) return escapedCharacter
    return expandShellVariables(doubleQuoted ?? unquoted ?? '', findVariable)
  })

/** Matches `${{ env.NAME }}`, `{{ name }}` and `{{.NAME}}`, and captures the name. */
const ciTemplateVariablePattern = /\$?\{\{ *(?:env\.|variables\.|\.)?([\w-]+) *\}\}/g

/**
 * Fills in the template variables of GitHub Actions, Ansible, Task and just: `${{ env.NAME }}`, `{{ name }}`,
 * `{{.NAME}}`.
 */
export const fillCiTemplateVariables = (text: string, findVariable: ShellVariableLookup): string =>
  text.replaceAll(ciTemplateVariablePattern, (match, name: string) => {
    const variable = findVariable(name)
    return variable?.isSetBeforeShellRuns ? variable.text : match
  })

/** Matches the additional dollar sign that a Makefile needs, as in `$$(whoami)` or `$${NAME}`. */
const optionalMakefileDollar = /\$?/.source
/** Matches the `$` of `$NAME`, or the `$$` of `$$NAME` in a Makefile. */
const variablePrefix = /\$(?:\$(?=[A-Za-z]))?/.source
/** Matches the `env:` in PowerShell's `$env:NAME`. */
const optionalPowerShellScope = /(?:env:)?/.source

/** Matches what a shell expands. */
const expansionPattern = new RegExp(
  [
    /\\(?<escapedCharacter>["\\`$])/.source,
    /\$\{\{.{0,500}?\}\}/.source, // `${{ tag }}`, which stays as it is.
    `${optionalMakefileDollar}(?<substitution>${wordPartSources.commandSubstitution})`, // `$(whoami)`
    `${optionalMakefileDollar}(?<bracedVariable>${wordPartSources.bracedVariable})`, // `${NAME}`
    variablePrefix + optionalPowerShellScope + /(?<variableName>[A-Za-z_]\w*|[\d@*])/.source, // `$NAME`, `$1`
    /%(?<batchVariableName>[A-Z_][A-Z\d_]{2,})%/.source, // `%NAME%` in a batch file.
    /`(?<backtickText>[^`]{1,200})`/.source, // A command in backticks.
  ].join('|'),
  'g',
)

/**
 * Fills in variables and their defaults (`${NAME:-default}`, `${NAME:=default}`). Unknown variables and the
 * output of commands become placeholders: `${NAME}`.
 *
 * Set `isFileContent` for text that a script writes to a file, such as a here-document. There, `\"` and
 * backticks stay as they are.
 */
export const expandShellVariables = (
  text: string,
  findVariable: ShellVariableLookup,
  { isFileContent = false } = {},
): string =>
  replaceByGroups(fillCiTemplateVariables(text, findVariable), expansionPattern, (groups, match) => {
    const { escapedCharacter, substitution, bracedVariable, variableName, batchVariableName, backtickText } =
      groups
    if (backtickText !== undefined) {
      if (!isFileContent) return createShellPlaceholder(backtickText)
      // In a file, backticks are rarely a command: comments use them, and so do Traefik's routing rules.
      const expandedText = expandShellVariables(backtickText, findVariable, { isFileContent })
      return `\`${expandedText}\``
    }
    if (escapedCharacter !== undefined) {
      const keepsBackslash = isFileContent && escapedCharacter === '"'
      return keepsBackslash ? match : escapedCharacter
    }
    if (bracedVariable !== undefined)
      return expandBracedVariable(removeBrackets(bracedVariable), findVariable)
    if (substitution !== undefined) return expandSubstitution(removeBrackets(substitution), findVariable)
    const name = variableName ?? batchVariableName
    if (name !== undefined) return findVariable(name)?.text ?? createShellPlaceholder(name)
    // Only `${{ tag }}` is left, which stays as it is.
    return match
  })

/** Returns the content of `$(…)` or `${…}`. */
const removeBrackets = (expansion: string): string => expansion.slice(2, -1)

/** Creates a placeholder for text that is only known when the script runs: `whoami` becomes `${whoami}`. */
export const createShellPlaceholder = (source: string): string =>
  `\${${source.replaceAll(/[{}`]/g, '').replaceAll(/\s+/g, ' ')}}`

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
  const meansVariable = variable.isSetBeforeShellRuns === true || isUppercase
  return meansVariable ? variable.text : createShellPlaceholder(content)
}

/** Matches `NAME`, `NAME:-default` or `NAME##prefix`. The colon before `-`, `=` and `?` is optional. */
const parameterPattern = /^(?<name>\w+)(?:(?<operator>:?[-=?]|##?|%%?)(?<operand>.*))?$/
const quotedTextPattern = /^(?<quote>["'])(?<content>.*)\k<quote>$/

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

/** Expands the default in `${NAME:-default}`, for a variable that is not set. */
function expandDefault(name: string, defaultText: string, findVariable: ShellVariableLookup): string {
  // A script that writes `${1:-}` checks its argument later, so the empty default is not the real value.
  const isScriptArgument = /^\d$/.test(name)
  if (isScriptArgument && defaultText === '') return createShellPlaceholder(name)
  const unquotedDefault = defaultText.replace(quotedTextPattern, '$<content>')
  return expandShellVariables(unquotedDefault, findVariable)
}
