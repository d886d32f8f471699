import { describe, expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { backupsInHome, scratchMachine } from '../../../core/text/shell/scratch-machine.setup.ts'
import { chaptersOf, storePrograms } from './stand-ins.fixture.ts'

const earlier = { 'shop-20270109-030000.db': 'data of yesterday', 'work/mine': 'mine' }
const newMachine = () => scratchMachine(earlier, storePrograms)
const header = '# Backup, vCluster 0.36.7\n# Name shop, namespace team.\n'
const values = `${backupsInHome}/shop-20270110-030000.values.yaml`
const callsOf = async (...sample: Parameters<typeof chaptersOf>): Promise<string> =>
  newMachine()
    .run((await chaptersOf(...sample)).backUp.script)
    .calls.join('\n')

describe.each([
  ['deployed etcd', '.db', /snapshot save .+ --command-timeout=\d+m --endpoints=https:..127.0.0.1:2379 /],
  ['external etcd', '.db', /snapshot save .* --endpoints=https:..etcd.example:2379 /],
  ['PostgreSQL', '.dump', 'pg_dump --host=db.example --port=5432 --username=USER --dbname=tenant '],
  [
    'MySQL',
    '.sql.gz',
    '--host=db.example --port=3307 --user=USER --password --single-transaction --no-tablespaces tenant',
  ],
])('a backup of %s', (store, ending, dump) => {
  const file = `${backupsInHome}/shop-20270110-030000${ending}`

  test('adds the data and the values as private files, and leaves nothing else behind', async () => {
    const machine = newMachine()
    const { out, calls } = machine.run((await chaptersOf(store)).backUp.script)
    expect(out).toContain(`Backup: ${file}\nValues: ${values}`)
    expect(calls.join('\n')).toMatch(dump)
    expect((await chaptersOf(store)).backUp.words).toContain('contains all Secrets')
    expect(machine.files()).toEqual({
      ...earlier,
      [file]: expect.any(String),
      [values]: `${header}sync: {}\n`,
    })
    expect([backupsInHome, file, values].map(machine.permissions)).toEqual(['700', '600', '600'])
  })

  test('is not kept if it is damaged', async () => {
    const machine = newMachine()
    expect(machine.run((await chaptersOf(store)).backUp.script, { DATA: 'noise' })).toMatchObject({
      ok: false,
      out: '',
    })
    expect(machine.files()).toEqual(earlier)
  })

  test('overwrites no file, and does not announce that file as its own', async () => {
    const machine = scratchMachine({ [file]: 'mine' }, storePrograms)
    const { out } = machine.run((await chaptersOf(store)).backUp.script)
    expect([machine.files()[file], out.includes('Backup:')]).toEqual(['mine', false])
  })

  test('exists exactly if it is announced, whichever command fails', async () => {
    const { script } = (await chaptersOf(store)).backUp
    for (const FAILING of newMachine()
      .run(script)
      .calls.filter((call) => !call.startsWith('rm'))) {
      const machine = newMachine()
      const announced = machine.run(script, { FAILING }).out.match(/(?<=: ).*shop-\S+/g) ?? []
      expect(new Set(Object.keys(machine.files())), `after ${FAILING}`).toEqual(
        new Set([...Object.keys(earlier), ...announced]),
      )
    }
  })
})

test.each([
  ['deployed etcd', 'shop-certs', ['etcd-ca.crt', 'etcd-server.crt', 'etcd-server.key']],
  ['external etcd', 'etcd-tls', ['ca.crt', 'tls.crt', 'tls.key']],
])('etcdctl gets the certificates of %s from their Secret', async (store, secret, keys) => {
  const etcdctl = 'for flag in cacert cert key; do cat "$(option --$flag "$@")"; done; return 1'
  const machine = scratchMachine(
    {},
    { kubectl: 'case $2 in secret/*) echo "$2 $(option --output "$@")" ;; esac', etcdctl },
  )
  const { backUp } = await chaptersOf(store)
  expect(machine.run(backUp.script).out.trim().split('\n')).toEqual(
    keys.map((key) => `secret/${secret} go-template={{index .data "${key}"|base64decode}}`),
  )
  expect(backUp.words).not.toContain('Put the CA')
})

test('the reader provides the certificates that no Secret has', async () => {
  const external = nestedValues({
    'controlPlane.backingStore.etcd.external': { enabled: true, endpoint: 'https://etcd.example:2379' },
  })
  expect((await chaptersOf(external)).backUp.words).toContain('ca.crt, client.crt, client.key')
  const calls = await callsOf(external)
  expect(calls).toContain(
    `--endpoints=https://etcd.example:2379 --cacert=${backupsInHome}/ca.crt --cert=${backupsInHome}/client.crt --key=${backupsInHome}/client.key`,
  )
  expect(calls).not.toMatch(/kubectl (?!get .*(?:labels.chart|restoring))/)
})

test('etcd is asked only through a port on loopback that this backup has opened, and closes again', async () => {
  expect(await callsOf('deployed etcd')).toMatch(
    /port-forward statefulset\/shop-etcd 2379 --address=127.0.0.1 [^]*kill -0 \d+\netcdctl endpoint status[^]*\nkill \d+$/,
  )
})

test.each([
  ['0.24', ['snapshot shop URL']],
  ['0.29', ['snapshot shop URL']],
  ['0.30', ['snapshot create shop URL', 'snapshot get shop URL']],
  ['0.34', ['snapshot create shop URL --driver=helm', 'snapshot get shop URL']],
])('a snapshot of %s uses the commands of that CLI', async (chart, expected) => {
  const url = 'oci://REGISTRY/REPOSITORY:shop-20270110-030000 --namespace=team'
  const calls = (await callsOf({}, chart)).replaceAll(url, 'URL').match(/(?<=^vcluster ).*/gm)
  expect([...new Set(calls)]).toEqual(expected)
})

test('the name of a snapshot goes before the options of its address', async () => {
  const [, take = ''] = (await chaptersOf({})).backUp.commands
  const { out } = newMachine().run(take, { SNAPSHOTS: 's3://backups/a?region=eu&url=aHR0cA==' })
  expect(out).toContain('Backup: s3://backups/a:shop-20270110-030000?region=eu&url=aHR0cA==\n')
})

test('a failed snapshot is not announced, and shows its reason at once', async () => {
  const { script } = (await chaptersOf({})).backUp
  expect(newMachine().run(script).out).toMatch(/Backup: oci.*\nValues:/)
  const { ok, out, err, calls } = newMachine().run(script, { DATA: 'noise' })
  expect([ok, out, err]).toEqual([false, 'No snapshot found\n', expect.stringContaining('has failed')])
  expect(calls.at(-1)).toContain('get events --field-selector=reason=SnapshotRequestFailed')
})

test.each([
  ['embedded SQLite', '0.23', ['data-shop-0']],
  ['k0s', '0.25', ['data-shop-0']],
  ['embedded etcd', '0.23', ['data-shop-0', 'data-shop-1', 'data-shop-2']],
  ['SQLite on a given claim', '0.23', ['mine']],
])(
  '%s on %s gets a snapshot of each volume while it is stopped, and always starts again',
  async (store, chart, claims) => {
    const { script } = (await chaptersOf(store, chart)).backUp
    const { out, calls } = newMachine().run(script)
    expect(out.match(/\{.*?\}\}\}/g)?.map((text) => JSON.parse(text))).toEqual(
      claims.map((claim) => ({
        apiVersion: 'snapshot.storage.k8s.io/v1',
        kind: 'VolumeSnapshot',
        metadata: { name: `${claim}-backup-20270110-030000` },
        spec: { source: { persistentVolumeClaimName: claim } },
      })),
    )
    expect(calls.join('\n')).toMatch(
      /^kubectl get volumesnapshots[^]*--replicas=0.*\n.*wait pod --for=delete --selector=app=vcluster,release=shop .*\nkubectl create.*\n.*-030000 .*readyToUse/,
    )
    const failed = newMachine().run(script, {
      FAILING: calls.find((call) => call.includes('readyToUse')) ?? '',
    })
    expect(failed.out).not.toContain('Backup:')
    expect(failed.calls.at(-1)).toContain(`--replicas=${claims.length}`)
  },
)

