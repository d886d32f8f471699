import { expect, test } from 'vitest'
import { compareValuesTexts, type PathPredicate } from './changed-lines.ts'

const isBelow =
  (key: string): PathPredicate =>
  (path) =>
    path[0] === key

/** The main change as `2-4 a.b`, or `below 2 a.b` if it was removed. */
function describeMain(
  before: string,
  after: string,
  ...preferences: readonly PathPredicate[]
): string | null {
  const { mainChange: main } = compareValuesTexts(before, after, preferences)
  if (!main) return null
  const lines = main.isRemoved ? `below ${main.firstLine}` : `${main.firstLine}-${main.lastLine}`
  return `${lines} ${main.path.join('.')}`.trim()
}

test.each<[string, string, string, number[], number[], string | null]>([
  ['no change', 'a: 1\n', 'a: 1\n', [], [], null],
  ['one value', 'a: 1\nb: 1\nc: 1\n', 'a: 1\nb: 2\nc: 1\n', [2], [], '2-2 b'],
  ['a new block', 'a: 1\n', 'a: 1\nb:\n  # Why\n  c: 1\n', [2, 3, 4], [], '2-4 b.c'],
  ['a value and the heading', '# One\na: 1\nb: 1\n', '# Two\na: 1\nb: 2\n', [1, 3], [], '3-3 b'],
  ['a removed value and the heading', '# One\na: 1\nb: 1\n', '# Two\na: 1\n', [1], [2], 'below 2 b'],
  ['only a comment', 'a: 1\n', 'a: 1\n# TO FILL IN\n', [2], [], '2-2'],
  ['the same line below another key', 'a:\n  c: 1\n', 'b:\n  c: 1\n', [1, 2], [], '1-2 b.c'],
  ['the first item of a list', 'a:\n- x\n- y\n', 'a:\n- y\n', [], [1], 'below 1 a.0'],
  ['a map on one line', 'a: {b: 1, c: 1}\n', 'a: {b: 2, c: 1}\n', [1], [], '1-1 a'],
  ['a repaired text', 'a: 1\nb: [\n', 'a: 1\nb: []\n', [2], [], '2-2 b'],
  ['another file', 'a: 1\n', '- 1\n'.repeat(1100), [], [], null],
])('%s', (_, before, after, lines, gaps, main) => {
  expect(compareValuesTexts(before, after, [])).toMatchObject({
    changedLines: lines,
    linesAboveRemovals: gaps,
  })
  expect(describeMain(before, after)).toBe(main)
})

test('prefers the settings of the step, even if they were only removed', () => {
  const [before, after] = ['a: 1\nb: 1\nc: 1\n', 'a: 2\nb: 1\n']
  expect(describeMain(before, after)).toBe('1-1 a')
  expect(describeMain(before, after, isBelow('x'), isBelow('c'))).toBe('below 2 c')
})

test('shows what replaces the field in use, not its removal', () => {
  expect(describeMain('k3s: 1\n', 'k0s: 1\n', isBelow('k3s'), isBelow('k0s'))).toBe('1-1 k0s')
})

test('names the section that has all new values', () => {
  const section = 'a:\n  b:\n    c:\n      d: 1\n      e: 1\n'
  expect(describeMain('', `${section}f: 1\n`)).toBe('1-6 a.b.c')
})
