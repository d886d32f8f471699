import { fstatSync, writeFileSync } from 'node:fs'
import type { Io } from '../command.ts'

// Standard input, output and error for the commands, with the handling of closed pipes and full disks.

const stdoutDescriptor = 1
const writeFailureExitCode = 2

/** The escape code that erases the current line of a terminal, and with it what `progress` showed. */
const clearLineCode = process.stderr.isTTY ? '\r\u001b[K' : ''

/**
 * A reader such as `head` may close the pipe early. The command then runs on without output, so that it still
 * ends with the correct exit code.
 */
let isStdoutClosed = false

function handleStdoutError(error: NodeJS.ErrnoException): void {
  if (isStdoutClosed) return
  isStdoutClosed = true
  const hasReaderLeft = error.code === 'EPIPE' || error.code === 'ECONNRESET'
  if (hasReaderLeft) return
  writeToStderr(`vcluster-wizard: the output cannot be written: ${error.message}\n`)
  process.exit(writeFailureExitCode)
}

process.stdout.on('error', handleStdoutError)
// An error of stderr is ignored, because there is no other place to report it.
process.stderr.on('error', () => undefined)

function writeToStderr(text: string): void {
  process.stderr.write(`${clearLineCode}${text}`)
}

async function writeOutput(text: string | Uint8Array): Promise<void> {
  if (isStdoutClosed) return
  try {
    // A file is written directly, because the stream does not notice when only a part fits on the disk.
    const isRedirectedToFile = fstatSync(stdoutDescriptor).isFile()
    if (isRedirectedToFile) {
      writeFileSync(stdoutDescriptor, text)
      return
    }
    await new Promise<void>((resolve, reject) => {
      process.stdout.write(text, (error) => (error ? reject(error) : resolve()))
    })
  } catch (error) {
    handleStdoutError(error as NodeJS.ErrnoException)
  }
}

/**
 * Reads standard input, and stops when the output is closed.
 *
 * The first access to `process.stdin` is slow, because Node then sets the stream up. This generator delays
 * that access until a command really reads from standard input.
 */
async function* readStdin(): AsyncGenerator<Uint8Array> {
  for await (const chunk of process.stdin) {
    yield chunk as Uint8Array
    if (isStdoutClosed) return
  }
}

/** Standard input, output and error of this process. */
export const standardStreams: Pick<Io, 'stdin' | 'out' | 'err' | 'progress' | 'colours'> = {
  stdin: { [Symbol.asyncIterator]: readStdin },
  out: writeOutput,
  err: writeToStderr,
  // Only a terminal shows progress, because only there can the next text erase it.
  ...(process.stderr.isTTY && { progress: writeToStderr }),
  // Node also reads NO_COLOR, FORCE_COLOR and TERM.
  colours: process.stdout.isTTY && process.stdout.hasColors(),
}
