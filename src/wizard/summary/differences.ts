import { redact } from '../../core/cluster/secrets/index.ts'
import { get, type JsonObject } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { SummaryRow } from './row.ts'
import { differingParts, partId, settingRow } from './settings.ts'
import type { ConfigSummary } from './summarise.ts'

export interface RowChange {
  readonly before: SummaryRow
  readonly after: SummaryRow
}

const byId = (rows: readonly SummaryRow[]) => new Map(rows.map((row) => [row.id, row]))

function pairRows(before: readonly SummaryRow[], after: readonly SummaryRow[]): readonly RowChange[] {
  const [old, now] = [byId(before), byId(after)]
  return [...new Map([...now, ...old])].map(([id, row]) => {
    const absent = { ...row, words: t`Not set`, note: '', isCode: false, isImplied: true }
    return { before: old.get(id) ?? absent, after: now.get(id) ?? absent }
  })
}

const ownRows = (side: ConfigSummary, other: ConfigSummary): readonly SummaryRow[] =>
  differingParts(other.values, side.values).map((part) => settingRow(part, side.defaults))

/** The rows that differ between two summaries. A changed setting gets its own row unless the changed answers explain it. */
export function compareSummaries(from: ConfigSummary, to: ConfigSummary): readonly RowChange[] {
  const answers = pairRows(from.answers, to.answers)
    .filter(({ before, after }) => !before.isImplied || !after.isImplied)
    .filter(({ before, after }) => before.words !== after.words || before.note !== after.note)
  const settings = pairRows(ownRows(from, to), ownRows(to, from))
  const listed = byId([...from.alsoSet, ...to.alsoSet])
  // A set-up that has lost one setting reads as "Off", although its other settings still apply. In that case, list every changed setting.
  const changed = new Set(settings.map(({ after }) => after.id))
  const [old, now] = [byId(from.alsoSet), byId(to.alsoSet)]
  const isPartial = [...listed.keys()].some((id) => old.has(id) !== now.has(id) && !changed.has(id))
  const isUnexplained = ({ after: { id, path = [] } }: RowChange): boolean =>
    answers.length === 0 ||
    isPartial ||
    listed.has(id) ||
    path.some((_, index) => listed.has(partId({ path: path.slice(0, index + 1) })))
  return [...answers, ...settings.filter(isUnexplained)]
}

/**
 * Rows for changed secrets, which `compareSummaries` misses because summaries are redacted. A secret that a link left out is not a change.
 */
export function changedSecrets(from: JsonObject, to: JsonObject): readonly RowChange[] {
  const [old, now] = [redact(from), redact(to)]
  return now.omitted
    .filter(({ path }) => get(from, path) !== get(to, path))
    .filter(({ path }) => get(old.values, path) === get(now.values, path))
    .map(({ path }) => {
      const row = settingRow({ path, value: undefined }, {})
      return { before: { ...row, words: t`A secret` }, after: { ...row, words: t`Another secret` } }
    })
}
