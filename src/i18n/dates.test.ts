import { expect, test } from 'vitest'
import { formatDisplayDate } from './dates.ts'

test('English dates equal those of Intl', () => {
  for (let month = 1; month <= 12; month++) {
    const date = `2027-${String(month).padStart(2, '0')}-0${(month % 9) + 1}`
    const format = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeZone: 'UTC' })
    expect(formatDisplayDate(date)).toBe(format.format(Date.parse(date)))
  }
  expect(formatDisplayDate('2027-02-18', { shouldShowYear: false })).toBe('18 Feb')
})
