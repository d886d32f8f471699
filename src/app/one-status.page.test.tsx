import { screen, waitFor, within } from '@testing-library/react'
import * as fc from 'fast-check'
import { beforeAll, expect, test } from 'vitest'
import { loadChartOfMinor } from '../core/chart/load-version.ts'
import { buildInstallationModel, judgeWorstCaseSurvival } from '../core/cluster/failures/index.ts'
import {
  affinityListKeys,
  buildOnePodPerNodeTerm,
} from '../core/cluster/topology/scheduling/anti-affinity.ts'
import { derive } from '../core/derive.ts'
import {
  applyPatch,
  defaultConfig,
  type Json,
  listActionableFindings,
  assessReadiness,
  type Edit,
  type Config,
  type Platform,
} from '../core/index.ts'
import { allPresets } from '../wizard/steps/start/presets.ts'
import { generateStartingPointFile } from '../wizard/steps/start/write.ts'
import type { WizardState } from './base/state/store.ts'
import { combineSafeFixes } from './findings/combine-safe-fixes.ts'
import { openPage } from './page.fixture.tsx'
import { chooseDiagramHeadline, isUnableToRun } from './diagram/headline.ts'
import { computeStepStatuses } from './shell/step-status.ts'
import { runsOf } from '../testing/test-depth.setup.ts'

beforeAll(() => Promise.all([import('./findings/Findings.tsx'), import('./diagram/WhatIf.tsx')]))

const version = await loadChartOfMinor(defaultConfig.chart)
if (!version) throw new Error('No chart')
const viewAt = (config: Config) => derive(config, version)

function startingPoint(presetId: string, cluster: Partial<Config['cluster']> = {}): Config {
  const config = applyPatch(defaultConfig, { cluster })
  const { text, values } = generateStartingPointFile({ presetId, presetOptions: [] }, config)
  return applyPatch(config, { text, overrides: values, start: { presetId, presetOptions: [], text } })
}

const set = (path: string, value: Json): Edit => ({ op: 'set', path: path.split('.'), value })
const unset = (path: string): Edit => ({ op: 'unset', path: path.split('.') })
const pods = 'controlPlane.statefulSet'
const store = 'controlPlane.backingStore'
const etcd = `${store}.etcd.deploy.statefulSet`
const members = (count: number): Edit => set(`${etcd}.highAvailability.replicas`, count)
const onClass = (name: string): Edit => set(`${etcd}.persistence.volumeClaim.storageClass`, name)
const sqlite = set(store, { database: { embedded: { enabled: true } } })
const noAffinity = unset(`${pods}.scheduling.affinity`)
const claim = set(`${pods}.persistence.dataVolume`, [
  { name: 'data', persistentVolumeClaim: { claimName: 'a' } },
])
const edited = (...edits: readonly Edit[]): Config => applyPatch(startingPoint('ha'), { edits })

test.each<[string, Edit, string, readonly string[]]>([
  ['4 members', members(4), 'warning: Even number of etcd members', ['Use 3', 'Use 5']],
  ['st1', onClass('st1'), 'warning: HDD storage for etcd', ['Use gp3']],
  ['standard', onClass('standard'), 'warning: HDD storage for etcd', ['Use premium-rwo']],
  ['no affinity', noAffinity, 'warning: No anti-affinity', ['Require different nodes']],
  [
    'preferred anti-affinity',
    unset(`${etcd}.scheduling.affinity`),
    'warning: Anti-affinity of etcd is only preferred',
    ['Require different nodes'],
  ],
  ['SQLite', sqlite, 'error: SQLite allows one replica', ['Use 1 replica']],
  [
    'an existing claim',
    claim,
    'error: Replicas cannot share one volume',
    ['Use SQLite on this volume, with 1 replica'],
  ],
])('%s on a first visit is reported by its name', (_, edit, name, fixes) => {
  const [first] = listActionableFindings(viewAt(edited(edit)))
  expect(`${first?.severity}: ${first?.title}`).toBe(name)
  const offered = [first?.fix, ...(first?.alternatives ?? [])].map((fix) => fix?.shortTitle ?? fix?.title)
  expect(offered.slice(0, fixes.length)).toEqual(fixes)
})

const platforms: readonly (Platform | null)[] = [
  null,
  'eks',
  'gke',
  'aks',
  'openshift',
  'bare-metal',
  'k3s',
  'rke2',
  'talos',
  'kind',
  'other',
]

