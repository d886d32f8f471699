import { expect, test } from 'vitest'
import type { Json } from '../../../core/index.ts'
import type { Lens } from '../../form/step.ts'
import { poolLabelLens, poolNameLens, poolTaintLens, withNodePool } from './node-pool.ts'
import {
  doesAffinityAvoidSpotNodes,
  withoutNodeMatchExpressions,
  customSpotLabelLens,
  hasRequiredNodeAffinity,
  withSpotNodesExcluded,
} from './spot-nodes.ts'

test.each([
  { lens: poolNameLens, valid: ['system'], invalid: ['', 'a=b', 'a-'] },
  { lens: poolLabelLens, valid: ['a.io/pool'], invalid: ['a..io/pool', '-a/pool'] },
  {
    lens: poolTaintLens,
    valid: ['a', 'a:NoExecute', 'a.io/b=cd:NoSchedule'],
    invalid: ['./a', 'a=', '=a', 'a=b=c', 'a:Never', 'a:NoExecute!'],
  },
  { lens: customSpotLabelLens, valid: ['a.io/b=c'], invalid: ['a./b=c', 'a', 'a=b:NoSchedule'] },
])('$lens.name takes only labels that Kubernetes accepts', ({ lens, valid, invalid }) => {
  expect([...valid, ...invalid].filter((text) => lens.findValidationError?.(text) === null)).toEqual(valid)
  expect(lens.type).toBe('string')
})

const linux = { 'kubernetes.io/os': 'linux' }
const [karpenter, unknown] = ['karpenter.sh/nodepool', 'example.com/your-label']
const notReady = { key: 'node.kubernetes.io/not-ready', operator: 'Exists' }

const notIn = (key: string, ...values: string[]) => ({ key, operator: 'NotIn', values })
const terms = (...nodeSelectorTerms: Json[]) => ({
  nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
})
const onNodes = (...lists: Json[][]) => terms(...lists.map((matchExpressions) => ({ matchExpressions })))
const gkeSpot = notIn('cloud.google.com/gke-spot', 'true')
const large = { key: 'size', operator: 'In', values: ['large'] }

test.each<[Lens, Json | undefined, string | undefined, Json | undefined]>([
  [poolNameLens, undefined, 'a', { [unknown]: 'a' }],
  [poolNameLens, { ...linux, team: 'x', [karpenter]: 'b' }, 'a', { ...linux, team: 'x', [karpenter]: 'a' }],
  [poolNameLens, { ...linux, team: 'b' }, undefined, { ...linux, team: '' }],
  [poolLabelLens, undefined, 'team', { team: '' }],
  [poolLabelLens, { ...linux, [karpenter]: 'a' }, 'team', { ...linux, team: 'a' }],
  [poolLabelLens, { team: 'a' }, undefined, { [unknown]: 'a' }],
  [poolTaintLens, undefined, 'a', [{ key: 'a', operator: 'Exists' }]],
  [poolTaintLens, [notReady], 'a=b:NoExecute', [notReady, { key: 'a', value: 'b', effect: 'NoExecute' }]],
  [poolTaintLens, [{ key: 'x' }, { key: 'y' }], 'a=b', [{ key: 'a', value: 'b' }, { key: 'y' }]],
  [poolTaintLens, [{ operator: 'Exists' }, { key: 'x' }], undefined, [{ operator: 'Exists' }]],
  [poolTaintLens, [{ key: 'x' }], undefined, undefined],
  [customSpotLabelLens, onNodes([gkeSpot, large]), 'a=b', onNodes([gkeSpot, large, notIn('a', 'b')])],
  [
    customSpotLabelLens,
    onNodes([notIn('x', 'y')], [large]),
    'a=b',
    onNodes([notIn('a', 'b')], [large, notIn('a', 'b')]),
  ],
  [
    customSpotLabelLens,
    onNodes([notIn('x', 'y', 'z'), notIn('a', 'b')]),
    undefined,
    onNodes([notIn('x', 'y', 'z')]),
  ],
])('a field changes only its part, and shows what was typed (%#)', (lens, before, text, after) => {
  expect(lens.write(before, text)).toEqual(after)
  expect(lens.read(after)).toBe(text)
})

test('without a pool, only the labels that an image needs stay', () => {
  expect(withNodePool({ ...linux, [karpenter]: 'a', team: 'b' }, undefined)).toEqual(linux)
  expect(withNodePool({ team: 'b' }, undefined)).toBeUndefined()
})

test.each<[Json | undefined, boolean, boolean]>([
  [undefined, false, false],
  [onNodes([large, gkeSpot]), true, true],
  [onNodes([gkeSpot], [large]), true, false],
  [onNodes([{ ...gkeSpot, operator: 'In' }]), true, false],
])('spot nodes are avoided only if every term excludes them (%#)', (affinity, restricts, avoids) =>
  expect([hasRequiredNodeAffinity(affinity), doesAffinityAvoidSpotNodes(affinity)]).toEqual([
    restricts,
    avoids,
  ]),
)

test('the labels of spot nodes are replaced in every term, and other rules stay', () => {
  const [old, byName] = [notIn('karpenter.sh/capacity-type', 'spot'), { matchFields: [large] }]
  const preemptible = notIn('cloud.google.com/gke-preemptible', 'true')
  expect(withSpotNodesExcluded(onNodes([old], [large]), 'gke', { isAutoMode: true })).toEqual(
    onNodes([gkeSpot], [gkeSpot, large]),
  )
  expect(withSpotNodesExcluded(undefined, 'gke')).toEqual(onNodes([gkeSpot, preemptible]))
  expect(withoutNodeMatchExpressions(terms({ ...byName, matchExpressions: [old] }))).toEqual(terms(byName))
  expect(withoutNodeMatchExpressions({ podAffinity: { a: 1 }, ...onNodes([old]) })).toEqual({
    podAffinity: { a: 1 },
  })
  expect(withoutNodeMatchExpressions(onNodes([old]))).toBeUndefined()
})
