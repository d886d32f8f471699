import { expect, test } from 'vitest'
import { getDottedValue } from '../form/conditions.ts'
import { fixesOf } from './moves.fixture.ts'
import { acted, clicked, faultsOf, firstVisit, typed } from './wander.fixture.ts'
import type { Config } from '../../core/index.ts'

const budget = 'controlPlane.advanced.podDisruptionBudget'
const tls = 'controlPlane.backingStore.etcd.external.tls'
const mountsOf = ({ overrides }: Config) =>
  getDottedValue(overrides, 'controlPlane.statefulSet.persistence.addVolumeMounts')
const external = (): Config => clicked(firstVisit(), 'store: external-etcd')

test('minAvailable replaces our maxUnavailable until it is emptied, but not that of the user', () => {
  const config = typed(firstVisit(), `${budget}.minAvailable`, 2)
  expect(getDottedValue(config.overrides, budget)).toEqual({ enabled: true, minAvailable: 2 })
  expect(typed(config, `${budget}.minAvailable`, undefined).overrides).toEqual(firstVisit().overrides)
  const own = typed(firstVisit(), `${budget}.maxUnavailable`, '30%')
  expect(faultsOf(typed(own, `${budget}.minAvailable`, 2))).toContain('pdb-both')
})

test.each([
  ['/etc/etcd', '/etc/etcd'],
  ['/etc', '/etc/etcd-client'],
  ['/a/../data', '/etc/etcd-client'],
])('with the certificates of an external etcd in %s, the mount is at %s', (folder, mountPath) => {
  const config = ['caFile', 'certFile', 'keyFile'].reduce(
    (before, key) => typed(before, `${tls}.${key}`, `${folder}/${key}`),
    external(),
  )
  expect(mountsOf(config)).toMatchObject([{ mountPath }])
})

test('the fix for an unmounted certificate keeps the typed path', () => {
  const config = typed(external(), `${tls}.keyFile`, '/etc/etcd/client.key')
  const patch = fixesOf(config).find(({ finding }) => finding.rule === 'external-etcd-tls')?.fix.patch ?? {}
  const fixed = acted(config, { type: 'fix', patch })
  expect(getDottedValue(fixed.overrides, `${tls}.keyFile`)).toBe('/etc/etcd/client.key')
  expect(faultsOf(fixed)).not.toContain('external-etcd-tls')
})
