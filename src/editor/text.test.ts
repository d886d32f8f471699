import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { restoreFileFormat, formatHoverMarkdown, findMinimalEdit, stripBomAndCrlf } from './text.ts'

test('returns null for equal texts', () => expect(findMinimalEdit('a: 1\n', 'a: 1\n')).toBeNull())

test('replaces only the changed part', () =>
  expect(findMinimalEdit('replicas: 3\n', 'replicas: 5\n')).toEqual({ start: 10, end: 11, text: '5' }))

test('does not count a repeated character on both sides', () =>
  expect(findMinimalEdit('aa', 'aaa')).toEqual({ start: 2, end: 2, text: 'a' }))

test('produces the new text when applied', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '\n') })
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const edit = findMinimalEdit(before, after)
      const result = edit ? before.slice(0, edit.start) + edit.text + before.slice(edit.end) : before
      expect(result).toBe(after)
    }),
  )
})

test.each(['a: 1\nb: 2\n', 'a: 1\r\nb: 2\r\n', '\ufeffa: 1\r\n', '', '\ufeff'])(
  '%j comes back as it was',
  (text) => {
    expect(restoreFileFormat(stripBomAndCrlf(text), text)).toBe(text)
  },
)

test('gives the editor only simple line endings', () => {
  expect(stripBomAndCrlf('\ufeffa: 1\r\nb: 2\r\n')).toBe('a: 1\nb: 2\n')
})

test('uses the existing line endings for typed lines', () => {
  expect(restoreFileFormat('a: 1\nb: 2\n', 'a: 1\r\n')).toBe('a: 1\r\nb: 2\r\n')
})

test('an edit leaves the other lines of a file with mixed line endings alone', () => {
  expect(restoreFileFormat('a\nb\nc!\nd\n', '\ufeffa\r\nb\nc\r\nd\n')).toBe('\ufeffa\r\nb\nc!\r\nd\n')
  expect(restoreFileFormat('a\nc\n', 'a\r\nb\r\nc\n')).toBe('a\r\nc\n')
})

test('escapes Markdown and HTML', () => {
  const range = { startLine: 1, startColumn: 1, endLine: 1, endColumn: 2 }
  const lines = ['a_b.*', 'See [x](javascript:1) <img>', 'Type: map']
  expect(formatHoverMarkdown({ path: [], range, lines })).toBe(
    String.raw`**a\_b\.\***` +
      '\n\n' +
      String.raw`See \[x\]\(javascript\:1\) \<img\>` +
      '  \n' +
      String.raw`Type\: map`,
  )
})
