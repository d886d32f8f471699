import { inputLimits } from '../../text/values/limits.ts'
import { countLeadingMatches } from '../../text/basics.ts'
import { type ParsedAssignment, parseLineAssignments } from './script-assignments.ts'
import { type IndentedBlock, type ScriptLine, scanScriptLines } from './script-lines.ts'
import {
  scriptFolderPlaceholder,
  createShellPlaceholder,
  type ShellVariable,
  type ShellVariableLookup,
} from './shell-words.ts'

// Tracks the variables of a script, Makefile, Dockerfile or pipeline without running it.
//
// Indentation stands in for control flow. A "block" is a run of lines with at least the same indentation,
// such as the body of an `if`. An assignment certainly applies until its block ends.
//
// Most variables are set by the shell. Some are set by a tool before the shell runs, such as Make or GitHub
// Actions.

interface RecordedAssignment {
  readonly lineIndex: number
  /** Undefined if the value is only known when the script runs. */
  readonly value: ShellVariable | undefined
  /** The lines in which the value certainly applies. */
  readonly block: IndentedBlock
}

/** What is known about the variables of one script. It grows while the script is read from top to bottom. */
interface VariableHistory {
  readonly scriptText: string
  /** The variables that the script tests with `[ -z "$NAME" ]`, in any line. */
  readonly namesTestedForEmptiness: ReadonlySet<string | undefined>
  readonly assignmentsByName: Map<string, RecordedAssignment[]>
  readonly namesWithSeveralValues: Set<string>
  /** How many more characters the lookups may return. */
  remainingCharacters: number
}

/**
 * Variables that repeat each other would grow exponentially, so all lookups together return at most this many
 * characters.
 */
const maxReturnedCharacters = 4 * inputLimits.textCharacters
/** Matches `-z $NAME` and `-z "${NAME}"`. */
const emptinessTestPattern = /-z +"?\$\{?(?<name>\w+)/g

/**
 * Reads all assignments of a script, and returns a function that gives the lookup of variables for a line,
 * counted from 0. A variable that has different values in different branches is unknown after those branches.
 */
export function createVariableLookupByLine(scriptText: string): (lineIndex: number) => ShellVariableLookup {
  const history = createEmptyHistory(scriptText)
  for (const line of scanScriptLines(scriptText)) {
    // Later lines are not recorded yet, so this lookup only sees earlier assignments.
    const findVariable = createLookup(history, line.index)
    for (const assignment of parseLineAssignments(scriptText, line, findVariable)) {
      recordAssignment(history, assignment, line)
    }
  }
  return (lineIndex) => createLookup(history, lineIndex)
}

function createEmptyHistory(scriptText: string): VariableHistory {
  const testedNames = Array.from(scriptText.matchAll(emptinessTestPattern), (match) => match.groups?.['name'])
  return {
    scriptText,
    namesTestedForEmptiness: new Set(testedNames),
    assignmentsByName: new Map(),
    namesWithSeveralValues: new Set(),
    remainingCharacters: maxReturnedCharacters,
  }
}

/** Returns the lookup of variables for one line. Each value that it returns uses up `remainingCharacters`. */
function createLookup(history: VariableHistory, lineIndex: number): ShellVariableLookup {
  return (name) => {
    const value = findApplicableAssignment(history, name, lineIndex)?.value
    history.remainingCharacters -= value?.text.length ?? 0
    return history.remainingCharacters > 0 ? value : undefined
  }
}

/** Finds the assignment that gives a variable its value in a line. */
function findApplicableAssignment(
  history: VariableHistory,
  name: string,
  lineIndex: number,
): RecordedAssignment | undefined {
  const assignments = history.assignmentsByName.get(name) ?? []
  const earlierCount = countLeadingMatches(assignments, (assignment) => assignment.lineIndex <= lineIndex)
  const previousAssignment = assignments[earlierCount - 1]
  const nextAssignment = assignments[earlierCount]

  const isBeforeEndOfPreviousBlock =
    previousAssignment !== undefined && lineIndex < previousAssignment.block.lineIndexBelow
  if (isBeforeEndOfPreviousBlock) return previousAssignment

  // A variable that a tool sets also applies in the earlier lines of its block, and in the line that opens
  // the block. For example, the `env:` of a pipeline step may stand below its `run:`.
  if (nextAssignment?.value?.isSetBeforeShellRuns) {
    const openingLineIndex = nextAssignment.block.lineIndexAbove
    if (lineIndex >= openingLineIndex) return nextAssignment
  }

  // Outside the blocks of its assignments, a variable is only known if it always has the same value.
  if (history.namesWithSeveralValues.has(name)) return undefined
  return previousAssignment ?? nextAssignment
}

