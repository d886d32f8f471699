import { expect, test } from 'vitest'
import { findYamlObstacles } from './obstacles.ts'
import { readYamlEvents } from './yaml-events.ts'

const repaired = (text: string): string =>
  findYamlObstacles(text, readYamlEvents).reduceRight(
    (all, { start, end, replacement }) => all.slice(0, start) + (replacement ?? '?') + all.slice(end),
    text,
  )

// Recorded with Helm 4.1.4.
test.each([
  ['a tab on a blank line', 'a:\n  b: 1\n\t\nc: 1\n', 'a:\n  b: 1\n \nc: 1\n'],
  ['a tab before a comment', 'a: [1]\n\t# c\nb: 1\n', 'a: [1]\n # c\nb: 1\n'],
  ['a tab after a dash', 'a:\n  -\tb\n', 'a:\n  - b\n'],
  ['a tab where a block begins', 'a: |\n  \tb\n', 'a: |\n  ?b\n'],
  ['an escaped slash', '{"a": "b\\/c"}', '{"a": "b/c"}'],
  [
    'an emoji as JSON writes it',
    '{"a": "\\ud83d\\ude00 \\\\ud83d \\u00e4"}',
    '{"a": "😀 \\\\ud83d \\u00e4"}',
  ],
  ['half of an emoji', 'a: "\\ud83d"', 'a: "?"'],
  ['an anchor with a colon', 'a: &x:y [1]\nb: *x:y\n', 'a: &x-y [1]\nb: *x-y\n'],
  [
    'an anchor whose plain name is in use',
    'a: &x.y 1\nb: &x-y 2\nc: *x.y\n',
    'a: &x-y-0 1\nb: &x-y 2\nc: *x-y-0\n',
  ],
  ['a control character', 'a: "b\u007f"\n', 'a: "b"\n'],
  ['a directive', '%YAML 1.2\n---\na: 1\n', '\n---\na: 1\n'],
])('finds %s', (_, text, better) => expect(repaired(text)).toBe(better))

test.each([
  ['after a colon', 'a:\tb\n'],
  ['at the end of a line', 'a: b\t\nc: "d"\t# e\n'],
  ['in brackets', '{\n\t"a": [\n\t\t1\n\t]\n}\n'],
  ['in brackets below a key', 'a:\n  b: [\n\tc,\n\td\n  ]\n'],
  ['after a comma', 'a:\n  b: [c,\td]\n'],
  ['in a text', "a: 'b\tc'\nd: |\n  e\n  \tf\n"],
  ['far enough to the right', 'a:\n  b: 1\n   \t\nc: 1\n'],
])('accepts a tab %s', (_, text) => expect(repaired(text)).toBe(text))
