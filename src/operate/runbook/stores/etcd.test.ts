import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { listProgramCalls } from '../write.ts'
import { getDefaultEtcdAccess } from './etcd-access.ts'
import { buildMemberBackupBlocks, buildReplaceMemberBlocks } from './etcd-members.ts'
import { etcdProcedures } from './etcd.ts'
import { commandsIn, factsOf, shop, wordsIn } from './stand-ins.fixture.ts'

const deployed = (statefulSet: JsonObject) =>
  factsOf(nestedValues({ 'controlPlane.backingStore.etcd.deploy': { enabled: true, statefulSet } }))
const members = (replicas: number) => ({ highAvailability: { replicas } })

test.each<[string, JsonObject, boolean, boolean]>([
  ['20 members', members(20), true, true],
  ['more members than a command can list', members(21), true, false],
  ['no members', members(0), false, false],
  ['no StatefulSet', { enabled: false }, false, false],
  ['its data in no volume', { extraArgs: ['--data-dir=/elsewhere'] }, true, false],
])(
  'deployed etcd with %s gets only the procedures that can work',
  async (_, statefulSet, hasBackup, hasRestore) => {
    const facts = await deployed(statefulSet)
    const procedures = [etcdProcedures.backUp(facts, []), etcdProcedures.restore(facts)]
    expect(procedures.map(({ length }) => length > 0)).toEqual([hasBackup, hasRestore])
  },
)

test('a restore writes to the claims that have the data directory', async () => {
  const persistence = {
    volumeClaimTemplates: ['data', 'fast'].map((name) => ({ metadata: { name } })),
    addVolumeMounts: [{ name: 'fast', mountPath: '/fast' }],
  }
  const blocks = etcdProcedures.restore(await deployed({ persistence, extraArgs: ['--data-dir=/fast'] }))
  expect(commandsIn(blocks).join()).toMatch(
    /"claimName":"'fast-"\$member"[^]*shop-etcd-restore:\/fast\/restored/,
  )
  expect(wordsIn(blocks)).toMatch(/needs space for both.*run the block again/)
})

test('the backup of one member only reads from the cluster', () => {
  const calls = listProgramCalls(buildMemberBackupBlocks(getDefaultEtcdAccess(shop, false))).filter(
    ({ program }) => program === 'kubectl',
  )
  expect(new Set(calls.map(({ args }) => args[0]))).toEqual(new Set(['port-forward', 'get']))
})

test.each([true, false])('the reader waits for vCluster to remove a member; embedded: %s', (isEmbedded) => {
  const words = wordsIn(
    buildReplaceMemberBlocks(getDefaultEtcdAccess(shop, isEmbedded), {
      brokenPod: 'shop-1',
      healthyPod: null,
    }),
  )
  expect(words.includes('10 minutes')).toBe(isEmbedded)
})
