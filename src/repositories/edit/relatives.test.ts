import { assert, expect, test } from 'vitest'
import { diffValues, type Json, type JsonObject } from '../../core/index.ts'
import { filesOf, logs, release, type Texts, twoTeams } from './files.fixture.ts'
import { applyChangesToRelative, listClusterAndRelatives } from './relatives.ts'
import { listClustersInFiles } from './write-back.ts'

async function relativesOfRed(texts: Texts) {
  const clusters = await listClustersInFiles(filesOf(texts))
  const red = clusters.find(({ uniqueLabel }) => uniqueLabel === 'red')
  assert(red)
  return listClusterAndRelatives(clusters, red)
}

/** The values of blue after red has been changed to `values`. */
async function blueAfter(texts: Texts, values: JsonObject): Promise<JsonObject> {
  const members = (await relativesOfRed(texts)).map((cluster) => ({
    cluster,
    release: { name: cluster.uniqueLabel, namespace: `team-${cluster.uniqueLabel}`, isUpgrade: true },
  }))
  const [red, blue] = members
  assert(red && blue)
  const changes = diffValues(red.cluster.importedRelease.values, values)
  return applyChangesToRelative({ changes, relative: blue, editedClusterAndRelatives: members })
}

test('relatives share a file', async () => {
  const labels = async (texts: Texts) => (await relativesOfRed(texts)).map(({ uniqueLabel }) => uniqueLabel)
  expect(await labels({ ...twoTeams(''), 'green.yaml': release('green') })).toEqual(['red', 'blue'])
  expect(await labels({ 'a.yaml': release('blue'), 'b.yaml': release('red') })).toEqual(['red'])
  expect(await labels({ 'a.yaml': `${release('blue')}---\n${release('red')}` })).toEqual(['red', 'blue'])
})

const encoded = (encoding: string) => `logging: {encoding: ${encoding}}\n`

test.each<[string, Texts, JsonObject, JsonObject]>([
  ['an addition', twoTeams(''), logs('b'), logs('b')],
  ['a shared value', twoTeams(encoded('a')), logs('b'), logs('b')],
  ['a removal', twoTeams(encoded('a')), {}, {}],
  ['its own copy of the value', twoTeams(encoded('a'), '', encoded('a')), logs('b'), logs('b')],
  ['a shared value that only red overrides', twoTeams(encoded('a'), encoded('c')), logs('b'), logs('b')],
  ['no change of its own value', twoTeams(encoded('a'), '', encoded('c')), logs('b'), logs('c')],
  ['no change of a list that differs', twoTeams('a: [1]\n', 'a: [2]\n'), { a: [3] }, { a: [1] }],
  [
    'a list that differs only in the name',
    twoTeams('', 'a: [{release: red}]\n', 'a: [{release: blue}]\n'),
    { a: [] },
    { a: [] },
  ],
])('a relative follows %s', async (_, texts, red, blue) => expect(await blueAfter(texts, red)).toEqual(blue))

test.each<[Json, Json]>([
  [[{ release: 'red', team: 'red' }], [{ release: 'blue', team: 'red' }]],
  ['red', 'red'],
  ['red-etcd.team-red.svc,red.team-red,bored', 'blue-etcd.team-blue.svc,blue.team-blue,bored'],
  ['red.example.com', 'red.example.com'],
  [7, 7],
])('%j of red is %j for blue', async (red, blue) =>
  expect(await blueAfter(twoTeams(''), { a: red })).toEqual({ a: blue }),
)
