import { expect, test } from 'vitest'
import { computeHunks } from './diff-hunks.ts'

test.each([
  {
    place: 'in the middle',
    head: '1\n2\n3\n',
    tail: '4\n5\n6\n',
    start: 2,
    context: [' 2', ' 3', ' 4', ' 5'],
  },
  { place: 'after equal lines', head: 'x\nx\nx\n', tail: '', start: 2, context: [' x', ' x'] },
  { place: 'in an empty file', head: '', tail: '', start: 1, context: [] },
])('over 1,000 lines $place are one hunk with its context', ({ head, tail, start, context }) => {
  const [short, long] = [head + tail, head + 'x\n'.repeat(1001) + tail]
  const [added] = computeHunks(short, long, 2)
  expect(added).toMatchObject({ oldStart: start, oldLines: context.length, newLines: context.length + 1001 })
  expect(added?.lines.filter((line) => line !== '+x')).toEqual(context)
  expect(computeHunks(long, short, 2)[0]?.lines.filter((line) => line !== '-x')).toEqual(context)
})
