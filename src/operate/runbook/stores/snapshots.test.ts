import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { scratchMachine, type Texts } from '../../../core/text/shell/scratch-machine.setup.ts'
import { listProgramCalls, type RunbookBlock } from '../write.ts'
import { snapshotProcedures } from './snapshots.ts'
import { commandsIn, factsOf, storePrograms, wordsIn } from './stand-ins.fixture.ts'
import { buildMoveDatabaseScript } from './damaged-database.ts'

const { backUp, restore } = snapshotProcedures
const run = (blocks: readonly RunbookBlock[], programs: Texts = {}) =>
  scratchMachine({ FILE: '' }, { ...storePrograms, ...programs }).run(commandsIn(blocks).join('\n'))

test('a backup waits while its snapshot is in progress', async () => {
  const vcluster = `[ "$2" != get ] || if [ -e started ]; then echo Completed; else echo InProgress; : > started; fi`
  const { out, calls } = run(backUp(await factsOf({}), []).slice(0, 3), { vcluster })
  expect(out).toContain('Backup: oci')
  expect(calls.filter((call) => call.startsWith('sleep'))).toHaveLength(1)
})

test.each([
  ['embedded SQLite', ['gzip -t FILE', 'tar -tzf -']],
  ['embedded etcd', ['gzip -t FILE', 'gzip -dc FILE']],
  ['private nodes', ['gzip -t FILE', 'gzip -dc FILE']],
])('a downloaded snapshot of %s is checked with %j', async (store, checks) => {
  const check = backUp(await factsOf(store), []).slice(-1)
  expect(run(check, { gzip: ':', tar: ':' }).calls).toEqual(checks)
})

test.each([undefined, 'host'])('the CLI and kubectl use the same context: %s', async (context) => {
  const facts = { ...(await factsOf({})), context }
  const calls = run([...backUp(facts, []).slice(0, 3), ...restore(facts)]).calls.filter((call) =>
    /^(?:vcluster|kubectl) /.test(call),
  )
  expect(new Set(calls.map((call) => /--context=(\S*)/.exec(call)?.[1]))).toEqual(new Set([context]))
  expect(calls.join('\n')).toMatch(/vcluster snapshot create[^]*vcluster restore[^]*rollout status/)
})

const embedded = { 'controlPlane.backingStore.etcd.embedded.enabled': true }

test.each<[JsonObject, string[]]>([
  [{}, ['unexpected EOF', 'state.db-wal']],
  [embedded, ['unexpected EOF']],
  [
    { ...embedded, 'controlPlane.statefulSet.highAvailability.replicas': 2 },
    ['deletes the volumes', 'unexpected EOF'],
  ],
  [{ 'controlPlane.statefulSet.highAvailability.replicas': 2 }, ['unexpected EOF', 'state.db-wal']],
  [{ ...embedded, 'policies.networkPolicy.enabled': true }, ['vc-snapshot-shop', 'unexpected EOF']],
])('a restore with %j mentions %j', async (values, topics) => {
  const words = wordsIn(restore(await factsOf(nestedValues(values))))
  expect(words.match(/deletes the volumes|vc-snapshot-\w+|unexpected EOF|state.db-wal/g)).toEqual(topics)
})

test.each([
  ['0.29', '0', ['paused=true --overwrite', 'restore', 'paused-']],
  ['0.33', '0', ['paused=true --overwrite', 'get', 'paused=true --overwrite', 'restore', 'paused-']],
  ['0.33', '1', ['get', 'paused=true --overwrite', 'restore', 'paused-']],
  ['0.34', '0', ['get', 'restore']],
])('%s with %s replicas is marked as paused only if the CLI needs that', async (chart, replicas, events) => {
  const blocks = restore(await factsOf({}, chart))
  const kubectl = `[ "$2 $(option --output "$@")" != 'statefulset/shop jsonpath={.spec.replicas}' ] || echo ${replicas}`
  const { ok, calls } = run(blocks, { kubectl })
  const found = calls
    .join('\n')
    .match(/(?<=loft.sh\/)paused.*(?= --namespace)|(?<=^vcluster (?:snapshot )?)(?:get|restore)/gm)
  expect([ok, found]).toEqual([true, events])
  expect(listProgramCalls(blocks).at(-1)?.args).toEqual(['rollout', 'status', 'statefulset/shop'])
})

test('a restore labels a claim only if the StatefulSet has created one', async () => {
  const [own, given] = [await factsOf({}), await factsOf('SQLite on a given claim')]
  const claimCalls = (blocks: readonly RunbookBlock[]) =>
    listProgramCalls(blocks).flatMap(({ args }) => (args[1]?.startsWith('pvc/') ? args.join(' ') : []))
  expect(claimCalls(restore(own)).join()).toContain('get pvc/data-shop-0,patch pvc/data-shop-0')
  expect(claimCalls(restore(given))).toEqual(['get pvc/mine'])
  expect(run(restore(own)).calls).toContain(
    'kubectl get pvc/data-shop-0 --ignore-not-found --output=name --namespace=team',
  )
})

test.each([
  ['embedded etcd', '0.36'],
  ['k3s', '0.32'],
  ['SQLite in an emptyDir', '0.36'],
])('%s on %s has no state.db to move aside', async (store, chart) => {
  expect(buildMoveDatabaseScript(await factsOf(store, chart))).toBeNull()
})

test('the database is moved in the claim of the user, with the files of its log', async () => {
  const { text = '' } = buildMoveDatabaseScript(await factsOf('SQLite on a given claim')) ?? {}
  const files = { 'state.db': 'a', 'state.db-shm': 'b', 'state.db-wal': 'c' }
  const inFolder = (folder: string) =>
    Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]))
  const machine = scratchMachine(inFolder('data'), storePrograms)
  const { calls } = machine.run(text, { NOW: '1' })
  expect(machine.files()).toEqual(inFolder('data/damaged-1'))
  expect(calls.find((call) => call.startsWith('kubectl run'))).toMatch(
    /"mountPath":"\/data".*"claimName":"mine"/,
  )
  expect(
    machine.run(text, { FAILING: calls.find((call) => call.startsWith('kubectl wait')) ?? '' }).err,
  ).toContain('control plane is running')
})
