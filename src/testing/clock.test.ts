import { expect, test, vi } from 'vitest'
import { execFileSync } from './child-process.setup.ts'
import { buildClockEnv, testDate } from './clock.setup.ts'

test('tests run on the fixed date, also after another test has chosen its own', () => {
  vi.setSystemTime('2040-01-01')
  vi.useRealTimers()
  expect(new Date().toISOString()).toContain(testDate)
})

test.each([
  { environment: 'the inherited environment', env: undefined, date: testDate },
  { environment: 'an empty environment', env: {}, date: testDate },
  { environment: 'its own clock', env: buildClockEnv('2040-01-01'), date: '2040-01-01' },
])('a child process with $environment runs on $date', ({ env, date }) => {
  expect(execFileSync(process.execPath, ['-p', 'new Date()'], { env, encoding: 'utf8' })).toContain(date)
})
