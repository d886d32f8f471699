import { isEmptyValue, type Json, type Path } from '../../core/index.ts'
import { secretPlaceholder } from '../../core/cluster/secrets/index.ts'
import { t } from '../../i18n/index.ts'
import type { SummaryRow } from './row.ts'

// One line in the table of what changes in a running virtual cluster, and the words for its values.

export interface ChangeLine {
  /** The component, field or key; empty if the title of the row says all. */
  readonly title: string
  /** Null if the values do not fit into a line. `after` then says what happens to them. */
  readonly before: string | null
  readonly after: string
  readonly note?: string | undefined
}

/** A line with what its row needs. Entries with the same title share a row. */
export interface ChangeEntry {
  readonly title: string
  readonly line: ChangeLine
  /** The changed settings for which the line stands. */
  readonly paths: readonly Path[]
  /** Where the value is edited; null for the chart version. */
  readonly control: Pick<SummaryRow, 'id' | 'stepId' | 'path'> | null
}

export const buildSettingControl = (path: Path): ChangeEntry['control'] => ({ id: '', stepId: '', path })

type Values = Pick<ChangeLine, 'before' | 'after'>

const maxValueLength = 100

/**
 * Describes two different values, whose secrets are masked. Returns null if a line cannot show them.
 * @param isEmptyTextSet true for a label or variable, which exists even with an empty value
 */
export function describeValues(
  before: Json | undefined,
  after: Json | undefined,
  { isEmptyTextSet = false } = {},
): Values | null {
  // A masked secret may have changed too, so the visible difference would be only a part of the truth.
  if (JSON.stringify([before, after]).includes(secretPlaceholder)) return null
  const [oldItems, newItems] = [before ?? [], after ?? []]
  if (Array.isArray(oldItems) && Array.isArray(newItems)) return describeListItems(oldItems, newItems)
  const format = (value: Json | undefined) => (isEmptyTextSet && value === '' ? '""' : formatValue(value))
  const [oldText, newText] = [format(before), format(after)]
  if (oldText === null || newText === null) return null
  if (oldText !== newText) return { before: oldText, after: newText }
  // The number 20 and the text "20" read the same.
  return isEmptyValue(before) ? null : { before: JSON.stringify(before), after: JSON.stringify(after) }
}

export function describeWithoutValues(before: Json | undefined, after: Json | undefined): Values {
  if (isEmptyValue(before) === isEmptyValue(after)) return { before: null, after: t`Changed` }
  return { before: null, after: isEmptyValue(before) ? t`Added` : t`Removed` }
}

const maxNamedItems = 6

/** Names the texts that a list gains and loses. Returns null for too many, for none, and for maps. */
function describeListItems(oldItems: readonly Json[], newItems: readonly Json[]): Values | null {
  const [added, removed] = [listMissing(newItems, oldItems), listMissing(oldItems, newItems)]
  const count = added.length + removed.length
  if (count === 0 || count > maxNamedItems || [...added, ...removed].includes(null)) return null
  const sentences = [
    ...(added.length > 0 ? [t`Added: ${added.join(', ')}`] : []),
    ...(removed.length > 0 ? [t`Removed: ${removed.join(', ')}`] : []),
  ]
  return { before: null, after: sentences.join('; ') }
}

function listMissing(items: readonly Json[], others: readonly Json[]): readonly (string | null)[] {
  const otherTexts = new Set(others.map((item) => JSON.stringify(item)))
  return items.filter((item) => !otherTexts.has(JSON.stringify(item))).map(formatValue)
}

/** Returns null for a value that does not fit into a line. */
export function formatValue(value: Json | undefined): string | null {
  if (isEmptyValue(value)) return t`Not set`
  if (typeof value === 'boolean') return value ? t`On` : t`Off`
  if (typeof value === 'object') return null
  const text = String(value)
  if (text.length > maxValueLength || text.includes('\n')) return null
  // As in the form's fields, but in the unit that was typed.
  return text.replace(/^([\d.]+)([KMGT]i)$/, '$1 $2')
}
