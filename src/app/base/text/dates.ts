import { getLanguageId } from '../../../i18n/index.ts'

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec'.split(' ')

/**
 * Formats an ISO date in the page's language: `31 Dec 2026`, or `31 Dec` without a year. English avoids
 * `Intl`, whose first use blocks a slow phone for 50 ms during the first paint.
 */
export function formatDisplayDate(date: string, { hasYear = true } = {}): string {
  const language = getLanguageId()
  if (language !== 'en')
    return new Intl.DateTimeFormat(language, {
      ...(hasYear ? { dateStyle: 'medium' } : { day: 'numeric', month: 'short' }),
      timeZone: 'UTC',
    }).format(Date.parse(date))
  const [year = '', month, day] = date.split('-')
  return [Number(day), months[Number(month) - 1], ...(hasYear ? [year] : [])].join(' ')
}
