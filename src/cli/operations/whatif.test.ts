import { expect, test } from 'vitest'
import { simulateFailure } from './whatif.ts'

const file = (text: string) => [{ name: 'values', text }]

test('a failed node has its answers', async () => {
  expect(await simulateFailure({ file: file('{}'), nodes: 2, nodeOff: ['1'] })).toMatchObject({
    kind: 'pods',
    report: { outlives: { node: 'no' }, off: { nodes: ['1'] } },
    stderrLines: [],
  })
})

test('rejected values have only notes', async () => {
  expect(await simulateFailure({ file: file('sync: {toHots: {}}'), chart: '0.36' })).toEqual({
    ok: false,
    stderrLines: [expect.stringMatching(/^values:1:\d+: /)],
  })
})

test('machines have all fields of the published type', async () => {
  expect(await simulateFailure({ file: file('controlPlane: {standalone: {enabled: true}}') })).toMatchObject({
    kind: 'machines',
    report: { outlives: { node: 'no', zone: 'no' }, pods: [], off: null },
  })
})
