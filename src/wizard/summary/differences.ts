import { redact } from '../../core/cluster/secrets/index.ts'
import { getAtPath, type JsonObject } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { SummaryRow } from './row.ts'
import { listDifferingParts, getSettingPartId, buildSettingRow } from './settings.ts'
import type { ConfigSummary } from './summarise.ts'

// Compares the summaries of two configs row by row, to show what has changed in the terms of the form. A
// summary has rows for the wizard's answers, and in `alsoSet` rows for the settings that no answer explains.
// A row's `words` are its value as text. It `isImplied` if it only follows from other rows or the starting
// point.

export interface RowChange {
  readonly before: SummaryRow
  readonly after: SummaryRow
}

const indexRows = (rows: readonly SummaryRow[]) => new Map(rows.map((row) => [row.id, row]))

/** Pairs the rows with the same ID. A row that one side lacks is paired with "Not set". */
function pairRows(before: readonly SummaryRow[], after: readonly SummaryRow[]): readonly RowChange[] {
  const [oldRows, newRows] = [indexRows(before), indexRows(after)]
  return [...new Map([...newRows, ...oldRows])].map(([id, row]) => {
    const absentRow = { ...row, valueText: t`Not set`, secondaryText: '', isCode: false, isImplied: true }
    return { before: oldRows.get(id) ?? absentRow, after: newRows.get(id) ?? absentRow }
  })
}

const listDifferingRows = (side: ConfigSummary, other: ConfigSummary): readonly SummaryRow[] =>
  listDifferingParts(other.values, side.values).map((part) => buildSettingRow(part, side.defaults))

/**
 * Lists the rows that differ between two summaries. A changed setting gets its own row unless the changed
 * answers explain it.
 */
export function compareSummaries(from: ConfigSummary, to: ConfigSummary): readonly RowChange[] {
  const answerChanges = pairRows(from.answers, to.answers)
    .filter(({ before, after }) => !before.isImplied || !after.isImplied)
    .filter(
      ({ before, after }) =>
        before.valueText !== after.valueText || before.secondaryText !== after.secondaryText,
    )
  const settingChanges = pairRows(listDifferingRows(from, to), listDifferingRows(to, from))
  if (answerChanges.length === 0 || hasPartialSetUp(from, to, settingChanges))
    return [...answerChanges, ...settingChanges]
  const unexplainedIds = collectIds([...from.alsoSet, ...to.alsoSet])
  return [
    ...answerChanges,
    ...settingChanges.filter(({ after }) => isSettingOrParentListed(after, unexplainedIds)),
  ]
}

const collectIds = (rows: readonly SummaryRow[]): ReadonlySet<string> => new Set(rows.map(({ id }) => id))

/**
 * Checks whether a setting has kept its value, but is under "Also set" on one side only. That happens if a
 * set-up (a feature that takes several settings) has lost another of its settings. Its answer then reads
 * "Off" although the rest still applies, so the answers do not tell what has changed.
 */
function hasPartialSetUp(
  from: ConfigSummary,
  to: ConfigSummary,
  settingChanges: readonly RowChange[],
): boolean {
  const changedIds = collectIds(settingChanges.map(({ after }) => after))
  const [oldIds, newIds] = [collectIds(from.alsoSet), collectIds(to.alsoSet)]
  return [...oldIds, ...newIds].some((id) => !changedIds.has(id) && oldIds.has(id) !== newIds.has(id))
}

function isSettingOrParentListed({ id, path = [] }: SummaryRow, listedIds: ReadonlySet<string>): boolean {
  const pathPrefixes = path.map((_, index) => path.slice(0, index + 1))
  return listedIds.has(id) || pathPrefixes.some((prefix) => listedIds.has(getSettingPartId({ path: prefix })))
}

/**
 * Lists rows for changed secrets, which `compareSummaries` misses because summaries are redacted. A secret
 * that a link left out is not a change.
 */
export function listChangedSecrets(from: JsonObject, to: JsonObject): readonly RowChange[] {
  const [oldRedacted, newRedacted] = [redact(from), redact(to)]
  const newSecrets = newRedacted.redactedSecrets
  // Keep the secrets that differ, but look the same after redaction.
  return newSecrets
    .filter(({ path }) => getAtPath(from, path) !== getAtPath(to, path))
    .filter(({ path }) => getAtPath(oldRedacted.values, path) === getAtPath(newRedacted.values, path))
    .map(({ path }) => {
      const row = buildSettingRow({ path, value: undefined }, {})
      return { before: { ...row, valueText: t`A secret` }, after: { ...row, valueText: t`Another secret` } }
    })
}
