import { expect, test } from 'vitest'
import { installationOf, worstCaseOf } from '../../../core/cluster/failures/index.ts'
import { apply, type Config, type JsonObject } from '../../../core/index.ts'
import { clicked, firstVisit, inputOf, resultOf, typed, viewOf } from '../../actions/wander.fixture.ts'
import { homes } from '../../form/components.ts'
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
  const installation = installationOf(after, viewOf(after))
  expect([before, after].map(answerOf)).toEqual(['off', 'on'])
  expect(installation?.zones).toHaveLength(3)
  expect(installation && worstCaseOf(installation).title).toMatch(/or a zone$/)
})

test.each<JsonObject>([
  {},
  { minDomains: 2 },
  { minDomains: 3, maxSkew: 2 },
  { minDomains: 3, matchLabelKeys: ['apps.kubernetes.io/pod-index'] },
])('a required spread of etcd with %j is not enough, and a click mends it', (fields) => {
  const weak = typed(on, `${homes.etcd}.scheduling.topologySpreadConstraints`, [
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
  expect(answerOf(apply(on, { cluster: { zones: 2 } }))).toBe('off')
  expect(answerOf(typed(on, `${homes.coredns}.topologySpreadConstraints`, []))).toBe('off')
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
      .checks.map(({ title }) => title)
      .filter((title) => title.includes('zones')),
  )
  expect(titles).toEqual([[], ['The nodes are in 3 zones']])
})
