import { buildChangeRows, type ChangedValueRow, findLossTitle } from '../../core/cluster/changes/index.ts'
import { describePlanRestarts, type Plan } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { findSettingTitle } from '../base/text/setting-name.ts'

// Writes the line with which Apply begins: what the required steps change, and what restarts. It describes
// the plan and not the form, because a plan may correct values, or stop the control plane for a backup.

/**
 * Returns an empty text if nothing is applied.
 * @param otherPlans those of the other virtual clusters that the same edit changes
 */
export function describePlan(plan: Plan, otherPlans: readonly Plan[] = []): string {
  const upgrades = plan.upgrades.filter(({ isOptional }) => !isOptional)
  const [firstUpgrade, lastUpgrade] = [upgrades[0], upgrades.at(-1)]
  if (!firstUpgrade || !lastUpgrade) return ''
  const effects = upgrades.flatMap((upgrade) => upgrade.effects)
  const rows = buildChangeRows(firstUpgrade.from, lastUpgrade.to, effects)
  const loss = findLossTitle(rows, effects)
  return [
    describeChangedValues(rows),
    upgrades.length > 1 && t`It takes ${upgrades.length} upgrades.`,
    loss !== null && `${loss}.`,
    describePlanRestarts([plan, ...otherPlans]),
  ]
    .filter(Boolean)
    .join(' ')
}

/** Further settings are only counted. The step Changes lists them all. */
const maxNamedChanges = 3

const joinPhrases = (phrases: readonly string[]): string =>
  phrases.length > 1 ? t`${phrases.slice(0, -1).join(', ')} and ${phrases.at(-1) ?? ''}` : phrases.join('')

function describeChangedValues(rows: readonly ChangedValueRow[]): string {
  // The row without a path is the version, which comes first. An effect can cause it without a new version.
  const versionRows = rows.filter(({ path, before, after }) => !path && before !== after)
  const settingRows = rows.filter(({ path, isMigratedSetting }) => path && !isMigratedSetting)
  const phrases = [...versionRows, ...settingRows].map(
    ({ path, before, after }) =>
      t`${path ? `"${findSettingTitle(path)}"` : 'vCluster'} from ${before} to ${after}`,
  )
  if (phrases.length === 0) return ''
  if (phrases.length <= maxNamedChanges) return t`This changes ${joinPhrases(phrases)}.`
  const namedPhrases = phrases.slice(0, maxNamedChanges - 1)
  return t`This changes ${namedPhrases.join(', ')} and ${phrases.length - namedPhrases.length} more settings.`
}
