import type { ScriptLine } from './script-lines.ts'
import {
  expandShellArguments,
  expandShellVariables,
  createShellPlaceholder,
  unquoteShellWord,
  type ShellVariable,
  type ShellVariableLookup,
  replaceScriptFolderCommands,
  shellWordPattern,
  readShellWords,
} from './shell-words.ts'

// Parses the assignments to variables in one line of a script. There are two families of syntax: that of a
// shell (`NAME=a`), and that of other tools (`NAME := a` in Make, or `NAME: a` in the YAML of a pipeline).

export interface ParsedAssignment {
  readonly name: string
  readonly value: ShellVariable
  /** Whether the operator is `+=`. */
  readonly isAppended?: boolean
  /** Whether it follows `&&`, `||`, `then`, `else` or a pattern of `case` in the same line. */
  readonly hasConditionInSameLine?: boolean
}

interface ValueAndEnd {
  readonly value: ShellVariable
  readonly endOffset: number
}

/** Longer lines are data, not code. */
const maxLineLength = 2000

/** Matches the key in `NAME: a`. */
const yamlKeyPattern = /^(?<name>[\w-]+):(?= )/

/** Matches what may precede a name: `export `, `override `, `def `, `$` or `$env:`. */
const namePrefixPattern = /(?:export|override|def)[ \t]+|\$(?:env:)?/
/** Matches Make's `:=` and `?=`. */
const makeOperatorPattern = /[ \t]*(?<makeOperator>[:?]=)/
/** Matches `=` and `+=` after a space. Without the space, they are shell syntax. */
const spacedOperatorPattern = /[ \t]+(?<spacedOperator>\+?=)/
/**
 * Matches the start of an assignment in Make, just, PowerShell or Groovy, such as `export NAME :=` or
 * `$env:NAME =`. It does not match the comparisons `==` and `=~`.
 */
const nonShellAssignmentPattern = new RegExp(
  String.raw`^(?:${namePrefixPattern.source})?(?<name>[A-Za-z_][\w-]*)(?:${makeOperatorPattern.source}|${spacedOperatorPattern.source})(?![=~])`,
)

/**
 * Yields the assignments of a line lazily, because a statement can use the variable that the previous
 * statement set.
 */
export function* parseLineAssignments(
  scriptText: string,
  line: ScriptLine,
  findVariable: ShellVariableLookup,
): Generator<ParsedAssignment> {
  if (line.content.length > maxLineLength) return
  // `NAME: a` is an assignment only in a YAML map of variables, such as below `env:`.
  const nonShellPattern = line.isVariableMapEntry ? yamlKeyPattern : nonShellAssignmentPattern
  const nonShellMatch = nonShellPattern.exec(line.content)
  if (!nonShellMatch) {
    yield* parseShellStatements(scriptText, line, findVariable)
    return
  }
  const { name = '', makeOperator, spacedOperator } = nonShellMatch.groups ?? {}
  const keepsExistingValue = makeOperator === '?=' && findVariable(name) !== undefined
  if (keepsExistingValue) return
  // The text comes from the whole script, because a backslash can continue the value in the next line.
  const textAfterOperator = scriptText.slice(
    line.contentOffset + nonShellMatch[0].length,
    line.contentOffset + maxLineLength,
  )
  yield {
    name,
    value: parseNonShellValue(name, textAfterOperator, findVariable),
    isAppended: spacedOperator === '+=',
  }
}

