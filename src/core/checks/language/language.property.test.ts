import { assert, constantFrom, nat, property } from 'fast-check'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { beforeAll, expect, it } from 'vitest'
import { chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import type { RecordedHelmCase } from '../../chart/corpus/compare-case.ts'
import type { Completion } from './complete.ts'
import { findCursorContext } from './cursor-context.ts'
import { listCompletions, findHover, findValuesTextProblems } from './index.ts'
import { languageOf } from './language.fixture.ts'
import { indexTextPositions } from '../../text/values/positions.ts'
import type { EditorChartData } from './typed-setting.ts'
import { runsOf } from '../../../testing/test-depth.setup.ts'

function casesOf(minor: string): readonly RecordedHelmCase[] {
  const file = new URL(`../../chart/corpus/cases/${minor}.jsonl.gz`, import.meta.url)
  const lines = gunzipSync(readFileSync(file)).toString().trim().split('\n')
  return lines.map((line) => JSON.parse(line) as RecordedHelmCase)
}

interface Sample extends RecordedHelmCase {
  readonly language: EditorChartData
}

const tested = chartMinorsNewestFirst.filter((_, index) => index % 4 === 0)
const recorded: Sample[] = []
beforeAll(async () => {
  for (const minor of tested) {
    const language = await languageOf(minor)
    recorded.push(...casesOf(minor).map((testCase) => ({ ...testCase, language })))
  }
})

/** One of the recorded values texts that the chart accepts. */
function sampleAt(index: number): { readonly language: EditorChartData; readonly text: string } {
  const taken = recorded.filter(({ expect: { docs }, values }) => docs && values.length > 30)
  const sample = taken[index % taken.length]
  if (!sample) throw new Error('no recorded cases')
  return { language: sample.language, text: sample.values }
}

/** The text after one completion, and the offset after it. */
function take(
  text: string,
  { insert, range }: Completion,
): { readonly text: string; readonly offset: number } {
  const { lineStarts } = indexTextPositions(text)
  const start = (lineStarts[range.startLine - 1] ?? 0) + range.startColumn - 1
  const end = (lineStarts[range.endLine - 1] ?? 0) + range.endColumn - 1
  return { text: text.slice(0, start) + insert + text.slice(end), offset: start + insert.length }
}

const unknown = (text: string, language: EditorChartData): readonly string[] =>
  findValuesTextProblems(text, language)
    .filter(({ code }) => code === 'unknown-key' || code === 'unreadable')
    .map(({ message }) => message)

const helmRejects = ({ expect: { errorKind } }: Sample): boolean =>
  errorKind === 'schema' || errorKind === 'values'

it('agrees with Helm on what is readable and valid', () => {
  const ofKubernetes = new Set(['kubernetes', 'duplicate-key'])
  const refuses = ({ values, language }: Sample): boolean =>
    findValuesTextProblems(values, language).some(({ code }) => !ofKubernetes.has(code))
  expect(recorded.filter((sample) => refuses(sample) !== helmRejects(sample)).map(({ id }) => id)).toEqual([])
})

it('answers every question about any truncated text', async () => {
  await assert(
    property(
      nat(),
      nat(),
      nat(),
      constantFrom('', ':', '- ', '"', '{', '[', ': ', '\t', '|', '#'),
      (which, from, to, typed) => {
        const { language, text } = sampleAt(which)
        const start = from % (text.length + 1)
        const cut = text.slice(0, start) + typed + text.slice(start + (to % 30))
        const offset = start + typed.length
        for (const completion of listCompletions(cut, offset, language))
          expect(completion.range.startLine).toBe(completion.range.endLine)
        findHover(cut, offset, language)
        findValuesTextProblems(cut, language)
      },
    ),
    { numRuns: runsOf(150) },
  )
})

it('suggests no key that the map already has', async () => {
  await assert(
    property(nat(), nat(), (which, at) => {
      const { language, text } = sampleAt(which)
      const offset = at % (text.length + 1)
      const context = findCursorContext(text, offset)
      if (context?.kind !== 'key') return
      const proposed = listCompletions(text, offset, language).map(({ label }) => label)
      expect(proposed.filter((label) => context.siblingKeys.includes(label))).toEqual([])
    }),
    { numRuns: runsOf(500) },
  )
})

it('suggests only keys that keep a text readable and valid', async () => {
  let taken = 0
  await assert(
    property(nat(), nat(), nat(6), nat(), nat(), (which, line, level, choice, next) => {
      const { language, text } = sampleAt(which)
      const indent = level * 2
      const { lineStarts } = indexTextPositions(text)
      const start = lineStarts[line % lineStarts.length] ?? 0
      const opened = `${text.slice(0, start)}${' '.repeat(indent)}\n${text.slice(start)}`
      const before = unknown(text, language)
      let state = { text: opened, offset: start + indent }
      for (const pick of [choice, next]) {
        const all = listCompletions(state.text, state.offset, language)
        const completion = all[pick % Math.max(1, all.length)]
        if (!completion) return
        taken++
        state = take(state.text, completion)
        expect({ text: state.text, unknown: unknown(state.text, language) }).toMatchObject({
          unknown: before,
        })
      }
    }),
    { numRuns: runsOf(600) },
  )
  expect(taken).toBeGreaterThan(runsOf(50))
})

it('handles hostile texts', () => {
  const { language } = sampleAt(0)
  const hostile = [
    '- '.repeat(100_000),
    'a:\n' + '- a\n'.repeat(100_000),
    '['.repeat(50_000),
    'a: {'.repeat(50_000),
    '"'.repeat(50_001),
    'a: "\n' + ' b\n'.repeat(50_000),
    '__proto__:\n  __proto__: 1\nconstructor: 1\n',
  ]
  for (const text of hostile) {
    expect(listCompletions(text, text.length, language).filter(({ kind }) => kind === 'item')).toEqual([])
    expect(findHover(text, 1, language)).toBeNull()
    expect(findValuesTextProblems(text, language).length).toBeGreaterThan(0)
  }
})
