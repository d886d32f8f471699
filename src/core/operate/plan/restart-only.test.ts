import { expect, test } from 'vitest'
import { nestedValues } from '../../cluster/changes/rendered-release.fixture.ts'
import { blocksOfStep, planBetween } from './plan-between.fixture.ts'

const memory = { 'controlPlane.statefulSet.resources.limits.memory': '6Gi' }

test.each(['helm', 'argo-cd', 'flux', 'terraform'] as const)(
  'with %s, a new memory limit needs no pause or backup',
  async (tool) => {
    const { stepsForDisplay } = await planBetween(['0.36', {}], ['0.36', nestedValues(memory)], tool)
    const steps = stepsForDisplay.filter(({ isOptional }) => !isOptional)
    expect(steps.map(({ id }) => id)).toEqual(['check', 'upgrade', 'verify', 'roll-back'])
    expect(JSON.stringify(steps)).not.toMatch(/Pause |suspend|replicas=0/)
    expect(JSON.stringify(blocksOfStep({ steps }, 'verify'))).toMatch(/Check which version.*rollout status/)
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
