import { expect, it, test } from 'vitest'
import { applyPatch } from '../../core/apply.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { cases } from '../../core/cluster/changes/cases.fixture.ts'
import { nestedValues, renderedState } from '../../core/cluster/changes/rendered-release.fixture.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import { readKubernetesTag } from '../../core/cluster/changes/release-versions.ts'
import { defaultConfig } from '../../core/config.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath, splitDottedPath } from '../../core/text/values/tree.ts'
import { commandsIn, withoutGuard } from '../runbook/stores/stand-ins.fixture.ts'
import { collectAddedFindings } from './findings.ts'
import { blocksOfStep, planBetween } from './plan-between.fixture.ts'
import type { Plan, PlanStep } from './plan.ts'
import { endsOf, sampleOf } from '../../testing/test-depth.setup.ts'
import { newestOf } from '../../testing/versions.fixture.ts'

const ids = ({ steps }: Plan): readonly string[] => steps.map(({ id }) => id)
const upgrades = (first: number, last: number): readonly string[] =>
  Array.from({ length: last - first + 1 }, (_, index) => `to-0.${first + index}`)
const commandsOf = ({ blocks }: PlanStep): string =>
  blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : [])).join('\n')

it.each(sampleOf(cases, 5))('$name: after the plan, nothing is left to do', async ({ from, to }) => {
  const [wanted, running] = [nestedValues(to[1]), nestedValues(from[1])]
  const plan = await planBetween([from[0], running, from[2]], [to[0], wanted])
  const edits = plan.steps.flatMap((step) => step.edits ?? [])
  const corrected = applyPatch({ ...defaultConfig, overrides: wanted }, { edits }).overrides
  const next = await planBetween([from[0], running, from[2]], [to[0], corrected])
  expect(next.steps.filter((step) => step.edits)).toEqual([])
  expect(
    (await planBetween([to[0], corrected], [to[0], corrected])).steps.filter(({ id }) => id !== 'fix-values'),
  ).toEqual([])
})

const etcd = 'controlPlane.backingStore.etcd.deploy'
const three = { [`${etcd}.enabled`]: true, [`${etcd}.statefulSet.highAvailability.replicas`]: 3 }
const size = `${etcd}.statefulSet.persistence.volumeClaim.size`
test('keeping the store makes corrections for another store unnecessary', async () => {
  const ha = { ...three, 'controlPlane.statefulSet.highAvailability.replicas': 3 }
  const plan = await planBetween(
    ['0.36', nestedValues(ha), '0.30'],
    ['0.36', nestedValues({ 'controlPlane.statefulSet.highAvailability.replicas': 3 })],
  )
  expect(plan.steps.map(({ title }) => title)).toEqual(['Keep deployed etcd'])
})

test('an upgrade over several minor versions has a step for each, and what it needs', async () => {
  const k3s = { [`${etcd}.enabled`]: true, 'controlPlane.distro.k3s.enabled': true }
  const plan = await planBetween(
    ['0.24', nestedValues(k3s)],
    ['0.36', nestedValues({ [`${etcd}.enabled`]: true })],
  )
  expect(ids(plan)).toEqual([
    'check',
    'choose-the-time',
    'back-up',
    ...upgrades(25, 26),
    'snapshot-0.27',
    ...upgrades(27, 28),
    'snapshot-0.29',
    'to-0.29',
    'snapshot-0.30',
    ...upgrades(30, 31),
    'snapshot-0.32',
    ...upgrades(32, 34),
    'snapshot-0.35',
    'to-0.35',
    'upgrade',
    'roll-back',
    'restore',
  ])
})

