import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Scenario, Stage } from '../stage.ts'
import type { Store } from '../stores/store.ts'
import { followBlocks } from '../user.ts'
import {
  type Backup,
  backUp,
  changeAndBackUp,
  expectIntact,
  readControlPlane,
  restore,
  tryRestore,
} from './actions.ts'
import { addWorkloadVolume } from './workload-volume.ts'

/** The same scenario in both shells, which treat traps differently. */
export const inBashAndZsh = <Kind extends Store>(
  id: string,
  play: Scenario<Kind>['play'],
): Scenario<Kind>[] =>
  (['bash', 'zsh'] as const).map((shell) => ({ id: `ctrl-c/${id}/${shell}`, shell, play }))

/** The user's values and download, and the cache with which the rehearsal's own kubectl starts. */
const expectedElsewhere = /^values\.yaml$|^shop:|^tsx-/
/** Finished backups and their values. */
const expectedInBackups = /(?:^|(?:-backups\/|^download-)[^/]+\/)\w+-\d{8}-\d{6}\.[\w.-]+$|^\.gitignore$/

/** No private key may be left, no part of a backup, and no backup outside its folder. */
export function expectNoLeftovers({ directory, backups, release }: Stage, when: string): void {
  const leftovers = [directory, backups, join(release.folder, 'tmp')].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
      (name) =>
        statSync(join(folder, name)).isFile() &&
        !(folder === backups ? expectedInBackups : expectedElsewhere).test(name),
    ),
  )
  if (leftovers.length > 0) throw new Error(`${when}, these files are left: ${leftovers.join(', ')}`)
}

/** Runs a procedure once for each of its calls that changes something, presses Ctrl-C there, and yields. */
export async function* interruptEachCall(
  stage: Stage,
  procedure: () => Promise<unknown>,
): AsyncGenerator<string> {
  let count = 0
  for (; ; count++) {
    const call = await stage.interrupter.interruptAfter(count + 1, procedure)
    if (call === '') break
    const when = `after Ctrl-C at call ${count + 1} (${call.slice(0, 60)})`
    expectNoLeftovers(stage, when)
    yield when
    expectNoLeftovers(stage, `${when} and a second run`)
  }
  if (count === 0) throw new Error('no call was interrupted')
  console.log(`      ${count} interruptions in:`)
}

async function interruptBackups(stage: Stage): Promise<void> {
  const { judge, terminal, printed } = stage
  const earlier = await changeAndBackUp(stage, 'earlier')
  let state = await judge.change('current')
  for await (const when of interruptEachCall(stage, () => followBlocks(terminal, printed.backup))) {
    const backup = await backUp(stage, state)
    expectIntact(when, earlier)
    await judge.change('later')
    await restore(stage, backup, `${when}, a second run and its restore`)
    state = await judge.change(`the change ${when}`)
  }
}

export async function interruptRestores(stage: Stage, backup: Backup): Promise<void> {
  const { judge, release } = stage
  const volume = `pv/${release.namespace}`
  const read = (...args: string[]) => release.kubectl('get', ...args)
  let before = backup.state
  async function changeAndRestore(): Promise<void> {
    before = await judge.change('before the restore')
    await release.kubectl('patch', volume, '--patch={"spec":{"persistentVolumeReclaimPolicy":"Delete"}}')
    await tryRestore(stage, backup)
  }

  await addWorkloadVolume(stage)
  try {
    for await (const when of interruptEachCall(stage, changeAndRestore)) {
      judge.expectStarts(when, backup.state, before)
      // Without the annotation, `diagnose` advises starting the control plane.
      if ((await readControlPlane(stage)) === '0,') await judge.expectData(when, backup.state)
      await restore(stage, backup, `${when} and a second run`)
      expectIntact(when, backup)
      const policy = await read(volume, '--output=jsonpath={.spec.persistentVolumeReclaimPolicy}')
      if (policy !== 'Retain')
        throw new Error(`${when} and a second run, a workload's volume is not retained`)
      if ((await readControlPlane(stage)).endsWith('true'))
        throw new Error(`${when} and a second run, the annotation is left`)
    }
  } finally {
    await release.kubectl('delete', volume, '--wait=false')
  }
}

export const ctrlCScenarios: readonly Scenario[] = [
  ...inBashAndZsh('backup', interruptBackups),
  ...inBashAndZsh('restore', async (stage) =>
    interruptRestores(stage, await changeAndBackUp(stage, 'backup')),
  ),
]
