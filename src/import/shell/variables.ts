import { type ParsedAssignment, parseLineAssignments } from './script-assignments.ts'
import { type ScriptLine, scanScriptLines } from './script-lines.ts'
import {
  scriptFolderPlaceholder,
  createShellPlaceholder,
  type ShellVariable,
  type ShellVariableLookup,
} from './shell-words.ts'
import {
  addToHistory,
  createEmptyHistory,
  createLookup,
  findLastAssignment,
  type RecordedAssignment,
  type VariableHistory,
} from './variable-history.ts'

// Tracks the variables of a script, Makefile, Dockerfile or pipeline without running it.
//
// Indentation stands in for control flow. A "block" is a run of lines with at least the same indentation,
// such as the body of an `if`. Each assignment is recorded with the block in which its value certainly
// applies. After that block, the variable is known only if all of its assignments give it the same value.
//
// A "placeholder" such as `${TEAM}` stands for a text that only the running script knows.

/** A script that is being read from top to bottom. */
interface Script {
  readonly text: string
  /** The variables that the script tests with `[ -z "$NAME" ]`, in any line. */
  readonly namesTestedForEmptiness: ReadonlySet<string | undefined>
  /** The assignments that have been read so far. */
  readonly history: VariableHistory
}

/** Matches `-z $NAME` and `-z "${NAME}"`. */
const emptinessTestPattern = /-z +"?\$\{?(?<name>\w+)/g

/**
 * Reads all assignments of a script. Returns a function that gives the lookup of variables for a line,
 * counted from 0.
 */
export function createVariableLookupByLine(scriptText: string): (lineIndex: number) => ShellVariableLookup {
  const history = createEmptyHistory()
  const testedNames = Array.from(scriptText.matchAll(emptinessTestPattern), (match) => match.groups?.['name'])
  const script: Script = { text: scriptText, namesTestedForEmptiness: new Set(testedNames), history }
  for (const line of scanScriptLines(scriptText)) {
    // Later lines are not recorded yet, so this lookup only sees earlier assignments.
    const findVariable = createLookup(history, line.index)
    for (const assignment of parseLineAssignments(scriptText, line, findVariable)) {
      recordAssignment(script, assignment, line)
    }
  }
  return (lineIndex) => createLookup(history, lineIndex)
}

function recordAssignment(script: Script, assignment: ParsedAssignment, line: ScriptLine): void {
  const previousAssignment = findLastAssignment(script.history, assignment.name)
  if (previousAssignment && isInBranch(assignment, line, previousAssignment)) {
    recordInBranch(script, assignment, line, previousAssignment)
  } else if (assignment.isAppended) {
    recordAddition(script, assignment.name, assignment.value, line)
  } else {
    recordNewValue(script, assignment, line, { isUncertain: false })
  }
}

/**
 * Checks whether the script may skip an assignment although it has run the previous one. That is so for
 * `test && NAME=b`, and for a line that is indented more deeply than the previous assignment.
 */
function isInBranch(
  assignment: ParsedAssignment,
  line: ScriptLine,
  previousAssignment: RecordedAssignment,
): boolean {
  return assignment.hasConditionInSameLine === true || line.block.indent > previousAssignment.block.indent
}

