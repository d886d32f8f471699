import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const readOnly = { containerSecurityContext: { readOnlyRootFilesystem: true } }
const values = JSON.stringify({
  controlPlane: {
    statefulSet: { security: readOnly },
    backingStore: { etcd: { deploy: { enabled: true } } },
  },
})
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'

/** The trial of 0.36.1 has no ClusterRole. */
async function diagnose(text: string, chart = '0.36.1') {
  const args = ['diagnose', '-', '-f', 'v.yaml', '--name', 'shop', '--chart', chart, '-o', 'json']
  const { out } = await tryRun(args, { '-': text, 'v.yaml': values })
  const { answers } = JSON.parse(out) as { answers: [{ steps: { text: string }[] }] }
  const advice = answers[0].steps.map((step) => step.text).join('\n')
  return { advice, paths: advice.match(/(?<=In )\S+(?=, set)/g) ?? [] }
}

const objects = [
  'pod/shop-trial-control-plane-1of7',
  'pod/shop-trial-etcd-2of7',
  'persistentvolumeclaim/shop-trial-etcd-3of7',
  'pod/shop-trial-coredns-4of7',
  'role.rbac.authorization.k8s.io/shop-trial-role-5of7',
  'deployment.apps/shop-trial-control-plane-6of7',
  'statefulset.apps/shop-trial-etcd-7of7',
]
const deny = (rule: string) => `admission webhook "gate.example" denied the request: [a] ${rule}`

const answer = (positions: number[], error: string, errorCount = positions.length) =>
  objects
    .filter((_, index) => !positions.includes(index + 1))
    .map((name) => `${name} created (server dry run)\n`)
    .join('') + `Error from server: error when creating "STDIN": ${error}\n`.repeat(errorCount)

const events: Record<number, string> = {
  1: 'Warning FailedCreate replicaset/shop-5d9c7b6f4 Error creating:',
  2: 'Warning FailedCreate create Pod shop-etcd-0 in StatefulSet shop-etcd failed error:',
  4: 'Warning SyncError pod/coredns-5d9c7b6f4-x2k8p Error syncing to host cluster:',
  7: 'Error: server-side apply failed for object shop/shop-etcd apps/v1, Kind=StatefulSet:',
}

test.each([
  { at: 1, rule: 'Use a read-only root.', paths: ['controlPlane.distro.k8s.securityContext'] },
  {
    at: 1,
    rule: 'container <kube-apiserver> has no digest: <registry.example/a:1>',
    chart: '0.24',
    paths: ['controlPlane.distro.k8s.apiServer.image'],
  },
  {
    at: 2,
    rule: 'Use our registry.\n[b] Name a priority class.',
    paths: ['controlPlane.advanced.defaultImageRegistry', `${etcd}.scheduling.priorityClassName`],
  },
  { at: 4, rule: 'Set seccomp.', paths: ['controlPlane.coredns.security.podSecurityContext'] },
  { at: 4, rule: 'Set seccomp.', chart: '0.25', paths: ['policies.podSecurityStandard'] },
  { at: 7, rule: 'Add the label team.', paths: [`${etcd}.labels`] },
  { at: 1, rule: 'Name a runtime class.', chart: '0.33', says: 'exemption' },
  { at: 1, rule: 'Do not automount tokens.', says: 'exemption' },
  { at: 2, rule: 'container <etcd> has no readinessProbe', says: 'exemption' },
  { at: 1, rule: 'container <mesh> needs a read-only root', says: 'has injected the' },
  { at: 1, rule: 'Images must be signed.', says: '“[a] Images must be signed.”' },
])(
  'the trial and a real installation get the same advice for $rule',
  async ({ at, rule, chart, paths = [], says = 'set' }) => {
    for (const text of [answer([at], deny(rule)), `${events[at]} ${deny(rule)}`]) {
      const result = await diagnose(text, chart)
      expect(result.paths).toEqual(paths)
      expect(result.advice).toContain(says)
    }
  },
)

test('errors without a name are assigned only if their number fits', async () => {
  const error = deny('Add the label team.')
  const text = answer([2, 4], error)
  const paths = [`${etcd}.pods.labels`, 'controlPlane.coredns.deployment.pods.labels']
  for (const fitting of [text, text + text]) expect((await diagnose(fitting)).paths).toEqual(paths)
  for (const count of [1, 3]) expect((await diagnose(answer([2, 4], error, count))).paths).toEqual([])
})

test.each([
  { error: deny('Do not use the default service account.'), says: 'Keep your values' },
  { error: 'failed calling webhook "registry.example": connection refused', says: 'repair the webhook' },
])('no value is changed for $error', async ({ error, says }) => {
  const { paths, advice } = await diagnose(answer([1, 2, 4], error))
  expect(paths).toEqual([])
  expect(advice).toContain(says)
})

test('each limit leads to the container that breaks it', async () => {
  const error =
    'pods "shop-trial-control-plane-1of7" is forbidden: [minimum cpu usage per Container is 50m, but request is 40m, maximum memory usage per Container is 1Gi, but limit is 4Gi]'
  expect((await diagnose(answer([1], error))).paths).toEqual([
    'controlPlane.distro.k8s.resources.requests.cpu',
    'controlPlane.statefulSet.resources.limits.memory',
  ])
})

test('the advice for a restricted namespace covers CoreDNS before it is created', async () => {
  const { paths } = await diagnose(
    `${events[2]} violates PodSecurity "restricted:latest": runAsNonRoot != true`,
  )
  expect(paths).toContain('controlPlane.coredns.security.podSecurityContext')
})

test.each([
  'SyncError pod/web-0 Error syncing to host cluster:',
  'FailedCreate replicaset/web-5d9c7b6f4 Error creating:',
])('a pod of somebody else leads to no setting: %s', async (event) =>
  expect((await diagnose(`Warning ${event} ${deny('Add the label team.')}`)).paths).toEqual([]),
)

test('a denial without a rule is not blamed on the trial', async () => {
  const { out } = await tryRun(['diagnose', '-', '-f', 'v.yaml'], {
    '-': 'The pods "shop-trial-coredns-3of5" is invalid: admission webhook "a" denied the request:',
    'v.yaml': 'controlPlane: {coredns: {overwriteManifests: "kind: Deployment"}}',
  })
  expect(out).toContain('An admission webhook of the host cluster forbids this')
})
