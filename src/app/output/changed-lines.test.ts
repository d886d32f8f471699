import { expect, test } from 'vitest'
import { changedLines } from './changed-lines.ts'

test.each<[string, string, string, number[], number | null]>([
  ['no change', 'a: 1\n', 'a: 1\n', [], null],
  ['one value', 'a: 1\nb: 1\nc: 1\n', 'a: 1\nb: 2\nc: 1\n', [2], 2],
  ['a new block', 'a: 1\n', 'a: 1\nb:\n  # Why\n  c: 1\n', [2, 3, 4], 4],
  ['a value and the heading', '# One\na: 1\nb: 1\n', '# Two\na: 1\nb: 2\n', [1, 3], 3],
  ['a removed value and the heading', '# One\na: 1\nb: 1\n', '# Two\na: 1\n', [1], 2],
  ['only a comment', 'a: 1\n', 'a: 1\n# TO FILL IN\n', [2], 2],
  ['another file', 'a: 1\n', 'b: 1\n'.repeat(500), [], null],
])('%s', (_, before, after, lines, main) => expect(changedLines(before, after)).toEqual({ lines, main }))
