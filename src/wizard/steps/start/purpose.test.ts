import { expect, test } from 'vitest'
import { buildConfirmingPatch, resolvePurpose, type Config } from '../../../core/index.ts'
import { acted, clicked, faultsOf, firstVisit } from '../../actions/wander.fixture.ts'

const forgetful = clicked(firstVisit(), 'store: sqlite', 'volume: none')
const stated = (config: Config, intent: Config['cluster']['intent']) =>
  acted(config, { type: 'edit', patch: buildConfirmingPatch(config, ['purpose'], { cluster: { intent } }) })

test('a cluster for production that would lose its data has warnings, until it is not for production', () => {
  expect(faultsOf(forgetful)).toContain('store-sqlite-production')
  expect(faultsOf(stated(forgetful, 'development'))).toEqual([])
})

test('a starting point brings its purpose, unless the user has stated one', () => {
  const small = [forgetful, stated(forgetful, 'production')].map((config) =>
    clicked(config, 'preset: try-out'),
  )
  expect(small.map(resolvePurpose)).toEqual(['development', 'production'])
})

test('a detour leaves no trace in the facts', () => {
  expect(clicked(firstVisit(), 'store: sqlite', 'store: deployed-etcd').cluster).toEqual(firstVisit().cluster)
})

test('a held purpose survives other edits, and keeps the other confirmed facts', () => {
  const named = acted(firstVisit(), { type: 'edit', patch: buildConfirmingPatch(firstVisit(), ['name']) })
  const held = clicked(named, 'store: sqlite', 'quota: on')
  expect([resolvePurpose(held), held.cluster.confirmed]).toEqual(['production', ['name', 'purpose']])
  expect(clicked(held, 'store: deployed-etcd').cluster).toEqual(named.cluster)
})

test('the values of a team bring their purpose', () =>
  expect(resolvePurpose(acted(firstVisit(), { type: 'team', title: 'Ours', values: {} }))).toBe(
    'development',
  ))
