import { expect, test } from 'vitest'
import { reviewGroups } from './ReviewGroups.tsx'

const shown = (minimal: Parameters<typeof reviewGroups>[0]) =>
  reviewGroups(minimal).map(({ step, rows }) => [
    step?.id ?? null,
    ...rows.map((row) => `${row.title}: ${row.value}`),
  ])

test.each<[string, Parameters<typeof reviewGroups>[0], ReturnType<typeof shown>]>([
  ['nothing', {}, []],
  [
    'fields at their steps, in the order of the steps',
    {
      controlPlane: {
        statefulSet: {
          highAvailability: { replicas: 3 },
          persistence: { volumeClaim: { size: '9Gi' } },
        },
        backingStore: { etcd: { embedded: { enabled: true } } },
      },
    },
    [
      ['backing-store', 'Embedded etcd: true'],
      ['high-availability', 'Control-plane replicas: 3'],
      ['persistence', 'Size: 9Gi'],
    ],
  ],
  [
    'a map that a field edits as a whole',
    { controlPlane: { statefulSet: { scheduling: { nodeSelector: { a: 'b', c: 'd' } } } } },
    [['scheduling', 'Node selector: a: b\nc: d']],
  ],
  [
    'what no step edits',
    { unheard: { enabled: false }, plugins: {} },
    [[null, 'enabled: false', 'plugins: {}']],
  ],
])('shows %s', (_, minimal, expected) => expect(shown(minimal)).toEqual(expected))

test('quotes keys with dots in paths', () => {
  const [group] = reviewGroups({ plugins: { 'a.b': { image: 'x' } } })
  expect(group?.rows.map(({ path }) => path)).toEqual(['plugins["a.b"].image'])
})
