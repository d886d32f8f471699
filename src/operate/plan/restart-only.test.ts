import { expect, test } from 'vitest'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { createEffect } from '../../core/cluster/changes/effect.ts'
import { commandsIn } from '../runbook/stores/stand-ins.fixture.ts'
import { blocksOfStep, inputBetween, planBetween, upgradeIn } from './plan-between.fixture.ts'
import { shortenRestartOnlyPlan } from './restart-only.ts'

const memory = { 'controlPlane.statefulSet.resources.limits.memory': '6Gi' }

test.each(['helm', 'argo-cd', 'flux', 'terraform'] as const)(
  'with %s, a new memory limit needs no pause or backup',
  async (tool) => {
    const { stepsForDisplay } = await planBetween(['0.36', {}], ['0.36', nestedValues(memory)], tool)
    const steps = stepsForDisplay.filter(({ isOptional }) => !isOptional)
    expect(steps.map(({ id }) => id)).toEqual(['check', 'upgrade', 'verify', 'roll-back'])
    expect(JSON.stringify(steps)).not.toMatch(/Pause |suspend|replicas=0/)
    expect(JSON.stringify(blocksOfStep({ steps }, 'verify'))).toMatch(
      /Check which (?:version|values).*rollout status/,
    )
  },
)

test.each([
  { key: 'env', value: [{ name: 'ETCD_AUTO_COMPACTION_RETENTION', value: '1h' }], isOptional: false },
  { key: 'resources.limits.memory', value: '6Gi', isOptional: true },
])(
  "before a change of etcd's $key, the backup is optional: $isOptional",
  async ({ key, value, isOptional }) => {
    const etcd = { 'controlPlane.backingStore.etcd.deploy.enabled': true }
    const changed = { ...etcd, [`controlPlane.backingStore.etcd.deploy.statefulSet.${key}`]: value }
    const plan = await planBetween(['0.36', nestedValues(etcd)], ['0.36', nestedValues(changed)])
    const backups = plan.stepsForDisplay.filter(({ id }) => id === 'back-up')
    expect(backups.map((step) => step.isOptional === true)).toEqual([isOptional])
  },
)

test('the optional backup pauses and resumes Argo CD by itself', async () => {
  const { stepsForDisplay: steps } = await planBetween(
    ['0.36', {}],
    ['0.36', nestedValues(memory)],
    'argo-cd',
  )
  expect(JSON.stringify(blocksOfStep({ steps }, 'back-up'))).toMatch(
    /Pause Argo CD.*replicas=0.*Restore the sync policy/,
  )
})

test.each([
  { change: 'a patch release', chart: '0.36.0', values: memory },
  { change: 'an image', values: { 'controlPlane.statefulSet.image.tag': '0.36.2' } },
  { change: 'a flag', values: { 'controlPlane.distro.k8s.apiServer.extraArgs': ['--etcd-prefix=/a'] } },
  { change: 'a network policy', values: { 'policies.networkPolicy.enabled': true } },
])('$change keeps the full plan', async ({ chart = '0.36', values }) => {
  const plan = await planBetween([chart, {}], ['0.36', nestedValues(values)])
  expect(plan.stepsForDisplay).toEqual(plan.steps)
})

const input = await inputBetween(['0.36', {}], ['0.36', nestedValues(memory)], 'vcluster')
const toSteps = (ids: string) => ids.split(' ').map((id) => ({ id, title: id, blocks: [] }))

test('a short plan allows every kind of restart, keeps its preparations, and chooses the CLI where needed', () => {
  const restarts = ['rolling', 'two-syncers', 'dns-restarts', 'new-pods-only', 'no-restart'] as const
  const ofEtcd = ['etcd-away', 'etcd-rolling', 'etcd-perhaps-away', 'etcd-perhaps-rolling'] as const
  const upgrade = upgradeIn(input, { effects: [...restarts, ...ofEtcd].map((name) => createEffect(name)) })
  const patchesByUpgradeId = new Map([['upgrade', { name: 'a.patch', files: ['a'], instructions: [] }]])
  const kept = 'check-host mirror licence warnings'
  const steps =
    shortenRestartOnlyPlan(
      { ...input, patchesByUpgradeId },
      [upgrade],
      toSteps(`${kept} automation-check edit-files`),
    ) ?? []
  const readStep = (id: string) =>
    commandsIn(blocksOfStep({ steps }, id))
      .join()
      .match(/vcluster (?:upgrade|create)|rollout/g)
      ?.join()
  expect(steps.map(({ id }) => id).join(' ')).toBe(`${kept} back-up edit-files upgrade verify roll-back`)
  expect(['back-up', 'upgrade', 'verify'].map(readStep)).toEqual([
    'vcluster upgrade',
    'vcluster upgrade,vcluster create',
    'rollout',
  ])
})

test.each([
  { reason: 'another step', upgrades: [{}], ids: 'check expand-claims' },
  { reason: 'two upgrades', upgrades: [{}, {}], ids: 'check' },
  {
    reason: 'a point of no return',
    upgrades: [{ undoMethod: { kind: 'restore', effects: [] } }],
    ids: 'check',
  },
  {
    reason: 'a harmful rollback',
    upgrades: [{ undoMethod: { kind: 'roll-back', effects: [createEffect('nodes-deleted')] } }],
    ids: 'check',
  },
  {
    reason: 'no host cluster',
    upgrades: [{ from: { ...input.runningRelease, deploymentMode: 'docker' } }],
    ids: 'check',
  },
] as const)('a plan with $reason is not shortened', ({ upgrades, ids }) => {
  expect(
    shortenRestartOnlyPlan(
      input,
      upgrades.map((more) => upgradeIn(input, more)),
      toSteps(ids),
    ),
  ).toBeNull()
})

test.each([
  { path: 'controlPlane.statefulSet.command', value: ['a'], isShort: false },
  { path: 'controlPlane.statefulSet.args', value: ['a'], isShort: false },
  { path: 'controlPlane.statefulSet.image.repository', value: 'a', isShort: false },
  { path: 'controlPlane.distro.k8s.version', value: 'v1.36.0', isShort: false },
  { path: 'sync.toHost.pods.rewriteHosts.initContainer.image.tag', value: 'a', isShort: true },
])(
  'only another program in the control plane needs the full plan: $path',
  async ({ path, value, isShort }) => {
    const changed = await inputBetween(['0.36', {}], ['0.36', nestedValues({ ...memory, [path]: value })])
    expect(shortenRestartOnlyPlan(changed, [upgradeIn(changed)], []) !== null).toBe(isShort)
  },
)