test.each([
  ['embedded SQLite', 'helm', []],
  ['embedded SQLite', 'argo-cd', ['needs a Helm release', 'VolumeSnapshots']],
  ['PostgreSQL', 'argo-cd', []],
  ['deployed etcd', 'helm', ['not support deployed etcd']],
  ['SQLite in an emptyDir', 'helm', ['cannot be restored']],
  ['a database that the platform names', 'helm', ['cannot be determined']],
] as const)(
  '%s with %s states its limits, and saves the values if only Helm has them',
  async (store, tool, limits) => {
    const { words, script } = (await chaptersOf(store, '0.36', { cluster: { tool } })).backUp
    expect(
      new Set(words.match(/needs a Helm release|VolumeSnapshots|not support deployed etcd|cannot be \w+/g)),
    ).toEqual(new Set(limits))
    expect(
      newMachine()
        .run(script)
        .out.match(/Values:/g) ?? [],
    ).toHaveLength(tool === 'helm' ? 1 : 0)
  },
)

test('a release without values is saved as a file that the page can open', async () => {
  const machine = scratchMachine({}, { ...storePrograms, helm: 'echo null' })
  machine.run((await chaptersOf({})).backUp.script)
  expect(machine.files()).toEqual({ [values]: `${header}{}\n` })
})
