import { cronRejection, cronValues } from './cron.ts'
import { parseDuration } from './duration.ts'

const day = 86_400

const named: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
}

const isAny = (word = ''): boolean => /(?:^|,)[*?](?:\/1)?(?:,|$)/.test(word)

const longestStep = (sorted: readonly number[]): number =>
  sorted.reduce((most, value, index) => Math.max(most, value - (sorted[index - 1] ?? value)), 0)

/** The longest time between two runs of a schedule, in seconds and without daylight saving. Null if it is invalid or never runs. */
export function cronPeriod(text: string): number | null {
  if (cronRejection(text) !== null) return null
  const plain = text.replace(/^(?:CRON_)?TZ=\S+ +/, '').trim()
  if (plain.startsWith('@every ')) {
    const duration = parseDuration(plain.slice('@every '.length))
    return duration.ok ? Math.max(1, Math.floor(duration.value)) : null
  }
  const words = (named[plain] ?? plain).split(/\s+/)
  const [minutes = [], hours = [], dates = [], months = [], weekdays = []] = cronValues(words)
  // If both the day and the weekday are restricted, either one is enough.
  const needsBoth = isAny(words[2]) || isAny(words[4])
  // Dates and weekdays repeat after 28 years. If only the weekday is restricted, 2 weeks are enough.
  const length = isAny(words[2]) && isAny(words[3]) ? 14 : 29 * 366
  const days = Array.from({ length }, (_, index) => index * day).filter((start) => {
    const date = new Date(start * 1000)
    const [isDate, isWeekday] = [dates.includes(date.getUTCDate()), weekdays.includes(date.getUTCDay())]
    return months.includes(date.getUTCMonth() + 1) && (needsBoth ? isDate && isWeekday : isDate || isWeekday)
  })
  const times = hours.flatMap((hour) => minutes.map((minute) => hour * 3600 + minute * 60))
  const [first] = times
  return first === undefined || days.length === 0 ? null : longestStep([...times, first + longestStep(days)])
}
