import { describe, expect, it, test } from 'vitest'
import { splitDocuments } from './documents.ts'

describe('documents of a stream', () => {
  test.each([
    ['a: 1', [['a: 1', 0]]],
    [
      '---\na: 1\n---\nb: 1\n',
      [
        ['\na: 1\n', 0],
        ['\nb: 1\n', 2],
      ],
    ],
    ['# only a comment\n---\na: 1\n---\n...\n# none\n', [['\na: 1\n', 1]]],
    [
      'a: 1\n--- # two\nb: 1',
      [
        ['a: 1\n', 0],
        [' # two\nb: 1', 1],
      ],
    ],
    ['a: |\n  ---\n  x\n', [['a: |\n  ---\n  x\n', 0]]],
    ['%YAML 1.1\n---\na: 1', [['\na: 1', 1]]],
    [
      'a: 1\r\n---\r\nb: 1',
      [
        ['a: 1\r\n', 0],
        ['\r\nb: 1', 1],
      ],
    ],
    ['----\na: 1', [['----\na: 1', 0]]],
  ])('%j', (text, parts) =>
    expect(splitDocuments(text, 9).map((part) => [part.text, part.linesBefore])).toEqual(parts),
  )

  it('are bounded', () => expect(splitDocuments('a\n---\n'.repeat(9), 3).length).toBeLessThanOrEqual(4))
})
