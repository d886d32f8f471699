import { expect, test } from 'vitest'
import { defects, listNewerFixedVersions, hasDefect } from './defects.ts'

test.each([
  ['runtime-classes-group', ['0.21.0', '0.23.3', '0.23'], ['0.20.6', '0.24.0']],
  ['platform-key-binding', ['0.22', '0.23.2', '0.24.1'], ['0.23.3', '0.23', '0.24.2', '0.25.0']],
  ['service-range-fallback', ['0.23', '0.24.1', '0.25.0'], ['0.24', '0.25.1', '0.26.0']],
  ['single-ip-family', ['0.24', 'v0.25.1'], ['0.24.1', '0.25.0', '0.25', '0.26.0']],
  ['netpol-api-blocked', ['0.31.0', '0.32', '0.33.1'], ['0.30', '0.33.2', '0.33']],
  [
    'certificates-not-renewed',
    ['0.26.0', '0.30', '0.31.2', '0.32.1'],
    ['0.25', '0.31.3', '0.32.2', '0.33.0'],
  ],
  ['metrics-server-restart', ['0.37.0'], ['0.36', '0.37.1']],
] as const)('%s is in %j, and not in %j', (id, affected, others) => {
  expect([...affected, ...others].filter((version) => hasDefect(version, id))).toEqual(affected)
})

test('an older release is not named as a fix', () => {
  expect(listNewerFixedVersions('0.25.0', defects['service-range-fallback'])).toEqual(['0.25.1'])
})
