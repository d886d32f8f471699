import { expect, test } from 'vitest'
import { poolLabel, poolName, poolTaint } from './node-pool.ts'
import { ownSpotLabel } from './spot-nodes.ts'

test.each([
  { lens: poolName, valid: ['system'], invalid: ['a=b', 'a-'] },
  { lens: poolLabel, valid: ['a.io/pool'], invalid: ['a..io/pool', '-a/pool'] },
  {
    lens: poolTaint,
    valid: ['a', 'a:NoExecute', 'a.io/b=c:NoSchedule'],
    invalid: ['./a', 'a=', 'a=b=c', 'a:Never'],
  },
  { lens: ownSpotLabel, valid: ['a.io/b=c'], invalid: ['a./b=c', 'a', 'a=b:NoSchedule'] },
])('$lens.name takes only labels that Kubernetes accepts', ({ lens, valid, invalid }) => {
  expect([...valid, ...invalid].filter((text) => lens.rejection?.(text) === null)).toEqual(valid)
})
