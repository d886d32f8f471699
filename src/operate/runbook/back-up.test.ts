import { expect, test } from 'vitest'
import type { ConfigPatch } from '../../core/config.ts'
import {
  buildBackupSection,
  buildDataBackupBlocks,
  buildDamagedDatabaseSection,
  buildRestoreSection,
  buildDataRestoreBlocks,
} from './back-up.ts'
import { commandsIn, factsOf, wordsIn } from './stores/stand-ins.fixture.ts'
import { listProgramCalls } from './write.ts'

const by = (tool: 'helm' | 'flux' | 'argo-cd'): ConfigPatch => ({ cluster: { tool } })

test.each([
  ['embedded SQLite', '0.36', 'helm', ['back-up', 'restore', 'damaged-database']],
  ['embedded SQLite', '0.36', 'argo-cd', ['back-up', 'restore']],
  ['embedded SQLite', '0.23', 'helm', ['back-up', 'restore']],
  ['SQLite in an emptyDir', '0.36', 'helm', ['back-up']],
] as const)('%s on %s with %s has the sections %j', async (store, chart, tool, ids) => {
  const facts = await factsOf(store, chart, by(tool))
  const sections = [buildBackupSection, buildRestoreSection, buildDamagedDatabaseSection].flatMap(
    (writer) => writer(facts) ?? [],
  )
  expect(sections.map(({ id }) => id)).toEqual(ids)
})

test.each([
  ['embedded SQLite', '0.36', true],
  ['k3s', '0.32', false],
])('a backup of %s on %s reminds of the Secret with the certificates: %s', async (store, chart, isKept) => {
  expect(wordsIn(buildDataBackupBlocks(await factsOf(store, chart))).includes('Secret shop-certs')).toBe(
    isKept,
  )
})

test('a store without commands gets only the block for its certificates if the tool has the values', async () => {
  const facts = await factsOf('a database that the platform names', '0.36', by('flux'))
  expect(commandsIn(buildDataBackupBlocks(facts))).toEqual([expect.stringContaining('.certs.yaml')])
})

test.each([false, true])(
  'Flux is suspended for a restore, unless it is paused already: %s',
  async (isPaused) => {
    const calls = listProgramCalls(
      buildDataRestoreBlocks({
        ...(await factsOf('PostgreSQL', '0.36', by('flux'))),
        isGitOpsPaused: isPaused,
      }),
    )
    const verbs = new Set(calls.flatMap(({ program, args }) => (program === 'flux' ? args.slice(0, 1) : [])))
    expect([verbs.has('suspend'), verbs.has('resume')]).toEqual([!isPaused, !isPaused])
  },
)

test('a restore by hand says what to do between the stop and the start', async () => {
  const words = wordsIn(buildDataRestoreBlocks(await factsOf('external etcd')))
  expect(words).toMatch(
    /stop the control plane\nContinue only.*\nRestore your etcd.*\nStart the control plane/,
  )
})