// Settings that a later chart removed without a successor, and the Kubernetes versions of their time.
it.each([
  ['0.24', { 'experimental.reuseNamespace': true }],
  ['0.24', { 'controlPlane.distro.k3s.enabled': true, 'controlPlane.distro.k3s.image.tag': 'v1.31.5-k3s1' }],
  ['0.27', { 'experimental.syncSettings.targetNamespace': 'x' }],
  ['0.22', { 'controlPlane.distro.k8s.apiServer.image.tag': 'v1.29.3' }],
  ['0.22', { 'controlPlane.distro.k8s.version': 'v1.29.3' }],
  ['0.34', { 'snapshots.auto.schedule': '0 * * * *', 'snapshots.auto.volumes.enabled': true }],
])('each version on the way from %s accepts its values: %j', async (chart, places) => {
  const { intermediateUpgrades } = await planBetween([chart, nestedValues(places)], ['0.38', {}])
  expect(intermediateUpgrades.length).toBeGreaterThan(2)
  expect(intermediateUpgrades.flatMap(({ to }) => to.helmRejections)).toEqual([])
  const kubernetes = intermediateUpgrades.map(({ to }) => Number(readKubernetesTag(to).split('.')[1]))
  const skips = kubernetes.filter(
    (minor, index) => index > 0 && ![0, 1].includes(minor - (kubernetes[index - 1] ?? 0)),
  )
  expect(skips).toEqual([])
})

test('a StatefulSet and a Service are deleted without what they own', async () => {
  const plan = await planBetween(
    ['0.36', {}],
    [
      '0.36',
      nestedValues({
        'controlPlane.statefulSet.scheduling.podManagementPolicy': 'OrderedReady',
        'controlPlane.service.spec.clusterIP': '10.0.0.9',
      }),
    ],
  )
  const deletions = plan.steps.flatMap(({ blocks }) =>
    blocks.flatMap((block) =>
      block.kind === 'command' && block.text.includes(' delete ') ? [withoutGuard(block.text)] : [],
    ),
  )
  // kubectl reads "--cascade orphan" as an option without a value and the name of another object.
  expect(deletions).toEqual([
    'kubectl delete statefulset/my-vcluster --cascade=orphan \\\n  --namespace=vcluster-my-vcluster',
    'kubectl delete service/my-vcluster --cascade=orphan \\\n  --namespace=vcluster-my-vcluster',
  ])
})
test('the plan stops at a change that no value makes possible', async () => {
  const inPod = { 'controlPlane.statefulSet.persistence.volumeClaim.enabled': false }
  const plan = await planBetween(
    ['0.36', nestedValues(inPod)],
    ['0.36', nestedValues({ ...inPod, 'telemetry.enabled': false })],
  )
  expect(plan.steps).toMatchObject([{ id: 'tenant-emptied' }])
  expect(plan.stepsForDisplay).toEqual(plan.steps)
})

const grown = nestedValues({ 'controlPlane.statefulSet.persistence.volumeClaim.size': '20Gi' })

test.each([
  ['helm', 'helm upgrade my-vcluster'],
  ['argo-cd', 'argocd app sync my-vcluster'],
  ['terraform', 'Deploy it as you usually do'],
  ['cluster-api', 'Deploy it as you usually do'],
  ['flux', 'flux get kustomizations'],
] as const)('%s recreates the StatefulSet: %s', async (tool, words) => {
  const { steps } = await planBetween(['0.36', {}], ['0.36', grown], tool)
  expect(JSON.stringify(steps.find(({ id }) => id === 'upgrade'))).toContain(words)
})

test('a rollback names its revision, with Helm only', async () => {
  const plans = await Promise.all(
    (['helm', 'cluster-api'] as const).map((tool) => planBetween(['0.36', {}], ['0.36', grown], tool)),
  )
  expect(
    plans.map((plan) => JSON.stringify(plan).includes('helm rollback my-vcluster \\"$REVISION\\"')),
  ).toEqual([true, false])
})

const resources = (resource: string, value: JsonObject): JsonObject => ({
  sync: { toHost: { customResources: { [resource]: value } } },
})

