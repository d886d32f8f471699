import { redact } from '../../core/cluster/secrets/index.ts'
import { getAtPath, type JsonObject } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { SummaryRow } from './row.ts'
import { listDifferingSettingsAndManifests, getSettingRowId, buildSettingRow } from './settings.ts'
import type { ConfigSummary } from './summarise.ts'

// Compares the summaries of two configs row by row, to show what has changed in the terms of the form.
//
// An answer to a question of the wizard writes several settings. The answer is said to "explain" these
// settings. A summary has one row for each answer, and one row for each setting that no answer explains.

export interface RowChange {
  readonly before: SummaryRow
  readonly after: SummaryRow
}

/**
 * Lists the rows that differ between two summaries. Normally, a changed answer gets one row, and the settings
 * that it explains get none. In two cases, every changed setting gets a row:
 * - No answer has changed.
 * - The changed answers are misleading. For example, an answer writes three settings, and the user deletes
 *   one of them. The answer changes to "Off", although the other two settings still apply.
 */
export function compareSummaries(before: ConfigSummary, after: ConfigSummary): readonly RowChange[] {
  const answerChanges = pairRows(before.answers, after.answers).filter(isVisibleChange)
  const settingChanges = listSettingChanges(before, after)
  if (answerChanges.length === 0) return settingChanges
  if (areAnswersMisleading(before, after, settingChanges)) return [...answerChanges, ...settingChanges]

  const unexplainedIds = collectIds([...before.unexplainedSettings, ...after.unexplainedSettings])
  const unexplainedChanges = settingChanges.filter((change) =>
    isSettingOrParentListed(change.after, unexplainedIds),
  )
  return [...answerChanges, ...unexplainedChanges]
}

/** Lists rows for changed secrets, which `compareSummaries` misses because summaries are redacted. */
export function listChangedSecrets(valuesBefore: JsonObject, valuesAfter: JsonObject): readonly RowChange[] {
  const redactedBefore = redact(valuesBefore)
  const redactedAfter = redact(valuesAfter)
  const changes: RowChange[] = []
  // A config from a shared link has placeholders instead of secrets. Placeholders are not in
  // `redactedSecrets`, so they do not count as changes.
  for (const { path } of redactedAfter.redactedSecrets) {
    const hasChanged = getAtPath(valuesBefore, path) !== getAtPath(valuesAfter, path)
    // If the values differ even after redaction, such as two URLs with different hosts, `compareSummaries`
    // shows the change.
    const isHiddenByRedaction =
      getAtPath(redactedBefore.values, path) === getAtPath(redactedAfter.values, path)
    if (hasChanged && isHiddenByRedaction) {
      // The text of the value is replaced below, so the row is built without a value and without chart
      // defaults.
      const row = buildSettingRow({ path, value: undefined }, {})
      changes.push({
        before: { ...row, valueText: t`A secret` },
        after: { ...row, valueText: t`Another secret` },
      })
    }
  }
  return changes
}

/**
 * Pairs the rows with the same ID, in the order of `rowsAfter`, followed by the removed rows. A row that one
 * side lacks is paired with "Not set".
 */
function pairRows(rowsBefore: readonly SummaryRow[], rowsAfter: readonly SummaryRow[]): readonly RowChange[] {
  const beforeById = new Map(rowsBefore.map((row) => [row.id, row]))
  const afterById = new Map(rowsAfter.map((row) => [row.id, row]))
  const pairs: RowChange[] = []
  for (const [id, after] of afterById) {
    pairs.push({ before: beforeById.get(id) ?? toUnsetRow(after), after })
  }
  for (const [id, before] of beforeById) {
    if (!afterById.has(id)) pairs.push({ before, after: toUnsetRow(before) })
  }
  return pairs
}

/**
 * Returns a "Not set" row. A summary does not show such a row, and `isImplied` is the flag that hides a row.
 */
function toUnsetRow(row: SummaryRow): SummaryRow {
  return { ...row, valueText: t`Not set`, secondaryText: '', isCode: false, isImplied: true }
}

/** Checks whether a row reads differently now, and is shown in at least one of the summaries. */
function isVisibleChange({ before, after }: RowChange): boolean {
  const isHiddenOnBothSides = before.isImplied && after.isImplied
  if (isHiddenOnBothSides) return false
  return before.valueText !== after.valueText || before.secondaryText !== after.secondaryText
}

/** Returns a change for each setting whose value differs, whether or not an answer explains it. */
function listSettingChanges(before: ConfigSummary, after: ConfigSummary): readonly RowChange[] {
  const rowsBefore = buildDifferingRows(before, { comparedTo: after })
  const rowsAfter = buildDifferingRows(after, { comparedTo: before })
  return pairRows(rowsBefore, rowsAfter)
}

/** Builds a row for each setting that differs between two summaries. The row shows the value in `summary`. */
function buildDifferingRows(
  summary: ConfigSummary,
  { comparedTo }: { readonly comparedTo: ConfigSummary },
): readonly SummaryRow[] {
  const settings = listDifferingSettingsAndManifests(comparedTo.values, summary.values)
  return settings.map((setting) => buildSettingRow(setting, summary.defaults))
}

/**
 * Checks whether the changed answers suggest a bigger change than there is. The sign is a setting that has
 * kept its value, but is unexplained in only one of the summaries. For example, if an answer changes to "Off"
 * while two of its settings remain, those two settings are unchanged but have become unexplained.
 */
function areAnswersMisleading(
  before: ConfigSummary,
  after: ConfigSummary,
  settingChanges: readonly RowChange[],
): boolean {
  const changedIds = collectIds(settingChanges.map((change) => change.after))
  const unexplainedIdsBefore = collectIds(before.unexplainedSettings)
  const unexplainedIdsAfter = collectIds(after.unexplainedSettings)
  const idsUnexplainedInOneSummary = [...unexplainedIdsBefore, ...unexplainedIdsAfter].filter(
    (id) => unexplainedIdsBefore.has(id) !== unexplainedIdsAfter.has(id),
  )
  return idsUnexplainedInOneSummary.some((id) => !changedIds.has(id))
}

function isSettingOrParentListed({ id, path = [] }: SummaryRow, listedIds: ReadonlySet<string>): boolean {
  const pathPrefixes = path.map((_, index) => path.slice(0, index + 1))
  return listedIds.has(id) || pathPrefixes.some((prefix) => listedIds.has(getSettingRowId({ path: prefix })))
}

function collectIds(rows: readonly SummaryRow[]): ReadonlySet<string> {
  return new Set(rows.map(({ id }) => id))
}
