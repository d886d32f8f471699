import type { ReadingIo } from '../command.ts'

// An operation is the work behind a command, without its printing. It returns data, and collects its notes
// for whoever called it: the terminal, the library or the MCP server.

/**
 * File access for an operation. Without it, inputs must be texts, not paths. `err` receives each note as soon
 * as it is known.
 */
export type OperationIo = Partial<ReadingIo>

export interface WithNotes {
  /**
   * What the terminal prints on standard error, including the reasons why values are rejected. Each ends with
   * a newline.
   */
  readonly notes: readonly string[]
}

/**
 * Runs an operation, and adds the notes about its inputs to the result. Both may quote secrets, which
 * `io.secrets` then knows.
 */
export async function collectNotes<Result extends object>(
  io: OperationIo,
  operation: (io: ReadingIo) => Promise<Result>,
): Promise<Result & WithNotes> {
  const notes: string[] = []
  const err = (text: string): void => {
    notes.push(text)
    io.err?.(text)
  }
  return { ...(await operation({ ...io, err })), notes }
}
