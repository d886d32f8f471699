import { expect, test } from 'vitest'
import { buildInstallationModel, judgeWorstCaseSurvival } from '../../../core/cluster/failures/index.ts'
import { applyPatch, asList, asMap, type JsonObject, type Config } from '../../../core/index.ts'
import { acted, clicked, firstVisit, inputOf, resultOf, typed, viewOf } from '../../actions/wander.fixture.ts'
import { podComponentPaths, type PodComponentId, getReplicasPath } from '../../form/pod-components.ts'
import { summariseStep } from '../summaries.ts'
import { findZoneGap, zoneSwitch } from './zones.ts'
import { learn } from '../../actions/hosts.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'

const on = clicked(firstVisit(), 'zone-failure: on')
const answerOf = (config: Config) => zoneSwitch.read(inputOf(config))
const describeSwitch = (config: Config) => findZoneGap(inputOf(config))?.kind ?? answerOf(config)

test.each([
  'chart: 0.20',
  'chart: 0.24',
  'failures: two',
  'store: embedded-etcd',
  'store: external-database',
])('after %s, one click survives the failure of one of three zones', (click) => {
  const before = clicked(firstVisit(), click)
  const after = clicked(before, 'zone-failure: on')
  const installation = buildInstallationModel(after, viewOf(after))
  expect([before, after].map(answerOf)).toEqual(['off', 'on'])
  expect(installation?.zones).toHaveLength(3)
  expect(installation && judgeWorstCaseSurvival(installation).title).toMatch(/or a zone$/)
})

test.each<JsonObject>([
  {},
  { minDomains: 2 },
  { minDomains: 3, maxSkew: 2 },
  { minDomains: 3, matchLabelKeys: ['apps.kubernetes.io/pod-index'] },
])('a required spread of etcd with %j is not enough, and a click mends it', (fields) => {
  const weak = typed(on, `${podComponentPaths.etcd}.scheduling.topologySpreadConstraints`, [
    {
      maxSkew: 1,
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app: 'vcluster-etcd' } },
      ...fields,
    },
  ])
  expect([weak, clicked(weak, 'zone-failure: on')].map(describeSwitch)).toEqual(['rules', 'on'])
})

const pasted = learn(firstVisit(), 'three zones')

test('after a paste of three zones, only CoreDNS lacks its rule, and Off leaves none required', () => {
  const completed = clicked(pasted, 'zone-failure: on')
  expect([pasted, completed].map(describeSwitch)).toEqual(['dns-rule', 'on'])
  expect(JSON.stringify(clicked(completed, 'zone-failure: off').overrides)).not.toContain('minDomains')
})

test('Off leaves a hand-written rule alone', () => {
  const path = `${podComponentPaths.etcd}.scheduling.topologySpreadConstraints`
  const rules = asList(getDottedValue(on.overrides, path)).map((rule) => ({ ...asMap(rule), maxSkew: 2 }))
  const off = clicked(typed(on, path, rules), 'zone-failure: off')
  expect([answerOf(off), getDottedValue(off.overrides, path)]).toEqual(['off', rules])
})

test.each([
  ['preset: large'],
  ['preset: large', 'store: deployed-etcd'],
  ['preset: large', 'preset: ha'],
  ['preset: try-out', 'preset: large'],
  ['store: sqlite', 'store: embedded-etcd'],
  ['store: sqlite', 'failures: one'],
  ['failures: none', 'failures: two'],
  ['chart: 0.20'],
])('both answers survive %s, %s', (...clicks) => {
  const answered = [on, learn(on, 'three zones'), { ...clicked(pasted, 'zone-failure: off'), aside: [] }]
  expect(answered.map((config) => describeSwitch(clicked(config, ...clicks)))).toEqual(['on', 'on', 'off'])
})

test.each([
  { away: 'store: sqlite', back: 'store: deployed-etcd' },
  { away: 'failures: none', back: 'failures: one' },
  { away: 'preset: try-out', back: 'preset: ha' },
])('$away sets the rules aside, also while the facts change', ({ away, back }) => {
  expect(answerOf(clicked(pasted, away))).toBe('off')
  expect(answerOf(clicked(learn(clicked(pasted, away), 'two zones'), back))).toBe('off')
  const single = clicked(learn(on, 'three zones'), away)
  expect(answerOf(single)).toBe('off')
  const unknown = acted(single, { type: 'edit', patch: { cluster: { zones: null } } })
  expect(describeSwitch(clicked(unknown, back))).toBe('on')
  const declined = clicked(on, 'zone-failure: off', away)
  expect(describeSwitch(clicked(learn(declined, 'three zones'), back))).toBe('off')
})

test('None leaves no rule about zones behind', () => {
  expect(resultOf(clicked(on, 'failures: none'))).toEqual(resultOf(clicked(firstVisit(), 'failures: none')))
})

test('Small leaves no required spread behind', () => {
  expect(JSON.stringify(clicked(on, 'preset: try-out').overrides)).not.toContain('minDomains')
})

test('Install then asks for three zones', () => {
  const titles = [firstVisit(), on].map((config) =>
    viewOf(config)
      .manualHostChecks.map(({ title }) => title)
      .filter((title) => title.includes('zones')),
  )
  expect(titles).toEqual([[], ['The nodes are in 3 zones']])
})

const pods = (part: PodComponentId, count: number) => typed(on, getReplicasPath(part), count)

test.each<[Config, string | null]>([
  [on, null],
  [applyPatch(on, { cluster: { zones: 3 } }), null],
  [applyPatch(on, { cluster: { zones: 2 } }), 'Needs a host cluster with 3 zones.'],
  [typed(on, 'typo', 1), 'Needs values that Helm accepts.'],
  [
    applyPatch(on, { edits: [{ op: 'unset', path: ['controlPlane', 'backingStore'] }] }),
    'Needs several replicas, which SQLite cannot have.',
  ],
  [pods('etcd', 4), 'Needs 3 or 5 etcd members, so that two zones have a majority.'],
  [pods('coredns', 1), 'Needs at least 2 CoreDNS replicas.'],
  [pods('controlPlane', 1), 'Needs at least 2 control-plane replicas.'],
])('the switch stays on with its reason, and is unavailable only once it is off (%#)', (config, obstacle) => {
  const input = inputOf(config)
  expect(findZoneGap(input)?.reason ?? null).toBe(obstacle)
  expect([answerOf(config), zoneSwitch.describeForStepList?.(input)]).toEqual([
    'on',
    obstacle ? '' : 'or a zone',
  ])
  const off = clicked(config, 'zone-failure: off')
  expect([answerOf(off), zoneSwitch.explainUnavailable?.(off, inputOf(off).view)]).toEqual(['off', obstacle])
})

test('turned off in a file, the spread is preferred again', () =>
  expect(resultOf(clicked(applyPatch(on, { aside: [] }), 'zone-failure: off'))).toEqual(
    resultOf(firstVisit()),
  ))

test('the step list continues only a tolerance with "or a zone", not an outage', () => {
  const describe = (config: Config) => summariseStep('high-availability', viewOf(config), config)
  expect(describe(on)).toContain('Tolerates one failed node, or a zone')
  expect(describe(applyPatch(on, { cluster: { nodes: 1 } }))).not.toContain('or a zone')
})

test('Large keeps the rules although Helm rejects the values', () =>
  expect(describeSwitch(typed(clicked(typed(on, 'typo', 1), 'preset: large'), 'typo', undefined))).toBe('on'))
