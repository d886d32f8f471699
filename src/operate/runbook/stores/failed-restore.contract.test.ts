import { describe, expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { scratchMachine } from '../../../core/text/shell/scratch-machine.setup.ts'
import { archivePrograms, chaptersOf, data, storePrograms } from './stand-ins.fixture.ts'

/**
 * The CLI as observed with 0.36.1: it recreates a lost claim without labels, fails on such a claim, and
 * starts the control plane even after an error. The empty store then costs the volume of a workload. From the
 * source: before 0.34, it only finds a stopped cluster that is paused.
 */
const programs = {
  ...archivePrograms,
  kubectl: `
    case "$*" in
      'get pvc --selector=vcluster.loft.sh/managed-by=shop --namespace=team '*) echo orders ;;
      'get sts,'*) echo statefulset/shop ;;
      'get pv orders '*) cat policy ;;
      'patch pv orders '*'"Retain"'*) printf Retain > policy ;;
      'get pvc/data-shop-0 '*) cat claim ;;
      'patch pvc/data-shop-0 '*'{"app":"vcluster","release":"shop"}'*) [ -s claim ] && printf labelled > claim ;;
      'get statefulset/shop '*) cat replicas ;;
      annotate*loft.sh/paused*) option loft.sh/paused "$@" > paused ;;
      scale*) option --replicas "$@" > replicas ;;
    esac`,
  vcluster: `
    [ "$CHART $(cat replicas paused)" != '0.33 0' ] || return 1
    if [ "$1" = snapshot ]; then echo Completed; return; fi
    if [ "$(cat claim)" = bare ]; then printf 0 > replicas; return 1; fi
    [ -s claim ] || printf bare > claim
    printf 1 > replicas
    [ -n "$CUT" ] || { echo Successfully restored snapshot; return; }
    [ "$(cat policy)" = Retain ] || rm orders
    [ "$CUT" = silently ]`,
}

describe.each(['0.33', '0.36'])('after the volume of SQLite was lost on %s', (CHART) => {
  async function afterFailure() {
    const { script } = (await chaptersOf({}, CHART)).restore
    const lost = { FILE: '', orders: 'data', policy: 'Delete', claim: '', replicas: '0', paused: '' }
    const machine = scratchMachine(lost, programs)
    expect(machine.run(script, { CHART, CUT: 'yes' }).ok).toBe(false)
    return { machine, script }
  }

  test('a failed restore keeps the data of workloads, and stops the control plane', async () => {
    const { machine } = await afterFailure()
    expect(machine.files()).toMatchObject({ orders: 'data', claim: 'bare', replicas: '0', paused: '' })
  })

  test('a restore that exits with 0 halfway leaves the control plane stopped', async () => {
    const { machine, script } = await afterFailure()
    expect(machine.run(script, { CHART, CUT: 'silently' }).err).toContain('the restore has not finished')
    expect(machine.files()).toMatchObject({ replicas: '0' })
  })

  test('the second try works', async () => {
    const { machine, script } = await afterFailure()
    expect(machine.run(script, { CHART, CUT: '' }).ok).toBe(true)
    expect(machine.files()).toMatchObject({ orders: 'data', replicas: '1', paused: '' })
  })
})

const withTwoVolumes = () =>
  scratchMachine(
    { FILE: '', NAME: data },
    {
      ...storePrograms,
      kubectl: `case "$*" in 'get sts,'* | 'get namespaces '*) echo synced ;; 'get pvc '*) echo kept orders ;; 'get pv kept '*) echo Retain ;; esac`,
    },
  )

test.each([
  ['embedded SQLite', '0.36'],
  ['embedded SQLite', '0.23'],
  ['deployed etcd', '0.36'],
  ['external etcd', '0.36'],
  ['PostgreSQL', '0.36'],
])(
  'a restore of %s on %s stops nothing unless the volumes of workloads are retained',
  async (store, chart) => {
    const { script } = (await chaptersOf(store, chart)).restore
    const { calls } = withTwoVolumes().run(script)
    expect(calls.join('\n').match(/patch pv \w+(?=.*Retain)/g)).toEqual(['patch pv orders'])
    for (const FAILING of calls.filter((call) => /^kubectl \w+ pvc? /.test(call)))
      expect(withTwoVolumes().run(script, { FAILING }).calls.join()).not.toMatch(
        /replicas=0|vcluster restore/,
      )
  },
)

test('a restore also retains the volumes in synced namespaces', async () => {
  const namespaces = { enabled: true, mappings: { byName: { orders: 'synced' } } }
  const { script } = (await chaptersOf(nestedValues({ 'sync.toHost.namespaces': namespaces }))).restore
  expect(withTwoVolumes().run(script).calls.join()).toMatch(
    /managed-by=team-x-shop .*get pvc --namespace=synced .*patch pv orders .*vcluster restore/,
  )
})

test('a restore says why it cannot find its snapshot', async () => {
  const { script } = (await chaptersOf({})).restore
  const { ok, err, calls } = scratchMachine({ FILE: '' }, storePrograms).run(script, { DATA: 'none' })
  expect([ok, err]).toEqual([false, expect.stringContaining('no completed snapshot')])
  expect(calls.at(-1)).toMatch(/^vcluster snapshot get .*--debug/)
})

test.each([
  ['/vcluster/mappings/pod', true],
  ['/registry/pods/a', false],
])('a snapshot that ends with %s passes the check: %s', async (last, isComplete) => {
  const { all, words } = (await chaptersOf({})).backUp
  const machine = scratchMachine({ FILE: '' }, { gzip: ':', tar: `echo ${last}` })
  expect(machine.run(all.at(-2) ?? '').ok).toBe(isComplete)
  expect(words).toContain('its content was not checked')
})

test('a damaged database is moved aside only while the control plane is stopped', async () => {
  const { script } = (await chaptersOf({})).chapter('damaged-database')
  const files = { 'data-shop-0/data/state.db': 'noise', 'data-shop-0/data/state.db-wal': 'log' }
  const kubectl = `[ "$2" != statefulset/shop ] || [ "$3" = "--for=jsonpath={.spec.replicas}=$REPLICAS" ] || return 1${storePrograms.kubectl}`
  const machine = scratchMachine(files, { kubectl })
  expect([machine.run(script, { REPLICAS: '1' }).ok, machine.files()]).toEqual([false, files])
  for (const NOW of ['1', '2']) expect(machine.run(script, { REPLICAS: '0', NOW }).ok).toBe(true)
  expect(machine.files('data-shop-0/data')).toEqual({
    'damaged-1/state.db': 'noise',
    'damaged-1/state.db-wal': 'log',
  })
})

test('a volume keeps Retain while its claim is being deleted', async () => {
  const { all } = (await chaptersOf({})).restore
  const machine = scratchMachine(
    {},
    {
      kubectl:
        'case $* in *deletionTime*) echo "$DELETED" ;; *kept-for}*) echo team-x-shop ;; *) echo Bound ;; esac',
    },
  )
  const setsDelete = (DELETED: string) =>
    machine
      .run(all.at(-1) ?? '', { DELETED })
      .calls.join()
      .includes('"Delete"')
  expect([setsDelete('2027-01-10T03:00:00Z'), setsDelete('')]).toEqual([false, true])
})

test('a volume is offered to its claim only when that has no newer volume', async () => {
  const { all, words } = (await chaptersOf({})).restore
  const machine = scratchMachine({}, { kubectl: 'case $2 in pvc) echo "$BOUND" ;; *) echo orders ;; esac' })
  const isPatched = (BOUND: string) =>
    machine
      .run(all.at(-2) ?? '', { BOUND })
      .calls.join()
      .includes('claimRef/uid')
  expect(['newer', 'VOLUME', ''].map(isPatched)).toEqual([false, true, true])
  expect(words).toMatch(
    /workload to 0.*\n.*erases that volume.*\n.*replace VOLUME:\nReuse a volume\n.*recreate it.*scale the workload up/,
  )
})

test.each([
  ['embedded SQLite', '0.29', {}],
  ['embedded SQLite', '0.36', {}],
  ['embedded etcd', '0.36', {}],
  ['private nodes', '0.36', {}],
  ['deployed etcd', '0.36', {}],
  ['external etcd', '0.36', {}],
  ['PostgreSQL', '0.36', {}],
  ['MySQL', '0.36', {}],
  ['embedded SQLite', '0.36', { cluster: { tool: 'standalone' } }],
] as const)(
  'a restore of %s on %s refuses an intact backup without objects %j',
  async (store, chart, patch) => {
    const { commands } = (await chaptersOf(store, chart, patch)).restore
    const empty = 'data\n-- Dump completed\n'
    const standIns = { ...storePrograms, tar: 'echo /vcluster/snapshot/release', gzip: `printf '${empty}'` }
    const untilCheck = commands.slice(0, commands.findIndex((text) => text.startsWith('(')) + 1)
    const { ok, err, calls } = scratchMachine({ FILE: '', NAME: empty }, standIns).run(untilCheck.join('\n'))
    expect([ok, err]).toEqual([false, expect.stringContaining('backup is empty')])
    expect(calls.filter((call) => /^(?:kubectl|vcluster|mysql) /.test(call))).toEqual([])
  },
)
