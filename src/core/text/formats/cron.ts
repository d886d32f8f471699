import { t } from '../../../i18n/index.ts'
import { parseDuration } from './duration.ts'

interface CronField {
  readonly least: number
  readonly most: number
  /** Space-separated names of the values, starting with that of `least`. */
  readonly names?: string
}

const fields: readonly CronField[] = [
  { least: 0, most: 59 },
  { least: 0, most: 23 },
  { least: 1, most: 31 },
  { least: 1, most: 12, names: 'jan feb mar apr may jun jul aug sep oct nov dec' },
  { least: 0, most: 6, names: 'sun mon tue wed thu fri sat' },
]

function numberIn({ least, names }: CronField, word: string): number {
  const index = names?.split(' ').indexOf(word.toLowerCase()) ?? -1
  if (index >= 0) return least + index
  return /^\d+$/.test(word) ? Number(word) : NaN
}

/** The values of one item of a list: `*`, `5`, `mon-fri`, `0-30/10`. Empty if it is invalid. */
function valuesOf(field: CronField, item: string): readonly number[] {
  const match = /^(?:[*?]|(\w+)(?:-(\w+))?)(?:\/(\d+))?$/.exec(item)
  const [, from, to = item.includes('/') ? undefined : from, step = '1'] = match ?? []
  if (!match || Number(step) === 0) return []
  const first = from === undefined ? field.least : numberIn(field, from)
  const last = to === undefined ? field.most : numberIn(field, to)
  const length = field.least <= first && first <= last && last <= field.most ? last - first + 1 : 0
  return Array.from({ length }, (_, index) => first + index).filter((_, index) => index % Number(step) === 0)
}

/** The sorted values of each of the 5 fields. */
export const cronValues = (words: readonly string[]): readonly (readonly number[])[] =>
  fields.map((field, index) =>
    [...new Set(words[index]?.split(',').flatMap((item) => valuesOf(field, item)))].toSorted((a, b) => a - b),
  )

/** Why a text is not a cron expression; null if it is one. Source: the documentation of robfig/cron v3, which vCluster Platform uses. */
export function cronRejection(text: string): string | null {
  const plain = text.replace(/^(?:CRON_)?TZ=\S+ +/, '')
  if (plain.startsWith('@'))
    return /^@(?:yearly|annually|monthly|weekly|daily|midnight|hourly)$/.test(plain) ||
      (plain.startsWith('@every ') && parseDuration(plain.slice('@every '.length)).ok)
      ? null
      : t`Use @hourly, @daily, @weekly, @monthly, or a duration such as @every 12h.`
  const words = plain.trim().split(/\s+/)
  if (words.length !== fields.length)
    return t`Use 5 fields for minute, hour, day, month and weekday, such as 0 3 * * *.`
  for (const [index, field] of fields.entries()) {
    const wrong = words[index]?.split(',').find((item) => item !== '' && valuesOf(field, item).length === 0)
    if (wrong !== undefined)
      return t`Field ${index + 1} takes values from ${field.least} to ${field.most}, not ${wrong}.`
  }
  return null
}
