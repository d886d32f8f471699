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
// such as the body of an `if`. An assignment certainly applies until its block ends. After that, the variable
// is known only if all of its assignments give it the same value.
//
// A `ShellVariable` is the value of a variable. It has a `text`, and for an array also the items in `words`.
// Most values are set by the shell. A value has `isSetByTool` if a tool such as Make or GitHub
// Actions sets it instead.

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

  const isInBlockOfPrevious = previousAssignment && lineIndex < previousAssignment.block.exclusiveEndLineIndex
  if (isInBlockOfPrevious) return previousAssignment

  // A variable that a tool sets also applies in the earlier lines of its block. For example, the `env:` of a
  // pipeline step may stand below its `run:`. The line just above the block opens the block, so that line
  // counts too.
  const isNextSetByTool = nextAssignment?.value?.isSetByTool
  if (isNextSetByTool && lineIndex >= nextAssignment.block.openingLineIndex) return nextAssignment

  // Outside the blocks of its assignments, a variable is only known if it always has the same value.
  if (history.namesWithSeveralValues.has(name)) return undefined
  // Then any assignment will do, even a later one. For example, a function may be defined above the variable
  // that it uses.
  return previousAssignment ?? nextAssignment
}

/** Adds an assignment to the history. */
function recordAssignment(history: VariableHistory, assignment: ParsedAssignment, line: ScriptLine): void {
  const previousAssignment = findLastAssignment(history, assignment.name)
  if (previousAssignment && isInBranch(assignment, line, previousAssignment)) {
    recordInBranch(history, assignment, line, previousAssignment)
  } else if (assignment.isAppended) {
    recordAddition(history, assignment, line, { isUncertain: false })
  } else {
    recordNewValue(history, assignment, line, { isUncertain: false })
  }
}

function findLastAssignment(history: VariableHistory, name: string): RecordedAssignment | undefined {
  return history.assignmentsByName.get(name)?.at(-1)
}

function addToHistory(history: VariableHistory, name: string, assignment: RecordedAssignment): void {
  const assignments = history.assignmentsByName.get(name) ?? []
  assignments.push(assignment)
  history.assignmentsByName.set(name, assignments)
}

/** Checks whether the script may skip an assignment although it has run the previous one. */
function isInBranch(
  assignment: ParsedAssignment,
  line: ScriptLine,
  previousAssignment: RecordedAssignment,
): boolean {
  // `followsCondition` means that a condition stands in the same line, as in `test && NAME=b`.
  return assignment.hasConditionInSameLine === true || line.block.indent > previousAssignment.block.indent
}

/** Matches a value that starts with an argument of the script: `${1}` or `${OPTARG}`. */
const scriptArgumentPattern = /^\$\{(?:\d|OPTARG)/

/**
 * Records an assignment that the script may skip. There are four forms:
 * 1. `-n) NAME=$2`: an argument of the script overrides the earlier value.
 * 2. `if [ -z "$NAME" ]; then NAME=b; fi`: a default applies if there is no value yet.
 * 3. `NAME+=b`: the earlier value is extended.
 * 4. `NAME=b`: the earlier value is replaced.
 */
function recordInBranch(
  history: VariableHistory,
  assignment: ParsedAssignment,
  line: ScriptLine,
  previousAssignment: RecordedAssignment,
): void {
  const { name, isAppended } = assignment
  // 1. We do not know the arguments, so the earlier value stays.
  if (!isAppended && scriptArgumentPattern.test(assignment.value.text)) return

  // 2. The default outlasts the branch, so it gets the block of the previous assignment.
  if (isNearEmptinessTest(history.scriptText, line, name)) {
    const hasValueAlready = Boolean(previousAssignment.value?.text)
    if (hasValueAlready) return
    const value = findKnownValue(history, assignment)
    addToHistory(history, name, { lineIndex: line.index, value, block: previousAssignment.block })
    return
  }

  // 3. The result is used after the branch too, where we cannot know whether the branch has run.
  if (isAppended) {
    recordAddition(history, assignment, line, { isUncertain: true })
    return
  }

  // 4. An indented branch has a block of its own, in which the new value is certain. `test && NAME=b` has no
  //    such block, so in the following lines the variable can have the old or the new value.
  recordNewValue(history, assignment, line, { isUncertain: assignment.hasConditionInSameLine === true })
}

interface Certainty {
  /** True if only the running script knows whether the assignment has happened. */
  readonly isUncertain: boolean
}

/** Records `NAME=b`. The new value applies in the block of its own line. */
function recordNewValue(
  history: VariableHistory,
  assignment: ParsedAssignment,
  line: ScriptLine,
  { isUncertain }: Certainty,
): void {
  const { name } = assignment
  const previousAssignment = findLastAssignment(history, name)
  const value = findKnownValue(history, assignment)
  const changesValue = previousAssignment !== undefined && previousAssignment.value?.text !== value?.text
  if (changesValue) history.namesWithSeveralValues.add(name)
  addToHistory(history, name, {
    lineIndex: line.index,
    value: isUncertain ? undefined : value,
    block: line.block,
  })
}

/** Records `NAME+=b`. It extends the previous value, so the result applies in the block of that value. */
function recordAddition(
  history: VariableHistory,
  { name, value: addition }: ParsedAssignment,
  line: ScriptLine,
  certainty: Certainty,
): void {
  const previousAssignment = findLastAssignment(history, name)
  if (previousAssignment) history.namesWithSeveralValues.add(name)
  const findVariable = createLookup(history, line.index)
  const oldValue = findVariable(name) ?? { text: createShellPlaceholder(name) }
  const value = appendToVariable(oldValue, addition, certainty)
  addToHistory(history, name, {
    lineIndex: line.index,
    value,
    block: previousAssignment?.block ?? line.block,
  })
}

/**
 * Returns the result of `+=`. An uncertain addition is wrapped in `${…}`, like every text that only the
 * running script knows. For example, an uncertain `+=" --wait"` turns `--debug` into `--debug ${--wait}`.
 */
function appendToVariable(
  oldValue: ShellVariable,
  addition: ShellVariable,
  { isUncertain }: Certainty,
): ShellVariable {
  const addedText = isUncertain ? createShellPlaceholder(addition.text.trim()) : addition.text
  const textWithSpace = `${oldValue.text} ${addedText}`

  const arrayItems = addition.arrayItems
  if (arrayItems) {
    const oldItems = oldValue.arrayItems ?? [oldValue.text]
    const addedItems = isUncertain ? [addedText] : arrayItems
    return { text: textWithSpace, arrayItems: [...oldItems, ...addedItems] }
  }
  // The `+=` of a shell joins two strings directly, but the `+=` of Make puts a space between them. Our
  // placeholder gets a space too.
  const isAppendedByTool = addition.isSetByTool === true
  return { ...oldValue, text: isAppendedByTool || isUncertain ? textWithSpace : oldValue.text + addedText }
}

/** Returns the assigned value, or undefined if only the running script knows it. */
function findKnownValue(history: VariableHistory, assignment: ParsedAssignment): ShellVariable | undefined {
  return isOnlyKnownAtRunTime(history, assignment) ? undefined : assignment.value
}

/** Matches a value that is only a placeholder, such as `${1}`. */
const solePlaceholderPattern = /^\$\{[^{}]*\}$/

/**
 * Checks whether only the running script knows the assigned value, as in `TEAM=$1`. A later `$TEAM` then
 * stays the placeholder `${TEAM}`, which tells the user more than `${1}`.
 */
function isOnlyKnownAtRunTime(history: VariableHistory, { name, value }: ParsedAssignment): boolean {
  const isArray = value.arrayItems !== undefined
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
