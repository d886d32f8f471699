import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { isObject, type Json, type Path } from '../json.ts'
import { computeEffectiveValues } from './coalesce.ts'
import { anyTree } from './tree.arbitrary.ts'
import { getAtPath } from './tree.ts'
import { splitSecrets } from './split-secrets.ts'

/** Paths of all strings in a tree. */
function texts(node: Json, path: Path = []): Path[] {
  if (typeof node === 'string') return [path]
  if (typeof node !== 'object' || node === null) return []
  return Object.entries(node).flatMap(([key, value]) => texts(value, [...path, key]))
}

/**
 * Removes empty maps for a comparison: `splitSecrets` drops maps that become empty, as they have no effect in
 * a values file.
 */
function withoutEmpty(node: Json): Json {
  if (!isObject(node)) return node
  const entries = Object.entries(node)
    .map(([key, value]) => [key, withoutEmpty(value)] as const)
    .filter(([, value]) => !isObject(value) || Object.keys(value).length > 0)
  return Object.fromEntries(entries)
}

test('a secret moves with only its key', () =>
  expect(
    splitSecrets({ a: { b: 'secret', c: 1 }, d: { e: 'secret' } }, [
      ['a', 'b'],
      ['d', 'e'],
    ]),
  ).toEqual({
    plain: { a: { c: 1 } },
    secret: { a: { b: 'secret' }, d: { e: 'secret' } },
  }))

test('a list that contains a secret moves as a whole, once', () => {
  const env = [
    { name: 'A', value: 'x' },
    { name: 'B', value: 'y' },
  ]
  expect(
    splitSecrets({ env, a: 1 }, [
      ['env', '0', 'value'],
      ['env', '1', 'value'],
    ]),
  ).toEqual({
    plain: { a: 1 },
    secret: { env },
  })
})

test('Helm merges both files into the original, and no secret is left in the first', async () =>
  await fc.assert(
    fc.property(anyTree, fc.array(fc.nat()), (tree, picks) => {
      const all = texts(tree)
      const chosen = all.length === 0 ? [] : picks.map((pick) => all[pick % all.length] ?? [])
      const { plain, secret } = splitSecrets(tree, chosen)
      for (const path of chosen) expect(getAtPath(plain, path)).toBeUndefined()
      expect(withoutEmpty(computeEffectiveValues(plain, secret))).toEqual(withoutEmpty(tree))
    }),
  ))
