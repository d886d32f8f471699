import { describe, expect, it } from 'vitest'
import { HelmError } from '../context.ts'
import { addKubeVipCapabilities } from './kube-vip.ts'

const both = ['NET_ADMIN', 'NET_RAW']

describe('addKubeVipCapabilities', () => {
  it.each([
    [{}, { capabilities: { add: both } }],
    [
      { runAsUser: 0, capabilities: null },
      { runAsUser: 0, capabilities: { add: both } },
    ],
    [{ capabilities: { drop: ['ALL'] } }, { capabilities: { drop: ['ALL'], add: both } }],
    [
      { capabilities: { add: ['NET_RAW', 'CHOWN', 'CHOWN'] } },
      { capabilities: { add: ['NET_RAW', 'CHOWN', 'NET_ADMIN'] } },
    ],
    [{ capabilities: { add: [1, '1'] } }, { capabilities: { add: [1, '1', ...both] } }],
    [{ capabilities: [] }, { capabilities: { add: both } }],
  ])('%j becomes %j', (given, expected) => expect(addKubeVipCapabilities(given)).toEqual(expected))

  it.each([[undefined], [{ capabilities: 'all' }], [{ capabilities: { add: 'CHOWN' } }]])(
    'refuses %j',
    (input) => expect(() => addKubeVipCapabilities(input)).toThrow(HelmError),
  )
})
