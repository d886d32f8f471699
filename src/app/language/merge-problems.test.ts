import { expect, test } from 'vitest'
import type { Finding, Fix } from '../../core/index.ts'
import type { ProblemCode, TextProblem } from '../../core/checks/language/index.ts'
import { rankFixCandidates, omitProblemsCoveredByFindings } from './merge-problems.ts'

const fix = (kind: Fix['kind'], title: string): Fix => ({ kind, title, patch: {} })
const finding = (...fixes: readonly Fix[]): Finding => {
  const [first, ...alternatives] = fixes
  const base = { rule: 'r', severity: 'error', title: '', why: '', docs: [], message: '', paths: [] } as const
  return { ...base, ...(first && { fix: first }), alternatives }
}
const range = { startLine: 1, startColumn: 1, endLine: 1, endColumn: 2 }
const problem = (title?: string): TextProblem => ({
  code: 'unknown-key',
  severity: 'error',
  message: '',
  path: ['a'],
  range,
  ...(title && { fix: { title, edits: [{ range, text: 'b' }] } }),
})
const shown = (problems: readonly TextProblem[], findings: readonly Finding[]): string[] =>
  rankFixCandidates(problems, findings).map(({ kind, title }) => `${kind} ${title}`)

test('lists text edits first, then safe fixes', () =>
  expect(
    shown(
      [problem(), problem('Rename to b')],
      [finding(fix('confirm', 'Remove a'), fix('safe', 'Use 3')), finding()],
    ),
  ).toEqual(['text Rename to b', 'finding Use 3', 'finding Remove a']))

test('offers the same fix once, as a text edit', () =>
  expect(shown([problem('Rename to b')], [finding(fix('safe', 'Rename to b'))])).toEqual([
    'text Rename to b',
  ]))

const findingAt = (rule: string, path: string, severity: Finding['severity'] = 'error'): Finding => ({
  rule,
  severity,
  title: '',
  why: '',
  docs: [],
  message: '',
  paths: [path.split('.')],
})
const problemAt = (code: ProblemCode, path: string): TextProblem => ({
  code,
  severity: 'error',
  message: '',
  path: path.split('.'),
  range: { startLine: 1, startColumn: 1, endLine: 1, endColumn: 2 },
})

test.each<[string, TextProblem, Finding, boolean]>([
  ['a rule that knows the value', problemAt('removed-key', 'a.b'), findingAt('distro-k3s', 'a.b'), false],
  ['a rule about its parent', problemAt('kubernetes', 'a.b'), findingAt('toleration-invalid', 'a'), true],
  [
    'the schema, which says no more',
    problemAt('unknown-key', 'a.b'),
    { ...findingAt('value-key-unknown', 'a.b'), traits: { isSchemaViolation: true } },
    true,
  ],
  ['advice', problemAt('schema', 'a.b'), findingAt('store-default', 'a.b', 'info'), true],
  ['the later key', problemAt('duplicate-key', 'a.b'), findingAt('value-key-twice', 'a.b'), true],
  ['no finding about it', problemAt('kubernetes', 'a.b'), findingAt('etcd-replicas-even', 'c'), false],
])('beside %s', (_, first, other, stays) =>
  expect(omitProblemsCoveredByFindings([first], [other])).toEqual(stays ? [first] : []),
)
