import { expect, test } from 'vitest'
import { applyPatch } from '../../apply.ts'
import { defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { resolveRuleId } from './renamed.ts'

const version = await loadChartOfMinor('0.36')

test('muting an old rule ID hides only what that rule reported', () => {
  if (!version) throw new Error('no such version')
  const overrides = {
    controlPlane: { coredns: { embedded: true }, backingStore: { etcd: { embedded: { enabled: true } } } },
  }
  const muted = (rule: string): number =>
    derive(applyPatch(defaultConfig, { overrides, mutes: { [rule]: 'known' } }), version).mutedFindings.length
  expect([muted('embedded-licence'), muted('coredns-embedded-licence'), muted('db-licence')]).toEqual([
    1, 1, 0,
  ])
  expect(muted('image-pro-no-licence')).toBe(2)
  expect([resolveRuleId('db-licence'), resolveRuleId('constructor')]).toEqual([
    'image-pro-no-licence',
    'constructor',
  ])
})
