import { expect, test } from 'vitest'
import { buildInstallationModel, judgeWorstCaseSurvival } from '../../../core/cluster/failures/index.ts'
import { applyPatch, type JsonObject, type Config } from '../../../core/index.ts'
import { clicked, firstVisit, inputOf, resultOf, typed, viewOf } from '../../actions/wander.fixture.ts'
import { podComponentPaths, type PodComponentId, getReplicasPath } from '../../form/pod-components.ts'
import { summariseStep } from '../summaries.ts'
import { zoneSwitch } from './zones.ts'

const on = clicked(firstVisit(), 'zone-failure: on')
const answerOf = (config: Config) => zoneSwitch.read(inputOf(config))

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
  expect([weak, clicked(weak, 'zone-failure: on')].map(answerOf)).toEqual(['off', 'on'])
})

test('it is off with two zones, or if CoreDNS may share one', () => {
  expect(answerOf(applyPatch(on, { cluster: { zones: 2 } }))).toBe('off')
  expect(answerOf(typed(on, `${podComponentPaths.coredns}.topologySpreadConstraints`, []))).toBe('off')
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
  [clicked(on, 'store: sqlite'), 'Needs several replicas, which SQLite cannot have.'],
  [pods('etcd', 4), 'Needs 3 or 5 etcd members, so that two zones have a majority.'],
  [pods('coredns', 1), 'Needs at least 2 CoreDNS replicas.'],
  [pods('controlPlane', 1), 'Needs at least 2 control-plane replicas.'],
])('the switch says why it cannot be on (%#)', (config, obstacle) => {
  const input = inputOf(config)
  expect(zoneSwitch.explainUnavailable?.(config, input.view)).toBe(obstacle)
  expect([answerOf(config), zoneSwitch.describeForStepList?.(input)]).toEqual(
    obstacle ? ['off', ''] : ['on', 'or a zone'],
  )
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
