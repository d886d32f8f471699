import { describe, expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { defaultConfig } from '../../../core/config.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { scratchMachine, type Texts } from '../../../core/text/shell/scratch-machine.setup.ts'
import { getDefaultEtcdAccess } from './etcd-access.ts'
import { buildMemberBackupBlocks, buildReplaceMemberBlocks } from './etcd-members.ts'
import { chaptersOf, commandsIn, data, storePrograms } from './stand-ins.fixture.ts'

const machineWith = (files: Texts) => scratchMachine(files, storePrograms)

/** Each change of replicas, as `shop=0`. */
const scaled = (calls: readonly string[]): readonly string[] =>
  calls.flatMap((call) => /^kubectl scale \w+\/(\S+) --replicas(=\d+)/.exec(call)?.slice(1).join('') ?? [])

const objectIn = (text = '') => JSON.parse(/\{.*\}/.exec(text)?.[0] ?? 'null')

describe('a restore of deployed etcd', () => {
  const inVolumes = (folder: string, text: string, members = [0, 1, 2]): Texts =>
    Object.fromEntries(members.map((member) => [`data-shop-etcd-${member}/var/lib/etcd/${folder}/db`, text]))
  const before = { NAME: data, ...inVolumes('member', 'current') }
  const restored = { NAME: data, ...inVolumes('member', data) }
  const callsWith = async (statefulSet: JsonObject) => {
    const values = nestedValues({ 'controlPlane.backingStore.etcd.deploy': { enabled: true, statefulSet } })
    return machineWith(before).run((await chaptersOf(values)).restore.script).calls
  }

  test('fills each volume, also a new one, and keeps the previous data', async () => {
    const machine = machineWith({
      NAME: data,
      ...inVolumes('member', 'current', [0, 1]),
      ...inVolumes('restored', 'half', [2]),
    })
    const { calls } = machine.run((await chaptersOf('deployed etcd')).restore.script, { NOW: '1' })
    expect(machine.files()).toEqual({ ...restored, ...inVolumes('member.before-1', 'current', [0, 1]) })
    expect(scaled(calls)).toEqual(['shop=0', 'shop-etcd=0', 'shop-etcd=3', 'shop=3'])
    const verbs = calls.flatMap((call) => /^kubectl (?!get )(\w+)/.exec(call)?.[1] ?? [])
    expect(verbs.join(' ')).toMatch(
      /^label annotate (patch scale ){2}(delete run wait exec cp exec ){3}delete delete scale rollout exec delete label annotate scale rollout$/,
    )
    expect(calls.join('\n')).toContain('etcdctl endpoint health --cluster')
    expect(
      calls.filter((call) => /^kubectl delete(?!.* --(?:ignore-not-found|selector))/.test(call)),
    ).toEqual([])
    const peer = 'https://shop-etcd-2.shop-etcd-headless.team:2380'
    expect(calls.findLast((call) => call.startsWith('etcdutl'))).toMatch(
      new RegExp(
        `--name=shop-etcd-2 .*--initial-cluster=\\S+,shop-etcd-2=${peer} .*--initial-advertise-peer-urls=${peer} `,
      ),
    )
  })

  test('stops nothing and changes nothing if the backup is damaged', async () => {
    const machine = machineWith({ ...before, NAME: 'noise' })
    const { ok, calls } = machine.run((await chaptersOf('deployed etcd')).restore.script)
    expect([ok, scaled(calls), machine.files()]).toEqual([false, [], { ...before, NAME: 'noise' }])
  })

  test('does not start the control plane after an error, and loses nothing when it runs again', async () => {
    const { script } = (await chaptersOf('deployed etcd')).restore
    const { calls } = machineWith(before).run(script, { NOW: '1' })
    for (const FAILING of new Set<string>(
      calls.filter((call) => /^(?:cd|mv|etcdctl|kubectl cp) /.test(call)),
    )) {
      const machine = machineWith(before)
      expect(scaled(machine.run(script, { FAILING, NOW: '1' }).calls), `after ${FAILING}`).not.toContain(
        'shop=3',
      )
      machine.run(script, { NOW: '2' })
      expect(machine.files()).toMatchObject(restored)
      expect(Object.values(machine.files()).filter((text) => text === 'current')).toHaveLength(3)
    }
  })

  test.each([
    ['3.4.30-0', false],
    ['3.5.9-0', false],
    ['3.5.10-0', true],
    ['v3.6.0', true],
    ['3.10.0-0', true],
    ['latest', false],
  ])('raises the revision if etcd %s can: %s', async (tag, can) => {
    const unpack = (await callsWith({ image: { tag } })).find((call) => call.startsWith('etcdutl')) ?? ''
    expect(unpack).toContain('--initial-cluster-token=shop ')
    expect(/--bump-revision=\d+ --mark-compacted$/.test(unpack)).toBe(can)
  })

  test('writes with the user of etcd, on its nodes', async () => {
    const scheduling = { nodeSelector: { pool: 'etcd' }, tolerations: [{ operator: 'Exists' }] }
    const security = { podSecurityContext: { fsGroup: 7 }, containerSecurityContext: { runAsUser: 7 } }
    const { spec } = objectIn(
      (await callsWith({ scheduling, security })).find((call) => call.startsWith('kubectl run')),
    )
    expect(spec).toMatchObject({
      ...scheduling,
      serviceAccountName: 'vc-shop',
      automountServiceAccountToken: false,
      securityContext: { fsGroup: 7 },
      containers: [
        {
          image: expect.stringContaining('busybox'),
          command: ['sleep', expect.stringMatching(/^\d+$/)],
          securityContext: { runAsUser: 7 },
          resources: { requests: {} },
          volumeMounts: [{ name: spec.volumes[0].name, mountPath: '/var/lib/etcd' }],
        },
      ],
    })
  })
})

describe.each([
  ['PostgreSQL', 1, 'pg_restore --single-transaction --clean --if-exists --host=db.example'],
  ['MySQL', 3, 'mysql --host=db.example'],
])('a restore of %s', (store, replicas, load) => {
  test('loads our own backup, and starts the control plane only if that worked', async () => {
    const { backUp, restore } = await chaptersOf(store)
    const machine = machineWith({ database: 'current' })
    const [file = ''] = /(?<=Backup: ).*/.exec(machine.run(backUp.script).out) ?? []
    const script = restore.script.replace('NAME', file)
    const files = machine.files()
    const { calls } = machine.run(script)
    expect(machine.files()).toEqual({ ...files, database: expect.stringMatching(/^data/) })
    expect(scaled(calls)).toEqual(['shop=0', `shop=${replicas}`])
    const FAILING = calls.find((call) => call.startsWith(load)) ?? ''
    expect(scaled(machine.run(script, { FAILING }).calls)).toEqual(['shop=0'])
  })

  test('stops nothing and changes nothing if the backup is damaged', async () => {
    const files = { database: 'current', NAME: 'noise' }
    const machine = machineWith(files)
    const { script, words } = (await chaptersOf(store)).restore
    const { ok, err, calls } = machine.run(script)
    expect([ok, scaled(calls), machine.files()]).toEqual([false, [], files])
    expect(err.includes('the dump is incomplete')).toBe(store === 'MySQL')
    expect(words).toMatch(/other virtual clusters.*run the block again/)
  })
})

test.each([
  ['0.30', 'data', true],
  ['0.30', 'noise', false],
  ['0.29', 'noise', true],
])('%s restores a snapshot with %s: %s, and warns if it cannot tell', async (chart, DATA, isRestored) => {
  const { script, words } = (await chaptersOf({}, chart)).restore
  expect(
    machineWith({ FILE: '' })
      .run(script, { DATA })
      .calls.includes('vcluster restore shop NAME --namespace=team'),
  ).toBe(isRestored)
  expect(words.includes('cannot verify')).toBe(chart === '0.29')
})

test('no volume is deleted until the snapshots of all members are ready', async () => {
  const { script } = (await chaptersOf('embedded etcd', '0.23')).restore
  const { calls, out } = machineWith({ FILE: '' }).run(script)
  expect(calls.join('\n').match(/(?<=delete pvc\/)\S+(?= --ignore-not-found)/g)).toEqual([
    'data-shop-0',
    'data-shop-1',
    'data-shop-2',
  ])
  expect(objectIn(out.split(/(?<=\})(?=\{)/)[2])).toMatchObject({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data-shop-2', labels: { app: 'vcluster', release: 'shop' } },
    spec: {
      resources: { requests: { storage: '5Gi' } },
      dataSource: { apiGroup: 'snapshot.storage.k8s.io', kind: 'VolumeSnapshot', name: 'data-shop-2-NAME' },
    },
  })
  const FAILING = calls.find((call) => call.includes('volumesnapshot/data-shop-2-NAME')) ?? ''
  expect(machineWith({ FILE: '' }).run(script, { FAILING }).calls.join()).not.toMatch(/delete|scale/)
})

test.each([
  ['external etcd', '0.36'],
  ['a database that the platform names', '0.36'],
  ['SQLite on a given claim', '0.23'],
])('the reader restores %s between a stop and a start', async (store, chart) => {
  const { commands } = (await chaptersOf(store, chart)).restore
  const blocks = commands.filter((text) => !text.startsWith('BACKUP='))
  const changes = blocks.map((text) =>
    scaled(machineWith({ NAME: data }).run(text, { BACKUP: 'NAME' }).calls),
  )
  expect(changes).toEqual([['shop=0'], ['shop=1']])
})

test.each([
  ['embedded SQLite', ['replaces all data', 'claims of workloads that']],
  ['embedded etcd', ['replaces all data', 'claims of workloads that', 'deletes the volumes']],
  ['private nodes', ['replaces all data', 'Private nodes']],
  ['SQLite in an emptyDir', null],
  ['deployed etcd without claims', null],
])('a restore of %s says what it destroys, if there is one', async (store, losses) => {
  const { words } = (await chaptersOf(store)).restore
  expect(
    words.match(/replaces all data|claims of workloads that|deletes the volumes|Private nodes/g),
  ).toEqual(losses)
})

describe('a broken member', () => {
  const place = {
    config: { ...defaultConfig, release: { name: 'shop', namespace: 'team', isUpgrade: false } },
  }
  const listOf = (...members: readonly number[]): string =>
    members
      .map((at) => `id${at}, started, shop-etcd-${at}, https://shop-etcd-${at}.shop-etcd-headless.team:2380`)
      .join('\n')
  const replaced = (variables: Texts) =>
    machineWith({ FILE: '' }).run(
      commandsIn(
        buildReplaceMemberBlocks(getDefaultEtcdAccess(place, false), {
          brokenPod: 'shop-etcd-1',
          healthyPod: 'shop-etcd-0',
        }),
      ).join('\n'),
      variables,
    ).calls

  test('of deployed etcd leaves, and joins again while the others keep running', () => {
    const calls = replaced({ MEMBER_LIST: listOf(0, 1, 10) }).filter((call) => call.startsWith('kubectl'))
    const expected = [
      'get pod/shop-etcd-1 ',
      'exec pod/shop-etcd-0 --container=etcd .* endpoint health --endpoints=https://127.0.0.1:2379 --cacert=/run/config/pki/etcd-ca.crt',
      'member list .*etcd-server.crt .*etcd-server.key',
      'member remove id1 -',
      'member add shop-etcd-1 --peer-urls=https://shop-etcd-1.shop-etcd-headless.team:2380',
      'patch statefulset/shop-etcd --patch=.*OnDelete.*"etcd".*state=existing',
      'delete pvc/data-shop-etcd-1 --ignore-not-found --wait=false',
      'delete pod/shop-etcd-1 --ignore-not-found',
      'wait pod/shop-etcd-1 --for=create --timeout=\\d',
      'wait pod/shop-etcd-1 --for=condition=Ready --timeout=\\d',
      '"updateStrategy":null.*"args":null',
      'rollout status statefulset/shop-etcd',
      'endpoint health --cluster',
    ]
    expect(
      commandsIn(
        buildReplaceMemberBlocks(getDefaultEtcdAccess(place, false), {
          brokenPod: 'shop-etcd-1',
          healthyPod: null,
        }),
      ),
    ).toHaveLength(1)
    expect(calls).toEqual(expected.map((pattern) => expect.stringMatching(pattern)))
  })

  test('keeps its volume without a quorum, and is not removed twice', () => {
    expect(replaced({ MEMBER_LIST: listOf(0, 1), DOWN: '127' }).join()).not.toContain('delete')
    expect(
      replaced({ MEMBER_LIST: listOf(0, 2) })
        .join()
        .match(/kubectl delete|,etcdctl member remove/g),
    ).toEqual(['kubectl delete', 'kubectl delete'])
  })

  test('of embedded etcd is the one that the reader names', () => {
    const etcd = getDefaultEtcdAccess(place, true)
    const script = commandsIn([
      ...buildMemberBackupBlocks(etcd),
      ...buildReplaceMemberBlocks(etcd, { brokenPod: null, healthyPod: null }),
    ]).join('\n')
    const calls = machineWith({ FILE: '' }).run(script).calls.join('\n')
    expect(calls.match(/(?:port-forward|delete|patch) \S+/g)).toEqual([
      'port-forward pod/POD',
      'delete pvc/data-POD',
      'delete pod/POD',
    ])
    expect(calls).toMatch(/secret\/shop-certs .*etcd-healthcheck-client.key/)
  })
})
