import { expect, test } from 'vitest'
import { mergeRepeatedKeys } from '../../text/merge/merge-repeated-keys.ts'
import { mergePaste } from './merge-paste.ts'

const defaults = { deploy: { metallb: {} }, etcd: { deploy: { enabled: false } } }

/** One `^` marks the cursor, and two a selection. */
function paste(file: string, snippet: string): string | undefined {
  const [before = '', ...rest] = file.split('^')
  const end = before.length + rest.slice(0, -1).join('').length
  return mergePaste({ text: file.replaceAll('^', ''), start: before.length, end, snippet }, defaults)?.text
}

test.each([
  {
    name: 'comments and spelling',
    file: 'a:\n  # mine\n  b: 1 # old\nz: 1\n',
    snippet: '# why\na:\n    b: 2 # new\n    # mode\n    c: 0644\n',
    merged: '# why\na:\n  # mine\n  # old\n  b: 2 # new\n  # mode\n  c: 0644\nz: 1\n',
  },
  {
    name: 'additions at two depths',
    file: 'a:\n  b:\n    c: 1\n',
    snippet: 'a:\n  d: 1\n  b:\n    e: |\n      # text\n',
    merged: 'a:\n  b:\n    c: 1\n    e: |\n      # text\n  d: 1\n',
  },
  {
    name: 'flags',
    file: 'a:\n  - --v=1\n  - --x\n',
    snippet: 'a:\n- --i=1\n- --i=2\n- --v=2\n',
    merged: 'a:\n  - --v=2\n  - --x\n  - --i=1\n  - --i=2\n',
  },
  {
    name: 'named items',
    file: 'a:\n- name: A\n  value: x\n- name: B\n',
    snippet: 'a:\n  - name: A\n    valueFrom: {}\n',
    merged: 'a:\n- name: A\n  valueFrom: {}\n- name: B\n',
  },
  { name: 'other lists', file: 'a:\n  - p\n', snippet: 'a: [q]\n', merged: 'a: [q]\n' },
  { name: 'braces', file: 'a: {b: 1}\n', snippet: 'a:\n  c: 2 # why\n', merged: '# why\na: {b: 1, c: 2}\n' },
  { name: 'a bare key', file: 'a:\n  b: 1\n', snippet: 'a:\n', merged: 'a:\n  b: 1\n' },
  {
    name: 'a shared anchor',
    file: 'a: &x\n  b: 1\nz: *x\n',
    snippet: 'a:\n  b: 2\n',
    merged: expect.stringMatching(/b: 2\nz:\s+b: 1/),
  },
  {
    name: 'repetitions in the snippet',
    file: 'a:\n  b: 1\n',
    snippet: 'a:\n  c:\n  - d: 1\n    d: 2\na:\n  e: 1\n',
    merged: 'a:\n  b: 1\n  c:\n  - d: 2\n  e: 1\n',
  },
  {
    name: 'CRLF',
    file: 'a:\r\n  b: 1\r\n',
    snippet: 'a:\r\n  # why\r\n  c: 2\r\n',
    merged: 'a:\r\n  b: 1\r\n  # why\r\n  c: 2\r\n',
  },
])('a paste and the fix for a repeated key merge alike: $name', ({ file, snippet, merged }) => {
  expect(paste(`^${file}`, snippet)).toEqual(merged)
  expect(mergeRepeatedKeys(file + snippet)).toEqual(merged)
})

test.each([
  { name: 'over the whole file', file: '^a: 1\n^', snippet: 'a: 2' },
  { name: 'over the repeated key', file: '^a: 1\n^b: 1\n', snippet: 'a: 2\n' },
  { name: 'into a block string', file: 'a: |\n  x\n^  y\n', snippet: 'a: 2' },
  { name: 'into an empty block string', file: 'a: |\n  ^', snippet: 'a: 2' },
  { name: 'that is indented', file: 'a: 1\n^', snippet: '  a: 2' },
  { name: 'of invalid YAML', file: 'a: 1\n^', snippet: 'a: [' },
  { name: 'that belongs at the cursor', file: 'deploy: {}\netcd:\n  ^', snippet: 'deploy: {enabled: true}' },
])('a paste $name is not merged', ({ file, snippet }) => {
  expect(paste(file, snippet)).toBeUndefined()
})
