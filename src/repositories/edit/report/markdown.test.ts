import { expect, test } from 'vitest'
import { renderedState } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { runbookBlock } from '../../../operate/runbook/write.ts'
import { computeHunks } from './diff-hunks.ts'
import {
  type ChangedFile,
  formatMarkdownListItem,
  formatPullRequestComment,
  truncateToCommentLimit,
} from './markdown.ts'
import { planChange, unknownFieldsReport } from './planned-change.fixture.ts'

const file = (letter: string): string =>
  `first\n${Array.from({ length: 10_000 }, (_, index) => `${letter}${index}\n`).join('')}last\n`

test('thousands of changed lines are one hunk', () => {
  const [hunk, ...others] = computeHunks(file('a'), file('b'))
  expect(others).toEqual([])
  expect(hunk).toMatchObject({ oldStart: 1, oldLines: 10_002, newStart: 1, newLines: 10_002 })
  expect([hunk?.lines[1], hunk?.lines.at(-2)]).toEqual(['-a0', '+b9999'])
})

test('Markdown is cut at a line end to fit into a comment, and says so', () => {
  const cut = truncateToCommentLimit('a warning\n'.repeat(10_000))
  expect(cut.length).toBeLessThanOrEqual(65_536)
  expect(cut).toMatch(/a warning\n\nThe rest is too long for a comment\..*\n$/)
  expect(truncateToCommentLimit('short\n')).toBe('short\n')
})

const change = await planChange(['0.36', {}], ['0.36', { logging: { encoding: 'json' } }])
const withSteps = (...texts: readonly string[]) => ({
  ...change,
  plan: {
    ...change.plan,
    stepsForDisplay: texts.map((text) => ({ id: 'a', title: 'Step', blocks: [runbookBlock.text(text)] })),
  },
})
const added = (after: string): ChangedFile => ({ name: 'a', before: '', after })

test('a comment without changed lines or steps has only a title, a table and the notes', () => {
  expect(formatPullRequestComment(withSteps(), [added('')], ['Note.']).split('\n')).toEqual([
    expect.stringMatching(/^### red/),
    '',
    expect.stringMatching(/^\|(?: \| \w+){4} \|$/),
    '|---|---|---|---|---|',
    expect.stringMatching(/^\| \w.* \| logging.encoding \| console \| json \| \w.* \|$/),
    '',
    'Note.',
    '',
  ])
})

test('a comment starts with unreadable values, and lists the fields of the installer', () => {
  const uncertain = {
    ...withSteps(),
    unreadableValuesNotes: ['a', 'b'],
    installerReport: unknownFieldsReport,
  }
  expect(formatPullRequestComment(uncertain, [])).toMatch(
    /^> .*only refer.*\n\n- a\n- b\n\n### .*\n\n- .*changedField[^]*\|\n\n#### .*\n\n- .*keptField/,
  )
})

test.each([
  { count: 0, lineCount: undefined, omitted: undefined },
  { count: 100, lineCount: 102, omitted: undefined },
  { count: 103, lineCount: 102, omitted: '3' },
])('a comment shows at most 100 of $count settings', async ({ count, lineCount, omitted }) => {
  const labels = Object.fromEntries(Array.from({ length: count }, (_, index) => [`a${index}`, 'b']))
  const to = await renderedState('0.36', { controlPlane: { statefulSet: { labels } } })
  const comment = formatPullRequestComment({ ...withSteps(), to, effects: [] }, [])
  expect([comment.match(/^\|/gm)?.length, /\S+(?= more settings)/.exec(comment)?.[0]]).toEqual([
    lineCount,
    omitted,
  ])
})

test('the diff in a comment has no secret, HTML or mention, and the steps have numbers', () => {
  const comment = formatPullRequestComment(withSteps('a', 'b'), [
    added('password: Xk93jfQp2Lw8\nto: &a <b> # @all #1\n"@all": 1\n'),
  ])
  expect(comment).toContain(
    '+1,3 @@\n+password: REPLACE-ME\n+to: &amp;a &lt;b&gt; # …\n+"&commat;all": 1</pre>',
  )
  expect(comment.match(/\S+(?=\\\. Step)/g)).toEqual(['1', '2'])
})

const words = (length: number): string => `${'a/'.repeat(49)}a\n`.repeat(length / 100)

test.each<{ files: ChangedFile[]; step: string; parts: string[] }>([
  { files: [added(words(70_000))], step: 'a', parts: ['lines are too long', 'Step'] },
  { files: [added(words(140_000))], step: 'a', parts: ['lines are too long', 'Step'] },
  { files: [added(words(40_000))], step: words(40_000), parts: ['<pre', 'plan is too long'] },
  {
    files: [added('a'), { ...added('b'), hasValuesFromSecret: true }],
    step: 'a',
    parts: ['a Secret', 'Step'],
  },
])('a comment says what it leaves out, and keeps the rest (%#)', ({ files, step, parts }) => {
  const comment = formatPullRequestComment(withSteps(step), files)
  expect(comment.match(/<pre|\w+ \w+ too long|a Secret|Step/g)).toEqual(parts)
})

test('Markdown is cut only beyond the limit, less the reserved room', () => {
  expect(truncateToCommentLimit(words(65_000), 536)).toHaveLength(65_000)
  expect(truncateToCommentLimit(words(65_000), 537).length).toBeLessThan(65_000)
})

test('a list item keeps only a final link to the release notes', () => {
  const url = 'https://github.com/loft-sh/vcluster/releases/tag/v0.36.1'
  expect(formatMarkdownListItem(`See ${url}`)).toBe(`- See ${url}`)
  expect(formatMarkdownListItem(`See ${url}/other`)).not.toContain(url)
})
