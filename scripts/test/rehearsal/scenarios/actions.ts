import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, extname, isAbsolute, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { State } from '../judge.ts'
import type { Stage } from '../stage.ts'
import { followBlocks, type Outcome } from '../user.ts'

export interface Backup {
  readonly name: string
  readonly file: string
  readonly bytes: Buffer
  readonly state: State
}

/** Runs the printed backup, which must succeed. `state` is the store's current data. */
export async function backUp({ terminal, printed, directory }: Stage, state: State): Promise<Backup> {
  // A backup refuses the name of one from the same second.
  await sleep(1000)
  const { backup: name, failure } = await followBlocks(terminal, printed.backup)
  if (failure) throw new Error(`the backup of "${state.name}" failed with ${failure}`)
  if (!name) throw new Error('the backup did not print "Backup: NAME"')
  // For an address, `followBlocks` has downloaded the file.
  const file = isAbsolute(name) ? name : join(directory, basename(name))
  return { name, file, bytes: readFileSync(file), state }
}

export const changeAndBackUp = async (stage: Stage, name: string): Promise<Backup> =>
  backUp(stage, await stage.judge.change(name))

/** Prints the replicas of the control plane and its mark: `0,true` during a restore. */
export const readControlPlane = ({ release }: Stage): Promise<string> =>
  release.kubectl(
    'get',
    'statefulset,deployment',
    '--selector=app=vcluster',
    '--output=jsonpath={.items[0].spec.replicas},{.items[0].metadata.annotations.vcluster-wizard/restoring}',
  )

/** A restore that fails early starts the control plane again. The judge must see that start. */
export async function tryRestore(stage: Stage, { name }: Backup): Promise<Outcome> {
  const outcome = await followBlocks(stage.terminal, stage.printed.restore, name)
  if (outcome.failure && /^[1-9]\d*,$/.test(await readControlPlane(stage)))
    await stage.judge.expectRunning(`after a restore that failed with ${outcome.failure}`)
  return outcome
}

/** The store has the data, and the control plane was restarted with it. */
export async function expectRestored({ judge }: Stage, when: string, state: State, { failure }: Outcome) {
  const how = failure ? `${when} (${failure})` : when
  await judge.expectData(how, state)
  await judge.expectRunning(how)
  if (judge.expectStarts(how, state) === 0) throw new Error(`${how}, the control plane was not restarted`)
  if (failure) throw new Error(`${when}, the data is right, but a block failed with ${failure}`)
}

export const restore = async (stage: Stage, backup: Backup, when = 'after the restore'): Promise<void> =>
  expectRestored(stage, when, backup.state, await tryRestore(stage, backup))

export function expectIntact(when: string, { name, file, bytes }: Backup): void {
  const now = existsSync(file) ? readFileSync(file) : undefined
  if (now?.equals(bytes)) return
  const fate = now ? `overwritten (${bytes.length} bytes before, ${now.length} now)` : 'deleted'
  throw new Error(`${when}, the earlier backup ${name} is ${fate}`)
}

/** Runs the printed backup while it cannot succeed. */
export async function expectFailedBackup(stage: Stage, when: string, earlier: Backup): Promise<void> {
  const { terminal, printed, backups } = stage
  const before = readdirSync(backups)
  const { backup, failure } = await followBlocks(terminal, printed.backup)
  expectIntact(when, earlier)
  if (backup) throw new Error(`${when}, the output says "Backup: ${backup}"`)
  if (!failure) throw new Error(`${when}, every block has the exit code 0`)
  const stray = readdirSync(backups).find(
    (name) => !before.includes(name) && !name.startsWith('.') && extname(name) === extname(earlier.name),
  )
  if (stray) throw new Error(`${when}, ${stray} is left, and looks like a backup`)
}

interface Interruption {
  readonly when: string
  /** Runs the procedure while the calls fail. */
  readonly during: (procedure: () => Promise<Outcome>) => Promise<Outcome>
}

/**
 * Ways to interrupt the procedure that has run since the shim's last reset: at single calls of kubectl,
 * evenly spread, and with a connection that is lost half-way, so that the procedure cannot clean up either.
 */
export function interruptionsOf({ shim, settings }: Stage): readonly Interruption[] {
  const calls = shim.calls()
  // A loop that polls counts once.
  const numbers = calls.flatMap((call, index) => (call === calls[index - 1] ? [] : [index + 1]))
  const count = Math.min(settings.interruptions, numbers.length)
  const at = (fraction: number) => numbers[Math.floor(fraction * numbers.length)] ?? 1
  const failing = (first: number, length: number, what: string): Interruption => ({
    when: `${what} at call ${first} of ${calls.length} (kubectl ${calls[first - 1]?.slice(0, 60)})`,
    during(procedure) {
      shim.reset(first, length)
      return procedure().finally(() => shim.reset())
    },
  })
  return [
    ...Array.from({ length: count }, (_, index) => failing(at((index + 0.5) / count), 1, 'a failure')),
    failing(at(0.6), 10, 'a lost connection'),
  ]
}