/** Notes about the platform or a default of the chart, not about the starting point. */
const ofPlatform =
  /^(?:eks-dns-port|aks-automatic|pod-security-|storageclass-(?:node-local|speed-unknown|azure-small)|lb-missing|without-host-no-effect|init-container-slow-start)/
/** Private nodes need an open API, and only the user knows its address and who may reach it. */
const left: Readonly<Record<string, readonly string[]>> = {
  'own-nodes': ['lb-public', 'export-server-missing', 'resources-gomemlimit'],
}

test.each(allPresets)('Findings lists nothing about the starting point $id', ({ id }) => {
  const rules = platforms.flatMap((platform) =>
    listActionableFindings(viewAt(startingPoint(id, { platform })))
      .filter(({ rule, severity }) => severity !== 'info' || !ofPlatform.test(rule))
      .map(({ rule }) => rule),
  )
  expect(rules.filter((rule) => !left[id]?.includes(rule))).toEqual([])
})

const anyEdit = fc.oneof(
  fc.integer({ min: 0, max: 6 }).map(members),
  fc.integer({ min: 0, max: 5 }).map((count) => set(`${pods}.highAvailability.replicas`, count)),
  fc.constantFrom('st1', 'gp3', 'nfs').map(onClass),
  fc.constantFrom(
    sqlite,
    noAffinity,
    claim,
    set(`${pods}.highAvailability.leaseDuration`, 5),
    set(`${pods}.resources.requests.memory`, '64Gi'),
    set(`${etcd}.persistence.volumeClaim.size`, '1Gi'),
    set('controlPlane.service.spec.type', 'LoadBalancer'),
    set('nonsense', 1),
  ),
)
const anyConfig = fc.tuple(
  fc.record({ platform: fc.constantFrom(...platforms), nodes: fc.constantFrom(null, 1, 2, 3, 5) }),
  fc.array(anyEdit, { maxLength: 3 }),
)

test.each(allPresets)('status, diagram and counts agree after edits of $id', async ({ id }) => {
  const agree = fc.property(anyConfig, ([cluster, edits]) => {
    const config = applyPatch(startingPoint(id, cluster), { edits })
    const view = viewAt(config)
    const status = assessReadiness(view, config)
    const steps = computeStepStatuses({ view, config, catalog: version.catalog } as WizardState)
    const count = (severity: string) =>
      listActionableFindings(view).filter((finding) => finding.severity === severity).length
    for (const key of ['errors', 'warnings'] as const) {
      const total = count(key === 'errors' ? 'error' : 'warning')
      const stepIds = key === 'errors' ? steps.stepIdPerError : steps.stepIdPerWarning
      const countBadge = (entry: string) => stepIds.filter((step) => step === entry).length
      expect([status[key === 'errors' ? 'errorCount' : 'warningCount'], countBadge('findings')]).toEqual([
        total,
        total,
      ])
      // Each finding is counted at least once, because every step that shows it counts it.
      const badges = Object.keys(steps.summaries).map(countBadge)
      expect(badges.reduce((sum, badge) => sum + badge, 0)).toBeGreaterThanOrEqual(total)
      expect(Math.max(...badges)).toBeLessThanOrEqual(total)
    }
    expect(status.state).not.toBe('ready')
    expect(status.state === 'unchecked' && status.errorCount + status.warningCount > 0).toBe(false)
    const several = combineSafeFixes(config, view, { deriveView: viewAt })
    const after = several ? assessReadiness(viewAt(applyPatch(config, several.patch)), config) : status
    expect(after.errorCount + after.warningCount).toBe(
      status.errorCount + status.warningCount - (several?.fixedCount ?? 0),
    )
    if (status.errorCount === 0) return
    const installation = buildInstallationModel(config, view)
    expect(status.tone).toBe('error')
    const { tone, title } = installation
      ? chooseDiagramHeadline(status, judgeWorstCaseSurvival(installation))
      : status
    expect([tone, title === status.title || title.includes(' is down: ')]).toEqual(['error', true])
    expect(Object.values(steps.summaries).join()).not.toMatch(/survives/i)
  })
  await fc.assert(agree, { numRuns: runsOf(8) })
})

