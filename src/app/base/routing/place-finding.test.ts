import { expect, test } from 'vitest'
import type { Finding } from '../../../core/index.ts'
import { locateFindingsInText } from './place-finding.ts'

const finding = (severity: Finding['severity'], ...paths: string[]): Finding => ({
  rule: 'r',
  severity,
  title: 't',
  why: 'w',
  docs: [],
  message: 'm',
  paths: paths.map((path) => path.split('.')),
})

test('places a finding at the first of its paths that the text contains', () =>
  expect(
    locateFindingsInText('a:\n  b: 1\nc: 2\n', [finding('warning', 'x.y', 'a.b', 'c')]).map(
      ({ marker }) => marker,
    ),
  ).toEqual([{ severity: 'warning', message: 'm', startLine: 2, startColumn: 3, endLine: 2, endColumn: 7 }]))

test('places no marker for settings that the text does not contain', () =>
  expect(locateFindingsInText('a: 1\n', [finding('error', 'x'), finding('info')])).toEqual([]))
