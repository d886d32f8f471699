import { expect, test } from 'vitest'
import type { CauseAnswer } from '../../diagnosis/index.ts'
import type { JsonObject } from '../../core/index.ts'
import { tryRun } from '../try-run.fixture.ts'

interface Answer {
  readonly answer: string
  readonly symptom?: string
  readonly answers?: readonly CauseAnswer[]
}

/** The answer to a text, with a HelmRelease of the cluster "blue". */
async function diagnose(text: string, values: JsonObject, version = '0.36.1') {
  const release = {
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name: 'blue', namespace: 'tenants' },
    spec: { chart: { spec: { chart: 'vcluster', version } }, values },
  }
  const { out } = await tryRun(['diagnose', '-f', 'release.yaml', '-o', 'json'], {
    '-': text,
    'release.yaml': JSON.stringify(release, null, 2),
  })
  const { answer, symptom, answers = [] } = JSON.parse(out) as Answer
  return { out, answer, symptom, titles: answers.map(({ title }) => title), first: answers[0] }
}

const denied = (resource: string, group: string, scope: string, name = 'blue'): string =>
  `${resource} is forbidden: User "system:serviceaccount:tenants:vc-${name}" cannot list resource "${resource}" in API group "${group}" ${scope}`

const nodes = { fromHost: { nodes: { enabled: true } } }

test.each([
  ['rendered in the Role', denied('pods', '', 'in the namespace "tenants"'), {}, /^The Role is older/],
  ['rendered for another namespace', denied('pods', '', 'in the namespace "other"'), {}, /does not give/],
  [
    'never rendered',
    denied('tokenreviews', 'authentication.k8s.io', 'at the cluster scope'),
    {},
    /does not give/,
  ],
  [
    'rendered in the ClusterRole',
    denied('nodes', '', 'at the cluster scope'),
    { sync: nodes },
    /^The Role is older/,
  ],
  [
    'missing with the ClusterRole',
    denied('nodes', '', 'at the cluster scope'),
    { sync: nodes, rbac: { clusterRole: { enabled: false } } },
    /ClusterRole is disabled/,
  ],
])('a denied permission that is %s', async (_, text, values, title) => {
  expect((await diagnose(text, values)).titles[0]).toMatch(title)
})

test('a file about another cluster refutes nothing', async () => {
  const { titles } = await diagnose(denied('nodes', '', 'at the cluster scope', 'green'), {})
  expect(titles).toContain('The ClusterRole is disabled')
})

test('the rule that finds the key of the message decides', async () => {
  const values = { siteName: 'north', controlPlane: { distro: { k3s: { enabled: true } } } }
  const { titles } = await diagnose('- (root): Additional property siteName is not allowed', values, '0.30.4')
  expect(titles).toEqual(['A setting is misspelled or at the wrong level'])
})

test('the cause is not known if the version rules out all of them', async () => {
  const text = 'unknown flag: --kubelet-preferred-address-types'
  expect(await diagnose(text, {}, '0.30.4')).toMatchObject({ answer: 'cause' })
  const { answer, first } = await diagnose(text, {})
  expect({ answer, steps: first?.steps }).toEqual({ answer: 'unknown', steps: [] })
})