/** The ways to keep the pods of a component apart, sound and unsound. */
function anyPlacement(home: string, app: string): fc.Arbitrary<readonly Edit[]> {
  const matchLabels = { app, release: defaultConfig.release.name }
  const anti = (list: string, weight: number | null, labels = matchLabels): Json => ({
    podAntiAffinity: { [list]: [buildOnePodPerNodeTerm({ matchLabels: labels }, weight)] },
  })
  const affinity = fc.constantFrom<Json>(
    {},
    anti(affinityListKeys.preferred, 100),
    anti(affinityListKeys.required, null),
    anti(affinityListKeys.required, null, { ...matchLabels, app: 'other' }),
  )
  const constraint = fc.record({
    maxSkew: fc.constantFrom(1, 2),
    topologyKey: fc.constantFrom('kubernetes.io/hostname', 'topology.kubernetes.io/zone'),
    whenUnsatisfiable: fc.constantFrom('DoNotSchedule', 'ScheduleAnyway'),
    nodeTaintsPolicy: fc.constantFrom('Ignore', 'Ignore', 'Honor'),
    labelSelector: fc.constant({ matchLabels }),
  })
  return fc
    .tuple(affinity, fc.array(constraint, { maxLength: 1 }), fc.constantFrom(1, 2, 3, 3, 3, 4, 5))
    .map(([terms, spread, count]) => [
      set(`${home}.scheduling.affinity`, terms),
      set(
        `${home}.scheduling.topologySpreadConstraints`,
        spread.map((item) => ({ ...item })),
      ),
      set(`${home}.highAvailability.replicas`, count),
    ])
}

const anyScheduling = fc
  .tuple(
    fc.record({ nodes: fc.constantFrom(null, null, 1, 2, 3, 5, 9), zones: fc.constantFrom(null, 2, 3) }),
    anyPlacement(pods, 'vcluster'),
    fc.oneof(
      anyPlacement(etcd, 'vcluster-etcd'),
      fc.constant([set(store, { etcd: { embedded: { enabled: true } } })]),
    ),
  )
  .map(([cluster, ...edits]) => applyPatch(startingPoint('ha', cluster), { edits: edits.flat() }))

test('an amber diagram has a warning with a fix, and crowded pods have one about anti-affinity', async () => {
  const tones = new Set<string>()
  const agree = fc.property(anyScheduling, (config) => {
    const view = viewAt(config)
    const installation = buildInstallationModel(config, view)
    if (!installation || isUnableToRun(assessReadiness(view, config))) return
    const { tone, crowdedPodNames } = judgeWorstCaseSurvival(installation)
    tones.add(tone)
    const warnings = listActionableFindings(view).filter(({ severity }) => severity === 'warning')
    const fixable = warnings.filter(
      ({ fix, paths }) =>
        fix && /\.(?:affinity|topologySpreadConstraints|replicas)$/.test(paths[0]?.join('.') ?? ''),
    )
    const sharing = warnings.filter(({ rule }) => /antiaffinity-(?:missing|soft)|drops-default/.test(rule))
    expect(tone === 'warning' && fixable.length === 0).toBe(false)
    expect(sharing.length > 0).toBe(crowdedPodNames.length > 0)
  })
  await fc.assert(agree, { numRuns: runsOf(300) })
  expect([...tones].toSorted()).toEqual(['ok', 'plain', 'warning'])
})

test.each<[string | RegExp, Config]>([
  [/cannot share one SQLite|SQLite allows one replica/, edited(sqlite)],
  ['2 pods cannot run', startingPoint('ha', { nodes: 2 })],
  ['1 value to fill in', startingPoint('own-database')],
])('with "%s", neither the diagram nor What if promises anything', async (title, config) => {
  const { user } = await openPage({ config, at: 'scheduling' })
  const picture = within(await screen.findByRole('region', { name: 'What will run' }))
  await picture.findByText(title)
  expect(document.body.textContent).not.toMatch(/survives/i)
  await user.click(picture.getByRole('button', { name: 'What if…' }))
  await screen.findByText(/can be simulated once/)
  expect(screen.queryByRole('region', { name: 'What still works' })).toBeNull()
  expect(screen.queryByRole('table', { name: 'All failures at a glance' })).toBeNull()
})

test('the badge of Findings counts the rows of its list', async () => {
  await openPage({ config: edited(members(4), onClass('st1'), noAffinity), at: 'findings' })
  await screen.findByRole('heading', { name: '3 warnings' })
  expect(document.querySelectorAll('main [data-finding] [data-severity=warning]')).toHaveLength(3)
  await waitFor(() => expect(screen.getByRole('link', { name: /^Findings/ }).textContent).toContain('3'))
})
