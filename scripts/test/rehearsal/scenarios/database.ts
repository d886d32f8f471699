import type { Scenario, Stage } from '../stage.ts'
import type { Database } from '../stores/database.ts'
import { account } from '../stores/store.ts'
import { changeAndBackUp, expectFailedBackup, restore, tryRestore } from './actions.ts'
import { expectNoLeftovers, inBashAndZsh } from './ctrl-c.ts'
import { deployedManualRestore } from './deployment.ts'

/** More than a login, and less than the data. */
const bytesBeforeCut = 300_000

/** These clients handle Ctrl-C themselves, and bash then goes by their exit code. */
async function interruptTransfers(stage: Stage<Database>): Promise<void> {
  const { judge, store, terminal } = stage
  const backup = await changeAndBackUp(stage, 'backup')
  const before = await judge.change('later')
  const when = 'after Ctrl-C during the transfer'

  store.relay.onStall = terminal.pressCtrlC
  store.relay.limit = bytesBeforeCut
  await expectFailedBackup(stage, `${when} of a backup`, backup)
  const { failure } = await tryRestore(stage, backup)
  store.relay.limit = Infinity
  judge.expectStarts(when, before)
  if (!failure) throw new Error(`${when}, every block has the exit code 0`)
  expectNoLeftovers(stage, when)
  await restore(stage, backup, `${when} and a second run`)
}

export const scenariosOfDatabases: readonly Scenario<Database>[] = [
  ...inBashAndZsh('transfer', interruptTransfers),
  deployedManualRestore,
  {
    id: 'failed-backup',
    async play(stage) {
      const { judge, terminal, store } = stage
      const earlier = await changeAndBackUp(stage, 'backup')
      await judge.change('later')

      terminal.password = 'wrong'
      await expectFailedBackup(stage, 'after a backup with a wrong password', earlier)
      terminal.password = account.password

      store.relay.limit = bytesBeforeCut
      await expectFailedBackup(stage, 'after a backup that lost its connection', earlier)
      store.relay.limit = Infinity
      await restore(stage, earlier)
    },
  },
  {
    id: 'restore-loses-database',
    async play(stage) {
      const { judge, store } = stage
      const backup = await changeAndBackUp(stage, 'backup')
      const before = await judge.change('later')

      store.relay.limit = bytesBeforeCut
      const { failure } = await tryRestore(stage, backup)
      store.relay.limit = Infinity
      const when = 'after a restore that lost its connection'
      judge.expectStarts(when, before)
      if (!failure) throw new Error(`${when}, every block has the exit code 0`)
      await restore(stage, backup, `${when} and a second run`)
    },
  },
]
