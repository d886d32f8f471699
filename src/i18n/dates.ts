import { getLanguageId } from './index.ts'

const englishMonthNames = 'Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec'.split(' ')

interface DateFormatOptions {
  readonly shouldShowYear?: boolean
}

/** Formats an ISO date in the page's language: `31 Dec 2026`, or `31 Dec` without the year. */
export function formatDisplayDate(isoDate: string, options: DateFormatOptions = {}): string {
  const shouldShowYear = options.shouldShowYear ?? true
  const languageId = getLanguageId()
  if (languageId === 'en') return formatEnglishDate(isoDate, shouldShowYear)
  const style: Intl.DateTimeFormatOptions = shouldShowYear
    ? { dateStyle: 'medium' }
    : { day: 'numeric', month: 'short' }
  return new Intl.DateTimeFormat(languageId, { ...style, timeZone: 'UTC' }).format(Date.parse(isoDate))
}

/** Formats a date without `Intl`, whose first use blocks a slow phone for 50 ms during the first paint. */
function formatEnglishDate(isoDate: string, shouldShowYear: boolean): string {
  const [year = '', month, day] = isoDate.split('-')
  const monthName = englishMonthNames[Number(month) - 1]
  const dayAndMonth = [Number(day), monthName].join(' ')
  return shouldShowYear ? `${dayAndMonth} ${year}` : dayAndMonth
}
