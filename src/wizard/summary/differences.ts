import { redact } from '../../core/cluster/secrets/index.ts'
import { getAtPath, type JsonObject } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { SummaryRow } from './row.ts'
import { listDifferingSettingsAndManifests, getSettingRowId, buildSettingRow } from './settings.ts'
import type { ConfigSummary } from './summarise.ts'

// Compares the summaries of two configs row by row, to show what has changed in the terms of the form. A
// summary has rows for the wizard's answers, and rows for the settings that no answer explains.

export interface RowChange {
  readonly before: SummaryRow
  readonly after: SummaryRow
}

/**
 * Lists the rows that differ between two summaries. A changed setting gets its own row unless the changed
 * answers explain it.
 */
export function compareSummaries(before: ConfigSummary, after: ConfigSummary): readonly RowChange[] {
  const answerChanges = pairRows(before.answers, after.answers).filter(isVisibleChange)
  const settingChanges = listSettingChanges(before, after)
  // If no answer has changed, no answer can stand for a changed setting.
  const needsAllSettingRows =
    answerChanges.length === 0 || areAnswersMisleading(before, after, settingChanges)
  if (needsAllSettingRows) return [...answerChanges, ...settingChanges]

  // The changed answers stand for the settings that they write, so only the other settings get rows.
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

/** Returns the row for a side that lacks it. It counts as "implied", which means that a summary hides it. */
function toUnsetRow(row: SummaryRow): SummaryRow {
  return { ...row, valueText: t`Not set`, secondaryText: '', isCode: false, isImplied: true }
}

/**
 * Checks whether a row reads differently now. A row that is implied before and after does not count, because
 * a summary hides implied rows.
 */
function isVisibleChange({ before, after }: RowChange): boolean {
  const isHiddenOnBothSides = before.isImplied && after.isImplied
  if (isHiddenOnBothSides) return false
  return before.valueText !== after.valueText || before.secondaryText !== after.secondaryText
}

/** Returns a change for each setting whose value differs, whether or not an answer explains it. */
function listSettingChanges(before: ConfigSummary, after: ConfigSummary): readonly RowChange[] {
  // Each list has the differing settings with their values from the second argument.
  const oldSettings = listDifferingSettingsAndManifests(after.values, before.values)
  const newSettings = listDifferingSettingsAndManifests(before.values, after.values)
  return pairRows(
    oldSettings.map((setting) => buildSettingRow(setting, before.defaults)),
    newSettings.map((setting) => buildSettingRow(setting, after.defaults)),
  )
}

/**
 * Checks whether a setting has kept its value, but is unexplained in only one of the summaries. The changed
 * answers then suggest a bigger change than there is.
 *
 * For example, an answer writes three settings, and the user deletes one of them. The answer changes to
 * "Off", although the other two settings still apply. Those two settings are unchanged, but have become
 * unexplained.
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
