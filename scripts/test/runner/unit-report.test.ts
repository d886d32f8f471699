import { resolve } from 'node:path'
import { expect, test } from 'vitest'
import { tallyUnitReport } from './unit-report.ts'

test('names each failed test, and each file that does not load', () => {
  const assertionResults = [
    { fullName: 'good', status: 'passed', meta: {} },
    { fullName: 'bad', status: 'failed', meta: {}, failureMessages: ['expected 1\n  at a.test.ts:2'] },
  ]
  const testResults = [
    { name: resolve('a.test.ts'), message: '', assertionResults },
    { name: resolve('b.test.ts'), message: 'Cannot find module', assertionResults: [] },
  ]
  expect(tallyUnitReport({ testResults } as never).failures).toEqual([
    'a.test.ts > bad: expected 1',
    'b.test.ts: Cannot find module',
  ])
})
