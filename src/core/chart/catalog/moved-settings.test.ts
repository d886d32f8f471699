import { expect, test } from 'vitest'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, isPathPrefix } from '../../text/values/tree.ts'
import { loadCatalog } from './load-catalog.ts'
import { loadSettingLifetimes } from './lifetimes.ts'
import { movedSettings } from './moved-settings.ts'
import { applyMove, findSettingMove, findSuccessors } from './moves.ts'

async function catalogOf(minor: string) {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`no facts for ${minor}`)
  return catalog
}

const isListed = ({ path, gone }: { path: Path; gone: number }): boolean =>
  movedSettings.some(
    (row) =>
      row.removedInMinor === gone && (isPathPrefix(row.oldPath, path) || isPathPrefix(path, row.oldPath)),
  )

test('has every removed setting, with the version that removed it', async () => {
  const ended = (await loadSettingLifetimes()).flatMap(([path, { last }]) =>
    last === null
      ? []
      : [{ path: splitDottedPath(path.replaceAll('[]', '')), gone: (parseMinorNumber(last) ?? 0) + 1 }],
  )
  expect(ended.filter((item) => !isListed(item))).toEqual([])
})

const platform = {
  project: 'default',
  apiKey: { secretName: 'key' },
  autoSleep: { afterInactivity: 3600, autoWakeup: { schedule: '0 4 * * *' } },
  autoDelete: { afterInactivity: 86400 },
}

test.each<[chart: string, setting: string, values: JsonObject, moved: JsonObject | null]>([
  [
    '0.34',
    'external',
    { external: { platform } },
    {
      platform: { project: 'default', apiKey: { secretName: 'key' } },
      sleep: { auto: { afterInactivity: '1h', wakeup: { schedule: '0 4 * * *' } } },
      deletion: { auto: { afterInactivity: '24h' } },
    },
  ],
  [
    '0.36',
    'sync.ingresses',
    { sync: { ingresses: { enabled: false } } },
    { sync: { toHost: { ingresses: { enabled: false } } } },
  ],
  [
    '0.36',
    'controlPlane.distro.k3s',
    { controlPlane: { distro: { k3s: { enabled: false, image: {} } } } },
    {},
  ],
  [
    '0.36',
    'experimental.isolatedControlPlane',
    { experimental: { isolatedControlPlane: { headless: true } } },
    null,
  ],
  // A typo is not a removed setting.
  ['0.36', 'telemetry.enable', { telemetry: { enable: false } }, null],
])('chart %s: %s', async (chart, setting, values, moved) => {
  const move = findSettingMove(values, splitDottedPath(setting), await catalogOf(chart))
  expect(move && applyMove(values, move)).toEqual(moved)
})

test('finds settings that belong several levels further down', async () => {
  const values = { controlPlane: { backingStore: { etcd: { deploy: { replicas: 3 } } } } }
  const move = findSettingMove(
    values,
    splitDottedPath('controlPlane.backingStore.etcd.deploy.replicas'),
    await catalogOf('0.36'),
  )
  expect(move?.newPaths.map((path) => path.join('.'))).toEqual([
    'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas',
  ])
})

test('names the new path of a setting in a moved section', async () => {
  const successors = findSuccessors(
    await catalogOf('0.34'),
    splitDottedPath('external.platform.apiKey.secretName'),
  )
  expect(successors).toEqual([splitDottedPath('platform.apiKey')])
})
