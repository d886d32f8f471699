import { assert, property } from 'fast-check'
import { describe, expect, it } from 'vitest'
import { computeEffectiveValues, mergeValuesInOrder, minimiseOverrides } from './coalesce.ts'
import { anyTree } from './tree.arbitrary.ts'
import { diffValues, unsetAtPath } from './tree.ts'

describe('computeEffectiveValues', () => {
  it.each([
    ['maps merge deeply', { a: { b: 1, c: 2 } }, { a: { c: 3, d: 4 } }, { a: { b: 1, c: 3, d: 4 } }],
    ['lists replace', { a: [1, 2] }, { a: [3] }, { a: [3] }],
    ['an empty list replaces', { a: [1] }, { a: [] }, { a: [] }],
    ['an empty map changes nothing', { a: { b: 1 } }, { a: {} }, { a: { b: 1 } }],
    ['null deletes a default', { a: 1, b: 2 }, { a: null }, { b: 2 }],
    ['null deletes a nested default', { a: { b: 1, c: 2 } }, { a: { b: null } }, { a: { c: 2 } }],
    [
      'null stays where there is no default',
      { a: {} },
      { b: null, a: { c: null } },
      { a: { c: null }, b: null },
    ],
    ['a scalar replaces a map', { a: { b: 1 } }, { a: 'on' }, { a: 'on' }],
    ['a map replaces a scalar', { a: 1 }, { a: { b: null } }, { a: { b: null } }],
  ])('%s', (_, defaults, overrides, effective) => {
    expect(computeEffectiveValues(defaults, overrides)).toEqual(effective)
  })

  it('treats __proto__ as a key', () => {
    const hostile = JSON.parse('{"__proto__": {"polluted": true}, "a": {"__proto__": {"polluted": true}}}')
    const merged = computeEffectiveValues({ a: { b: 1 } }, hostile)
    expect(Object.keys(merged)).toEqual(['a', '__proto__'])
    expect(Object.getPrototypeOf(merged)).toBe(Object.prototype)
    expect('polluted' in {}).toBe(false)
  })

  it('does not change its inputs', async () => {
    await assert(
      property(anyTree, anyTree, (defaults, overrides) => {
        const before = JSON.stringify([defaults, overrides])
        computeEffectiveValues(defaults, overrides)
        expect(JSON.stringify([defaults, overrides])).toBe(before)
      }),
    )
  })

  it('merges any number of files without changing them', () => {
    const files = [{ a: { b: { c: 1 } } }, { a: { b: { d: 2 } } }, { a: { b: { c: 3 }, e: null } }, { f: 1 }]
    const before = JSON.stringify(files)
    expect(mergeValuesInOrder(files)).toEqual({ a: { b: { c: 3, d: 2 }, e: null }, f: 1 })
    expect(JSON.stringify(files)).toBe(before)
  })
})

describe('minimiseOverrides', () => {
  it.each([
    ['what equals a default goes', { a: 1, b: { c: 2 } }, { a: 1, b: { c: 2 } }, {}],
    ['what differs stays', { a: 1, b: { c: 2, d: 3 } }, { b: { c: 2, d: 4 } }, { b: { d: 4 } }],
    ['a deletion stays', { a: 1 }, { a: null }, { a: null }],
    ['a null without default stays', {}, { a: null }, { a: null }],
    ['an empty map over a map goes', { a: { b: 1 } }, { a: {} }, {}],
    ['an empty map over nothing stays', {}, { a: {} }, { a: {} }],
    ['an empty map over a scalar stays', { a: 1 }, { a: {} }, { a: {} }],
    ['an empty list over a list stays', { a: [1] }, { a: [] }, { a: [] }],
    ['equal lists go, whatever their key order', { a: [{ b: 1, c: 2 }] }, { a: [{ c: 2, b: 1 }] }, {}],
  ])('%s', (_, defaults, overrides, least) => {
    expect(minimiseOverrides(defaults, overrides)).toEqual(least)
  })

  it('orders keys like the defaults, then as given', () => {
    expect(Object.keys(minimiseOverrides({ a: 1, b: 1 }, { z: 1, b: 2, y: 1, a: 2 }))).toEqual([
      'a',
      'b',
      'z',
      'y',
    ])
  })

  it('preserves the effective values', async () => {
    await assert(
      property(anyTree, anyTree, (defaults, overrides) => {
        expect(computeEffectiveValues(defaults, minimiseOverrides(defaults, overrides))).toEqual(
          computeEffectiveValues(defaults, overrides),
        )
      }),
      { numRuns: 1000 },
    )
  })

  it('removes everything that is not needed', async () => {
    await assert(
      property(anyTree, anyTree, (defaults, overrides) => {
        const least = minimiseOverrides(defaults, overrides)
        expect(minimiseOverrides(defaults, least)).toEqual(least)
        for (const { path } of diffValues({}, least))
          expect(computeEffectiveValues(defaults, unsetAtPath(least, path))).not.toEqual(
            computeEffectiveValues(defaults, overrides),
          )
      }),
      { numRuns: 500 },
    )
  })
})