test.each([
  ['namespaced', {}, 'managed-by=my-vcluster', true],
  ['cluster-wide', { scope: 'Cluster' }, 'managed-by=vcluster-my-vcluster-x-my-vcluster', false],
])('copies of %s custom resources', async (_, more, label, isNamespaced) => {
  const name = 'certificates.cert-manager.io/v1'
  const { steps } = await planBetween(
    ['0.36', resources(name, { enabled: true, ...more })],
    ['0.36', resources(name, { enabled: false, ...more })],
  )
  const text = commandsIn(blocksOfStep({ steps }, 'delete-copies')).map(withoutGuard).join()
  expect(text).toContain('kubectl delete certificates.cert-manager.io ')
  expect(text).toContain(label)
  expect(text.includes('--namespace=')).toBe(isNamespaced)
})

const pinned = (tag: string): JsonObject => nestedValues({ 'controlPlane.distro.k8s.image.tag': tag })

test.each(endsOf(['helm', 'vcluster', 'flux', 'terraform', 'cluster-api', 'platform', 'argo-cd'] as const))(
  'with %s, a plan checks, backs up, waits after each upgrade, and keeps a pinned Kubernetes version',
  async (tool) => {
    const plan = await planBetween(['0.34', pinned('v1.33.4')], ['0.37', pinned('v1.33.4')], tool)
    const required = plan.steps.filter(({ isOptional }) => !isOptional)
    expect(required.map(({ id }) => id).filter((id) => !id.startsWith('automation'))).toEqual([
      'check',
      'choose-the-time',
      ...(tool === 'argo-cd' ? [] : ['cli']),
      'back-up',
      ...upgrades(35, 36),
      'upgrade',
      'roll-back',
      'restore',
    ])
    expect(
      ids(plan)
        .slice(required.length)
        .filter((id) => !id.startsWith('automation')),
    ).toEqual(
      ['1.34', '1.35', '1.36'].flatMap((minor) => [`snapshot-kubernetes-${minor}`, `kubernetes-${minor}`]),
    )
    expect(plan.intermediateUpgrades.map(({ to }) => readKubernetesTag(to))).toEqual(['v1.33.4', 'v1.33.4'])
    const [check, , backUp, ...later] = plan.steps
      .filter(({ id }) => !/^(?:snapshot|restore|cli|automation)/.test(id))
      .map(commandsOf)
    expect(check).toMatch(/^kubectl config current-context &&\n(?:helm history|argocd app get) my-vcluster/)
    expect(backUp).toContain(tool === 'argo-cd' ? 'VolumeSnapshot' : 'vcluster snapshot create')
    expect(later.filter((text) => !text.includes('kubectl rollout status'))).toEqual([])
    expect(later.join('\n')).not.toMatch(/--install|--create-namespace|helm get values/)
  },
)

test('Kubernetes upgrades that the new values ask for are required', async () => {
  const plan = await planBetween(['0.34', pinned('v1.32.1')], ['0.34', pinned('v1.34.1')])
  expect(ids(plan)).toEqual([
    'check',
    'choose-the-time',
    'cli',
    'back-up',
    'kubernetes-1.33',
    'snapshot-kubernetes-1.34',
    'kubernetes-1.34',
    'restore',
  ])
  expect(plan.steps.filter(({ isOptional }) => isOptional)).toEqual([])
})

test('Helm reads the release where Flux stores it', async () => {
  const installer = { tool: 'flux', name: 'a', namespace: 'gitops', storageNamespace: 'records' } as const
  const { steps } = await planBetween(['0.36', {}], ['0.36', grown], 'flux', defaultConfig.release, installer)
  const calls = steps
    .map(commandsOf)
    .join('\n')
    .replaceAll('\\\n', '')
    .match(/^helm .*/gm)
  expect(calls?.map((call) => call.includes('--namespace=records'))).toEqual([true])
})

