import type { ReadingIo } from '../command.ts'

// An operation is the work behind a command, without its printing. It returns data, together with the lines
// that the command would print on standard error, so that the library and the MCP server can show them too.

/**
 * What the caller of an operation may provide; all of it is optional. If it gives no way to read files, the
 * inputs must be files in memory. If it gives `err`, that function receives each line as soon as it is
 * written.
 */
export type OperationIo = Partial<ReadingIo>

export interface WithStderrLines {
  /** Remarks about the inputs, and the reasons why values are rejected. Each ends with a newline. */
  readonly stderrLines: readonly string[]
}

/**
 * Runs an operation, and adds the lines that it writes to `err` to its result.
 *
 * The result and the lines may contain secrets. To hide them, the caller passes a collector as `io.secrets`.
 * The operation adds the secrets of its inputs to that collector, and the caller redacts them afterwards.
 */
export async function collectStderrLines<Result extends object>(
  io: OperationIo,
  operation: (io: ReadingIo) => Promise<Result>,
): Promise<Result & WithStderrLines> {
  const lines: string[] = []
  const collectingIo: ReadingIo = {
    ...io,
    err(line) {
      lines.push(line)
      io.err?.(line)
    },
  }
  const result = await operation(collectingIo)
  return { ...result, stderrLines: lines }
}
