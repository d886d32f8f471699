import { expect, test } from 'vitest'
import { createEffect } from '../../../core/cluster/changes/effect.ts'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { getAtPath, splitDottedPath } from '../../../core/text/values/tree.ts'
import type { InstallerId } from '../../../core/tool-names.ts'
import { commandsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { inputBetween, planBetween, upgradeIn } from '../plan-between.fixture.ts'
import type { Plan } from '../plan.ts'
import { buildUpgradeSteps } from './upgrade-steps.ts'
import { readEtcdTag } from '../../../core/cluster/changes/release-versions.ts'
import { withNewest } from '../../../testing/versions.fixture.ts'

const stepOf = ({ steps }: Plan, id: string): string =>
  JSON.stringify(steps.find((step) => step.id === id) ?? null)
const etcd = 'controlPlane.backingStore.etcd'

test.each(['deploy', 'embedded'])(
  'etcd.%s gets the latest patch release before 3.6, unless it has it',
  async (store) => {
    const values = nestedValues({ [`${etcd}.${store}.enabled`]: true })
    const versions = async (from: string) =>
      (await planBetween([from, values], ['0.29', values])).upgrades.map(({ to }) => to.catalog.chartVersion)
    expect([await versions('0.28.1'), await versions('0.28.2')]).toEqual([['0.28.2', '0.29.3'], ['0.29.3']])
  },
)

test.each([
  ['is raised first if the new values have 3.6', {}, ['3.5.17-0', '3.5.25-0', '3.6.4-0']],
  [
    'stays if the new values keep it',
    { [`${etcd}.deploy.statefulSet.image.tag`]: '3.5.17-0' },
    ['3.5.17-0', '3.5.17-0', '3.5.17-0'],
  ],
])('a pinned etcd %s', async (_, kept, tags) => {
  const on = { [`${etcd}.deploy.enabled`]: true }
  const pinned = nestedValues({ ...on, [`${etcd}.deploy.statefulSet.image.tag`]: '3.5.17-0' })
  const { upgrades } = await planBetween(['0.27', pinned], ['0.30', nestedValues({ ...on, ...kept })])
  expect(upgrades.map(({ to }) => readEtcdTag(to))).toEqual(tags)
})

const isolated = { 'policies.networkPolicy.enabled': true, 'sync.toHost.ingresses.enabled': true }
const ingress = 'policies.networkPolicy.workload.ingress'

test('the network policies of 0.31 are handled right before it, and the API stays reachable until they are fixed', async () => {
  const plan = await planBetween(['0.29', nestedValues(isolated)], ['0.34', nestedValues(isolated)])
  expect(plan.steps.filter(({ id }) => id.startsWith('warnings')).map(({ id }) => id)).toEqual([
    'warnings-0.31',
  ])
  expect(stepOf(plan, 'warnings-0.31')).toContain(ingress)
  expect(plan.upgrades.map(({ to }) => JSON.stringify(to.overrides).includes('8443'))).toEqual([
    false,
    true,
    true,
    false,
    false,
  ])
})

test('an answer in the new values applies from the version on that needs it', async () => {
  const rules = [{ from: [{ namespaceSelector: { matchLabels: { name: 'traefik' } } }] }]
  const plan = await planBetween(
    ['0.29', nestedValues(isolated)],
    ['0.33', nestedValues({ ...isolated, [ingress]: rules })],
  )
  expect(plan.upgrades.map(({ to }) => getAtPath(to.overrides, splitDottedPath(ingress)))).toEqual([
    undefined,
    rules,
    rules,
    rules,
  ])
  expect(stepOf(plan, 'warnings-0.31')).toBe('null')
})

test('an upgrade through 0.36 keeps the sync of volume snapshots', async () => {
  const values = nestedValues({ 'sync.toHost.volumeSnapshots.enabled': true })
  const { upgrades } = await planBetween(['0.35', values], ['0.37', values])
  expect(upgrades.map(({ to }) => to.overrides)).toEqual([values, values])
})

test('the CLI changes once for each version, before it is used', async () => {
  const { steps } = await planBetween(['0.31', {}], ['0.33', {}], 'vcluster')
  const calls = steps
    .filter(({ id }) => !/^(?:roll-back|restore)/.test(id))
    .flatMap(({ blocks }) => commandsIn(blocks))
    .join('\n')
  expect(
    calls
      .match(/vcluster upgrade --version=v[\d.]+|chart-version=[\d.]+/g)
      ?.map((call) => call.split('=')[1]),
  ).toEqual(['v0.31.3', 'v0.32.3', '0.32.3', 'v0.33.4', '0.33.4'])
})

test('an own registry gets the images of each version first', async () => {
  const values = nestedValues({ 'controlPlane.advanced.defaultImageRegistry': 'registry.example.com' })
  const plan = await planBetween(['0.34', values], ['0.36', values])
  expect(stepOf(plan, 'mirror')).toMatch(new RegExp(withNewest(':0.35.x.*:0.36.x')))
})
const synced = (key: string) => ({ sync: { toHost: { customResources: { [key]: { enabled: true } } } } })

test('another API version of a custom resource deletes no copies', async () => {
  const plan = await planBetween(
    ['0.36', synced('certificates.cert-manager.io/v1')],
    ['0.36', synced('certificates.cert-manager.io/v2')],
  )
  expect([stepOf(plan, 'delete-copies'), stepOf(plan, 'upgrade')]).toEqual([
    'null',
    expect.stringContaining('helm upgrade'),
  ])
})

test('a feature gate that a later Kubernetes rejects is removed where it would stop the API server', async () => {
  const values = nestedValues({
    'controlPlane.distro.k8s.apiServer.extraArgs': ['--feature-gates=ValidatingAdmissionPolicy=true'],
  })
  const plan = await planBetween(['0.24', values], ['0.27', values])
  expect(plan.upgrades.map(({ to }) => JSON.stringify(to.overrides)).join()).not.toContain(
    'ValidatingAdmissionPolicy',
  )
})

const unchanged = (tool: InstallerId, values = {}) => inputBetween(['0.36', values], ['0.36', values], tool)
const flag = { 'controlPlane.distro.k8s.apiServer.extraArgs': ['--cloud-config=a'] }

test('an error of a later Kubernetes stops only that upgrade, and is shown once', async () => {
  const pinned = (tag: string) => nestedValues({ ...flag, 'controlPlane.distro.k8s.image.tag': tag })
  const input = await inputBetween(['0.36', pinned('v1.32.1')], ['0.36', pinned('v1.33.1')])
  const edit = { op: 'unset', path: ['a'] } as const
  const upgrades = ['1.33', '1.34'].map((minor) =>
    upgradeIn(input, {
      id: `kubernetes-${minor}`,
      targetVersionLabel: `Kubernetes ${minor}`,
      kubernetesOnlyEdit: edit,
    }),
  )
  const warningsOf = (...some: typeof upgrades) =>
    buildUpgradeSteps(input, some).filter(({ id }) => id.startsWith('warnings'))
  expect(warningsOf(...upgrades)).toMatchObject([
    {
      title: expect.stringMatching(/^Do not upgrade to Kubernetes 1.33/),
      blocks: [
        { kind: 'warning' },
        { introducesNextBlock: true },
        { items: [expect.stringContaining('extraArgs: remove')] },
        { text: expect.stringContaining('plan again') },
      ],
    },
  ])
  expect(warningsOf(upgradeIn(input, { targetVersionLabel: '0.36.1' }))).toEqual([])
})

test.each([
  ['move-data-first', 'pause edit-files move-data-first upgrade'],
  ['retain-claims', 'pause retain-claims edit-files upgrade'],
  ['expand-claims', 'pause expand-claims edit-files upgrade'],
  ['orphan-statefulset', 'pause edit-files orphan-statefulset upgrade'],
  ['orphan-service', 'pause edit-files orphan-service upgrade'],
  ['stop-first', 'pause edit-files stop-first upgrade'],
  ['check-data-node', 'check-data-node edit-files upgrade'],
] as const)('Flux is paused and the files are changed in time for %s', async (step, order) => {
  const patches = new Map([['upgrade', { name: 'a.patch', files: ['a.yaml'], instructions: [] }]])
  const input = { ...(await unchanged('flux')), patchesByUpgradeId: patches }
  const steps = buildUpgradeSteps(input, [
    upgradeIn(input, { effects: [createEffect('rolling', [], { remedySteps: [step] })] }),
  ])
  expect(steps.map(({ id }) => id).join(' ')).toBe(`cli back-up ${order}`)
})

test('only a backup is marked as one, and a fresh one names its upgrade', async () => {
  const input = await unchanged('helm')
  const back = { kind: 'restore', effects: [] } as const
  const steps = buildUpgradeSteps(input, [
    upgradeIn(input, { id: 'to-0.35' }),
    upgradeIn(input, { undoMethod: back }),
  ])
  expect(steps.flatMap(({ id, title, isBackup }) => (isBackup ? `${id}: ${title}` : []))).toEqual([
    'back-up: Back up',
    'snapshot-0.36: Take a fresh backup before this upgrade',
  ])
})

test('a failure halfway through a point of no return offers no rollback', async () => {
  const input = await unchanged('helm')
  const back = { kind: 'restore', effects: [] } as const
  const last = buildUpgradeSteps(input, [
    upgradeIn(input, { undoMethod: back, effects: [createEffect('half-applied')] }),
  ]).at(-1)
  expect(last).toMatchObject({ id: 'finish-or-roll-back', blocks: [{ kind: 'text' }] })
})

test('the CLI is chosen before the upgrade if the backup does not need it', async () => {
  const input = await unchanged('vcluster', nestedValues({ [`${etcd}.deploy.enabled`]: true }))
  const steps = buildUpgradeSteps(input, [upgradeIn(input), upgradeIn(input)])
  expect(
    steps.map(({ blocks }) =>
      commandsIn(blocks)
        .join()
        .match(/vcluster (?:upgrade|create)/g),
    ),
  ).toEqual([null, ['vcluster upgrade', 'vcluster create'], ['vcluster create']])
})

test.each([
  ['0.24', '0.26', true],
  ['0.25', '0.26', false],
])(
  'a plan from %s to %s depends on the Kubernetes version of the host cluster: %s',
  async (from, to, depends) => {
    const plan = await planBetween([from, {}], [to, {}])
    expect(plan.dependsOnHostVersion).toBe(depends)
    expect(stepOf(plan, 'to-0.25')).not.toContain('Kubernetes goes from')
  },
)
