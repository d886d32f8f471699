import { type CronValues, explainInvalidCron, expandCronFields, removeCronTimeZone } from './cron.ts'
import { parseDuration } from './duration.ts'

// Works out how long a cron schedule can pause, for example to tell how old the latest backup may be.

const secondsPerMinute = 60
const secondsPerHour = 3600
const secondsPerDay = 86_400

/** A schedule that restricts only the weekday shows all its gaps within two weeks. */
const weeklyScanDays = 14
/** Dates and weekdays repeat after 28 years. One more year covers the gap from one cycle to the next. */
const calendarScanDays = 29 * 366

/** Matches an item that allows every value: `*` or `?`, with no step or a step of 1. */
const wildcardItemPattern = /^[*?](?:\/1)?$/

const scheduleByAlias: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
}

/**
 * Returns the longest time between two runs of a schedule, in seconds and without daylight saving. For
 * `0 3 * * mon-fri`, that is the 3 days from Friday to Monday. Returns null if the schedule is invalid or
 * never runs.
 */
export function getLongestCronGapSeconds(text: string): number | null {
  const isValid = explainInvalidCron(text) === null
  if (!isValid) return null
  const schedule = removeCronTimeZone(text).trim()
  if (schedule.startsWith('@every ')) return parseIntervalSeconds(schedule.slice('@every '.length))

  const fieldTexts = (scheduleByAlias[schedule] ?? schedule).split(/\s+/)
  const cronValues = expandCronFields(fieldTexts)
  const runDays = listRunDays(fieldTexts, cronValues)
  const runTimes = listRunTimes(cronValues)
  const firstRunTime = runTimes[0]
  const lastRunTime = runTimes.at(-1)
  if (firstRunTime === undefined || lastRunTime === undefined || runDays.length === 0) return null

  const gapWithinDay = findLargestGap(runTimes)
  // This gap lasts from the last run of one day to the first run of the next day that has runs.
  const gapBetweenDays = findLargestGap(runDays) * secondsPerDay - (lastRunTime - firstRunTime)
  return Math.max(gapWithinDay, gapBetweenDays)
}

/** Reads the duration of `@every` as whole seconds, and at least 1. */
function parseIntervalSeconds(durationText: string): number | null {
  const parsedSeconds = parseDuration(durationText)
  return parsedSeconds.ok ? Math.max(1, Math.floor(parsedSeconds.value)) : null
}

/** Lists the times at which the schedule runs within a day, in seconds since midnight. */
function listRunTimes({ hours, minutes }: CronValues): readonly number[] {
  return hours.flatMap((hour) => minutes.map((minute) => hour * secondsPerHour + minute * secondsPerMinute))
}

/** Lists enough of the days on which the schedule runs to show all its gaps. Day 0 is 1 January 1970. */
function listRunDays(
  fieldTexts: readonly string[],
  { daysOfMonth, months, weekdays }: CronValues,
): readonly number[] {
  const [_minuteText, _hourText, dayOfMonthText, monthText, weekdayText] = fieldTexts
  // If cron's day of the month and weekday are both restricted, a day needs to match only one of them.
  const isEitherDayEnough = !isWildcard(dayOfMonthText) && !isWildcard(weekdayText)
  const repeatsWeekly = isWildcard(dayOfMonthText) && isWildcard(monthText)
  const scanDays = repeatsWeekly ? weeklyScanDays : calendarScanDays

  const runDays: number[] = []
  for (let day = 0; day < scanDays; day++) {
    const date = new Date(day * secondsPerDay * 1000)
    const matchesMonth = months.includes(date.getUTCMonth() + 1)
    const matchesDayOfMonth = daysOfMonth.includes(date.getUTCDate())
    const matchesWeekday = weekdays.includes(date.getUTCDay())
    const matchesDay = isEitherDayEnough
      ? matchesDayOfMonth || matchesWeekday
      : matchesDayOfMonth && matchesWeekday
    if (matchesMonth && matchesDay) runDays.push(day)
  }
  return runDays
}

function isWildcard(fieldText = ''): boolean {
  return fieldText.split(',').some((item) => wildcardItemPattern.test(item))
}

/** Returns the largest difference between neighbours, or 0 if there are fewer than two numbers. */
function findLargestGap(sortedNumbers: readonly number[]): number {
  let largestGap = 0
  let previous: number | undefined
  for (const current of sortedNumbers) {
    if (previous !== undefined) largestGap = Math.max(largestGap, current - previous)
    previous = current
  }
  return largestGap
}
