import { writeFileSync } from 'node:fs'
import type { Scenario, Stage } from '../stage.ts'
import {
  type Backup,
  backUp,
  changeAndBackUp,
  expectIntact,
  interruptionsOf,
  restore,
  tryRestore,
} from './actions.ts'
import { ctrlCScenarios } from './ctrl-c.ts'
import { deployedRestore } from './deployment.ts'

export const firstRestore: Scenario = {
  id: 'first-restore',
  async play(stage) {
    const backup = await changeAndBackUp(stage, 'backup')
    await stage.judge.change('later')
    await restore(stage, backup)
  },
}

export const scenariosOfEveryStore: readonly Scenario[] = [
  firstRestore,
  {
    id: 'repeated-restores',
    async play(stage) {
      for (const number of [1, 2, 3]) {
        const backup = await changeAndBackUp(stage, `backup ${number}`)
        await stage.judge.change(`after backup ${number}`)
        await restore(stage, backup, `after restore ${number}`)
      }
    },
  },
  {
    id: 'backup-before-restore',
    async play(stage) {
      const earlier = await changeAndBackUp(stage, 'earlier')
      const current = await changeAndBackUp(stage, 'current')
      expectIntact('after a backup of the current state', earlier)
      await restore(stage, earlier)
      for (const backup of [earlier, current]) expectIntact('after the restore', backup)
      await restore(stage, current, 'after undoing the restore')
    },
  },
  {
    id: 'cut-file',
    // At the end of a line, where a cut in SQL is hardest to notice.
    play: (stage) =>
      restoreDamaged(stage, (bytes) => bytes.subarray(0, bytes.indexOf('\n', bytes.length >> 1) + 1)),
  },
  { id: 'flipped-bit', play: (stage) => restoreDamaged(stage, flipBit) },
  {
    id: 'empty-backup',
    play: async (stage) => expectRefused(stage, await backUp(stage, { name: 'empty', data: new Map() })),
  },
  ...ctrlCScenarios,
  deployedRestore,
  {
    id: 'interrupted-restore',
    async play(stage) {
      const { judge, shim } = stage
      const backup = await changeAndBackUp(stage, 'backup')
      shim.reset()
      await restore(stage, backup)
      for (const [index, { when, during }] of interruptionsOf(stage).entries()) {
        const before = await judge.change(`before attempt ${index + 1}`)
        const { failure } = await during(() => tryRestore(stage, backup))
        if (!failure) await judge.expectData(`after ${when} and exit code 0`, backup.state)
        judge.expectStarts(`after ${when}`, backup.state, before)
        await restore(stage, backup, `after ${when} and a second run`)
      }
    },
  },
]

/** Changes the first digit in the second half: in a text file, the syntax then stays valid. */
function flipBit(bytes: Buffer): Buffer {
  const index = bytes.findIndex((byte, at) => at > bytes.length / 2 && byte >= 0x30 && byte <= 0x39)
  const damaged = Buffer.from(bytes)
  damaged.writeUInt8(bytes.readUInt8(index) ^ 1, index)
  return damaged
}

async function restoreDamaged(stage: Stage, damage: (bytes: Buffer) => Buffer): Promise<void> {
  const good = await changeAndBackUp(stage, 'good backup')
  const damaged = await changeAndBackUp(stage, 'damaged backup')
  writeFileSync(damaged.file, damage(damaged.bytes))
  await expectRefused(stage, damaged)
  await restore(stage, good, 'after restoring the good backup')
}

export async function expectRefused(stage: Stage, unusable: Backup): Promise<void> {
  const { judge } = stage
  const current = await judge.change('current')
  const { failure } = await tryRestore(stage, unusable)
  const when = `after restoring an unusable file (${failure ?? 'exit code 0'})`
  judge.expectStarts(when, current)
  await judge.expectData(when, current)
  await judge.expectRunning(when)
  if (!failure) throw new Error(`${when}, no error is reported`)
}
