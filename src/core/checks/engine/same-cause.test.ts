import { expect, test } from 'vitest'
import { applyPatch } from '../../apply.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { nestedValues } from '../../cluster/changes/rendered-release.fixture.ts'
import { defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import type { Json } from '../../text/json.ts'

async function listWarnings(settings: Record<string, Json>, isPage: boolean, chart = '0.38') {
  const config = applyPatch(defaultConfig, {
    chart,
    overrides: nestedValues(settings),
    cluster: { intent: 'production' },
  })
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`No chart ${chart}`)
  const { findings } = derive(config, version, { isInWebPage: isPage, today: '2026-12-29' })
  return findings.filter(({ severity }) => severity === 'warning')
}

const etcd = { 'controlPlane.backingStore.etcd.deploy.enabled': true }
const twoMembersWithBudget = {
  'controlPlane.backingStore.etcd.embedded.enabled': true,
  'controlPlane.statefulSet.highAvailability.replicas': 2,
  'controlPlane.advanced.podDisruptionBudget': { enabled: true, maxUnavailable: 1 },
}

test.each<[string, Record<string, Json>, string, string]>([
  ['SQLite', {}, 'store-sqlite-production', 'ha-single-production'],
  ['single pods', etcd, 'ha-single-production', 'etcd-replicas-one'],
  ['the same fix', twoMembersWithBudget, 'embedded-even-replicas', 'pdb-max-ge-quorum'],
])('the page shows one warning for %s, and lint both', async (_, settings, shown, hidden) => {
  const listRules = async (isPage: boolean) =>
    (await listWarnings(settings, isPage))
      .map(({ rule }) => rule)
      .filter((id) => [shown, hidden].includes(id))
  expect(await listRules(true)).toEqual([shown])
  expect((await listRules(false)).toSorted()).toEqual([shown, hidden].toSorted())
})

test('the one warning for k3s offers the fix that also leaves the unsupported version', async () => {
  const warnings = await listWarnings({ 'controlPlane.distro.k3s.enabled': true }, true, '0.32')
  expect(warnings.map(({ rule }) => rule)).not.toContain('version-eol')
  expect(warnings.find(({ rule }) => rule === 'distro-k3s')?.fix?.title).toBe('Use k8s on vCluster 0.38')
})
