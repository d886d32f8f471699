import { type PrintedCommand, matchesProgramCall, type ProgramCall } from './command.ts'

// Picks the commands of a script that a reviewer must see while the rest is folded away: those that can
// change a cluster. Checks, waits and the script's own temporary files are left out.

/** Matches a backslash that continues a command, with the indentation of the next line. */
const lineContinuationPattern = / \\\n\s*/g

/**
 * Lists the commands that can change a cluster, in the order of the script, each in full on one line. A
 * command that is repeated directly, as in a retry, is listed once.
 */
export function listMutatingCommands({
  programCalls,
}: Pick<PrintedCommand, 'programCalls'>): readonly string[] {
  const commands = programCalls
    .filter(canChangeCluster)
    .map(({ text }) => text.replaceAll(lineContinuationPattern, ' '))
  return commands.filter((command, index) => command !== commands[index - 1])
}

function canChangeCluster(call: ProgramCall): boolean {
  // A command such as `mv` changes only the machine on which it runs. With `kubectl exec`, that machine is a
  // pod of the cluster.
  const changesPod = call.changeScope === 'machine' && matchesProgramCall(call, 'kubectl exec')
  return call.changeScope === 'cluster' || changesPod
}
