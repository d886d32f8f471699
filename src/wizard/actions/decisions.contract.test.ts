import { expect, test } from 'vitest'
import { applyPatch, type Config, defaultConfig } from '../../core/index.ts'
import { getDottedValue, withDottedValue } from '../form/conditions.ts'
import { podComponentPaths } from '../form/pod-components.ts'
import { hasRequiredZoneRules } from '../steps/high-availability/zone-rules.ts'
import { withDetectedPreset } from '../steps/start/detect-preset.ts'
import { buildEditorChangePatch } from '../steps/start/open-file.ts'
import { learn } from './hosts.fixture.ts'
import { fixesOf, reloaded } from './moves.fixture.ts'
import { acted, clicked, faultsOf, filled, firstVisit, typed, viewOf } from './wander.fixture.ts'

const eks = clicked(firstVisit(), 'platform: eks')
const classPath = `${podComponentPaths.etcd}.persistence.volumeClaim.storageClass`
const readClass = ({ overrides }: Config) => getDottedValue(overrides, classPath)

function editText(config: Config, from: string, to: string): Config {
  const text = viewOf(config).valuesYaml
  const patch = buildEditorChangePatch(config, text.replace(from, to), text)
  return acted(config, { type: 'edit-without-follow-ups', patch })
}

test.each([
  { how: 'typed again', name: 'gp3', config: typed(eks, classPath, 'gp3') },
  {
    how: 'typed in the editor',
    name: 'gp3',
    config: editText(editText(eks, ': gp3', ': gp'), ': gp', ': gp3'),
  },
  {
    how: 'typed before a paste into the editor',
    name: 'gp3',
    config: editText(
      typed(eks, classPath, 'gp3'),
      'experimental:',
      'telemetry:\n  enabled: false\nexperimental:',
    ),
  },
  {
    how: 'typed for another store',
    name: 'gp3',
    config: clicked(typed(eks, classPath, 'gp3'), 'preset: large', 'store: deployed-etcd'),
  },
  {
    how: 'from a link',
    name: 'ebs-sc',
    config: applyPatch(eks, { overrides: withDottedValue(eks.overrides, classPath, 'ebs-sc') }),
  },
])('a class $how stays, although the starting point agrees with it', ({ name, config }) => {
  const draft = reloaded(learn(config, 'three zones')) ?? defaultConfig
  expect(readClass(learn(draft, 'two zones'))).toBe(name)
})

test('a host that contradicts the answers gives findings, whose fixes end them', () => {
  const chosen = clicked(typed(eks, classPath, 'ebs-sc'), 'zone-failure: on')
  let config = learn(chosen, 'three zones', 'two zones')
  expect(config.overrides).toEqual(chosen.overrides)
  expect(faultsOf(config)).toContain('spread-needs-zones')
  for (let round = 0; round < 5; round++) {
    const { fix } = fixesOf(config).find(({ finding }) => finding.severity !== 'info') ?? {}
    if (fix) config = acted(config, { type: 'fix', patch: fix.patch })
  }
  expect([readClass(config), faultsOf(config)]).toEqual(['quick', []])
})

const withSetUps = clicked(firstVisit(), 'which-nodes: no-spot', 'network-isolation: on', 'etcd-backups: s3')

test.each(['forget', 'node names', 'a new node'] as const)(
  'less knowledge (%s) changes nothing, also later',
  (event) => {
    const known = learn(withSetUps, 'three zones')
    const [expected, actual] = [known, learn(known, event)].map(
      (config) => clicked(acted(config, { type: 'name', name: 'larch' }), 'chart: 0.35').overrides,
    )
    expect(actual).toEqual(expected)
  },
)

test('after Forget, what nobody chose follows the next host or platform', () => {
  const forgotten = learn(withSetUps, 'three zones', 'forget')
  for (const host of ['two zones', 'gke'] as const)
    expect(learn(forgotten, host).overrides).toEqual(learn(withSetUps, host).overrides)
  expect(clicked(forgotten, 'platform: aks').overrides).toEqual(
    clicked(withSetUps, 'platform: aks').overrides,
  )
})

test('facts change no value of a running release', () => {
  const { chart, overrides } = withSetUps
  const draft = applyPatch(withSetUps, { cluster: { previous: { chart, values: overrides } } })
  expect(withDetectedPreset(draft).start.presetId).toBeNull()
  for (const config of [draft, withDetectedPreset(draft)])
    expect(learn(config, 'three zones').overrides).toEqual(overrides)
})

test('a pasted platform replaces our label of a pool, but not a typed one', () => {
  const pool = filled(clicked(firstVisit(), 'which-nodes: pool'), 'Node pool', 'infra')
  const selectors = [pool, filled(pool, 'Label of the pool', 'karpenter.sh/nodepool')].map((config) =>
    getDottedValue(
      learn(config, 'gke').overrides,
      `${podComponentPaths.controlPlane}.scheduling.nodeSelector`,
    ),
  )
  expect(selectors).toEqual([
    { 'cloud.google.com/gke-nodepool': 'infra' },
    { 'karpenter.sh/nodepool': 'infra' },
  ])
})

test('a typed class returns with its volume, although the facts have changed meanwhile', () => {
  const external = learn(clicked(typed(eks, classPath, 'gp3'), 'store: external-etcd'), 'three zones')
  expect(readClass(clicked(external, 'store: deployed-etcd'))).toBe('gp3')
})

function applyFix(config: Config, rule: string): Config {
  const { fix } = fixesOf(config).find(({ finding }) => finding.rule === rule) ?? {}
  if (!fix) throw new Error(`No fix for ${rule}`)
  return acted(config, { type: 'fix', patch: fix.patch })
}

test('after the fix for a hard disk, the class follows the platform again; a typed one stays, with a warning', () => {
  const gke = clicked(firstVisit(), 'platform: gke')
  const fixed = applyFix(typed(gke, classPath, 'standard'), 'storageclass-hdd')
  expect(readClass(clicked(fixed, 'platform: eks'))).toBe('gp3')
  const retyped = clicked(typed(gke, classPath, 'dynamic-rwo'), 'platform: eks')
  expect(readClass(retyped)).toBe('dynamic-rwo')
  expect(readClass(applyFix(retyped, 'storageclass-other-cloud'))).toBe('gp3')
})

test('facts propose no required zone rule for one replica, in either order', () => {
  for (const click of ['store: sqlite', 'failures: none']) {
    const factsLast = learn(clicked(eks, click), 'three zones')
    expect(hasRequiredZoneRules(factsLast.overrides)).toBe(false)
    expect(hasRequiredZoneRules(clicked(factsLast, 'failures: one').overrides)).toBe(true)
  }
})

test('typed replicas bring the zone answer back, but never set it aside or undo Off', () => {
  const replicasPath = `${podComponentPaths.controlPlane}.highAvailability.replicas`
  const on = clicked(eks, 'zone-failure: on')
  const typedBack = typed(clicked(on, 'failures: none'), replicasPath, 3)
  const typedOne = typed(on, replicasPath, 1)
  const off = typed(clicked(typedOne, 'zone-failure: off'), replicasPath, 3)
  const configs = [clicked(typedBack, 'failures: one'), typedOne, off]
  expect(configs.map(({ overrides }) => hasRequiredZoneRules(overrides))).toEqual([true, true, false])
})
