import { expect, test } from 'vitest'
import type { JsonObject } from '../../core/index.ts'
import { summariseReplicasOrVolume } from './block-summary.ts'

test.each<[string, JsonObject, string]>([
  ['controlPlane.statefulSet.highAvailability', { replicas: 1 }, '1 replica'],
  ['controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability', { replicas: 3 }, '3 members'],
  ['controlPlane.statefulSet.highAvailability', { leaseDuration: 30 }, ''],
  ['controlPlane.statefulSet.persistence.volumeClaim', { size: '10Gi' }, '10 Gi'],
  ['controlPlane.statefulSet.labels', { size: '10Gi' }, ''],
])('%s %j', (path, block, words) => expect(summariseReplicasOrVolume(path.split('.'), block)).toBe(words))
