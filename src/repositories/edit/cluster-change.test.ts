import { assert, expect, test } from 'vitest'
import { assessClusters } from '../assess/assess-clusters.ts'
import {
  computeFilesForNextUpgrade,
  computeFilesForReadyUpgrades,
  formatUpgradeMarkdown,
  groupBySharedVersion,
  isUpgradable,
  type UpgradableCluster,
} from './cluster-change.ts'
import { filesOf, helmCommand, release } from './files.fixture.ts'

const files = filesOf({
  'both.sh': `for name in red blue; do\n${helmCommand('$name', '-f all.yaml')}done\n`,
  'all.yaml': 'logging: {encoding: json}\n',
  'grey.yaml': release('grey'),
})
const { clusters } = await assessClusters(files, { today: '2026-09-01' })

function findCluster(label: string): UpgradableCluster {
  const cluster = clusters.filter(isUpgradable).find(({ uniqueLabel }) => uniqueLabel === label)
  assert(cluster)
  return { ...cluster, needsDecision: false }
}

const [red, blue, grey] = [findCluster('red'), findCluster('blue'), findCluster('grey')]

test('clusters are grouped only if one known line has their version', () => {
  const untraced = [red, blue].map((cluster) => ({ ...cluster, tracedCluster: null }))
  const groups = [...groupBySharedVersion([red, grey, blue, ...untraced]).values()]
  expect(groups.map((group) => group.map(({ name }) => name).join())).toEqual(['red,blue', 'red,blue'])
})

test('the next upgrade includes the clusters on the same line, and no others', async () => {
  const { changedFiles } = await computeFilesForNextUpgrade(files, [red, blue, grey], red)
  expect(changedFiles.map(({ name }) => name)).toEqual(['both.sh'])
})

test.each([
  { state: 'is ready', other: blue, changed: ['both.sh', 'grey.yaml'], leftOut: [] },
  {
    state: 'needs a decision',
    other: { ...blue, needsDecision: true },
    changed: ['grey.yaml'],
    leftOut: ['red', 'blue'],
  },
  {
    state: 'is up to date',
    other: { ...blue, nextUpgrade: null, upgradeState: 'latest' as const },
    changed: ['grey.yaml'],
    leftOut: ['red'],
  },
])(
  'if a cluster on a shared line $state, the ready upgrades leave out $leftOut',
  async ({ other, changed, leftOut }) => {
    const result = await computeFilesForReadyUpgrades(files, [red, other, grey])
    expect([result.files.map(({ name }) => name), result.leftOut]).toEqual([changed, leftOut])
  },
)

test.each([
  { hasSecret: false, isBlocked: false, parts: ['also changes draft', '<pre'] },
  { hasSecret: false, isBlocked: true, parts: ['Set the chart version', 'also changes draft'] },
  { hasSecret: true, isBlocked: false, parts: ['also changes draft', 'from a Secret'] },
  { hasSecret: true, isBlocked: true, parts: ['from a Secret', 'also changes draft'] },
])(
  'a pull request quotes lines unless they may be secret: $parts',
  async ({ hasSecret, isBlocked, parts }) => {
    const result = await computeFilesForNextUpgrade(files, isBlocked ? [red] : [red, blue], red)
    const importedRelease = {
      ...red.importedRelease,
      ...(hasSecret && { hasValuesFromSecret: true as const }),
    }
    const markdown = formatUpgradeMarkdown(
      { ...red, importedRelease },
      { ...result, otherChangedReleases: ['draft'] },
    )
    expect(markdown.match(/<pre|Set the chart version|from a Secret|also changes \w*|only refer/g)).toEqual(
      parts,
    )
  },
)

test('an unused cluster gives way to one that needs another version on the same line', async () => {
  const unused = { ...blue, isInstallerFound: false, nextUpgrade: { ...blue.nextUpgrade, version: '0.36.0' } }
  const listLeftOut = async (...others: readonly UpgradableCluster[]) =>
    (await computeFilesForReadyUpgrades(files, [red, ...others])).leftOut
  const { blockedTasks } = await computeFilesForNextUpgrade(files, [red, unused], red)
  expect(blockedTasks.map(({ cluster }) => cluster.uniqueLabel)).not.toContain('blue')
  expect(
    await listLeftOut(
      { ...blue, isInstallerFound: false },
      { ...grey, isInstallerFound: false, nextUpgrade: { ...grey.nextUpgrade, version: '0.36.0' } },
    ),
  ).toEqual([])
})
