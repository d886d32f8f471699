import { expect, test } from 'vitest'
import type { Platform } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { findValueCorrection } from '../corrections.ts'
import { nestedValues, renderedState } from '../rendered-release.fixture.ts'
import { listFileOwnerEffects } from './file-owners.ts'

const etcd = 'controlPlane.backingStore.etcd.deploy'
const podContext = `${etcd}.statefulSet.security.podSecurityContext`

async function changeEtcd(context: JsonObject, storageClass: string, platform: Platform | null = null) {
  const values = {
    [`${etcd}.enabled`]: true,
    [`${etcd}.statefulSet.persistence.volumeClaim`]: { storageClass },
  }
  const from = await renderedState('0.36', nestedValues(values))
  const to = {
    ...(await renderedState('0.36', nestedValues({ ...values, [podContext]: context }))),
    platform,
  }
  return { from, to, effects: listFileOwnerEffects(from, to) }
}

test.each<[string, Platform | null, string]>([
  ['local-path', null, 'warning fsgroup-ignored'],
  ['microk8s-hostpath', null, 'warning fsgroup-ignored'],
  ['', 'k3s', 'warning fsgroup-ignored'],
  ['standard', 'kind', 'warning fsgroup-ignored'],
  ['standard', 'gke', 'info fsgroup-not-checked'],
  ['', null, 'info fsgroup-not-checked'],
])('a new user of etcd on the class "%s" of %s: %s', async (storageClass, platform, expected) => {
  const { effects } = await changeEtcd({ runAsUser: 7, fsGroup: 7 }, storageClass, platform)
  expect(effects.map(({ severity, name }) => `${severity} ${name}`)).toEqual([expected])
})

test('the same user has no effect', async () =>
  expect((await changeEtcd({ fsGroup: 7 }, 'local-path')).effects).toEqual([]))

test('a missing fsGroup is set for etcd, not for the control plane', async () => {
  const { from, to, effects } = await changeEtcd({ runAsUser: 7 }, 'gp3')
  expect(effects.flatMap((effect) => findValueCorrection(from, to, effect)?.edits)).toEqual([
    { op: 'set', path: `${podContext}.fsGroup`.split('.'), value: 7 },
  ])
})
