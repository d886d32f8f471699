import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { type PrintedCommand, changesCluster } from '../../../core/text/shell/command.ts'
import { scratchMachine } from '../../../core/text/shell/scratch-machine.setup.ts'
import { setAtPath } from '../../../core/text/values/tree.ts'
import { type EtcdAccess, findEtcdAccess, etcdctl, getDefaultEtcdAccess } from './etcd-access.ts'
import { factsOf, shop, storePrograms } from './stand-ins.fixture.ts'

const [embedded, deployed] = [getDefaultEtcdAccess(shop, true), getDefaultEtcdAccess(shop, false)]
const callsOf = ({ text }: PrintedCommand): string =>
  scratchMachine({}, storePrograms).run(text).calls.join('\n')

test('the usual access to deployed etcd is that of the chart', async () => {
  expect(findEtcdAccess(await factsOf('deployed etcd'))).toMatchObject({
    ...deployed,
    mayLackEtcdctl: false,
  } satisfies EtcdAccess)
})

test('embedded etcd is reached through the pods of the control plane, if there are any', async () => {
  const withReplicas = async (replicas: number) =>
    findEtcdAccess(
      await factsOf(
        nestedValues({
          'controlPlane.backingStore.etcd.embedded.enabled': true,
          'controlPlane.statefulSet.highAvailability.replicas': replicas,
        }),
      ),
    )
  expect(await withReplicas(1)).toMatchObject({
    ...embedded,
    statefulSetRef: 'statefulset/shop',
  } satisfies EtcdAccess)
  expect([await withReplicas(0), findEtcdAccess(await factsOf({}))]).toEqual([null, null])
})

test.each(['caFile', 'certFile', 'keyFile'])(
  'the reader provides all certificates if %s is in no Secret',
  async (field) => {
    const facts = await factsOf('external etcd')
    const path = ['controlPlane', 'backingStore', 'etcd', 'external', 'tls', field]
    const effective = setAtPath(facts.view.effectiveValues, path, '/elsewhere')
    expect(
      findEtcdAccess({ ...facts, view: { ...facts.view, effectiveValues: effective } })?.tlsSecrets,
    ).toBeNull()
  },
)

test.each([
  ['in any member of deployed etcd', deployed, null, ['exec statefulset/shop-etcd']],
  ['in the given member', deployed, 'pod/a', ['exec pod/a']],
  ['through a port of embedded etcd', embedded, null, ['port-forward statefulset/shop']],
  ['through a port of the given member', embedded, 'pod/a', ['port-forward pod/a']],
  [
    'outside an image of the user',
    { ...deployed, mayLackEtcdctl: true } satisfies EtcdAccess,
    null,
    ['port-forward statefulset/shop-etcd'],
  ],
  ['directly for an external etcd', { ...deployed, statefulSetRef: null } satisfies EtcdAccess, null, null],
])('etcdctl runs %s', (_, etcd, member, way) => {
  const health = etcdctl(member ? { ...etcd, memberPodRef: member } : etcd, 'endpoint health')
  const calls = callsOf(health)
  expect(calls.match(/(?:exec|port-forward) \S+/g)).toEqual(way)
  expect(calls).toMatch(/^etcdctl endpoint health --endpoints=https:..127.0.0.1:2379 --cacert=.+ca.crt /m)
  expect(changesCluster(health)).toBe(false)
})

test('the endpoints of the caller replace the usual one', () => {
  const status = etcdctl(
    embedded,
    'endpoint status',
    ['--write-out', 'table'],
    ['--endpoints', 'https://other'],
  )
  expect(status.text.match(/--endpoints=\S+/g)).toEqual(['--endpoints=https://other'])
})