test.each([
  [['name', 'namespace'], 'NAMESPACE'],
  [['name'], 'vcluster-my-vcluster'],
] as const)('commands have placeholders if %j is unknown', async (unknown, namespace) => {
  const { release } = defaultConfig
  const [before, after] = [nestedValues(three), nestedValues({ ...three, [size]: '20Gi' })]
  const installer = { tool: 'flux', ...release } as const
  const { steps } = await planBetween(['0.34', before], ['0.36', after], 'flux', release, installer, {
    assumedReleaseFields: unknown,
  })
  const text = steps.map(commandsOf).join('\n')
  expect(text).toContain('pvc/data-NAME-etcd-2')
  // The namespaces of a Flux Kustomization and of a workload's claim are read from the cluster.
  expect(new Set(text.match(/(?<=--namespace=)(?!"\$(?:place|claim_namespace)")[^\s)]+/g))).toEqual(
    new Set([namespace]),
  )
  expect(text.replaceAll(namespace, '')).not.toContain('my-vcluster')
})
test('optional Kubernetes upgrades change the setting that pins the version', async () => {
  const values = nestedValues({ 'controlPlane.distro.k8s.version': 'v1.30.2' })
  const { steps } = await planBetween(['0.35', values], ['0.36', values])
  expect(JSON.stringify(steps.find(({ id }) => id === 'kubernetes-1.31'))).toContain('k8s.version: v1.31.')
})

test('a feature that needs a licence gets it before the upgrade, unless it runs already', async () => {
  const licensed = { integrations: { certManager: { enabled: true } } }
  const added = (await planBetween(['0.36', {}], ['0.36', licensed])).steps.map(({ id }) => id)
  expect(added.filter((id) => id === 'licence' || id === 'upgrade')).toEqual(['licence', 'upgrade'])
  const kept = await planBetween(['0.35', licensed], ['0.36', licensed])
  expect(kept.steps.map(({ id }) => id)).not.toContain('licence')
})

test('a defect of the versions on the way is shown once', async () => {
  const values = { sync: { fromHost: { runtimeClasses: { enabled: true } } } }
  const chart = await loadChartOfMinor('0.24', '0.21')
  if (!chart) throw new Error('no chart')
  const [from, to] = [await renderedState('0.21', {}), await renderedState('0.24', values)]
  const between = [await renderedState('0.22', values), await renderedState('0.23', values)]
  const { warnings } = collectAddedFindings(
    { config: defaultConfig, chart, runningRelease: from },
    to,
    between,
  )
  expect(warnings.filter(({ rule }) => rule === 'version-defect')).toMatchObject([
    { chart: expect.stringMatching(/^0\.22\./) },
  ])
})

test('each state is linted once', async () => {
  const linted: string[] = []
  const environment = ({ catalog, overrides }: RenderedRelease) => ({
    get team() {
      return void linted.push(JSON.stringify([catalog.chartVersion, overrides]))
    },
  })
  await planBetween(['0.33', {}], ['0.36', {}], 'helm', undefined, undefined, {
    getLintEnvironment: environment,
  })
  expect(linted).toHaveLength(4)
  expect(new Set(linted).size).toBe(4)
})

test.each(['0.33.4', '0.36.1'])(
  'a pinned image follows each chart if the new values have %s',
  async (last) => {
    const path = 'controlPlane.statefulSet.image.tag'
    const plan = await planBetween(
      ['0.33.4', nestedValues({ [path]: '0.33.4' })],
      ['0.36.1', nestedValues({ [path]: last })],
    )
    expect(plan.upgrades.map(({ to }) => getAtPath(to.overrides, splitDottedPath(path)))).toEqual([
      newestOf('0.34'),
      newestOf('0.35'),
      '0.36.1',
    ])
  },
)

test.each([
  ['8Gi', true],
  ['12Gi', false],
])('a quota of %s blocks the second control-plane pod: %s', async (memory, isBlocked) => {
  const values = nestedValues({
    'controlPlane.backingStore.etcd.deploy.enabled': true,
    'policies.resourceQuota': { enabled: true, quota: { 'limits.memory': memory } },
  })
  const { effects } = await planBetween(
    ['0.36', values],
    ['0.36', { ...values, logging: { encoding: 'json' } }],
  )
  expect(effects.some(({ name }) => name === 'quota-blocks-rollout')).toBe(isBlocked)
})
