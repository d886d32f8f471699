import { describe, expect, test } from 'vitest'
import { inputLimits } from './limits.ts'
import { readValues } from './yaml.ts'

const repeated = (count: number, piece: string): string => piece.repeat(count)

/** A text for each limit, of a given size in its unit, and the error message. */
const texts: readonly (readonly [keyof typeof inputLimits, (size: number) => string, string])[] = [
  ['textCharacters', (size) => `a: ${repeated(size - 3, 'x')}`, 'it has 1048577 characters'],
  ['documents', (size) => repeated(size, '---\na: 1\n'), 'contains 10001 documents'],
  ['depth', (size) => `a: ${repeated(size - 1, '[')}${repeated(size - 1, ']')}`, 'more than 100 levels'],
  ['aliases', (size) => `a: &a 1\nb: [${repeated(size, '*a, ')}]`, 'more than 1000 aliases'],
  // Each merge counts as a key, too.
  [
    'mergedKeys',
    (size) =>
      `a: &a {${Array.from({ length: 99 }, (_, index) => `k${index}: 1`).join(', ')}}\nb: &b {}\nd:\n${repeated(Math.floor(size / 100), '  - {<<: *a}\n')}${repeated(size % 100, '  - {<<: *b}\n')}`,
    'more than 10000 keys',
  ],
  // The root, its list and the scalars.
  ['expandedValues', (size) => `a:\n${repeated(size - 2, '- 1\n')}`, 'more than 200000 values'],
]

describe.each(texts)('%s', (name, textOf, message) => {
  test('the limit itself is read', () =>
    expect(readValues(textOf(inputLimits[name]))).toMatchObject({ ok: true }))

  test('more is rejected, with the limit', () => {
    const read = readValues(textOf(inputLimits[name] + 1))
    expect(read).toMatchObject({ ok: false, message: expect.stringContaining(message) as string })
  })
})
