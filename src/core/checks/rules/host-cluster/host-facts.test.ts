import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { type Config, defaultConfig } from '../../../config.ts'
import { derive, type LoadedChart } from '../../../derive.ts'
import { type HostFacts, summariseHostCluster, parseKubectlOutput } from '../../../cluster/host/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import type { DerivedView } from '../../../derive-values.ts'
import { splitDottedPath, setAtPath } from '../../../text/values/tree.ts'

async function loadChart(minor: string): Promise<LoadedChart> {
  const version = await loadChartOfMinor(minor)
  if (!version) throw new Error(`no chart ${minor}`)
  return version
}
const version = await loadChart('0.38')

const texts = new Map(
  gunzipSync(readFileSync(join(import.meta.dirname, '../../../cluster/host/recorded-outputs.jsonl.gz')))
    .toString('utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { readonly id: string; readonly text: string })
    .map(({ id, text }) => [id, text]),
)

function readFacts(id: string): HostFacts {
  const read = parseKubectlOutput(texts.get(id) ?? '')
  if (!read.ok) throw new Error(read.message)
  return read.facts
}

/** What the wizard says about values on a recorded cluster. */
function viewOn(id: string, overrides: JsonObject = {}, changes: Partial<Config> = {}): DerivedView {
  const host = readFacts(id)
  const cluster = { ...defaultConfig.cluster, intent: 'production' as const, ...summariseHostCluster(host) }
  return derive({ ...defaultConfig, chart: '0.38', cluster, host, overrides, ...changes }, version)
}

const messagesOf = (view: DerivedView): string =>
  view.findings.map(({ severity, rule, message }) => `${severity} ${rule}: ${message}`).join('\n')

const at = (path: string, value: JsonObject[string]): JsonObject =>
  setAtPath({}, splitDottedPath(path), value)
const statefulSet = (path: string, value: JsonObject[string]): JsonObject =>
  at(`controlPlane.statefulSet.${path}`, value)
const onClass = (name: string): JsonObject => statefulSet('persistence.volumeClaim.storageClass', name)

const etcd = (path: string, value: JsonObject[string]): JsonObject =>
  setAtPath(
    at('controlPlane.backingStore.etcd.deploy.enabled', true),
    splitDottedPath(`controlPlane.backingStore.etcd.deploy.statefulSet.${path}`),
    value,
  )
const onePerNode = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      {
        topologyKey: 'kubernetes.io/hostname',
        labelSelector: { matchLabels: { app: 'vcluster-etcd', release: 'my-vcluster' } },
      },
    ],
  },
}
const inNamespace = (namespace: string): Partial<Config> => ({
  release: { name: 'my-vcluster', namespace, isUpgrade: false },
})

test.each<[about: string, id: string, overrides: JsonObject, changes: Partial<Config>, expected: string]>([
  [
    'no default class on EKS Auto Mode',
    'eks-auto/host',
    {},
    {},
    'error storageclass-missing: The host cluster has no default storage class for the control plane. Create a storage class such as gp3, with the disk type gp3. It needs the driver ebs.csi.eks.amazonaws.com.',
  ],
  [
    'a class for another driver',
    'eks-auto/host',
    onClass('gp2'),
    {},
    'error storageclass-driver-missing: gp2 needs the driver ebs.csi.aws.com, which Auto Mode does not use.',
  ],
  [
    'disks that the machines cannot attach',
    'gke-n4/host',
    onClass('premium-rwo'),
    {},
    'error storageclass-disk-unsupported: n4-standard-4 nodes cannot attach the persistent disks of premium-rwo. Use dynamic-rwo.',
  ],
  [
    'a disk type in place of a class',
    'gke-n4/host',
    onClass('pd-ssd'),
    {},
    'error storageclass-missing: pd-ssd is a disk type, not a storage class. Use dynamic-rwo.',
  ],
  [
    'the same through the default class',
    'gke-n4/host',
    {},
    {},
    'persistent disks of standard-rwo. Use dynamic-rwo.',
  ],
  [
    'hard disks through the default class',
    'on-premises/host',
    {},
    {},
    'warning storageclass-hdd: bulk-hdd uses hard disks, which are too slow for the control plane: API requests may time out. Use fast.',
  ],
  [
    'a class that does not exist',
    'eks-managed/host',
    onClass('gp3-encrypted'),
    {},
    'error storageclass-missing: The host cluster has no storage class gp3-encrypted. Use gp3.',
  ],
  [
    'a priority class that does not exist',
    'eks-managed/host',
    statefulSet('scheduling.priorityClassName', 'platforms'),
    {},
    'error priorityclass-missing: The host cluster has no PriorityClass platforms. It has platform.',
  ],
  [
    'no node of the architecture',
    'k3s/host',
    statefulSet('scheduling.nodeSelector', { 'kubernetes.io/arch': 'amd64' }),
    {},
    'error no-node-fits: No node can run the control-plane pods (kubernetes.io/arch=arm64: 3 nodes).',
  ],
  [
    'more memory than any node has',
    'k3s/host',
    statefulSet('resources.requests.memory', '16Gi'),
    {},
    'error no-node-fits: No node can run the control-plane pods (less than 16Gi of memory: 3 nodes).',
  ],
  [
    'too few nodes',
    'nodes-down/host',
    setAtPath(
      etcd('scheduling.affinity', onePerNode),
      splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas'),
      3,
    ),
    {},
    'error antiaffinity-needs-nodes: The etcd members need 3 nodes, but can use only 1 (taint control-plane: 3 nodes; not ready: 2 nodes; cordoned: worker-02; taint disk-pressure: worker-05).',
  ],
  [
    'a namespace that rejects the pods',
    'openshift/host',
    {},
    inNamespace('vcluster-shop'),
    'error namespace-rejects-pods: vcluster-shop enforces the Pod Security level restricted, which rejects the control-plane pods (runAsUser: 0).',
  ],
  [
    'a quota that is nearly used up',
    'eks-managed/host',
    statefulSet('resources.requests.cpu', '1'),
    inNamespace('team-payments'),
    'error namespace-quota-exceeded: The quota team has 0.5 of requests.cpu left',
  ],
])('%s', (_, id, overrides, changes, expected) =>
  expect(messagesOf(viewOn(id, overrides, changes))).toContain(expected),
)

