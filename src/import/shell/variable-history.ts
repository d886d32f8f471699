import { countLeadingMatches } from '../../core/text/basics.ts'
import { inputLimits } from '../../core/text/values/limits.ts'
import type { IndentedBlock } from './script-lines.ts'
import type { ShellVariable, ShellVariableLookup } from './shell-words.ts'

// Stores the assignments of a script, and looks up the value that a variable has in a given line.
//
// We do not run the script, so indentation stands in for control flow. A "block" is a run of lines with at
// least the same indentation, such as the body of an `if`.

export interface RecordedAssignment {
  readonly lineIndex: number
  /** Undefined if the value is only known when the script runs. */
  readonly value: ShellVariable | undefined
  /** The value certainly applies until this block ends, or until the next assignment. */
  readonly block: IndentedBlock
}

export interface VariableHistory {
  /** The assignments of each variable, in the order of their lines. */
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

export function createEmptyHistory(): VariableHistory {
  return {
    assignmentsByName: new Map(),
    namesWithSeveralValues: new Set(),
    remainingCharacters: maxReturnedCharacters,
  }
}

export function addToHistory(history: VariableHistory, name: string, assignment: RecordedAssignment): void {
  const assignments = history.assignmentsByName.get(name) ?? []
  assignments.push(assignment)
  history.assignmentsByName.set(name, assignments)
}

export function findLastAssignment(history: VariableHistory, name: string): RecordedAssignment | undefined {
  return history.assignmentsByName.get(name)?.at(-1)
}

/** Returns the lookup of variables for one line. Each value that it returns uses up `remainingCharacters`. */
export function createLookup(history: VariableHistory, lineIndex: number): ShellVariableLookup {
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
  const { above, below } = findNearestAssignments(history.assignmentsByName.get(name) ?? [], lineIndex)

  // The usual case: the variable is assigned above the line, and that block has not ended yet.
  if (above && lineIndex < above.block.exclusiveEndLineIndex) return above

  // A tool such as GitHub Actions sets its variables before the shell runs. So the `env:` of a pipeline step
  // applies to the whole step, even if it stands below the `run:`.
  if (below?.value?.isSetByTool && lineIndex >= below.block.openingLineIndex) return below

  // No assignment certainly applies. For example, the line follows an `if` and an `else` that each assign the
  // variable. If the values differ, we cannot choose.
  if (history.namesWithSeveralValues.has(name)) return undefined

  // All assignments give the same value, so any of them will do. That includes one below the line, because a
  // function may be defined above the variable that it uses.
  return above ?? below
}

/** Returns the nearest assignments above and below a line. One in the line itself counts as above. */
function findNearestAssignments(
  assignments: readonly RecordedAssignment[],
  lineIndex: number,
): Record<'above' | 'below', RecordedAssignment | undefined> {
  const countAbove = countLeadingMatches(assignments, (assignment) => assignment.lineIndex <= lineIndex)
  return { above: assignments[countAbove - 1], below: assignments[countAbove] }
}