/** Matches a value that starts with an argument of the script: `${1}` or `${OPTARG}`. */
const scriptArgumentPattern = /^\$\{(?:\d|OPTARG)/

/** Records an assignment that the script may skip. */
function recordInBranch(
  script: Script,
  assignment: ParsedAssignment,
  line: ScriptLine,
  previousAssignment: RecordedAssignment,
): void {
  const { name, isAppended } = assignment

  // `-n) NAME=$2` lets an argument override the previous value. We do not know the arguments, so the previous
  // value stays.
  if (!isAppended && scriptArgumentPattern.test(assignment.value.text)) return

  // `if [ -z "$NAME" ]; then NAME=b; fi` sets a default if there is no value yet. The default still applies
  // after the branch, so it gets the block of the previous assignment.
  if (isNearEmptinessTest(script, line, name)) {
    const hasValueAlready = Boolean(previousAssignment.value?.text)
    if (hasValueAlready) return
    const value = findKnownValue(script, assignment)
    addToHistory(script.history, name, { lineIndex: line.index, value, block: previousAssignment.block })
    return
  }

  // `NAME+=b` extends the previous value. After the branch, we cannot know whether `b` was added.
  if (isAppended) {
    recordAddition(script, name, toUncertainAddition(assignment.value), line)
    return
  }

  // `NAME=b` replaces the previous value. An indented branch has a block of its own, in which the new value
  // is certain. `test && NAME=b` has no such block, so in the following lines the variable can have either
  // value.
  recordNewValue(script, assignment, line, { isUncertain: assignment.hasConditionInSameLine === true })
}

/** How many characters before and after the start of a line are searched for a test of its variable. */
const emptinessTestSearchLength = 80

/** Checks whether `-z $NAME` stands so close to a line that it is probably the condition of that line. */
function isNearEmptinessTest(script: Script, line: ScriptLine, name: string): boolean {
  const searchStart = Math.max(0, line.contentOffset - emptinessTestSearchLength)
  const nearbyText = script.text.slice(searchStart, line.contentOffset + emptinessTestSearchLength)
  return new RegExp(String.raw`-z +"?\$\{?${name}\b`).test(nearbyText)
}

/**
 * Turns the right side of a `+=` into a placeholder. For example, `--wait` becomes `${--wait}`. Adding that
 * to `--debug` gives `--debug ${--wait}`.
 */
function toUncertainAddition({ text, arrayItems }: ShellVariable): ShellVariable {
  const placeholder = createShellPlaceholder(text.trim())
  if (arrayItems) return { text: placeholder, arrayItems: [placeholder] }
  // The space keeps the placeholder apart from the previous value.
  return { text: ` ${placeholder}` }
}

/** Records `NAME+=b`. It extends the previous value, so the result applies in the block of that value. */
function recordAddition({ history }: Script, name: string, addition: ShellVariable, line: ScriptLine): void {
  const previousAssignment = findLastAssignment(history, name)
  if (previousAssignment) history.namesWithSeveralValues.add(name)
  const findVariable = createLookup(history, line.index)
  const previousValue = findVariable(name) ?? { text: createShellPlaceholder(name) }
  addToHistory(history, name, {
    lineIndex: line.index,
    value: appendToValue(previousValue, addition),
    block: previousAssignment?.block ?? line.block,
  })
}

/** Returns the result of `+=`. */
function appendToValue(value: ShellVariable, addition: ShellVariable): ShellVariable {
  // `NAME+=(b c)` adds items to an array. The `text` of an array is its items with spaces between them.
  if (addition.arrayItems) {
    const items = value.arrayItems ?? [value.text]
    return { text: `${value.text} ${addition.text}`, arrayItems: [...items, ...addition.arrayItems] }
  }
  // A shell joins two strings directly. A tool such as Make puts a space between them.
  const separator = addition.isSetByTool ? ' ' : ''
  return { ...value, text: value.text + separator + addition.text }
}

/**
 * Records `NAME=b`, which applies in the block of its own line. With `isUncertain`, only the running script
 * knows whether the assignment has happened, so the variable is recorded without a value.
 */
function recordNewValue(
  script: Script,
  assignment: ParsedAssignment,
  line: ScriptLine,
  { isUncertain }: { readonly isUncertain: boolean },
): void {
  const { history } = script
  const { name } = assignment
  const previousAssignment = findLastAssignment(history, name)
  const value = findKnownValue(script, assignment)
  const changesValue = previousAssignment !== undefined && previousAssignment.value?.text !== value?.text
  if (changesValue) history.namesWithSeveralValues.add(name)
  addToHistory(history, name, {
    lineIndex: line.index,
    value: isUncertain ? undefined : value,
    block: line.block,
  })
}

/** Matches a value that is only a placeholder, such as `${1}`. */
const solePlaceholderPattern = /^\$\{[^{}]*\}$/

/** Returns the assigned value, or undefined if only the running script knows it. */
function findKnownValue(script: Script, { name, value }: ParsedAssignment): ShellVariable | undefined {
  const isArray = value.arrayItems !== undefined
  if (isArray) return value
  // An empty variable that the script tests later is waiting for its real value.
  if (value.text === '' && script.namesTestedForEmptiness.has(name)) return undefined
  // The script's own folder is written as a placeholder, but we know what it stands for.
  if (value.text === scriptFolderPlaceholder) return value
  // After `TEAM=$1`, the variable stays unknown. A later `$TEAM` is then shown as `${TEAM}`, which tells the
  // user more than `${1}`.
  return solePlaceholderPattern.test(value.text) ? undefined : value
}
