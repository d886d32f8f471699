import { t } from '../../../i18n/index.ts'
import { parseDuration } from './duration.ts'

// Validates and expands cron expressions with 5 fields: minute, hour, day of month, month and weekday.

/** The values that a field can have. */
interface CronField {
  readonly min: number
  readonly max: number
  /** Space-separated names of the values, starting with that of `min`. */
  readonly names?: string
}

/** The values at which a schedule runs, each in ascending order. */
export interface CronValues {
  readonly minutes: readonly number[]
  readonly hours: readonly number[]
  readonly daysOfMonth: readonly number[]
  readonly months: readonly number[]
  readonly weekdays: readonly number[]
}

const minuteField: CronField = { min: 0, max: 59 }
const hourField: CronField = { min: 0, max: 23 }
const dayOfMonthField: CronField = { min: 1, max: 31 }
const monthField: CronField = { min: 1, max: 12, names: 'jan feb mar apr may jun jul aug sep oct nov dec' }
const weekdayField: CronField = { min: 0, max: 6, names: 'sun mon tue wed thu fri sat' }
const fieldsInOrder = [minuteField, hourField, dayOfMonthField, monthField, weekdayField]

/** Matches `TZ=UTC ` or `CRON_TZ=Europe/Berlin ` at the start of a schedule. */
const timeZonePattern = /^(?:CRON_)?TZ=(\S+) +/
const aliasPattern = /^@(?:yearly|annually|monthly|weekly|daily|midnight|hourly)$/
/** Matches one item of a field's comma-separated list, such as `*`, `5`, `mon-fri` or `0-30/10`. */
const itemPattern = /^(?:[*?]|(?<start>\w+)(?:-(?<end>\w+))?)(?:\/(?<step>\d+))?$/

/**
 * Returns why a text is not a cron expression, or null if it is one. Source: the documentation of robfig/cron
 * v3, which vCluster Platform uses.
 */
export function explainInvalidCron(text: string): string | null {
  const schedule = removeCronTimeZone(text)
  if (schedule.startsWith('@')) return explainInvalidShorthand(schedule)

  const fieldTexts = schedule.trim().split(/\s+/)
  if (fieldTexts.length !== fieldsInOrder.length) {
    return t`Use 5 fields for minute, hour, day, month and weekday, such as 0 3 * * *.`
  }
  for (const [index, field] of fieldsInOrder.entries()) {
    const items = fieldTexts[index]?.split(',') ?? []
    const invalidItem = items.find((item) => item !== '' && expandItem(field, item).length === 0)
    if (invalidItem !== undefined) {
      return t`Field ${index + 1} takes values from ${field.min} to ${field.max}, not ${invalidItem}.`
    }
  }
  return null
}

export function readCronTimeZone(text: string): string | null {
  return timeZonePattern.exec(text)?.[1] ?? null
}

export function removeCronTimeZone(text: string): string {
  return text.replace(timeZonePattern, '')
}

/** Lists the values of each field. For the texts of `0,30 3 * * *`, the minutes are 0 and 30. */
export function expandCronFields(fieldTexts: readonly string[]): CronValues {
  const [minuteText, hourText, dayOfMonthText, monthText, weekdayText] = fieldTexts
  return {
    minutes: expandField(minuteField, minuteText),
    hours: expandField(hourField, hourText),
    daysOfMonth: expandField(dayOfMonthField, dayOfMonthText),
    months: expandField(monthField, monthText),
    weekdays: expandField(weekdayField, weekdayText),
  }
}

/** Accepts an alias such as `@daily`, or an interval such as `@every 12h`. */
function explainInvalidShorthand(schedule: string): string | null {
  if (aliasPattern.test(schedule)) return null
  const isValidInterval = schedule.startsWith('@every ') && parseDuration(schedule.slice('@every '.length)).ok
  return isValidInterval ? null : t`Use @hourly, @daily, @weekly, @monthly, or a duration such as @every 12h.`
}

function expandField(field: CronField, fieldText = ''): readonly number[] {
  const values = fieldText.split(',').flatMap((item) => expandItem(field, item))
  return [...new Set(values)].toSorted((a, b) => a - b)
}

/**
 * Lists the values of an item: 0, 10, 20 and 30 for `0-30/10`. The result is empty if the item is invalid.
 */
function expandItem(field: CronField, item: string): readonly number[] {
  const parts = itemPattern.exec(item)?.groups
  if (!parts) return []
  const { start: startText, end: endText, step: stepText } = parts

  const start = startText === undefined ? field.min : parseFieldValue(field, startText)
  // `5` is a single value, whereas `5/10` and `*` run to the maximum of the field.
  const isSingleValue = startText !== undefined && stepText === undefined
  const defaultEnd = isSingleValue ? start : field.max
  const end = endText === undefined ? defaultEnd : parseFieldValue(field, endText)
  const step = stepText === undefined ? 1 : Number(stepText)
  const isValidRange = field.min <= start && start <= end && end <= field.max
  if (!isValidRange || step === 0) return []

  const values: number[] = []
  for (let value = start; value <= end; value += step) values.push(value)
  return values
}

/** Reads a number, or a name such as `mon`. Returns NaN for anything else, which makes any range invalid. */
function parseFieldValue({ min, names }: CronField, text: string): number {
  const nameIndex = names?.split(' ').indexOf(text.toLowerCase()) ?? -1
  if (nameIndex >= 0) return min + nameIndex
  return /^\d+$/.test(text) ? Number(text) : NaN
}
