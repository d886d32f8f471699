import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { waitFor } from '../programs.ts'
import { ctrlCRequest } from '../terminal.ts'

export interface Interrupter {
  /** Goes first on the `PATH`. */
  readonly folder: string
  readonly env: Readonly<Record<string, string>>
  /**
   * Presses Ctrl-C after the nth call that may change something. Returns that call; empty if there were
   * fewer. With a pattern for `grep -E`, only the calls that match it count.
   */
  readonly interruptAfter: (
    nth: number,
    procedure: () => Promise<unknown>,
    pattern?: string,
  ) => Promise<string>
  /** Holds the procedure's first call that matches a pattern for `grep -E`, until the action has ended. */
  readonly actBefore: <Result>(
    pattern: string,
    action: () => Promise<void>,
    procedure: () => Promise<Result>,
  ) => Promise<Result>
}

/** The programs with which backups and restores change the cluster, the store or files. */
const programs = 'kubectl helm etcdctl etcdutl pg_dump pg_restore mysqldump mysql gzip mktemp chmod mv'.split(
  ' ',
)

/** Wraps these programs, so that blocks run as they are printed, and get Ctrl-C from their terminal. */
export function createInterrupter(folder: string): Interrupter {
  mkdirSync(folder)
  const wrapper = fileURLToPath(new URL('program.sh', import.meta.url))
  for (const program of programs) symlinkSync(wrapper, join(folder, program))
  const setCallsLeft = (count: number) => writeFileSync(join(folder, 'calls-left'), `${count}\n`)
  setCallsLeft(0)
  return {
    folder,
    env: { CTRL_C_REQUEST: ctrlCRequest },
    async interruptAfter(nth, procedure, pattern = '') {
      writeFileSync(join(folder, 'pattern'), `${pattern}\n`)
      writeFileSync(join(folder, 'interrupted'), '')
      setCallsLeft(nth)
      await procedure().finally(() => setCallsLeft(0))
      return readFileSync(join(folder, 'interrupted'), 'utf8')
    },
    async actBefore(pattern, action, procedure) {
      writeFileSync(join(folder, 'hold'), `${pattern}\n`)
      const held = join(folder, 'held')
      const acting = waitFor('the call to hold', () => Promise.resolve(existsSync(held)))
        .then(action)
        .finally(() => rmSync(held, { force: true }))
      const [result] = await Promise.all([procedure(), acting])
      return result
    },
  }
}
