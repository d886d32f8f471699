import { assert, expect, test } from 'vitest'
import type { JsonObject } from '../../core/index.ts'
import { blocksOfStep, inputBetween } from '../../operate/plan/plan-between.fixture.ts'
import { wordsIn } from '../../operate/runbook/stores/stand-ins.fixture.ts'
import {
  findUniqueHunks,
  listManualInstructions,
  planManualUpgrade,
  restoreStoredText,
} from './describe-edits.ts'
import { filesOf, helmCommand, logs, release, type Texts } from './files.fixture.ts'
import { type BlockedEditTask, createEditTasks, listClustersInFiles } from './write-back.ts'

interface Change extends Partial<Pick<BlockedEditTask, 'obstacles'>> {
  readonly texts: Texts
  readonly values?: JsonObject
  readonly version?: string
  readonly chosenFile?: string
}

async function listInstructions({ texts, values, version, chosenFile, obstacles = [] }: Change) {
  const files = filesOf(texts)
  const [cluster] = await listClustersInFiles(files)
  assert(cluster)
  const state = { label: cluster.uniqueLabel, values: values ?? cluster.importedRelease.values, version }
  const [task] = await createEditTasks([cluster], [state])
  assert(task)
  const file = files.find(({ name }) => name === chosenFile)
  const suggestedFiles = file ? task.changes.map(({ path }) => ({ path, file })) : []
  return listManualInstructions({ ...task, obstacles, suggestedFiles })
}

const inline = { 'a.yaml': release('red', '  values:\n    logging:\n      encoding: json\n') }
const layered = {
  'i.sh': helmCommand('red', '-f a.yaml -f b.yaml -f c.yaml'),
  'a.yaml': 'logging:\n  encoding: json\n',
  'b.yaml': '',
  'c.yaml': '',
}
const alone = { 'vcluster.yaml': '# For vCluster 0.35.3\n# Name red, namespace red.\ncontrolPlane: {}\n' }
const wrapper = {
  'r/red/Chart.yaml': 'apiVersion: v2\nname: red\ndependencies:\n- {name: vcluster, version: 0.35.3}\n',
}
const added = { logging: { encoding: 'json', a: { b: 1 } } }

test.each<Change & { setting: string; location: string }>([
  { setting: 'a changed key', texts: inline, values: logs('a'), location: 'a.yaml:8' },
  { setting: 'a new key below an old one', texts: inline, values: added, location: 'a.yaml:7' },
  { setting: 'a new key for values files', texts: layered, values: added, location: 'c.yaml' },
  {
    setting: 'a new key in the chosen file',
    texts: layered,
    values: added,
    chosenFile: 'a.yaml',
    location: 'a.yaml:1',
  },
  {
    setting: 'a key in the chosen file',
    texts: layered,
    values: logs('a'),
    chosenFile: 'a.yaml',
    location: 'a.yaml:2',
  },
  { setting: 'an override', texts: layered, values: logs('a'), chosenFile: 'b.yaml', location: 'b.yaml' },
  {
    setting: 'a flag',
    texts: { 'i.sh': `\n${helmCommand('red', '--set logging.encoding=json')}` },
    values: logs('a'),
    location: 'i.sh:2',
  },
  { setting: 'a key of a wrapper chart', texts: wrapper, values: logs('a'), location: 'r/red/values.yaml' },
  { setting: 'a key of a single file', texts: alone, values: logs('a'), location: 'vcluster.yaml' },
  { setting: 'the version of a single file', texts: alone, version: '0.36.1', location: 'vcluster.yaml' },
  {
    setting: 'a range of versions',
    texts: { 'a.yaml': release('red', '', '0.35.x') },
    version: '0.36.1',
    location: 'a.yaml:5',
  },
])('the instruction for $setting points to $location', async (change) => {
  expect((await listInstructions(change))[0]?.split(': ')[0]).toBe(change.location)
})

test.each([
  { lines: ['wanted: 0.35.3', 'other: 1.2'], line: 4 },
  { lines: ['other: a # wanted: 0.34.0', '"wanted" :  "v0.35.3"'], line: 5 },
  { lines: ['wanted: 0.34.0', 'wanted: 0.35.3'], line: 10 },
])('a version in a variable is changed at its only assignment: $lines', async ({ lines, line }) => {
  const helmfile = `environments:\n  default:\n    values:\n      - ${lines.join('\n      - ')}
---\nreleases:\n  - name: red\n    chart: loft/vcluster\n    version: {{ .Values.wanted }}\n    values: [a.yaml]\n`
  const [instruction] = await listInstructions({
    texts: { 'helmfile.yaml.gotmpl': helmfile, 'a.yaml': layered['a.yaml'] },
    version: '0.36.1',
  })
  expect(instruction).toContain(`gotmpl:${line}: `)
})

test('an instruction for the version of a dependency also renews the lock file', async () => {
  expect(await listInstructions({ texts: wrapper, version: '0.36.1' })).toEqual([
    expect.stringMatching(/^r\/red\/Chart.yaml:4: .*0\.36\.1.*helm dependency update/),
  ])
})

test('each instruction has its own obstacle, and quotes no secret or long value', async () => {
  const instructions = await listInstructions({
    texts: inline,
    version: '0.36.1',
    values: { a: 1, b: 'private', c: 'x '.repeat(40), password: 'Xk93jfQp2Lw8' },
    obstacles: [
      { path: ['a'], reason: 'indirect' },
      { path: ['b'], reason: 'secret' },
      { path: null, reason: 'shared' },
    ],
  })
  const patterns = [
    /0\.36\.1\. Other virtual clusters/,
    /Remove logging\S*$/,
    /Set a to 1\.$/,
    /Set b as in .* secret/,
    /Set c as in \S+$/,
    /Set password as in .* secret/,
  ]
  expect(instructions).toEqual(
    expect.arrayContaining(patterns.map((pattern) => expect.stringMatching(pattern))),
  )
})

test.each([
  { from: '0.36.1', wrapperKey: undefined, words: /^Set logging.encoding to "json"\.$/ },
  { from: '0.36.0', wrapperKey: 'inner', words: /^In Chart.yaml.* 0\.36\.1.*\nSet inner.logging.encoding/ },
])(
  'a plan from $from without the files lists the edits to make by hand',
  async ({ from, wrapperKey, words }) => {
    const input = await inputBetween([from, {}], ['0.36.1', logs('json')], 'flux')
    const plan = planManualUpgrade({ ...input, installer: { ...input.installer, wrapper: wrapperKey } })
    expect(wordsIn(blocksOfStep(plan, 'edit-files'))).toMatch(words)
  },
)

test.each([
  { twin: 'other', lineCount: 8 },
  { twin: 'old', lineCount: 11 },
  { twin: 'new', lineCount: 11 },
])('a hunk grows until it fits one place in both directions, beside $twin', ({ twin, lineCount }) => {
  const write = (word: string) =>
    [...'abc'.split(''), word, ...'def123abc'.split(''), twin, ...'def456789'.split(''), word].join('\n')
  expect(findUniqueHunks(write('old'), write('new'))[0]?.lines).toHaveLength(lineCount)
})

test('only the first patch of a file expects its damaged line ends', () => {
  const files = [
    { name: 'a', text: '' },
    { name: 'b', text: '1\r\n', damagedText: '1\r\r\n' },
  ]
  const restore = (before: string) => restoreStoredText({ name: 'b', before, after: '' }, files).before
  expect(['1\r\n', '2\r\n'].map(restore)).toEqual(['1\r\r\n', '2\r\n'])
})