/** Matches a value that starts with an argument of the script: `${1}` or `${OPTARG}`. */
const scriptArgumentPattern = /^\$\{(?:\d|OPTARG)/

/** Adds an assignment to the history. The first of the four cases below that applies decides how. */
function recordAssignment(history: VariableHistory, assignment: ParsedAssignment, line: ScriptLine): void {
  const { name, isAppended } = assignment
  const assignments = history.assignmentsByName.get(name) ?? []
  history.assignmentsByName.set(name, assignments)
  const record = (value: ShellVariable | undefined, block: IndentedBlock): void => {
    assignments.push({ lineIndex: line.index, value, block })
  }
  const previousAssignment = assignments.at(-1)
  const knownValue = isOnlyKnownAtRunTime(history, assignment) ? undefined : assignment.value
  // Only a reassignment can count as a branch: it is indented more than the previous assignment, or has a
  // condition in the same line, as in `test && NAME=b`.
  const isInBranch =
    previousAssignment !== undefined &&
    (assignment.followsCondition === true || line.block.indent > previousAssignment.block.indent)

  // Case 1: `-n) NAME=$2` lets an argument of the script override the earlier value. We do not know the
  // arguments, so the earlier value stays.
  const isOverrideByArgument = isInBranch && !isAppended && scriptArgumentPattern.test(assignment.value.text)
  if (isOverrideByArgument) return

  // Case 2: a branch after `if [ -z "$NAME" ]` sets a default if there is no value yet. The default outlasts
  // the branch, so it gets the block of the previous assignment.
  if (isInBranch && isNearEmptinessTest(history.scriptText, line, name)) {
    const hasValueAlready = Boolean(previousAssignment.value?.text)
    if (!hasValueAlready) record(knownValue, previousAssignment.block)
    return
  }

  // Case 3: `NAME+=b` extends the previous value, so the result applies in the block of that value.
  if (isAppended) {
    if (previousAssignment) history.namesWithSeveralValues.add(name)
    const findVariable = createLookup(history, line.index)
    const oldValue = findVariable(name) ?? { text: createShellPlaceholder(name) }
    const extendedValue = appendToVariable(oldValue, assignment.value, { isInBranch })
    record(extendedValue, previousAssignment?.block ?? line.block)
    return
  }

  // Case 4: `NAME=b` applies in its own block.
  const changesValue = previousAssignment !== undefined && previousAssignment.value?.text !== knownValue?.text
  if (changesValue) history.namesWithSeveralValues.add(name)
  // A branch such as `test && NAME=b` has no block of its own. In the following lines, the variable can have
  // the old or the new value.
  const isOneLineBranch = isInBranch && assignment.followsCondition
  record(isOneLineBranch ? undefined : knownValue, line.block)
}

/** Matches a value that is only a placeholder, such as `${1}`. */
const solePlaceholderPattern = /^\$\{[^{}]*\}$/

/**
 * Checks whether only the running script knows the assigned value, as in `TEAM=$1`. A later `$TEAM` then
 * stays the placeholder `${TEAM}`, which tells the user more than `${1}`.
 */
function isOnlyKnownAtRunTime(history: VariableHistory, { name, value }: ParsedAssignment): boolean {
  const isArray = value.words !== undefined
  if (isArray) return false
  // An empty variable that the script tests later is waiting for its real value.
  if (value.text === '') return history.namesTestedForEmptiness.has(name)
  // The script's own folder is written as a placeholder too, but we know what it stands for.
  if (value.text === scriptFolderPlaceholder) return false
  return solePlaceholderPattern.test(value.text)
}

/** How many characters before and after the start of a line are searched for a test of its variable. */
const emptinessTestSearchLength = 80

/** Checks whether `-z $NAME` stands so close to a line that it is probably the condition of that line. */
function isNearEmptinessTest(scriptText: string, line: ScriptLine, name: string): boolean {
  const searchStart = Math.max(0, line.contentOffset - emptinessTestSearchLength)
  const nearbyText = scriptText.slice(searchStart, line.contentOffset + emptinessTestSearchLength)
  return new RegExp(String.raw`-z +"?\$\{?${name}\b`).test(nearbyText)
}

/**
 * Returns the result of `+=`. Only the running script knows whether a branch adds its part, so that part
 * becomes a placeholder.
 */
function appendToVariable(
  oldValue: ShellVariable,
  addition: ShellVariable,
  { isInBranch }: { readonly isInBranch: boolean },
): ShellVariable {
  const addedText = isInBranch ? createShellPlaceholder(addition.text.trim()) : addition.text
  // A shell joins strings directly. The addition is separated by a space in three cases: it is the
  // placeholder for a branch, it is an array, or a tool such as Make appends it.
  const isArray = addition.words !== undefined
  const isSeparateWord = isInBranch || isArray || addition.isSetBeforeShellRuns === true
  const text = isSeparateWord ? `${oldValue.text} ${addedText}` : oldValue.text + addedText
  if (!addition.words) return { ...oldValue, text }

  const oldItems = oldValue.words ?? [oldValue.text]
  const addedItems = isInBranch ? [addedText] : addition.words
  return { text, words: [...oldItems, ...addedItems] }
}
