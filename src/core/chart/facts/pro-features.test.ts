import { expect, test } from 'vitest'
import { findProFeatureOfSetting, findRelatedProFeature } from './pro-features.ts'

test.each([
  ['privateNodes.enabled', '0.36', 'free'],
  ['privateNodes.enabled', '0.26', undefined],
  ['controlPlane.backingStore.database.external.enabled', '0.20', 'prod'],
  ['controlPlane.backingStore.database.external', '0.36', undefined],
  ['integrations.netris.enabled', '0.36', 'scale'],
  ['experimental.sleepMode.enabled', '0.23', 'dev'],
  ['telemetry.enabled', '0.36', undefined],
])('%s in %s needs %s', (path, minor, tier) => {
  expect(findProFeatureOfSetting(path.split('.'), minor)?.tier).toBe(tier)
})

test.each([
  ['sleep.auto.afterInactivity', 'dev', 'dev'],
  ['integrations.istio.sync.toHost.gateways.enabled', undefined, 'prod'],
  ['integrations.metricsServer.enabled', undefined, undefined],
])('%s is a part of a feature of %s, and an option of a feature of %s', (path, above, around) => {
  expect(findProFeatureOfSetting(path.split('.'), '0.36')?.tier).toBe(above)
  expect(findRelatedProFeature(path.split('.'), '0.36')?.tier).toBe(around)
})
