import { expect, test } from 'vitest'
import { release } from '../find-clusters.fixture.ts'
import { evaluateRepository, toPlainJson } from '../index.ts'

const add = (path: string, value: unknown): object => ({
  target: { kind: 'HelmRelease' },
  patch: JSON.stringify([{ op: 'add', path, value }]),
})

test('separate patches of one map add up, and leave the base of other overlays as it is', () => {
  const overlay = (namespace: string, key: string): string =>
    JSON.stringify({
      namespace,
      resources: ['../base'],
      patches: [add(`/spec/values/${key}`, 1), add('/metadata/name', key), add(`/spec/values/${key}2`, 2)],
    })
  const files = {
    'base/r.yaml': release('a'),
    'base/kustomization.yaml': JSON.stringify({
      resources: ['r.yaml'],
      patches: [add('/spec/values', {}), add('/spec/values/base', 0)],
    }),
    'x/kustomization.yaml': overlay('one', 'x'),
    'y/kustomization.yaml': overlay('two', 'y'),
  }
  const { clusters } = evaluateRepository(new Map(Object.entries(files)))
  expect(clusters.map(({ name, values }) => [name.value, toPlainJson(values)])).toEqual([
    ['x', { base: 0, x: 1, x2: 2 }],
    ['y', { base: 0, y: 1, y2: 2 }],
  ])
})
