import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'
import {
  forbiddenHostOutput,
  printForbidden,
  printWizardTable,
} from '../../core/cluster/host/outputs.fixture.ts'

const nodes = `NAME       STATUS     ROLES           AGE   VERSION        ZONE
cp         Ready      control-plane   5d    v1.32.8        room-a
worker-a   Ready      <none>          5d    v1.32.8        room-a
worker-b   Ready      <none>          5d    v1.32.8        room-b
worker-c   NotReady   <none>          5d    v1.32.8        room-c
`
const running = `NAMESPACE   NAME                   READY   AGE   CONTAINERS   IMAGES
a           statefulset.apps/one   1/1     5d    syncer       ghcr.io/loft-sh/vcluster-pro:0.34.3
a           statefulset.apps/two   1/1     5d    syncer       ghcr.io/loft-sh/vcluster-pro:0.34.3

NAMESPACE   NAME        READY   STATUS    RESTARTS   AGE   IP         NODE
a           pod/one-0   1/1     Running   0          5d    10.0.0.1   worker-a
a           pod/two-0   1/1     Running   0          5d    10.0.0.2   worker-c
`
const fake = 'NAME   STATUS   ROLES    AGE   OS-IMAGE\na      Ready    <none>   5d    Fake Kubernetes Image\n'

const values = `controlPlane:
  backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 }, scheduling: {
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname,
      labelSelector: { matchLabels: { app: vcluster-etcd } } }] } } } } } } }
`
const files = { 'values.yaml': values, 'nodes.txt': nodes, 'running.txt': running, 'fake.txt': fake }
const lint = (...args: readonly string[]) => tryRun(['lint', 'values.yaml', ...args], files)

test('facts replace what the options do not say', async () => {
  const { out, err } = await lint('--cluster', 'nodes.txt')
  expect(out).toMatch(/warning antiaffinity-needs-nodes.*unless nodes are added/)
  expect(err).toContain(
    '2 can probably run the control plane of a virtual cluster: worker-a, worker-b. Others',
  )
  expect((await lint('--cluster', 'nodes.txt', '--nodes', '3')).out).not.toContain('antiaffinity-needs-nodes')
  expect((await lint('--all')).out).toContain('info antiaffinity-needs-nodes')
})

test("the team's file names a file with facts, and its other facts and the options win", async () => {
  const more = {
    'clusters/a/values.yaml': values,
    'clusters/b/values.yaml': values,
    'clusters/nodes.txt': nodes,
    'clusters/vcluster-wizard.yaml': 'cluster: { facts: nodes.txt }\n',
  }
  const run = (args: readonly string[], others: Readonly<Record<string, string>> = {}) =>
    tryRun(args, { ...more, ...others }, { folder: '/repo' })
  const { out, err } = await run(['lint', 'clusters'])
  expect(out.match(/warning antiaffinity-needs-nodes/g)).toHaveLength(2)
  expect(err.match(/nodes\.txt/g)).toHaveLength(1)
  expect((await run(['lint', 'clusters', '--nodes', '3'])).out).not.toContain('antiaffinity-needs-nodes')
  const own = { 'clusters/vcluster-wizard.yaml': 'cluster: { facts: nodes.txt, nodes: 3 }\n' }
  expect((await run(['lint', 'clusters'], own)).out).not.toContain('antiaffinity-needs-nodes')
  const missing = { 'clusters/vcluster-wizard.yaml': 'cluster: { facts: none.txt }\n' }
  expect(await run(['lint', 'clusters'], missing)).toMatchObject({ code: 2 })
})

/** Values with 25 selector labels, and affinity terms that ask for a zone which no node has. */
function buildLargeNodeRules(termCount: number): string {
  const nodeSelector = Object.fromEntries(Array.from({ length: 25 }, (_, index) => [`label-${index}`, 'a']))
  const nodeSelectorTerms = Array.from({ length: termCount }, (_, index) => ({
    matchExpressions: [{ key: 'topology.kubernetes.io/zone', operator: 'In', values: [`zone-${index}`] }],
  }))
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } }
  return JSON.stringify({ controlPlane: { statefulSet: { scheduling: { nodeSelector, affinity } } } })
}

test.each([
  ['lint large.yaml', 'error no-node-fits'],
  ['whatif -f large.yaml', 'The API will not start'],
  ['plan --from values.yaml --to large.yaml -o json', 'matches one of these'],
])('"%s" says when a node affinity is too large to check', async (line, checkedResult) => {
  const runWithTerms = async (termCount: number): Promise<string> => {
    const args = [...line.split(' '), '--cluster', 'nodes.txt']
    return (await tryRun(args, { ...files, 'large.yaml': buildLargeNodeRules(termCount) })).out
  }
  const atLimit = await runWithTerms(40)
  expect(atLimit).toContain(checkedResult)
  expect(atLimit).not.toContain('not checked')
  expect(await runWithTerms(41)).toMatch(/affinity.*not checked/)
})

test('facts about a virtual cluster are not used', async () => {
  const { out, err } = await lint('--cluster', 'fake.txt')
  expect(out).toBe((await lint()).out)
  expect(err).toContain('vcluster disconnect')
})

test.each([
  [['--cluster', 'values.yaml'], 'no output of kubectl in values.yaml'],
  [['--cluster', 'missing.txt'], 'missing.txt: no such file'],
])('%j is a usage error', async (args, reason) => {
  const { code, err } = await lint(...args)
  expect([code, err]).toEqual([2, expect.stringContaining(reason)])
})

