import { expect, test } from 'vitest'
import { buildChangeHeadline, buildChangeRows } from '../../../core/cluster/changes/index.ts'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { commandsIn, wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { blocksOfStep, inputBetween, planBetween } from '../plan-between.fixture.ts'
import { buildPlan, describePlanRestarts, type Plan } from '../plan.ts'
import { buildDigestReplacementSteps } from './image-steps.ts'
import { newestOf } from '../../../testing/versions.fixture.ts'

const vclusterTag = 'controlPlane.statefulSet.image.tag'
const kubernetesTag = 'controlPlane.distro.k8s.image.tag'
const deployedEtcd = {
  'controlPlane.backingStore.etcd.deploy.enabled': true,
  'controlPlane.statefulSet.highAvailability.replicas': 2,
}
const [oldDigest, newDigest] = ['a', 'b'].map((digit) => `@sha256:${digit.repeat(64)}`)

const planWithSameValues = (from: string, to: string, values: JsonObject): Promise<Plan> =>
  planBetween([from, nestedValues(values)], [to, nestedValues(values)])

function describeUpgrade({ upgrades: [upgrade] }: Plan): { headline: string; row: string } {
  if (!upgrade) throw new Error('no upgrade')
  const rows = buildChangeRows(upgrade.from, upgrade.to, upgrade.effects)
  return { headline: buildChangeHeadline(rows, upgrade.effects).title, row: rows[0]?.explanation ?? '' }
}

const listDigestSettings = (plan: Plan): readonly string[] =>
  blocksOfStep(plan, 'replace-digests').flatMap((block) => (block.kind === 'list' ? block.items : []))

test.each([
  ['0.36.0', '0.36.1', 'Only the control plane restarts. Kubernetes is unchanged.'],
  [
    '0.36.3',
    '0.36.4',
    'The control plane and etcd restart. Kubernetes goes from v1.36.0 to v1.36.6. etcd goes from 3.6.8-0 to 3.6.16-0.',
  ],
  ['0.36.4', '0.37.7', 'Only the control plane restarts. Kubernetes is unchanged.'],
  [
    '0.37',
    '0.37.95',
    'The control plane restarts, and etcd may restart. We have not seen chart 0.37.95, so images may change.',
  ],
])('the upgrade from %s to %s says what is known about its images', async (from, to, row) => {
  expect(describeUpgrade(await planWithSameValues(from, to, deployedEtcd)).row).toBe(row)
})

test('with an unseen chart, only etcd with a quorum to spare keeps the API available', async () => {
  const single = await planWithSameValues('0.37', '0.37.95', deployedEtcd)
  expect(describeUpgrade(single).headline).toBe('One restart, the API may be unavailable meanwhile')
  expect(describePlanRestarts([single])).toMatch(/etcd may restart, and the API may be unavailable/)
  expect(wordsIn(blocksOfStep(single, 'choose-the-time'))).toContain('if etcd restarts')
  const members = { 'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3 }
  const three = await planWithSameValues('0.37', '0.37.95', { ...deployedEtcd, ...members })
  expect(describePlanRestarts([three])).toMatch(/etcd may restart, and the API stays available/)
})

test('with an unseen chart, a private registry gets all images', async () => {
  const values = nestedValues({ 'controlPlane.advanced.defaultImageRegistry': 'corp.example' })
  const input = await inputBetween(['0.37.95', values], ['0.37', values])
  expect(commandsIn(blocksOfStep(buildPlan(input), 'mirror')).join()).toMatch(/kubernetes[^]*coredns/)
  const toUnseenChart = buildPlan({
    ...input,
    runningRelease: input.newRelease,
    newRelease: input.runningRelease,
  })
  expect(wordsIn(blocksOfStep(toUnseenChart, 'mirror'))).toMatch(/0\.37\.95, so it may need other images/)
})

test('a registry for a single image gets the advice too, and the public ones do not', async () => {
  const registry = { 'controlPlane.statefulSet.image.registry': 'corp.example' }
  expect(wordsIn(blocksOfStep(await planWithSameValues('0.37', '0.37.95', registry), 'mirror'))).toContain(
    'Copy all images',
  )
  expect(blocksOfStep(await planWithSameValues('0.37', '0.37.95', {}), 'mirror')).toEqual([])
})

test.each<[string, string, string, string, string[]]>([
  ['stays behind', '0.34.7', `0.34.7${oldDigest}`, `0.34.7${oldDigest}`, [newestOf('0.35'), '0.36.1']],
  ['stays behind a patch release', '0.36.0', `0.36.0${oldDigest}`, `0.36.0${oldDigest}`, ['0.36.1']],
  ['keeps the old digest', '0.35.3', `0.35.3${oldDigest}`, `0.36.1${oldDigest}`, ['0.36.1']],
  ['has a new digest', '0.34.7', `0.34.7${oldDigest}`, `0.36.1${newDigest}`, [newestOf('0.35')]],
  ['is unpinned by the user', '0.35.3', `0.35.3${oldDigest}`, '0.36.1', []],
  ['never had a digest', '0.35.3', '0.35.3', '0.35.3', []],
])('an image that %s needs the right digests', async (_, chart, before, after, tags) => {
  const plan = await planBetween(
    [chart, nestedValues({ [vclusterTag]: before })],
    ['0.36.1', nestedValues({ [vclusterTag]: after })],
  )
  const value = tags.map((tag) => `${tag}@sha256:DIGEST`).join(', ')
  expect(listDigestSettings(plan)).toEqual(tags.length > 0 ? [`${vclusterTag}: ${value}`] : [])
})

test('upgrades of Kubernetes keep the digests that the user has given', async () => {
  const plan = await planBetween(
    ['0.36', nestedValues({ [kubernetesTag]: `v1.34.0${oldDigest}` })],
    ['0.36', nestedValues({ [kubernetesTag]: `v1.36.0${newDigest}`, 'telemetry.enabled': false })],
  )
  expect(plan.steps[0]).toMatchObject({ title: 'Keep v1.34.0', edits: [{ value: `v1.34.0${oldDigest}` }] })
  expect(plan.upgrades.at(-1)?.kubernetesOnlyEdit).toMatchObject({ value: `v1.36.0${newDigest}` })
  expect(listDigestSettings(plan)).toEqual([expect.stringMatching(/tag: v1\.35\.\d+@sha256:DIGEST$/)])
})

test.each([
  { version: `v1.36.0${oldDigest}`, stepCount: 1 },
  { version: `v1.35.0${oldDigest}`, stepCount: 0 },
  { version: '', stepCount: 0 },
])('a digest in k8s.version is outdated only by another tag: $version', async ({ version, stepCount }) => {
  const pin = (tag: string) => nestedValues({ 'controlPlane.distro.k8s.version': tag })
  const input = await inputBetween(['0.36', pin(`v1.35.0${oldDigest}`)], ['0.36', pin(version)])
  expect(buildDigestReplacementSteps(input, [input.newRelease])).toHaveLength(stepCount)
})
