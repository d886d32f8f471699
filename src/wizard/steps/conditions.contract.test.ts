import { describe as suite, expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { findChartSetting } from '../../core/chart/catalog/fields.ts'
import { type Config, defaultConfig } from '../../core/config.ts'
import { type JsonObject, deriveValuesOnly } from '../../core/index.ts'
import { valueEditingSteps } from './field-index.ts'
import type { ConfigCondition, FieldEntry, FieldGroup, Step, Suggestion } from '../form/step.ts'
import { endsOf } from '../../testing/test-depth.setup.ts'
import { loadNewestVersions } from '../../testing/versions.fixture.ts'

interface Setup {
  readonly minor: string
  readonly overrides?: JsonObject
}

async function inputOf({ minor, overrides = {} }: Setup) {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`No facts of ${minor}`)
  const config: Config = { ...defaultConfig, chart: minor, overrides }
  const view = deriveValuesOnly(config, catalog)
  const holds = (part: { readonly when?: ConfigCondition }): boolean => part.when?.(config, view) ?? true
  const fieldSetsOf = ({ rows = [], table, tabs = [], collapsibleSections = [] }: FieldGroup) => [
    ...rows.map((row) => ({ ...row, entries: [...row.entries, ...(row.followUpEntries ?? [])] })),
    ...[table, ...collapsibleSections.map((fold) => fold.table)]
      .flatMap((componentTable) => componentTable?.rows ?? [])
      .filter(holds)
      .flatMap(({ cells }) => Object.values(cells)),
    ...tabs,
    ...collapsibleSections,
  ]
  const shown = (step: Step): FieldEntry[] =>
    step.groups
      .filter(holds)
      .flatMap(fieldSetsOf)
      .filter(holds)
      .flatMap(({ entries }) => entries)
      .filter(holds)
      .filter((entry): entry is FieldEntry => 'path' in entry && !entry.lens && !entry.isHiddenUnlessSet)
      .filter(({ path }) => findChartSetting(catalog, path.split('.')) !== null)
  return { catalog, config, shown }
}

async function pathsOf(input: Setup): Promise<string[]> {
  const { shown } = await inputOf(input)
  return valueEditingSteps.flatMap(shown).map(({ path }) => path)
}

const store = (kind: string, name: string): JsonObject => ({
  controlPlane: { backingStore: { [kind]: { [name]: { enabled: true } } } },
})
const distro = (name: string): JsonObject => ({ controlPlane: { distro: { [name]: { enabled: true } } } })

suite.each(endsOf(chartMinorsNewestFirst))('chart %s', (minor) => {
  test.each([{}, store('etcd', 'deploy'), store('database', 'external'), distro('k3s')])(
    'shows each field once per step with %j',
    async (overrides) => {
      const { shown } = await inputOf({ minor, overrides })
      for (const step of valueEditingSteps) {
        const paths = shown(step).map(({ path }) => path)
        expect(paths).toEqual([...new Set(paths)])
      }
    },
  )
})

const etcdTag = 'controlPlane.backingStore.etcd.deploy.statefulSet.image.tag'

test.each<{ name: string; input: Setup; path: string; shown: boolean }>([
  { name: 'no etcd image with SQLite', input: { minor: '0.36' }, path: etcdTag, shown: false },
  {
    name: 'an etcd image with deployed etcd',
    input: { minor: '0.36', overrides: store('etcd', 'deploy') },
    path: etcdTag,
    shown: true,
  },
  {
    name: 'an etcd image during a migration from deployed etcd',
    input: {
      minor: '0.36',
      overrides: {
        controlPlane: {
          backingStore: { etcd: { embedded: { enabled: true, migrateFromDeployedEtcd: true } } },
        },
      },
    },
    path: etcdTag,
    shown: true,
  },
  {
    name: 'no SQLite settings with embedded etcd',
    input: { minor: '0.36', overrides: store('etcd', 'embedded') },
    path: 'controlPlane.backingStore.database.embedded.dataSource',
    shown: false,
  },
  {
    name: 'SQLite settings with SQLite',
    input: { minor: '0.36' },
    path: 'controlPlane.backingStore.database.embedded.dataSource',
    shown: true,
  },
  {
    name: 'one Kubernetes image since 0.25',
    input: { minor: '0.25' },
    path: 'controlPlane.distro.k8s.image.tag',
    shown: true,
  },
  {
    name: 'an image for each component before 0.25',
    input: { minor: '0.24' },
    path: 'controlPlane.distro.k8s.apiServer.image.tag',
    shown: true,
  },
  {
    name: 'no k8s settings with k3s',
    input: { minor: '0.24', overrides: distro('k3s') },
    path: 'controlPlane.distro.k8s.apiServer.extraArgs',
    shown: false,
  },
  {
    name: 'k3s settings with k3s',
    input: { minor: '0.24', overrides: distro('k3s') },
    path: 'controlPlane.distro.k3s.token',
    shown: true,
  },
  {
    name: 'no CoreDNS replicas with embedded CoreDNS',
    input: { minor: '0.36', overrides: { controlPlane: { coredns: { embedded: true } } } },
    path: 'controlPlane.coredns.deployment.replicas',
    shown: false,
  },
  {
    name: 'the number of a disruption budget that is on',
    input: {
      minor: '0.31',
      overrides: { controlPlane: { advanced: { podDisruptionBudget: { enabled: true } } } },
    },
    path: 'controlPlane.advanced.podDisruptionBudget.maxUnavailable',
    shown: true,
  },
])('$name', async ({ input, path, shown }) => {
  expect((await pathsOf(input)).includes(path)).toBe(shown)
})

const suggestionsFor = async (path: string, minor: string, cluster: Partial<Config['cluster']> = {}) => {
  const { catalog, config, shown } = await inputOf({ minor, overrides: store('etcd', 'deploy') })
  const field = valueEditingSteps.flatMap(shown).find((candidate) => candidate.path === path)
  return field?.suggestions?.({ ...config, cluster: { ...config.cluster, ...cluster } }, catalog) ?? []
}
const valuesOf = (suggestions: readonly Suggestion[]): string[] => suggestions.map(({ value }) => value)

test('suggests the tags that the chart lists', async () => {
  const current = await suggestionsFor('controlPlane.distro.k8s.image.tag', '0.36')
  const { kubernetes } = await loadNewestVersions('0.36')
  expect(current[0]).toEqual({ value: kubernetes, note: 'Kubernetes 1.36.' })
  expect(valuesOf(await suggestionsFor('controlPlane.distro.k8s.version', '0.24'))).toContain('v1.32.1')
  expect(await suggestionsFor(etcdTag, '0.36')).toContainEqual({
    value: '3.5.21-0',
    note: 'Listed for Kubernetes 1.33, 1.32.',
  })
})

test('explains the deprecated build for each chart', async () => {
  const path = 'controlPlane.statefulSet.image.repository'
  const notes = async (minor: string) =>
    (await suggestionsFor(path, minor)).find(({ value }) => value === 'loft-sh/vcluster')?.note
  expect(await notes('0.24')).not.toBe(await notes('0.25'))
})

test('suggests storage classes of the platform', async () => {
  const path = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.storageClass'
  expect(valuesOf(await suggestionsFor(path, '0.36', { platform: 'gke' }))).toEqual([
    'dynamic-rwo',
    'premium-rwo',
    'standard-rwo',
    'hyperdisk-balanced',
    'standard',
  ])
  expect(valuesOf(await suggestionsFor(path, '0.36', { platform: null }))).toContain('longhorn')
})
