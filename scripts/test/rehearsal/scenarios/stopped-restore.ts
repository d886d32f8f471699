import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { waitFor } from '../programs.ts'
import type { Scenario, Stage } from '../stage.ts'
import type { Sqlite } from '../stores/sqlite.ts'
import { changeAndBackUp, readControlPlane, restore, tryRestore } from './actions.ts'

const restorePods = 'app=vcluster-snapshot'

const waitForCall = ({ shim }: Stage, pattern: RegExp): Promise<void> =>
  waitFor(`kubectl ${pattern.source}`, () => Promise.resolve(shim.calls().some((call) => pattern.test(call))))

/** Starts a restore whose pod waits after 100 keys, until `resume`. */
async function restoreHalf(stage: Stage<Sqlite>) {
  const { judge, store } = stage
  const backup = await changeAndBackUp(stage, 'backup')
  await judge.change('later')
  writeFileSync(await store.locate('hold'), '')
  const held = await store.locate('held')
  const outcome = tryRestore(stage, backup)
  // It rejects when the terminal is closed.
  outcome.catch(() => {})
  await waitFor('the first 100 keys', () => Promise.resolve(existsSync(held)))
  return { backup, outcome, resume: () => rmSync(held) }
}

async function expectMarkedAndStopped(stage: Stage, when: string): Promise<void> {
  if ((await readControlPlane(stage)) !== '0,true')
    throw new Error(`${when}, the control plane runs, or is not marked as restoring`)
}

/** The new terminal has none of the variables of the old one. */
async function replaceTerminal(stage: Stage): Promise<Stage> {
  await stage.terminal.close()
  const terminal = await stage.openTerminal()
  await expectMarkedAndStopped(stage, 'after a closed terminal')
  return { ...stage, terminal }
}

async function stopRestorePod(stage: Stage<Sqlite>): Promise<void> {
  const { backup, outcome } = await restoreHalf(stage)
  await stage.release.kubectl('delete', 'pod', `--selector=${restorePods}`)
  const { failure } = await outcome
  const when = 'after a stopped restore pod'
  stage.judge.expectStarts(when, backup.state)
  if (!failure) throw new Error(`${when}, every block has the exit code 0`)
  await expectMarkedAndStopped(stage, when)
  await restore(stage, backup, `${when} and a second run`)
}

async function closeTerminal(stage: Stage<Sqlite>): Promise<void> {
  const { backup, resume } = await restoreHalf(stage)
  const reopened = await replaceTerminal(stage)
  stage.shim.reset()
  await Promise.all([
    restore(reopened, backup, 'after a closed terminal and a second run'),
    // The first pod may complete only after the second run has found it running.
    waitForCall(stage, new RegExp(restorePods))
      .then(() => sleep(3000))
      .then(resume),
  ])
  await waitFor('the restore pods and their Secrets to go', async () => {
    const names = await stage.release.kubectl('get', 'pod,secret', '--output=name')
    return !names.includes('/vcluster-restore-')
  })
}

export const stoppedSqliteRestores = (['bash', 'zsh'] as const).flatMap((shell): Scenario<Sqlite>[] => [
  { id: `stopped-restore-pod/${shell}`, shell, play: stopRestorePod },
  { id: `closed-terminal/${shell}`, shell, play: closeTerminal },
])

export const stoppedEtcdRestore: Scenario = {
  id: 'closed-terminal',
  async play(stage) {
    const backup = await changeAndBackUp(stage, 'backup')
    await stage.judge.change('later')
    stage.shim.reset()
    tryRestore(stage, backup).catch(() => {})
    await waitForCall(stage, /^cp .*-etcd-1/)
    await restore(await replaceTerminal(stage), backup, 'after a closed terminal and a second run')
  },
}
