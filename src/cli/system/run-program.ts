import { execFile } from 'node:child_process'
import type { ProgramOutput } from '../command.ts'

/** This is larger than any output of kubectl that we read. */
const maxOutputBytes = 64 * 1024 * 1024

/**
 * Runs a program without a shell and waits for it. Its exit code is ignored, because kubectl prints the
 * objects that it could read even when it fails for others.
 * @throws if the program cannot be started, prints too much, or is ended by a signal
 */
export const runProgram = (program: string, args: readonly string[]): Promise<ProgramOutput> =>
  new Promise((resolve, reject) => {
    execFile(program, args, { maxBuffer: maxOutputBytes }, (error, stdout, stderr) => {
      // Node puts the exit code into `code`. Every other error has a text or nothing there.
      const wasAborted = error !== null && typeof error.code !== 'number'
      if (wasAborted) reject(error)
      else resolve({ stdout, stderr })
    })
  })
