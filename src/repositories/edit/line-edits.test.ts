import { assert, expect, test } from 'vitest'
import type { Json } from '../../core/index.ts'
import { filesOf, release } from './files.fixture.ts'
import { createParameterEdit, createTextToBooleanEdit, createVersionEdit } from './line-edits.ts'
import { listClustersInFiles } from './write-back.ts'

async function trace(text: string) {
  const [cluster] = await listClustersInFiles(filesOf({ 'a.yaml': text }))
  assert(cluster?.tracedCluster)
  return cluster.tracedCluster
}

test.each<{ lines: string[]; after?: Json; edited?: string }>([
  { lines: ['a.b', '', 'value: 1'], edited: 'value: 2' },
  { lines: ['', '', 'value: 1', '', '/a/b'], edited: 'value: 2' },
  { lines: ['', '', '1 a.b 10 0.1 v1 1'], edited: '1 a.b 10 0.1 v1 2' },
  { lines: ['', '', '1 a.b'], edited: '2 a.b' },
  { lines: ['', '', 'value: 1', '', '', 'a.b'] },
  { lines: ['', '', 'a.b=$A'] },
  { lines: ['', '', 'a.b=1'], after: null },
  { lines: ['', '', 'a.b=1'], after: 'two words' },
  { lines: ['sops:', '', 'a.b=1'] },
])('the parameter a.b in $lines becomes $edited (%#)', async ({ lines, after = 2, edited }) => {
  // The value is traced to line 6, which is the third of `lines`.
  const cluster = await trace(release('red', '  values: {a: {b: 1}}\n'))
  const getFile = (name: string) => ({ name, text: `\n\na.b\n${lines.join('\n')}` })
  expect(
    createParameterEdit({ ...cluster, getFile }, { path: ['a', 'b'], before: 1, after })?.newLineText,
  ).toBe(edited)
})

test('the word yes is replaced only by a boolean', async () => {
  const cluster = await trace(release('red', '  values:\n    a: yes # yes\n'))
  const edit = (after: Json, key = 'a') =>
    createTextToBooleanEdit(cluster, { path: [key], before: 'yes', after })
  expect([edit(true)?.newLineText, edit('no'), edit(true, 'b')]).toEqual(['    a: true # yes', null, null])
})

test.each(['">=0.35"', '"0.34.x || 0.35.x"', 'null'])('the version %s is left to the user', async (range) => {
  expect(createVersionEdit(await trace(release('red', '', range)), '0.36.1')).toBeNull()
})