test('standard input is either the facts or the values', async () => {
  const { code, err } = await tryRun(['lint', '-', '--cluster', '-'], { '-': nodes })
  expect([code, err]).toEqual([2, expect.stringContaining('not both')])
})

const whatif = (...args: readonly string[]) => tryRun(['whatif', '--cluster', 'nodes.txt', ...args], files)

test('whatif uses the real nodes that can run the control plane', async () => {
  const { code, out } = await whatif('-f', 'values.yaml', '--node-off', 'worker-b')
  expect(code).toBe(0)
  expect(out).toContain('With node worker-b off')
  expect(out).not.toMatch(/worker-c|node cp/)
  expect((await whatif('-f', 'values.yaml', '--node-off', 'worker-c')).code).toBe(2)
  expect((await whatif('-f', 'values.yaml', '--nodes', '3', '--node-off', '2')).out).toContain('node 2 off')
})

test('without values, whatif lists the running virtual clusters', async () => {
  const now = await whatif('--cluster', 'running.txt')
  expect(now.out).toBe(
    'Now (no longer ready: worker-c):\n  a/two  Down: no control-plane pod is left\n  a/one  Works\n',
  )
  const { out } = await whatif('--cluster', 'running.txt', '--node-off', 'worker-a', '-o', 'json')
  expect(JSON.parse(out)).toMatchObject({
    off: ['worker-a'],
    down: ['worker-c'],
    virtualClusters: [
      { name: 'one', state: 'down' },
      { name: 'two', state: 'down' },
    ],
  })
})

test('diagnose names the node of a pod that is not ready', async () => {
  const log =
    'Error from server: Get "https://10.0.3.7:10250/containerLogs/a/two-0/syncer": no route to host\n'
  const args = ['diagnose', 'log.txt', '--cluster', 'nodes.txt', '--cluster', 'running.txt']
  const { code, out } = await tryRun(args, { ...files, 'log.txt': log })
  expect(code).toBe(1)
  expect(out).toContain('a/two-0 is on the node worker-c, which is not ready.')
})

test.each(['lint empty.yaml', 'whatif -f empty.yaml', 'plan --from empty.yaml --to empty.yaml', 'init'])(
  '"%s" accepts output in which everything is forbidden, and says so once',
  async (line) => {
    const host = forbiddenHostOutput + printWizardTable('virtualClusters') + printForbidden('pods')
    const args = [...line.split(' '), '--namespace=shop', '--cluster=host.txt']
    const { code, err } = await tryRun(args, { 'empty.yaml': '{}', 'host.txt': host })
    expect([code, err.match(/Not read|forbidden| -n shop /g)]).toEqual([
      0,
      ['Not read', 'forbidden', ' -n shop '],
    ])
  },
)

test.each([
  { about: 'is bound', claim: {}, code: 0 },
  { about: 'is pending', claim: { PHASE: 'Pending' }, code: 1 },
  { about: 'has another class', claim: { CLASS: 'other' }, code: 1 },
  { about: 'is that of another replica', claim: { NAME: 'data-shop-1' }, code: 1 },
])('without a storage class, lint gives $code if the claim $about', async ({ claim, code }) => {
  const shop = { NAMESPACE: 'shop', RELEASE: 'shop' }
  const table = printWizardTable(
    'virtualClusters',
    { ...shop, KIND: 'StatefulSet', NAME: 'shop', CHART: 'vcluster-0.36.1' },
    {
      ...shop,
      KIND: 'PersistentVolumeClaim',
      NAME: 'data-shop-0',
      PHASE: 'Bound',
      CLASS: 'manual',
      ...claim,
    },
  )
  const result = await tryRun(['lint', 'a.yaml', '--name=shop', '--namespace=shop', '--cluster=host.txt'], {
    'a.yaml': 'controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass: manual } } } }',
    'host.txt': `kubectl get sc\nNo resources found\n${table}`,
  })
  expect(result.code).toBe(code)
})

test('large nodes without zone labels are neither too few nor too small', async () => {
  const rows = ['a', 'b', 'c'].map((NAME) => ({
    KIND: 'Node',
    NAME,
    READY: 'True',
    CPU: '64',
    MEMORY: '256Gi',
  }))
  const { out: zoned } = await tryRun(['init', '--cluster=zones.txt'], {
    'zones.txt': printWizardTable('host', ...rows.map((row) => ({ ...row, ZONE: row.NAME }))),
  })
  const more = { 'a.yaml': zoned, 'host.txt': printWizardTable('host', ...rows) }
  expect((await tryRun(['cluster', 'host.txt', '-f', 'a.yaml'], more)).out).toMatch(/yes +3 worker nodes/)
})

test('a node that is only too small leads to the request', async () => {
  const host = printWizardTable('host', { KIND: 'Node', NAME: 'a', READY: 'True', MEMORY: '4Gi' })
  const large = 'controlPlane:\n  statefulSet:\n    resources:\n      requests:\n        memory: 5Gi\n'
  const { out } = await tryRun(['lint', 'a.yaml', '--cluster=host.txt'], {
    'a.yaml': large,
    'host.txt': host,
  })
  expect(out).toMatch(/a.yaml:5:\d+ error no-node-fits/)
})
