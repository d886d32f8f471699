import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { commandsIn, withoutGuard, factsOf } from './stand-ins.fixture.ts'
import { volumeProcedures } from './volumes.ts'

const withPods = (statefulSet: JsonObject) =>
  factsOf(nestedValues({ 'controlPlane.statefulSet': statefulSet }))
const hostPath = { volumeClaim: { enabled: false }, dataVolume: [{ name: 'data', hostPath: { path: '/a' } }] }

test.each([
  ['a hostPath', () => withPods({ persistence: hostPath })],
  ['no replicas', () => withPods({ highAvailability: { replicas: 0 } })],
  ['an external database', () => factsOf('PostgreSQL')],
])('a control plane with %s has no claim to back up or restore', async (_, facts) => {
  const { backUp, restore } = volumeProcedures
  expect([backUp(await facts(), []), restore(await facts())]).toEqual([[], []])
})

test('a restored claim has the class of the data, and other claims stay', async () => {
  const volumeClaimTemplates = ['logs', 'data'].map((name) => ({
    metadata: { name },
    spec: { storageClassName: `for-${name}` },
  }))
  const script = commandsIn(
    volumeProcedures.restore(await withPods({ persistence: { volumeClaimTemplates } })),
  ).join()
  expect(script).toContain('"storageClassName":"for-data"')
  expect(withoutGuard(script)).not.toContain('logs')
})