test.each([
  ['blue', 'controlPlane.statefulSet.persistence.volumeClaim.size'],
  ['blue-etcd', 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size'],
])('the setting belongs to the StatefulSet %s', async (name, path) => {
  const statefulSet = { persistence: { volumeClaim: { size: '20Gi' } } }
  const { first } = await diagnose(
    `Error: UPGRADE FAILED: StatefulSet.apps "${name}" is invalid: spec: Forbidden: updates to statefulset spec for fields other than 'replicas' are forbidden`,
    { controlPlane: { statefulSet, backingStore: { etcd: { deploy: { enabled: true, statefulSet } } } } },
  )
  expect(first?.setting?.path.join('.')).toBe(path)
})

test.each([
  ['fatal unexpected server in kubeconfig: https://blue.example.org', 'kubeconfig-server-port'],
  [
    'No OpenIDConnect provider found in your account for https://kubernetes.default.svc.cluster.local',
    'cloud-rejects-issuer',
  ],
  [
    "AADSTS70021: No matching federated identity record found for presented assertion. Assertion Issuer: 'https://kubernetes.default.svc.cluster.local'.",
    'cloud-rejects-issuer',
  ],
])('%s', async (text, symptom) => {
  const values = { exportKubeConfig: { server: 'https://blue.example.org' } }
  expect(await diagnose(text, values)).toMatchObject({ answer: 'cause', symptom })
})

test('a LimitRange that the values do not create has no setting of theirs', async () => {
  const text =
    'create Pod blue-0 in StatefulSet blue failed error: pods "blue-0" is forbidden: maximum memory usage per Container is 1Gi, but limit is 4Gi'
  const paths = async (values: JsonObject) => (await diagnose(text, values)).first?.setting?.path ?? []
  const max = { memory: '1Gi' }
  expect(await paths({ policies: { limitRange: { enabled: false, max } } })).not.toContain('policies')
  expect(await paths({ policies: { limitRange: { enabled: true, max } } })).toContain('policies')
})

test.each(['helm', 'vcluster'])('a repair with %s passes every values file, in their order', async (tool) => {
  const { out } = await tryRun(
    [
      'diagnose',
      '-f',
      'a.yaml',
      '-f',
      'b.yaml',
      '--name',
      'blue',
      '--namespace',
      'tenants',
      '--installer',
      tool,
    ],
    {
      '-': 'Error: UPGRADE FAILED: Service "blue" is invalid: spec.ports[0].nodePort: Invalid value: 30443: provided port is already allocated',
      'a.yaml': 'controlPlane: {service: {httpsNodePort: 30443}}',
      'b.yaml': 'telemetry: {enabled: false}',
    },
  )
  expect(out).toMatch(/--values=a\.yaml[\s\\]+--values=b\.yaml/)
})

const unknownField = (key: string): string =>
  `fatal merge values: invalid config: error unmarshaling JSON: while decoding JSON: json: unknown field "${key}"`

test.each([
  ['coredns', { coredns: { replicas: 2 } }],
  ['replicas', { controlPlane: { replicas: 3, statefulSet: { image: { tag: '0.35.0' } } } }],
])('no version is blamed for the misplaced key %s', async (key, values) => {
  const { titles, first } = await diagnose(unknownField(key), values)
  expect(titles).toEqual(['The file has a key that this version does not know'])
  expect(first?.setting?.path.at(-1)).toBe(key)
})

test('a misplaced key is shown with its only place in the chart', async () => {
  const { first } = await diagnose(unknownField('coredns'), {
    controlPlane: { ingress: { enabled: false } },
    coredns: { enabled: true },
  })
  expect(first?.notes).toContain('The chart has this key at controlPlane.coredns.')
})

test('the version of the CLI is blamed for a valid key that only some versions have', async () => {
  const { titles } = await diagnose(unknownField('privateNodes'), { privateNodes: { enabled: false } })
  expect(titles[0]).toMatch(/^The vCluster CLI/)
})

const notSynced = (reason: string): string =>
  `Warning  SyncError  40s  pod-syncer  Error syncing to host cluster: create object: pods "web-5d9c7b6f44-q2-7f31ac09be" is forbidden: ${reason}`
const ofWorkload = (message: string): string => `1m  Warning  Failed  pod/web-x-shop-x-blue  ${message}`

test.each([
  notSynced('unable to validate against any security context constraint: []'),
  notSynced('no PriorityClass with name high was found'),
  notSynced('violates PodSecurity "restricted:latest": runAsNonRoot != true'),
  notSynced('exceeded quota: team, requested: pods=1, used: pods=9, limited: pods=9'),
  ofWorkload('0/2 nodes are available: 2 node(s) had untolerated taint {pool: gpu}.'),
  ofWorkload('Failed to pull image "shop/web:1": dial tcp: i/o timeout'),
  ofWorkload('Error: InvalidImageName'),
])('an error of a workload leads to no setting of the control plane: %s', async (text) => {
  const { out } = await tryRun(['diagnose', '-o', 'json'], { '-': text })
  const { answer, answers } = JSON.parse(out) as Answer
  expect(answer).toBe('cause')
  expect(JSON.stringify(answers)).not.toContain('controlPlane')
})

test.each(["didn't match pod anti-affinity rules", "didn't match pod topology spread constraints"])(
  'the zone of a bound volume decides, although other nodes %s',
  async (reason) => {
    const text = `0/6 nodes are available: 2 node(s) ${reason}, 4 node(s) had volume node affinity conflict.`
    expect(await diagnose(text, {})).toMatchObject({ symptom: 'volume-in-other-zone' })
  },
)

test.each([
  ['Unable to connect to the server: dial tcp 192.0.2.1:443: i/o timeout', 'netpol-api-blocked'],
  [
    'E1201 08:00:00.000000 1 oidc.go:1] oidc authenticator: Get "https://sso.corp.example:8444": context deadline exceeded',
    'netpol-issuer-blocked',
  ],
])('a timeout names what the network policy of the file blocks: %s', async (text, rule) => {
  const extraArgs = ['--oidc-issuer-url=https://sso.corp.example:8444', '--oidc-client-id=a']
  const controlPlane = {
    service: { spec: { type: 'LoadBalancer' } },
    distro: { k8s: { apiServer: { extraArgs } } },
  }
  const answer = async (enabled: boolean) =>
    (await diagnose(text, { controlPlane, policies: { networkPolicy: { enabled } } }, '0.32.0')).out
  expect(await answer(true)).toContain(`(${rule}): `)
  expect(await answer(false)).not.toContain('policy of your file')
})

test.each([
  { chart: '0.36.0', isAffected: true },
  { chart: '0.36.1', isAffected: false },
])('--chart $chart decides whether a defect can be the cause', async ({ chart, isAffected }) => {
  const text = 'Pod "a-x-b-x-c" is invalid: status.qosClass: Invalid value: "BestEffort": field is immutable'
  const { out } = await tryRun(['diagnose', '--chart', chart], { '-': text })
  expect(out.includes('Upgrade vCluster to')).toBe(isAffected)
})

const event = (pod: string, message: string): string => `1m  Warning  Failed  pod/${pod}  ${message}`
const unmounted = (volume: string, secret: string): string =>
  `MountVolume.SetUp failed for volume "${volume}" : secret "${secret}" not found`

test.each([
  { text: unmounted('certs', 'blue-certs'), saysCreate: false },
  { text: unmounted('certs', 'green-certs'), saysCreate: false },
  { text: event('ci-7b6fd44687-abcde', unmounted('login', 'vc-blue')), saysCreate: false },
  { text: event('blue-0', unmounted('vcluster-config', 'vc-config-blue')), saysCreate: false },
  { text: ofWorkload('Error: secret "db-x-shop-x-blue" not found'), saysCreate: false },
  { text: event('web-7b6fd44687-abcde', unmounted('certs', 'web-certs')), saysCreate: true },
  { text: event('blue-0', unmounted('login', 'vc-database')), saysCreate: true },
])('advice to create the object: $saysCreate for $text', async ({ text, saysCreate }) => {
  const { out, first } = await diagnose(text, {})
  expect(/Create the (?:object|named)/.test(out)).toBe(saysCreate)
  expect(first?.never.join().includes('Do not create')).toBe(!saysCreate)
})

test.each([
  ['tls', 'web-certs', true],
  ['pki', 'web-certs', false],
  ['tls', 'my-vcluster-certs', false],
])('without any name, the volume %s and the Secret %s', async (volume, secret, saysCreate) => {
  const { out } = await tryRun(['diagnose'], { '-': unmounted(volume, secret) })
  expect(out.includes('Create the object')).toBe(saysCreate)
})

test.each([
  ['platform', 'The host cluster lacks this priority class'],
  ['gold', 'The workload uses a priority class that its cluster lacks'],
])('the missing priority class %s', async (name, title) => {
  const values = { controlPlane: { statefulSet: { scheduling: { priorityClassName: 'platform' } } } }
  expect((await diagnose(`no PriorityClass with name ${name} was found`, values)).titles[0]).toBe(title)
})

test.each([
  { rule: 'container <web> has no resource limits', path: ['policies', 'limitRange', 'enabled'] },
  { rule: 'container <web> cpu limit <9> is higher than the maximum', path: undefined },
])("a tenant's pod under the rule $rule", async ({ rule, path }) => {
  const denial = `admission webhook "gate.example" denied the request: [a] ${rule}`
  expect((await diagnose(notSynced(denial), {})).first?.setting?.path).toEqual(path)
})