/** Matches the rest of a line, including the lines that a backslash continues. */
const restOfLinePattern = /(?:\\\r?\n|.)*/
const lineContinuationPattern = /\\\r?\n/g
const trailingCommentPattern = /\s#.*/
/** Matches `"a"` or `'a'`, also with a comma after it. */
const quotedValuePattern = /^(?<quote>["'])(?<content>[^"']*)\k<quote>,?$/
/**
 * Matches the start of a value that we cannot know: a text of several lines, a list, a map, a command or a
 * function call.
 */
const complexValuePattern = /^(?:[|>@[{`]|[\w-]+\()/

/**
 * Reads a value up to the end of its line, without its quotes and comment. A value that we cannot know
 * becomes the placeholder `${NAME}`.
 */
function parseNonShellValue(
  name: string,
  textAfterOperator: string,
  findVariable: ShellVariableLookup,
): ShellVariable {
  const restOfLine = restOfLinePattern.exec(textAfterOperator)?.[0] ?? ''
  const writtenValue = restOfLine
    .replaceAll(lineContinuationPattern, ' ')
    .replace(trailingCommentPattern, '')
    .trim()
  const expandedValue = expandShellVariables(
    writtenValue.replace(quotedValuePattern, '$<content>'),
    findVariable,
  )
  const text = complexValuePattern.test(writtenValue) ? createShellPlaceholder(name) : expandedValue
  // A tool such as Make or GitHub Actions sets this variable itself, before it starts a shell.
  return { text, isSetByTool: true }
}

/** Matches `: "${SIZE:=small}"`, which sets a variable if it has no value. */
const defaultAssignmentPattern = /^:[ \t]+"?(?<expansion>\$\{(?<name>[A-Za-z_]\w*):?=[^{}]*\})/

/** The places in a line at which a shell statement can start. */
const statementStartPatterns = [
  // At the start of the line, also after a list dash or prompt: `- A=1`, `$ A=1`.
  /^(?:[-$][ \t]+)?/,
  // After a condition: `&& A=1`, `|| A=1`, `then A=1`, `else A=1`, or `prod) A=1` in a `case`.
  /(?<condition>&&|\|\||\bthen\b|\belse\b|\)(?=[ \t]))[ \t]*/,
  // After another statement: `; A=1`.
  /;[ \t]*/,
]
const anyStatementStart = statementStartPatterns.map(({ source }) => source).join('|')
/** Matches `export `, `declare -r ` or the `ARG ` of a Dockerfile. */
const declarationKeywordPattern = /(?:export|local|readonly|declare|typeset|set|ARG|ENV)[ \t]+(?:-\w+[ \t]+)*/
/** Matches a statement up to the name that it assigns: the `&& export ` of `&& export A=1`. */
const assignmentLeadInPattern = new RegExp(
  String.raw`(?:${anyStatementStart})(?:${declarationKeywordPattern.source})?(?=[A-Za-z_]\w*\+?=)`,
  'g',
)

/** The assignments of a shell can continue in later lines, as an array does. */
const maxShellAssignmentsLength = 2 * maxLineLength

/** Yields the assignments in all statements of a line, such as `A=1; test && export B=2`. */
function* parseShellStatements(
  scriptText: string,
  { content, contentOffset }: ScriptLine,
  findVariable: ShellVariableLookup,
): Generator<ParsedAssignment> {
  const { name, expansion } = defaultAssignmentPattern.exec(content)?.groups ?? {}
  if (name !== undefined && expansion !== undefined) {
    yield { name, value: { text: expandShellVariables(expansion, findVariable) } }
  }

  // All offsets here count from the start of the script.
  let lastValueEnd = 0
  for (const leadIn of content.matchAll(assignmentLeadInPattern)) {
    const statementStart = contentOffset + leadIn.index
    // In `A="x; B=1"`, the `; ` looks like the start of a statement, but belongs to the value of A.
    const isInsideLastValue = statementStart < lastValueEnd
    if (isInsideLastValue) continue
    const nameStart = statementStart + leadIn[0].length
    const textFromName = scriptText.slice(nameStart, nameStart + maxShellAssignmentsLength)
    const { assignments, readLength } = parseLeadingAssignments(textFromName, findVariable)
    const followsCondition = leadIn.groups?.['condition'] !== undefined
    for (const assignment of assignments) yield { ...assignment, hasConditionInSameLine: followsCondition }
    lastValueEnd = nameStart + readLength
  }
}

/** Matches `NAME=`, `NAME+=`, or `NAME=(` for an array, exactly at `lastIndex`. */
const assignmentTargetPattern = /[ \t]*(?<name>[A-Za-z_]\w*)(?<plusSign>\+?)=(?<arrayBracket>\()?/y
/** Matches spaces followed by the start of a program's name or path. */
const commandStartPattern = /^[ \t]+[\w./"$]/
/** This many characters after an assignment are searched for the start of a command. */
const commandSearchLength = 80

/**
 * Parses `A=1 B=(2 3)` at the start of a text, and says how many characters it has read. The list is empty if
 * a command follows, because the variables then apply only to that command.
 */
function parseLeadingAssignments(
  text: string,
  findVariable: ShellVariableLookup,
): { readonly assignments: readonly ParsedAssignment[]; readonly readLength: number } {
  const assignments: ParsedAssignment[] = []
  let offset = 0
  for (;;) {
    const target = matchAtOffset(assignmentTargetPattern, text, offset)
    if (!target) break
    const { name = '', plusSign, arrayBracket } = target.groups ?? {}
    const readValue = arrayBracket === undefined ? readStringValue : readArrayValue
    const { value, endOffset } = readValue(name, text, offset + target[0].length, findVariable)
    assignments.push({ name, value, isAppended: plusSign === '+' })
    offset = endOffset
  }
  const isFollowedByCommand = commandStartPattern.test(text.slice(offset, offset + commandSearchLength))
  return { assignments: isFollowedByCommand ? [] : assignments, readLength: offset }
}

function matchAtOffset(stickyPattern: RegExp, text: string, offset: number): RegExpExecArray | null {
  stickyPattern.lastIndex = offset
  return stickyPattern.exec(text)
}

/** Reads the word after `NAME=`. The output of a command becomes the placeholder `${NAME}`. */
function readStringValue(
  name: string,
  text: string,
  valueOffset: number,
  findVariable: ShellVariableLookup,
): ValueAndEnd {
  const word = matchAtOffset(shellWordPattern, text, valueOffset)?.[0] ?? ''
  const endOffset = valueOffset + word.length
  // `shellWordPattern` includes an unquoted `$(…)` only if it ends on the same line. For a longer command,
  // the word is just the `$`, and the `(` is the next character.
  const isCommandOfSeveralLines = text.charAt(endOffset) === '('
  // `$(dirname "$0")` is only the folder of the script. We replace it first, so that
  // `"$(dirname "$0")/values.yaml"` stays a path instead of becoming unknown output.
  const startsWithQuotedCommand = replaceScriptFolderCommands(word).startsWith('"$(')
  const isCommandOutput = word.startsWith('`') || isCommandOfSeveralLines || startsWithQuotedCommand
  const valueText = isCommandOutput ? createShellPlaceholder(name) : unquoteShellWord(word, findVariable)
  return { value: { text: valueText }, endOffset }
}

/**
 * Reads the items after `NAME=(`. If they cannot be read up to the closing bracket, the only item is the
 * placeholder `${NAME}`.
 */
function readArrayValue(
  name: string,
  text: string,
  itemsOffset: number,
  findVariable: ShellVariableLookup,
): ValueAndEnd {
  const { words: writtenItems, end: itemsEnd } = readShellWords(text, itemsOffset, { isArray: true })
  const isClosed = text.charAt(itemsEnd) === ')'
  const words = isClosed
    ? writtenItems.flatMap((item) => expandShellArguments(item, findVariable))
    : [createShellPlaceholder(name)]
  return { value: { text: words.join(' '), arrayItems: words }, endOffset: itemsEnd + ')'.length }
}
