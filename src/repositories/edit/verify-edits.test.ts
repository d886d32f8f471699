import { expect, test } from 'vitest'
import { filesOf, logs, release, type Texts } from './files.fixture.ts'
import { findTasksBehindWrongResults } from './verify-edits.ts'
import { createEditTasks, listClustersInFiles } from './write-back.ts'

const asJson = '  values: {logging: {encoding: json}}\n'
const before = {
  red: release('red'),
  pink: release('pink'),
  blue: release('blue'),
  grey: release('grey', '', '0.35.x'),
}
const after = { ...before, red: release('red', asJson), blue: release('blue', '', '0.36.1') }

/** Red and pink share a file. */
const listClusters = ({ red, pink, blue, grey }: typeof before) =>
  listClustersInFiles(filesOf({ 'a.yaml': `${red}---\n${pink}`, 'b.yaml': blue, 'c.yaml': grey }))

test.each<{ result: string; texts: Texts; blamed: string }>([
  { result: 'the desired state', texts: {}, blamed: '' },
  { result: 'unchanged values', texts: { red: before.red }, blamed: 'red' },
  { result: 'an unwanted version', texts: { red: release('red', asJson, '0.35.2') }, blamed: 'red' },
  { result: 'another patch release', texts: { blue: release('blue', '', '0.36.0') }, blamed: 'blue' },
  {
    result: 'another namespace',
    texts: { red: after.red.replace('namespace: red', 'namespace: a') },
    blamed: 'red',
  },
  { result: 'a lost cluster', texts: { blue: '' }, blamed: 'blue' },
  { result: 'new values of a neighbour', texts: { pink: release('pink', asJson) }, blamed: 'red' },
  { result: 'a new range elsewhere', texts: { grey: release('grey', '', '0.36.x') }, blamed: 'red blue' },
  { result: 'an added cluster', texts: { grey: `${before.grey}---\n${release('a')}` }, blamed: 'red blue' },
])('edits that give $result are tried again for $blamed', async ({ texts, blamed }) => {
  const clusters = await listClusters(before)
  const tasks = await createEditTasks(clusters, [
    { label: 'red', values: logs('json') },
    { label: 'blue', values: {}, version: '0.36.1' },
    { label: 'pink', values: {}, version: '0.35.3' },
  ])
  const wrongTasks = findTasksBehindWrongResults(clusters, await listClusters({ ...after, ...texts }), tasks)
  expect(wrongTasks.map(({ cluster }) => cluster.uniqueLabel).join(' ')).toBe(blamed)
})
