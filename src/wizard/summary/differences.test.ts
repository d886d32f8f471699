import { expect, test } from 'vitest'
import type { JsonObject } from '../../core/index.ts'
import { listChangedSecrets, compareSummaries, type RowChange } from './differences.ts'
import type { SummaryRow } from './row.ts'
import { buildSettingRow } from './settings.ts'
import { rowOf, summaryWith } from './summary.fixture.ts'

const linesOf = (changes: readonly RowChange[]) =>
  changes.map(({ before, after }) => `${after.title}: ${before.valueText} > ${after.valueText}`)
const compared = (from: readonly SummaryRow[], to: readonly SummaryRow[]) =>
  compareSummaries(summaryWith({ answers: from }), summaryWith({ answers: to }))
const isImplied = true

test.each<[string, SummaryRow[], SummaryRow[], string[]]>([
  ['the same answer', [rowOf('a', 'On')], [rowOf('a', 'On', { isImplied })], []],
  ['another answer', [rowOf('a', 'On')], [rowOf('a', 'Off')], ['a: On > Off']],
  ['another note', [rowOf('a', 'On')], [rowOf('a', 'On', { secondaryText: 'x' })], ['a: On > On']],
  ['a newly stated answer', [rowOf('a', 'On', { isImplied })], [rowOf('a', 'Off')], ['a: On > Off']],
  ['two implied answers', [rowOf('a', 'On', { isImplied })], [rowOf('a', 'Off', { isImplied })], []],
  ['a new implied answer', [], [rowOf('a', 'On', { isImplied })], []],
  ['another question', [rowOf('a', 'On')], [rowOf('b', 'On')], ['b: Not set > On', 'a: On > Not set']],
])('compares %s', (_, from, to, lines) => expect(linesOf(compared(from, to))).toEqual(lines))

test('a missing row has no note and is not code', () =>
  expect(compared([rowOf('a', '5Gi', { secondaryText: 'x', isCode: true })], [])).toMatchObject([
    { after: { secondaryText: '', isCode: false } },
  ]))

/** `listed`: the dotted paths under "Also set". */
const side = (answer: string, values: JsonObject, listed: readonly string[]) =>
  summaryWith({
    answers: [rowOf('answer', answer)],
    values,
    unexplainedSettings: listed.map((path) => buildSettingRow({ path: path.split('.'), value: 1 }, {})),
  })
const [x, y] = ['a.b.x: 1 > 2', 'y: 1 > 2']

test.each<[string, string[], string[], string[]]>([
  ['none, if the answer explains them', [], [], []],
  ['one that was listed', ['y'], [], [y]],
  ['one that is now listed', [], ['a.b.x'], [x]],
  ['one inside a listed section', ['a'], ['a'], [x]],
  ['none for an unchanged setting', ['same'], ['same'], []],
  ['all, if the answer no longer explains an unchanged one', ['y'], ['y', 'same'], [x, y]],
  ['all, if the answer now explains an unchanged one', ['same'], [], [x, y]],
])('beside a changed answer, the settings with a row are: %s', (_, before, after, lines) => {
  const from = side('On', { a: { b: { x: 1 } }, y: 1, same: 1 }, before)
  const to = side('Off', { a: { b: { x: 2 } }, y: 2, same: 1 }, after)
  expect(linesOf(compareSummaries(from, to))).toEqual(['answer: On > Off', ...lines])
})

test('without a changed answer, every changed setting has a row', () =>
  expect(linesOf(compareSummaries(side('On', { y: 1 }, []), side('On', { y: 2 }, [])))).toEqual([y]))

test.each([
  [{ manifestKey: 'B/x' }, ['a.manifests: B']],
  [{}, ['a.manifests: A', 'a.manifests: B']],
])('a changed manifest has a row if it or its whole text is listed: %j', (part, titles) => {
  const path = ['a', 'manifests']
  const values = (data: string) => ({
    a: {
      manifests: ['A', 'B']
        .map((kind) => `kind: ${kind}\nmetadata:\n  name: x\ndata: ${data}\n`)
        .join('---\n'),
    },
  })
  const alsoSet = [buildSettingRow({ path, ...part, value: '' }, {})]
  const changes = compareSummaries(side('On', values('1'), []), {
    ...side('Off', values('2'), []),
    unexplainedSettings: alsoSet,
  })
  expect(changes.map(({ after }) => after.title)).toEqual(['answer', ...titles])
})

const database = (password: string, host: string) => ({ url: `mysql://u:${password}@${host}/d` })

test.each([
  ['another password', database('Yk8tiger3z', 'db'), ['url: A secret > Another secret']],
  ['the same password', database('Zq7hunter2x', 'db'), []],
  ['a password that a link left out', database('REPLACE-ME', 'db'), []],
  ['a change that the summary shows', database('Yk8tiger3z', 'other'), []],
])('changed secrets: %s', (_, to, lines) =>
  expect(linesOf(listChangedSecrets(database('Zq7hunter2x', 'db'), to))).toEqual(lines),
)
