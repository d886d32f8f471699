import { expect, test } from 'vitest'
import { computeHunks } from './diff-hunks.ts'
import { truncateToCommentLimit } from './markdown.ts'

const file = (letter: string): string =>
  `first\n${Array.from({ length: 10_000 }, (_, index) => `${letter}${index}\n`).join('')}last\n`

test('thousands of changed lines are one hunk', () => {
  const [hunk, ...others] = computeHunks(file('a'), file('b'))
  expect(others).toEqual([])
  expect(hunk).toMatchObject({ oldStart: 1, oldLines: 10_002, newStart: 1, newLines: 10_002 })
  expect([hunk?.lines[1], hunk?.lines.at(-2)]).toEqual(['-a0', '+b9999'])
})

test('Markdown is cut at a line end to fit into a comment, and says so', () => {
  const cut = truncateToCommentLimit('a warning\n'.repeat(10_000))
  expect(cut.length).toBeLessThanOrEqual(65_536)
  expect(cut).toMatch(/a warning\n\nThe rest is too long for a comment\..*\n$/)
  expect(truncateToCommentLimit('short\n')).toBe('short\n')
})
