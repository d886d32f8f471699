import { assert, expect, test } from 'vitest'
import { inputBetween, upgradeIn } from '../../operate/plan/plan-between.fixture.ts'
import { buildPlan } from '../../operate/plan/plan.ts'
import { filesOf, logs, release } from './files.fixture.ts'
import { listClustersInFiles } from './write-back.ts'
import { writeUpgrades } from './write-upgrades.ts'

const planInput = await inputBetween(['0.35', {}], ['0.35', {}], 'flux', {
  name: 'red',
  namespace: 'red',
  isUpgrade: true,
})
const emptyPlan = buildPlan(planInput)
const writeRelease = (encoding: string) =>
  release('red', `  values:\n    logging:\n      encoding: ${encoding}\n`)

/** Makes one upgrade for each encoding. The third one is optional. */
async function write(text: string, encodings: readonly string[], source: { isPasted?: true } = {}) {
  const files = filesOf({ 'a.b.yaml': text })
  const [cluster] = await listClustersInFiles(files)
  assert(cluster)
  const upgrades = encodings.map((encoding, index) =>
    upgradeIn(planInput, {
      id: encoding,
      to: { ...planInput.newRelease, overrides: logs(encoding) },
      ...(index === 2 && { isOptional: true, targetVersionLabel: 'Kubernetes 1.36' }),
    }),
  )
  const clusterPlans = [{ cluster, planInput, plan: { ...emptyPlan, upgrades } }]
  return writeUpgrades({ files, label: 'red', planInput, ...source }, clusterPlans, {
    canIncludeOtherClusters: true,
  })
}

test('each patch builds on the one before, and the main download leaves out optional upgrades', async () => {
  const { patches, optionalPatches, files, patchesByUpgradeId } = await write(writeRelease('a'), [
    'b',
    'c',
    'd',
  ])
  expect(patches.map(({ name, text }) => [name, text.match(/(?<=encoding: )\w/g)?.join()])).toEqual([
    ['red-1.patch', 'a,b'],
    ['red-2.patch', 'b,c'],
  ])
  expect(optionalPatches.map(({ name }) => name)).toEqual(['red-3-Kubernetes-1.36.patch'])
  expect(patches[0]?.text).toMatch(/^--- a\/a.b.yaml\n\+\+\+ b\/a.b.yaml\n@@/)
  expect(files).toEqual([{ name: 'a.b.yaml', before: writeRelease('a'), after: writeRelease('c') }])
  expect(patchesByUpgradeId.get('b')).toMatchObject({
    name: 'red-1.patch',
    files: ['a.b.yaml'],
    instructions: [],
    lockedCharts: [],
    isCommentOnly: false,
  })
})

test('an upgrade that changes no file gets no patch', async () => {
  expect((await write(writeRelease('a'), ['a'])).patches).toEqual([])
})

test('a pasted file is handed back whole, even with a password', async () => {
  const comment = '# password: Xk93jfQp2Lw8\n'
  const { patches, patchesByUpgradeId } = await write(writeRelease('a') + comment, ['b', 'c'], {
    isPasted: true,
  })
  expect(patches[1]).toMatchObject({ name: 'a.b-2.yaml', text: writeRelease('c') + comment })
  expect(patchesByUpgradeId.get('c')).toMatchObject({
    name: null,
    files: [],
    instructions: [expect.stringContaining('a.b-2.yaml')],
  })
})

test('after an edit by hand, later upgrades get instructions too', async () => {
  const result = await write(writeRelease('a'), ['b', 'mysql://me:Xk93jfQp2Lw8@db/a', 'd'])
  expect(result).toMatchObject({
    patches: [{ name: 'red-1.patch' }],
    files: [],
    manualInstructions: [expect.stringMatching(/^Set .* secret/)],
  })
  expect(result.patchesByUpgradeId.get('d')?.instructions).toEqual([
    expect.stringMatching(/^a.b.yaml:8: .* "d"\.$/),
  ])
})

test('a line of a text that looks like a comment is a real change', async () => {
  const { patchesByUpgradeId } = await write(writeRelease('|\n        a\n        # b'), ['a\n# c\n'])
  expect([...patchesByUpgradeId.values()]).toMatchObject([{ isCommentOnly: false }])
})

test('each manual edit is ordered once, also one that takes an earlier edit back', async () => {
  const password = 'Xk93jfQp2Lw8Zr'
  const text = `${writeRelease('a')}    password: ${password}\n`
  const files = filesOf({ 'apps/red.yaml': text })
  const [cluster] = await listClustersInFiles(files)
  assert(cluster)
  const upgrades = [logs('b'), logs('b'), logs('a'), {}].map((values, index) => ({
    id: `${index}`,
    to: { ...planInput.newRelease, overrides: { ...values, password } },
    targetVersionLabel: '',
  }))
  const { patchesByUpgradeId } = await writeUpgrades(
    { files, label: 'red', planInput },
    [{ cluster, planInput, plan: { upgrades } }],
    { canIncludeOtherClusters: false },
  )
  expect([...patchesByUpgradeId].map(([id, { instructions }]) => [id, ...instructions])).toEqual([
    [
      '0',
      'apps/red.yaml:8: Set logging.encoding to "b".',
      'There is no patch, because it would show a secret.',
    ],
    ['2', 'apps/red.yaml:8: Set logging.encoding to "a".'],
    ['3', 'apps/red.yaml:8: Remove logging.encoding.', 'Remove logging, which is then empty.'],
  ])
})