test('facts replace guesses and questions', () => {
  const guesses = /storageclass-(?:unset|not-builtin|eks-driver)|priorityclass-exists/
  const values = setAtPath(
    onClass('gp3'),
    splitDottedPath('controlPlane.statefulSet.scheduling.priorityClassName'),
    'platform',
  )
  const known = viewOn('eks-managed/host', values)
  expect(messagesOf(known)).not.toMatch(guesses)
  expect(known.manualHostChecks).toEqual([])
  expect(known.openQuestions).toEqual([])
  const cluster = { ...defaultConfig.cluster, platform: 'eks' as const }
  const unknown = viewOn('eks-managed/host', values, { host: null, cluster })
  expect(messagesOf(unknown)).toMatch(guesses)
  expect(unknown.manualHostChecks.map(({ id }) => id)).toContain('priorityclass/platform')
})

test('a list that was not read answers nothing', () => {
  const values = statefulSet('scheduling.priorityClassName', 'tenants')
  const view = viewOn('eks-managed/host', values, {
    host: { ...readFacts('eks-managed/host'), priorityClasses: null },
  })
  expect(view.hostCheckResults).toContainEqual(
    expect.objectContaining({ id: 'priorityclass/tenants', isMet: null }),
  )
  expect(messagesOf(view)).toContain('info priorityclass-exists')
})

test('facts of a virtual cluster are not used', () => {
  const view = viewOn('inside-virtual/host', onClass('gp3'))
  expect(view.hostCheckResults.every(({ isMet }) => isMet === null)).toBe(true)
  expect(messagesOf(view)).not.toContain('storageclass-missing')
})

test('a number of nodes that the user stated wins', () => {
  const arm = statefulSet('scheduling.nodeSelector', { 'kubernetes.io/arch': 'amd64' })
  const cluster = { ...defaultConfig.cluster, nodes: 5 }
  expect(messagesOf(viewOn('k3s/host', arm, { cluster }))).not.toContain('no-node-fits')
})

test('EKS Auto Mode gets a class for its own driver, and no add-on', () => {
  const { manualHostChecks, findings } = viewOn('eks-auto/host', onClass('gp3'))
  const manifest = manualHostChecks.find(({ id }) => id === 'storageclass/gp3')?.help?.text
  expect(manifest).toContain('provisioner: ebs.csi.eks.amazonaws.com\n')
  expect(JSON.stringify([manualHostChecks, findings.map(({ message }) => message)])).not.toMatch(/add-?on/)
})

test('EKS that was not read gets a class for each driver', () => {
  const { manualHostChecks } = viewOn('eks-auto/host', onClass('gp3'), { host: null })
  const { text, otherHostVariant } = manualHostChecks.find(({ id }) => id === 'storageclass/gp3')?.help ?? {}
  expect(text).toContain('provisioner: ebs.csi.aws.com ')
  expect(otherHostVariant?.text).toContain('provisioner: ebs.csi.eks.amazonaws.com\n')
})
