import { expect, test } from 'vitest'
import { parseVersion } from './semver.ts'
import { satisfiesVersionRange } from './semver-range.ts'

test.each([
  ['^1.2.3', ['1.2.3', '1.9.0'], ['1.2.2', '2.0.0']],
  ['^0.30.2', ['0.30.2', '0.30.9'], ['0.30.1', '0.31.0']],
  ['^0.0.3', ['0.0.3'], ['0.0.4', '0.1.0']],
  ['^0', ['0.0.1', '0.31.0'], ['1.0.0']],
  ['~0.30.2', ['0.30.9'], ['0.31.0']],
  ['0.30.x', ['0.30.0', '0.30.9'], ['0.29.9', '0.31.0']],
  ['>0.30', ['0.31.0'], ['0.30.9']],
  ['<=0.30', ['0.30.9'], ['0.31.0']],
  ['0.29 - 0.30 || 0.36.1', ['0.29.0', '0.30.9', '0.36.1'], ['0.31.0', '0.36.2']],
  ['>=1.20', ['v1.34.1+k3s1'], ['v1.34.1-eks-1']],
  ['>=1.20-0', ['v1.34.1-eks-1'], ['v1.19.9-eks-1']],
])('%s allows %j, but not %j', (constraint, allowed, others) => {
  const matching = [...allowed, ...others].filter((version) =>
    satisfiesVersionRange(constraint, parseVersion(version)),
  )
  expect(matching).toEqual(allowed)
})
