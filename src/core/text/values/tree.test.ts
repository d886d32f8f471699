import { array, assert, constantFrom, property } from 'fast-check'
import { describe, expect, it } from 'vitest'
import { anyTree } from './tree.arbitrary.ts'
import { diffValues, isSameJson, getAtPath, setAtPath, unsetAtPath } from './tree.ts'

const tree = { a: { 'x.y': 1, list: [{ k: 1 }, 2] }, s: 'text' }

describe('getAtPath', () => {
  it.each([
    [[], tree],
    [['a', 'x.y'], 1],
    [['a', 'list', '0', 'k'], 1],
    [['a', 'list', 'length'], undefined],
    [['a', 'list', '2'], undefined],
    [['a', 'list', '01'], undefined],
    [['s', 'length'], undefined],
    [['toString'], undefined],
    [['__proto__', 'toString'], undefined],
  ])('%j', (path, value) => {
    expect(getAtPath(tree, path)).toEqual(value)
  })
})

describe('setAtPath', () => {
  it.each([
    ['replaces', ['s'], 1, { ...tree, s: 1 }],
    ['makes missing maps', ['n', '0', 'm'], 1, { ...tree, n: { '0': { m: 1 } } }],
    ['replaces a scalar in the way', ['s', 'k'], 1, { ...tree, s: { k: 1 } }],
    ['changes a list item', ['a', 'list', '1'], 3, { ...tree, a: { 'x.y': 1, list: [{ k: 1 }, 3] } }],
    ['appends to a list', ['a', 'list', '999'], 3, { ...tree, a: { 'x.y': 1, list: [{ k: 1 }, 2, 3] } }],
    [
      'replaces a list by a map for a named key',
      ['a', 'list', 'k'],
      1,
      { ...tree, a: { 'x.y': 1, list: { k: 1 } } },
    ],
    ['replaces everything by a map', [], { z: 1 }, { z: 1 }],
    ['but by nothing else', [], 'text', tree],
  ])('%s', (_, path, value, expected) => {
    const before = JSON.stringify(tree)
    expect(setAtPath(tree, path, value)).toEqual(expected)
    expect(JSON.stringify(tree)).toBe(before)
  })

  it('returns the same object if nothing changes', () => {
    expect(setAtPath(tree, ['a', 'list', '0'], { k: 1 })).toBe(tree)
  })

  it('shares everything outside the path', () => {
    expect(setAtPath(tree, ['s'], 1)['a']).toBe(tree.a)
  })

  it('never changes a prototype', () => {
    const changed = setAtPath({}, ['__proto__', 'polluted'], true)
    expect(Object.keys(changed)).toEqual(['__proto__'])
    expect('polluted' in {}).toBe(false)
  })

  it('sets what get returns', async () => {
    await assert(
      property(
        anyTree,
        array(constantFrom('a', 'b', 'x.y', '__proto__'), { minLength: 1 }),
        (values, path) => {
          expect(getAtPath(setAtPath(values, path, 'new'), path)).toBe('new')
        },
      ),
    )
  })
})

describe('unsetAtPath', () => {
  it.each([
    ['removes a key', tree, ['s'], { a: tree.a }],
    ['removes a list item', tree, ['a', 'list', '0'], { ...tree, a: { 'x.y': 1, list: [2] } }],
    ['removes maps left empty', { a: { b: { c: 1 } }, d: 1 }, ['a', 'b', 'c'], { d: 1 }],
    ['up to the root', { a: { b: 1 } }, ['a', 'b'], {}],
    ['keeps the other keys', { a: { b: { c: 1 }, d: {} } }, ['a', 'b', 'c'], { a: { d: {} } }],
    ['keeps an emptied list', { a: [1] }, ['a', '0'], { a: [] }],
    ['removes the item left empty, not its list', { a: [{ k: 1 }, 2] }, ['a', '0', 'k'], { a: [{}, 2] }],
    ['empties everything', tree, [], {}],
  ])('%s', (_, values, path, expected) => {
    expect(unsetAtPath(values, path)).toEqual(expected)
  })

  it.each([[['n']], [['a', 'list', '5']], [['s', 'length']], [['__proto__']]])(
    'ignores what is not there: %j',
    (path) => {
      expect(unsetAtPath(tree, path)).toBe(tree)
    },
  )

  it('reverts set if there are other keys', async () => {
    await assert(
      property(anyTree, (values) => {
        expect(unsetAtPath(setAtPath(values, ['new', 'deep'], 1), ['new', 'deep'])).toEqual(values)
      }),
    )
  })
})

describe('diffValues', () => {
  it.each([
    ['equal', { a: { b: [1] } }, { a: { b: [1] } }, []],
    ['a leaf', { a: { b: 1, c: 2 } }, { a: { b: 3, c: 2 } }, [{ path: ['a', 'b'], before: 1, after: 3 }]],
    ['a list as a whole', { a: [1, 2] }, { a: [1] }, [{ path: ['a'], before: [1, 2], after: [1] }]],
    ['an added map by its leaves', {}, { a: { b: 1 } }, [{ path: ['a', 'b'], before: undefined, after: 1 }]],
    ['a removed map by its leaves', { a: { b: 1 } }, {}, [{ path: ['a', 'b'], before: 1, after: undefined }]],
    ['an empty map', {}, { a: {} }, [{ path: ['a'], before: undefined, after: {} }]],
    ['a map for a scalar', { a: 1 }, { a: { b: 1 } }, [{ path: ['a'], before: 1, after: { b: 1 } }]],
    ['a null', { a: null }, {}, [{ path: ['a'], before: null, after: undefined }]],
  ])('%s', (_, before, after, changes) => {
    expect(diffValues(before, after)).toEqual(changes)
  })

  it('is empty exactly for equal trees', async () => {
    await assert(
      property(anyTree, anyTree, (a, b) => {
        expect(diffValues(a, b).length === 0).toBe(isSameJson(a, b))
        expect(diffValues(a, structuredClone(a))).toEqual([])
      }),
    )
  })
})
