import { isUneditedManifest } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { setUps } from '../set-ups/index.ts'
import { splitSettingIntoItems } from '../set-ups/items.ts'
import type { SummaryRow } from './row.ts'
import type { SettingOrManifest } from './settings.ts'

// Adjusts the rows of a summary that show the user's answers. A row starts out hidden if its answer follows
// from the starting point or from other answers. Some of these rows matter to a reviewer anyway.

/**
 * Returns the rows with two adjustments:
 * - If the user has edited the manifest that an answer generates, the row is shown and says so.
 * - A hidden row is shown if its question asks for that.
 * @param unexplainedSettings the settings and manifests that differ from what the answers would write
 */
export function refineAnswerRows(
  rows: readonly SummaryRow[],
  unexplainedSettings: readonly SettingOrManifest[],
): readonly SummaryRow[] {
  const shownGroups = collectShownGroups(rows)
  return rows.map((row) => {
    if (hasEditedManifest(row.id, unexplainedSettings)) return toEditedManifestRow(row)
    return doesQuestionAskForRow(row, shownGroups) ? { ...row, isImplied: false } : row
  })
}

/**
 * Related questions can share a group name, such as `anti-affinity`, so that their rows are shown together.
 * Returns the groups that have a shown row.
 */
function collectShownGroups(rows: readonly SummaryRow[]): ReadonlySet<string> {
  const groups = new Set<string>()
  for (const row of rows) {
    const group = row.summaryOptions?.listedWithGroup
    if (group !== undefined && !row.isImplied) groups.add(group)
  }
  return groups
}

/** A question can ask that its answer is always shown, or that it is shown together with its group. */
function doesQuestionAskForRow(
  { isCode, summaryOptions }: SummaryRow,
  shownGroups: ReadonlySet<string>,
): boolean {
  // An answer is shown in words. A row with YAML code is no answer, but a field below the question.
  if (isCode) return false
  if (summaryOptions?.isAlwaysListed) return true
  const group = summaryOptions?.listedWithGroup
  return group !== undefined && shownGroups.has(group)
}

function toEditedManifestRow(row: SummaryRow): SummaryRow {
  return {
    ...row,
    isImplied: false,
    valueText: t`Your own manifest, under "Also set"`,
    secondaryText: row.valueText,
  }
}

/**
 * Checks whether the user has edited a manifest that a question generates, such as the CronJob for backups.
 */
function hasEditedManifest(questionId: string, unexplainedSettings: readonly SettingOrManifest[]): boolean {
  const setUp = setUps.find(({ question }) => question?.questionId === questionId)
  // A set-up adds its manifests to lists that also hold the user's manifests. For each such list, it has a
  // test `(item, helmValues)` that recognises its own items.
  const ownershipTestsByListPath = setUp?.ownsItemByListPath ?? {}
  // Without Helm values, a test judges by the manifest alone.
  const noHelmValues = {}
  return Object.entries(ownershipTestsByListPath).some(([listPath, isOwnedBySetUp]) =>
    listEditedManifests(unexplainedSettings, listPath).some((manifest) =>
      isOwnedBySetUp(manifest, noHelmValues),
    ),
  )
}

/** Lists the manifests at a path that differ from every manifest that the wizard would write. */
function listEditedManifests(settings: readonly SettingOrManifest[], dottedPath: string) {
  return settings.flatMap(({ path, value }) => {
    const isEdited = path.join('.') === dottedPath && typeof value === 'string' && !isUneditedManifest(value)
    return isEdited ? splitSettingIntoItems(dottedPath, value) : []
  })
}
