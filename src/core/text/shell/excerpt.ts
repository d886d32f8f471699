import { type PrintedCommand, matchesProgramCall, type ProgramCall } from './command.ts'

// Picks the lines of a script that a reviewer must see while the rest is folded: those that change a cluster
// or a repository. Checks, waits and the script's own temporary files are left out.

/** What `kubectl exec` changes on "the machine", such as a moved file, it changes in a pod. */
const isVisibleChange = (call: ProgramCall): boolean =>
  call.changeScope === 'cluster' ||
  (call.changeScope === 'machine' && matchesProgramCall(call, 'kubectl exec'))

/** Matches a backslash that continues a command, with the indentation of the next line. */
const lineContinuation = / \\\n\s*/g

/**
 * Lists the commands that change something, in the order of the script. None is shortened, but a command that
 * is tried twice is listed once.
 */
export const listChangingLines = ({
  programCalls,
}: Pick<PrintedCommand, 'programCalls'>): readonly string[] =>
  programCalls
    .filter(isVisibleChange)
    .map(({ text }) => text.replaceAll(lineContinuation, ' '))
    .filter((line, index, lines) => line !== lines[index - 1])
