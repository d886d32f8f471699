import { defineGoFunction, type GoFunctionTable } from '../function.ts'
import {
  toInt64,
  GoInt,
  GoObject,
  createGoError,
  createUnsupportedError,
  type GoValue,
  type TemplateEngineServices,
} from '../value.ts'

// The date functions of Helm's templates. Go describes a date format with a "layout", which shows how the
// reference time `Mon Jan 2 15:04:05 MST 2006` would look in it.

const monthNames =
  'January February March April May June July August September October November December'.split(' ')
const weekdayNames = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')

/**
 * Matches a part of Go's reference time. `2006` is listed before `2`, and `January` before `Jan`, so that the
 * longer part wins.
 */
const layoutPartPattern =
  /2006|January|Monday|MST|Z07:00|-07:00|-0700|Jan|Mon|01|02|03|04|05|06|15|PM|_2|1|2|3|4|5/g

const padTwoDigits = (value: number): string => String(value).padStart(2, '0')

/** Formats a time with Go's layout, in UTC. */
function formatTime(time: Date, layout: string): string {
  const hours = time.getUTCHours()
  const day = time.getUTCDate()
  const month = time.getUTCMonth()
  const textsByLayoutPart: Readonly<Record<string, string>> = {
    '2006': String(time.getUTCFullYear()),
    '06': padTwoDigits(time.getUTCFullYear() % 100),
    January: monthNames[month] ?? '',
    Jan: (monthNames[month] ?? '').slice(0, 3),
    '01': padTwoDigits(month + 1),
    '1': String(month + 1),
    Monday: weekdayNames[time.getUTCDay()] ?? '',
    Mon: (weekdayNames[time.getUTCDay()] ?? '').slice(0, 3),
    '02': padTwoDigits(day),
    _2: String(day).padStart(2),
    '2': String(day),
    '15': padTwoDigits(hours),
    '03': padTwoDigits(hours % 12 || 12),
    '3': String(hours % 12 || 12),
    PM: hours < 12 ? 'AM' : 'PM',
    '04': padTwoDigits(time.getUTCMinutes()),
    '4': String(time.getUTCMinutes()),
    '05': padTwoDigits(time.getUTCSeconds()),
    '5': String(time.getUTCSeconds()),
    MST: 'UTC',
    'Z07:00': 'Z',
    '-07:00': '+00:00',
    '-0700': '+0000',
  }
  return layout.replace(layoutPartPattern, (part) => textsByLayoutPart[part] ?? part)
}

/** Remembers the time, in milliseconds since 1970, that each object of `createTimeObject` stands for. */
const millisecondsByObject = new WeakMap<GoObject, number>()

/** Creates the counterpart of Go's `time.Time`, with the methods that templates can call. */
function createTimeObject(milliseconds: number): GoObject {
  const time = new Date(milliseconds)
  const seconds = new GoInt(Math.floor(milliseconds / 1000), 'int64')
  // Templates cannot read any field of a time, so `data` is null.
  const timeObject = new GoObject({
    type: 'time.Time',
    data: null,
    methods: {
      Format: defineGoFunction(['string'], ([layout]) => formatTime(time, layout)),
      Unix: defineGoFunction([], () => seconds),
      Year: defineGoFunction([], () => new GoInt(time.getUTCFullYear(), 'int')),
      UTC: defineGoFunction([], () => timeObject),
    },
    printedText: formatTime(time, '2006-01-02 15:04:05 -0700 MST'),
  })
  millisecondsByObject.set(timeObject, milliseconds)
  return timeObject
}

/**
 * Converts a template value to a date. An integer is seconds since 1970, and anything else that is not a time
 * counts as now.
 */
function toDate(value: GoValue, { nowMs }: TemplateEngineServices): Date {
  if (value instanceof GoObject) return new Date(millisecondsByObject.get(value) ?? nowMs)
  return new Date(value instanceof GoInt ? Number(toInt64(value)) * 1000 : nowMs)
}

const millisecondsPerUnit: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  μs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
}

/** Matches `-1h30m` and `1.5s`. */
const durationPattern = /^[-+]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$/
/** Matches one part of a duration, such as the `30m` of `1h30m`. */
const durationPartPattern = /(?<count>[\d.]+)(?<unit>[^\d.]+)/g

function addDuration(duration: string, value: GoValue, engine: TemplateEngineServices): GoObject {
  const startMs = toDate(value, engine).getTime()
  // An invalid duration leaves the time unchanged.
  if (!durationPattern.test(duration)) return createTimeObject(startMs)
  let milliseconds = 0
  for (const match of duration.matchAll(durationPartPattern)) {
    const { count, unit = '' } = match.groups ?? {}
    milliseconds += Number(count) * (millisecondsPerUnit[unit] ?? 0)
  }
  return createTimeObject(startMs + (duration.startsWith('-') ? -milliseconds : milliseconds))
}

const date = defineGoFunction(['string', 'any'], ([layout, value], engine) =>
  formatTime(toDate(value, engine), layout),
)
const dateInZone = defineGoFunction(['string', 'any', 'string'], ([layout, value, zone], engine) => {
  if (zone !== 'UTC' && zone !== '') throw createUnsupportedError(`time zone ${zone}`)
  return formatTime(toDate(value, engine), layout)
})
const dateModify = defineGoFunction(['string', 'any'], ([duration, value], engine) =>
  addDuration(duration, value, engine),
)
const mustDateModify = defineGoFunction(['string', 'any'], ([duration, value], engine) => {
  if (!durationPattern.test(duration)) throw createGoError(`time: invalid duration "${duration}"`)
  return addDuration(duration, value, engine)
})

/** Date functions, always in UTC. */
export const dateFunctions: GoFunctionTable = {
  now: defineGoFunction([], (_, { nowMs }) => createTimeObject(nowMs)),
  date,
  dateInZone,
  date_in_zone: dateInZone,
  dateModify,
  date_modify: dateModify,
  mustDateModify,
  must_date_modify: mustDateModify,
  htmlDate: defineGoFunction(['any'], ([value], engine) => formatTime(toDate(value, engine), '2006-01-02')),
  unixEpoch: defineGoFunction(['any'], ([value], engine) =>
    String(Math.floor(toDate(value, engine).getTime() / 1000)),
  ),
}
