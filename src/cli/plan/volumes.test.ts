import { expect, test } from 'vitest'
import { printWizardTable } from '../../core/cluster/host/outputs.fixture.ts'
import { tryRun } from '../try-run.fixture.ts'

const values = `controlPlane:
  statefulSet: {highAvailability: {replicas: 2}}
  backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}
`
const release = ['--name', 'shop', '--namespace', 'shop', '--chart', '0.36.1']
const owner = { NAMESPACE: 'shop', RELEASE: 'shop' }
const nodesByPod = { 'etcd-0': 'n1', 'etcd-1': 'n1', 'etcd-2': 'n2', '58d9-a': 'n2', '58d9-b': 'n3' }
const crowdedHost =
  printWizardTable('host', ...['n1', 'n2', 'n3'].map((NAME) => ({ KIND: 'Node', NAME, READY: 'True' }))) +
  printWizardTable(
    'virtualClusters',
    { ...owner, KIND: 'Deployment', NAME: 'shop', CHART: 'vcluster-0.36.1', REPLICAS: '2', READY: '2' },
    { ...owner, KIND: 'StatefulSet', NAME: 'shop-etcd', CHART: 'vcluster-0.36.1', REPLICAS: '3', READY: '3' },
    ...Object.entries(nodesByPod).map(([pod, NODE]) => ({
      ...owner,
      KIND: 'Pod',
      NAME: `shop-${pod}`,
      NODE,
      PHASE: 'Running',
      'POD-READY': 'True',
    })),
  )
const files = { 'a.yaml': values, 'host.txt': crowdedHost }

test('lint --fix separates the pods without volumes, and shows the lines for the members of etcd', async () => {
  const { out, err } = await tryRun(['lint', 'a.yaml', '--fix', '--nodes', '3', ...release], files)
  expect(err).toContain('fixed cp-antiaffinity-missing')
  expect(out.match(/requiredDuringScheduling/g)).toHaveLength(1)
  expect(err).toMatch(
    /may keep a pod from its volume.*\n {4}add to \S+etcd\S+Execution:\n {6}- labelSelector:\n.*\n.*app: vcluster-etcd\n/,
  )
})

test.each([[[]], [['--node-off', 'n1']]])(
  'whatif %j says what follows from crowded members',
  async (options) => {
    const { out } = await tryRun(['whatif', 'a.yaml', ...release, '--cluster', 'host.txt', ...options], files)
    expect(out).toMatch(/Without node n1 +Down: 1 of 3 etcd members left/)
  },
)

test('a plan names crowded members, and checks their volumes before the backup', async () => {
  const rule = `{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: vcluster-etcd}}}`
  const scheduling = `scheduling: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [${rule}]}}}`
  const { code, out } = await tryRun(
    [
      'plan',
      '--from',
      'a.yaml',
      '--to',
      'b.yaml',
      '--from-chart',
      '0.36.1',
      ...release,
      '--cluster',
      'host.txt',
    ],
    { ...files, 'b.yaml': values.replace('{replicas: 3}', `{replicas: 3}, ${scheduling}`) },
  )
  expect(code).toBe(0)
  expect(out).toMatch(/shop-etcd-0 and shop-etcd-1 share a node[^]*Stop if anti-affinity[^]*\d\. Back up/)
  expect(out).not.toContain('API stays available')
})

test.each([
  ['', '--driver=platform'],
  ['external: true, ', 'helm upgrade one'],
])('an instance with {%s} is upgraded with %s', async (field, command) => {
  const instance = (version: string) => `apiVersion: management.loft.sh/v1
kind: VirtualClusterInstance
metadata: {name: one, namespace: p-default}
spec: {${field}template: {helmRelease: {chart: {version: ${version}}, values: 'telemetry: {enabled: false}'}}}
`
  const instances = { 'a.yaml': instance('0.36.0'), 'b.yaml': instance('0.36.1') }
  expect((await tryRun(['plan', '--from', 'a.yaml', '--to', 'b.yaml'], instances)).out).toContain(command)
})
