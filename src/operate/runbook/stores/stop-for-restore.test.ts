import { describe, expect, test } from 'vitest'
import { scratchMachine, type Texts } from '../../../core/text/shell/scratch-machine.setup.ts'
import { chaptersOf, data, storePrograms } from './stand-ins.fixture.ts'

const gate = 'vcluster-wizard/restore'

/** Each workload has the files `NAME.replicas` and `NAME.gate`. An `OLD_HOST` drops gates. */
const kubectl = `
  name_=\${2#*/}
  case "$*" in
    scale*) option --replicas "$@" > "$name_.replicas" ;;
    patch*'"$patch":"delete"'*) if [ -s "$name_.gate" ]; then : > "$name_.gate"; else printf ${gate} > "$name_.gate"; fi ;;
    patch*'[{"name":"${gate}"}]'*) [ -n "\${OLD_HOST-}" ] || printf ${gate} > "$name_.gate" ;;
    annotate*) option vcluster-wizard/restoring "$@" > mark ;;
    label*) option vcluster-wizard/stopped-by "$@" > run ;;
    get*stopped-by*) echo "\${LATER_RUN-$(real cat run)}" ;;
    get*readyReplicas*) echo "\${READY-1},$(real cat mark),$(real cat shop.gate)" ;;
    get*.spec.replicas*annotations*) echo "$(real cat shop.replicas),$(real cat mark),$(real cat shop.gate)" ;;
    get*schedulingGates*) real cat "$name_.gate" ;;
    get*..deletionTimestamp*) echo "\${DELETED-}" ;;
    *) ${storePrograms.kubectl} ;;
  esac`

const workload = (name: string, replicas: string, gates = ''): Texts => ({
  [`${name}.replicas`]: replicas,
  [`${name}.gate`]: gates,
})
const running = { mark: '', ...workload('shop', '3'), ...workload('shop-etcd', '3') }
const stopped = { mark: 'true', ...workload('shop', '0'), ...workload('shop-etcd', '0') }
const gated = { mark: 'true', ...workload('shop', '0', gate), ...workload('shop-etcd', '0', gate) }

const members = Object.fromEntries(
  [0, 1, 2].map((at) => [`data-shop-etcd-${at}/var/lib/etcd/member/db`, 'old']),
)
const machineWith = (state: Texts) =>
  scratchMachine({ NAME: data, FILE: '', ...members, ...state }, { ...storePrograms, kubectl })

describe('a restore of deployed etcd', () => {
  async function restore(state: Texts, failingCall: RegExp | null, variables: Texts = {}) {
    const { script } = (await chaptersOf('deployed etcd')).restore
    const { calls } = machineWith(state).run(script, variables)
    const FAILING = calls.find((call) => failingCall?.test(call)) ?? ''
    const machine = machineWith(state)
    return { ...machine.run(script, { ...variables, FAILING }), files: machine.files() }
  }

  test.each<Texts>([{}, { OLD_HOST: 'yes' }])('ends without a gate: %j', async (variables) =>
    expect(await restore(running, null, variables)).toMatchObject({ ok: true, files: running }),
  )

  const firstCopy = /^kubectl cp .*etcd-0/
  test.each<[string, Texts, RegExp, Texts, Texts]>([
    ['starts again before the first swap', running, firstCopy, {}, running],
    ['starts again if a gate is refused', running, /^kubectl patch statefulset\/shop-etcd/, {}, running],
    ['only removes the gates of a broken cluster', running, firstCopy, { READY: '' }, stopped],
    ['keeps the gates after the first swap', running, /^kubectl cp .*etcd-1/, {}, gated],
    ['keeps the gates of an earlier restore', gated, firstCopy, {}, gated],
    ['keeps the gates of a later restore', running, firstCopy, { LATER_RUN: '7' }, gated],
    ['keeps the gates if a claim was being deleted', running, firstCopy, { DELETED: '2027' }, gated],
  ])('that fails %s', async (_, before, failingCall, variables, files) =>
    expect(await restore(before, failingCall, variables)).toMatchObject({ ok: false, files }),
  )
})

test.each([
  ['PostgreSQL', 'pg_restore --single', ''],
  ['MySQL', 'mysql ', gate],
])('after a failed load, %s keeps the gate only if a part may be loaded', async (store, load, gates) => {
  const { script } = (await chaptersOf(store)).restore
  const state = { ...running, NAME: `${data}\n-- Dump completed\n` }
  const FAILING =
    machineWith(state)
      .run(script)
      .calls.find((call) => call.startsWith(load)) ?? ''
  const machine = machineWith(state)
  expect([machine.run(script, { FAILING }).ok, machine.files()['shop.gate']]).toEqual([false, gates])
})

test('a restore by hand keeps its gate from the stop to the start', async () => {
  const [prompt, stop, start = ''] = (await chaptersOf('external etcd')).restore.commands
  const machine = machineWith(running)
  machine.run(`${prompt}\n${stop}`)
  expect(machine.files()).toMatchObject(workload('shop', '0', gate))
  for (const _ of ['first', 'second']) machine.run(start)
  expect(machine.files()).toMatchObject({ mark: '', ...workload('shop', '1') })
})

test.each([
  ['embedded SQLite', '0.36'],
  ['embedded SQLite', '0.23'],
  ['deployed etcd', '0.36'],
  ['PostgreSQL', '0.36'],
])('a backup of %s on %s refuses an unfinished restore, but not a leftover mark', async (store, chart) => {
  const { script } = (await chaptersOf(store, chart)).backUp
  const backsUp = (state: Texts) => machineWith(state).run(script).out.includes('Backup:')
  const deployed = { ...gated, 'shop.replicas': '3' }
  expect([stopped, deployed, { ...running, mark: 'true' }].map(backsUp)).toEqual([false, false, true])
})

test('a backup of a database works without kubectl, and says what it has not checked', async () => {
  const { script } = (await chaptersOf('PostgreSQL', '0.36', { cluster: { tool: 'flux' } })).backUp
  expect(scratchMachine({}, { ...storePrograms, kubectl: 'return 127' }).run(script)).toMatchObject({
    ok: true,
    err: expect.stringContaining('Not checked'),
  })
})
