import { expect, test } from 'vitest'
import type { Json, JsonObject } from '../../text/json.ts'
import { compareTrial, type TrialDifference } from './compare.ts'

const inFile = (source: string, ...objects: JsonObject[]) => objects.map((object) => ({ source, object }))
const summary = (...manifests: Parameters<typeof compareTrial>): string[] =>
  compareTrial(...manifests).map(({ kind, path }) => `${kind} ${path.join('.')}`)

const [a, b, c] = [{ name: 'a' }, { name: 'b' }, { name: 'c' }]

test.each<[string, Json, Json, string[]]>([
  ['equal values', { a: [1] }, { a: [1] }, []],
  ['a map that is now a scalar', { a: 1 }, 1, ['gone 0.v']],
  ['a list that is now a map', [1], { a: 1 }, ['gone 0.v']],
  ['a scalar that is now a list', 1, [1], ['changed 0.v']],
  ['null that is now a map', null, { a: 1 }, ['changed 0.v']],
  ['an inserted item', [1, 2], [0, 1, 2], ['added 0.v']],
  ['a removed item', [1, 2, 3], [1, 3], ['gone 0.v.1']],
  ['one of two equal items removed', [1, 1], [1], ['ambiguous 0.v.0', 'ambiguous 0.v.1']],
  ['the first of two equal items removed, before a neighbour', [1, 2, 1], [2, 1], ['gone 0.v.0']],
  ['the second of two equal items removed, after a neighbour', [1, 2, 1], [1, 2], ['gone 0.v.2']],
  ['the first of two equal items changed', [a, a], [b, a], ['changed 0.v.0.name']],
  [
    'one of two equal items removed, and the other moved',
    [1, 1, 2],
    [2, 1],
    ['ambiguous 0.v.0', 'ambiguous 0.v.1'],
  ],
  ['an item repeated', [1], [1, 1], ['added 0.v']],
  ['items in another order', [a, b], [b, a], []],
  ['replaced items', [1, 2, 3], [4, 2, 5], ['changed 0.v.0', 'changed 0.v.2']],
  ['one item in place of two', [1, 2], [3], ['gone 0.v.0', 'gone 0.v.1', 'added 0.v']],
  ['a renamed item', [a, b], [c, b], ['changed 0.v.0.name']],
  [
    'a changed item after an inserted one',
    [{ ...a, n: 1 }],
    [b, { ...a, n: 2 }],
    ['changed 0.v.0.n', 'added 0.v'],
  ],
  [
    'one of two items with the same name removed',
    [
      { ...a, n: 1 },
      { ...a, n: 2 },
    ],
    [{ ...a, n: 2 }],
    ['gone 0.v.0'],
  ],
  ['a line of a string', 'one\ntwo\n', 'one\n2\n', ['changed 0.v.1']],
  ['a string that gains lines', 'one', 'one\ntwo', ['changed 0.v']],
  ['lines that are now a number', 'one\ntwo', 1, ['changed 0.v']],
  ['a number that is now lines', 1, 'one\ntwo', ['changed 0.v']],
])('%s', (_, before, after, expected) =>
  expect(summary(inFile('a', { v: before }), inFile('a', { v: after }))).toEqual(expected),
)

test('a difference has the old and the new content', () =>
  expect(
    compareTrial(inFile('a', { a: 1, b: 2, list: [1] }), inFile('a', { a: 3, c: 4, list: [5, 1, 6] })),
  ).toStrictEqual([
    { path: ['0', 'a'], kind: 'changed', realValue: 1, trialValue: 3 },
    { path: ['0', 'b'], kind: 'gone', realValue: 2 },
    { path: ['0', 'list'], kind: 'added', trialValue: [5, 6] },
    { path: ['0'], kind: 'added', trialValue: { c: 4 } },
  ] satisfies TrialDifference[]))

const object = (kind: string, name: string, n = 1): JsonObject => ({ kind, metadata: { name }, n })

test('objects are paired within their file, and keep their index among all manifests', () => {
  const real = [...inFile('a', object('Service', 'x')), ...inFile('b', object('StatefulSet', 'x'))]
  const trial = [...inFile('c', object('Service', 'x')), ...inFile('b', object('Deployment', 'x'))]
  expect(summary(real, trial)).toEqual(['gone 0', 'changed 1.kind'])
})

test('objects of one file are paired by kind and name', () => {
  const [role, others] = [object('Role', 'x'), [object('Role', 'y'), object('RoleBinding', 'x')]]
  const changed = object('Role', 'x', 2)
  expect(summary(inFile('a', ...others, role), inFile('a', changed))).toEqual([
    'gone 0',
    'gone 1',
    'changed 2.n',
  ])
  expect(summary(inFile('a', role), inFile('a', ...others, changed))).toEqual(['changed 0.n'])
})
