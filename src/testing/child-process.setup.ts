// oxlint-disable-next-line no-restricted-imports
import * as childProcess from 'node:child_process'
import { buildClockEnv } from './clock.setup.ts'
import { skipWithout } from './system-tools.setup.ts'

// Tests start programs only through this module. Vitest cannot interrupt a synchronous call, and leaves other
// processes running.

function withTestDefaults<Start>(start: Start): Start {
  const limited = (program: string, ...rest: readonly object[]): unknown => {
    if (![process.execPath, 'git'].includes(program)) skipWithout('posix')
    const [args, options] = Array.isArray(rest[0]) ? rest : [[], rest[0]]
    const { env = process.env } = (options ?? {}) as childProcess.SpawnOptions
    return (start as typeof limited)(program, args ?? [], {
      timeout: 120_000,
      killSignal: 'SIGKILL',
      ...options,
      env: { ...buildClockEnv(), ...env },
    })
  }
  return limited as Start
}

export const execFileSync = withTestDefaults(childProcess.execFileSync)
export const spawn = withTestDefaults(childProcess.spawn)
export const spawnSync = withTestDefaults(childProcess.spawnSync)
