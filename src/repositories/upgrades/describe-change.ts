import { t } from '../../i18n/index.ts'
import { summariseEffect } from '../../core/cluster/changes/effect.ts'
import {
  countUpgrades,
  type ChangeEffect,
  type EffectGroup,
  buildChangeHeadline,
  formatEffectGroupNote,
  type ChangedValueRow,
  type RenderedRelease,
} from '../../core/cluster/changes/index.ts'
import type { Plan } from '../../core/operate/plan/plan.ts'
import {
  findInstallerHeadline,
  type InstallerReport,
  hasUnknownOrHarmfulChange,
} from '../fields/installer-report.ts'

// Words the title and the notes for a change of a virtual cluster, for the reports of `plan`.

/** A change of a running virtual cluster, with its effects and plan. */
export interface PlannedChange {
  /** Name of the release. */
  readonly name: string
  readonly from: RenderedRelease
  readonly to: RenderedRelease
  readonly effects: readonly ChangeEffect[]
  readonly plan: Plan
  /** One sentence for each source of values that the files refer to, but that we cannot read. */
  readonly missing: readonly string[]
  readonly installer: InstallerReport
}

export const getIncompleteValuesWarning = (): string =>
  t`These files only refer to some of the values, so the change may have other effects:`

function formatVersions({ from, to }: PlannedChange): string {
  const [before, after] = [from.catalog.chartVersion, to.catalog.chartVersion]
  return before === after ? t`on ${before}` : t`${before} to ${after}`
}

/**
 * Formats the name, versions and worst effect in one line. If some values are missing, only a harmful effect
 * is certain.
 */
export function formatChangeTitle(change: PlannedChange, rows: readonly ChangedValueRow[]): string {
  const { name, from, to, effects, missing, installer } = change
  // The group `take-back` has changes that cause damage, and `refused` those that are rejected.
  const hasDamage = rows.some(({ group }) => group === 'take-back' || group === 'refused')
  const valuesTitle =
    missing.length > 0 && !hasDamage
      ? t`The effect cannot be determined from these files`
      : buildChangeHeadline(rows, effects, countUpgrades(from, to, effects)).title
  const title = `${name}, ${formatVersions(change)}: ${findInstallerHeadline(installer, hasDamage) ?? valuesTitle}`
  const conditionCount = change.plan.newHostChecks.length
  if (conditionCount === 0) return title
  return conditionCount === 1 ? t`${title} (1 condition)` : t`${title} (${conditionCount} conditions)`
}

/**
 * Returns the note for a group of changed settings with the same effect. It does not claim that nothing
 * restarts if values are missing or the installer may do more.
 */
export function formatGroupNote(
  group: EffectGroup,
  { from, to, effects, missing, installer, plan }: PlannedChange,
): string {
  const note = formatEffectGroupNote(
    group,
    missing.length > 0 || hasUnknownOrHarmfulChange(installer)
      ? effects.filter(({ name }) => name !== 'no-restart')
      : effects,
  )
  if (group !== 'restarts') return note
  const upgradeCount = countUpgrades(from, to, effects)
  const sentences = [note]
  if (note !== '' && upgradeCount !== 1) {
    const isAboutEtcd = effects.some(
      ({ name, affectedComponent }) => affectedComponent === 'etcd' && summariseEffect(name) === note,
    )
    sentences.push(
      isAboutEtcd
        ? t`This applies to each upgrade that changes etcd.`
        : t`This applies to each of the ${upgradeCount} upgrades.`,
    )
  }
  if (plan.newHostChecks.length > 0) sentences.push(t`This requires the conditions in the plan.`)
  return sentences.join(' ').trimStart()
}
