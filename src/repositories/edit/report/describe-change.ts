import { t } from '../../../i18n/index.ts'
import { summariseEffect } from '../../../core/cluster/changes/effect.ts'
import {
  countUpgrades,
  type ChangeEffect,
  type EffectGroup,
  buildChangeHeadline,
  prependUpgradeTitles,
  formatEffectGroupNote,
  type ChangedValueRow,
  type RenderedRelease,
} from '../../../core/cluster/changes/index.ts'
import type { Plan } from '../../../operate/plan/plan.ts'
import {
  findInstallerHeadline,
  type InstallerReport,
  hasUnknownOrHarmfulChange,
} from '../../fields/installer-report.ts'

// Writes the title and the notes for a change of a virtual cluster, for the reports of the `plan` command.

/** A change of a running virtual cluster, with its effects and plan. */
export interface PlannedChange {
  /** Name of the release. */
  readonly name: string
  readonly from: RenderedRelease
  readonly to: RenderedRelease
  readonly effects: readonly ChangeEffect[]
  readonly plan: Plan
  /** One sentence for each source of values that the files refer to, but that we cannot read. */
  readonly unreadableValuesNotes: readonly string[]
  readonly installerReport: InstallerReport
}

export const getIncompleteValuesWarning = (): string =>
  t`These files only refer to some of the values, so the change may have other effects:`

function formatVersions({ from, to }: PlannedChange): string {
  const oldVersion = from.catalog.chartVersion
  const newVersion = to.catalog.chartVersion
  return oldVersion === newVersion ? t`on ${oldVersion}` : t`${oldVersion} to ${newVersion}`
}

/**
 * Formats the name, versions and worst effect in one line, such as `shop, 0.33.1 to 0.34.0: … (1 condition)`.
 * A condition is a requirement that the host cluster must meet before the change.
 */
export function formatPlannedChangeTitle(
  change: PlannedChange,
  changedValueRows: readonly ChangedValueRow[],
): string {
  const headline = prependUpgradeTitles(
    describeWorstEffect(change, changedValueRows),
    change.effects,
    'stepwise',
  )
  const title = `${change.name}, ${formatVersions(change)}: ${headline}`
  const conditionCount = countConditions(change)
  if (conditionCount === 0) return title
  return conditionCount === 1 ? t`${title} (1 condition)` : t`${title} (${conditionCount} conditions)`
}

function countConditions({ plan }: PlannedChange): number {
  return plan.newHostChecks.length
}

function describeWorstEffect(
  { from, to, effects, unreadableValuesNotes, installerReport }: PlannedChange,
  changedValueRows: readonly ChangedValueRow[],
): string {
  // A value in the group `take-back` causes damage. A value in the group `refused` makes the upgrade fail.
  const areValuesHarmful = changedValueRows.some(({ group }) => group === 'take-back' || group === 'refused')

  // A changed field of the installer, such as a HelmRelease, gives the headline if it matters more than the
  // values.
  const installerHeadline = findInstallerHeadline(installerReport, areValuesHarmful)
  if (installerHeadline !== null) return installerHeadline

  // The values that we can read may look harmless, while those that we cannot read do harm.
  const hasUnreadableValues = unreadableValuesNotes.length > 0
  if (hasUnreadableValues && !areValuesHarmful) return t`The effect cannot be determined from these files`
  return buildChangeHeadline(changedValueRows, effects, countUpgrades(from, to, effects)).title
}

/** Returns the note for a group of changed settings with the same effect. The note may be empty. */
export function formatGroupNote(group: EffectGroup, change: PlannedChange): string {
  const effectSummary = formatEffectGroupNote(group, listCertainEffects(change))
  return group === 'restarts' ? formatRestartNote(effectSummary, change) : effectSummary
}

/**
 * Returns the effects that we can promise. We cannot promise `no-restart` if some values are unreadable, or
 * if a field of the installer changes in an unknown or harmful way.
 */
function listCertainEffects({
  effects,
  unreadableValuesNotes,
  installerReport,
}: PlannedChange): readonly ChangeEffect[] {
  const mayHaveOtherEffects = unreadableValuesNotes.length > 0 || hasUnknownOrHarmfulChange(installerReport)
  return mayHaveOtherEffects ? effects.filter(({ name }) => name !== 'no-restart') : effects
}

/**
 * Returns a note that says what restarts, how often, and whether the change has conditions.
 * @param restartSummary the sentence that says what restarts, or '' if there is none
 */
function formatRestartNote(restartSummary: string, change: PlannedChange): string {
  const sentences: string[] = []
  if (restartSummary !== '') sentences.push(restartSummary, ...describeRepetition(restartSummary, change))
  if (countConditions(change) > 0) sentences.push(t`This requires the conditions in the plan.`)
  return sentences.join(' ')
}

/**
 * Returns a sentence on how often the restart happens, or none if it happens once. A change across several
 * minor versions takes one upgrade for each version.
 */
function describeRepetition(restartSummary: string, { from, to, effects }: PlannedChange): readonly string[] {
  const upgradeCount = countUpgrades(from, to, effects)
  if (upgradeCount === 1) return []
  // Find out whether `restartSummary` is the summary of an effect on etcd.
  const isEtcdRestart = effects.some(
    ({ name, affectedComponent }) => affectedComponent === 'etcd' && summariseEffect(name) === restartSummary,
  )
  if (isEtcdRestart) return [t`This applies to each upgrade that changes etcd.`]
  return [t`This applies to each of the ${upgradeCount} upgrades.`]
}
