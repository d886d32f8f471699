import {
  buildChangeRows,
  type ChangedValueRow,
  findSeriousConsequenceTitle,
  isUpgradeUnchecked,
  summariseEffect,
} from '../../core/cluster/changes/index.ts'
import { countRequiredUpgrades, describePlanRestarts, type Plan } from '../../operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { findSettingTitle } from '../base/text/setting-title.ts'

// Writes the summary above an upgrade plan: which settings change, and what restarts. It describes the plan
// and not the form, because a plan may correct values, or stop the control plane for a backup.

/** With more changes than this, the summary names the first few and counts the rest. */
const maxNamedChanges = 3

/**
 * Returns a few sentences that start like `This changes vCluster from 0.35 to 0.36.` The text is empty if the
 * plan requires no upgrade.
 * @param otherPlans the plans of the other virtual clusters that the same edit changes
 */
export function describePlan(plan: Plan, otherPlans: readonly Plan[] = []): string {
  const requiredUpgrades = plan.upgrades.filter(({ isOptional }) => !isOptional)
  const firstUpgrade = requiredUpgrades[0]
  const lastUpgrade = requiredUpgrades.at(-1)
  if (!firstUpgrade || !lastUpgrade) return ''
  const effects = requiredUpgrades.flatMap((upgrade) => upgrade.effects)
  const rows = buildChangeRows(firstUpgrade.from, lastUpgrade.to, effects)
  const sentences = [describeChangedValues(rows)]
  const upgradeCount = countRequiredUpgrades(plan)
  if (upgradeCount > 1) sentences.push(t`It takes ${upgradeCount} upgrades.`)
  // This names the worst thing that the change removes or stops, such as "Replicated Services are deleted".
  const worstLoss = findSeriousConsequenceTitle(rows, effects)
  if (worstLoss !== null) sentences.push(`${worstLoss}.`)
  sentences.push(describePlanRestarts([plan, ...otherPlans]))
  if (isUpgradeUnchecked(firstUpgrade.from, lastUpgrade.to))
    sentences.push(summariseEffect('upgrade-not-checked'))
  return sentences.filter(Boolean).join(' ')
}

/**
 * Returns one sentence about the changed version and settings, the version first; empty if nothing changes.
 */
function describeChangedValues(rows: readonly ChangedValueRow[]): string {
  const changedRows = [...rows.filter(isVersionChange), ...rows.filter(isSettingChange)]
  const phrases = changedRows.map(describeRow)
  if (phrases.length === 0) return ''
  if (phrases.length <= maxNamedChanges) return t`This changes ${joinPhrases(phrases)}.`
  const namedPhrases = phrases.slice(0, maxNamedChanges - 1)
  const unnamedCount = phrases.length - namedPhrases.length
  return t`This changes ${namedPhrases.join(', ')} and ${unnamedCount} more settings.`
}

/**
 * The row without a path stands for the vCluster version. It can exist just to report an effect, while the
 * version stays the same.
 */
function isVersionChange({ path, before, after }: ChangedValueRow): boolean {
  return path === null && before !== after
}

/** A setting that the new version has only renamed or dropped does not count as changed. */
function isSettingChange({ path, isMigratedSetting }: ChangedValueRow): boolean {
  return path !== null && !isMigratedSetting
}

function describeRow({ path, before, after }: ChangedValueRow): string {
  const subject = path ? `"${findSettingTitle(path)}"` : 'vCluster'
  return t`${subject} from ${before} to ${after}`
}

function joinPhrases(phrases: readonly string[]): string {
  if (phrases.length <= 1) return phrases[0] ?? ''
  return t`${phrases.slice(0, -1).join(', ')} and ${phrases.at(-1) ?? ''}`
}
