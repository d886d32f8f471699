import { expect, test } from 'vitest'
import type { Config, JsonObject } from '../../../core/index.ts'
import { fixesOf } from '../../actions/moves.fixture.ts'
import { acted, clicked, firstVisit, typed } from '../../actions/wander.fixture.ts'

const claim = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim'
const deployed = typed(typed(firstVisit(), `${claim}.size`, '50Gi'), `${claim}.storageClass`, 'fast')
const embedded = clicked(deployed, 'store: embedded-etcd')

function pasteAndKeep(config: Config, key: string, value: JsonObject, title: string): JsonObject {
  const path = ['controlPlane', 'backingStore', 'etcd', key]
  const pasted = acted(config, {
    type: 'edit-without-follow-ups',
    patch: { edits: [{ op: 'set', path, value }] },
  })
  const patch = fixesOf(pasted).find(({ fix }) => fix.title === title)?.fix.patch ?? {}
  return acted(pasted, { type: 'fix', patch }).overrides
}

test('keeping a pasted store equals its radio button, plus the pasted settings', () => {
  expect(
    pasteAndKeep(deployed, 'embedded', { enabled: true, snapshotCount: 5 }, 'Keep embedded etcd'),
  ).toEqual(typed(embedded, 'controlPlane.backingStore.etcd.embedded.snapshotCount', 5).overrides)
  const snippet = { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } }
  expect(pasteAndKeep(embedded, 'deploy', snippet, 'Keep deployed etcd')).toEqual(deployed.overrides)
})

test('keeping the earlier store takes the paste back', () => {
  expect(pasteAndKeep(deployed, 'embedded', { enabled: true }, 'Keep deployed etcd')).toEqual(
    deployed.overrides,
  )
  expect(pasteAndKeep(embedded, 'deploy', { enabled: true }, 'Keep embedded etcd')).toEqual(
    embedded.overrides,
  )
})
