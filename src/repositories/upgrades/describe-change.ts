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
 */
export function formatPlannedChangeTitle(
  change: PlannedChange,
  changedValueRows: readonly ChangedValueRow[],
): string {
  const title = `${change.name}, ${formatVersions(change)}: ${describeWorstEffect(change, changedValueRows)}`
  // The title calls the new host checks "conditions": the host cluster must meet them before the change.
  const conditionCount = change.plan.newHostChecks.length
  if (conditionCount === 0) return title
  return conditionCount === 1 ? t`${title} (1 condition)` : t`${title} (${conditionCount} conditions)`
}

function describeWorstEffect(
  { from, to, effects, unreadableValuesNotes, installerReport }: PlannedChange,
  changedValueRows: readonly ChangedValueRow[],
): string {
  // The group `take-back` has the settings that cause damage, which the user should take back.
  const isDamagingOrRefused = changedValueRows.some(
    ({ group }) => group === 'take-back' || group === 'refused',
  )
  const installerHeadline = findInstallerHeadline(installerReport, isDamagingOrRefused)
  if (installerHeadline !== null) return installerHeadline
  // If we cannot read some of the values, only damage or a refusal is certain.
  if (unreadableValuesNotes.length > 0 && !isDamagingOrRefused)
    return t`The effect cannot be determined from these files`
  return buildChangeHeadline(changedValueRows, effects, countUpgrades(from, to, effects)).title
}

/** Returns the note for a group of changed settings with the same effect. The note may be empty. */
export function formatGroupNote(group: EffectGroup, change: PlannedChange): string {
  const effectNote = formatEffectGroupNote(group, listCertainEffects(change))
  if (group !== 'restarts') return effectNote

  const hasCertainEffect = effectNote !== ''
  const sentences = hasCertainEffect ? [effectNote, ...describeRepetition(effectNote, change)] : []
  const hasConditions = change.plan.newHostChecks.length > 0
  if (hasConditions) sentences.push(t`This requires the conditions in the plan.`)
  return sentences.join(' ')
}

/**
 * Returns the effects, without `no-restart` if that is not certain: if we cannot read some values, or if the
 * installer may do more.
 */
function listCertainEffects({
  effects,
  unreadableValuesNotes,
  installerReport,
}: PlannedChange): readonly ChangeEffect[] {
  const mayHaveOtherEffects = unreadableValuesNotes.length > 0 || hasUnknownOrHarmfulChange(installerReport)
  return mayHaveOtherEffects ? effects.filter(({ name }) => name !== 'no-restart') : effects
}

/** Returns a sentence on how often a restart happens, unless the change takes a single upgrade. */
function describeRepetition(restartNote: string, { from, to, effects }: PlannedChange): readonly string[] {
  const upgradeCount = countUpgrades(from, to, effects)
  if (upgradeCount === 1) return []
  if (isNoteAboutEtcd(restartNote, effects)) return [t`This applies to each upgrade that changes etcd.`]
  return [t`This applies to each of the ${upgradeCount} upgrades.`]
}

/**
 * The note of a group is the summary of one of its effects. This checks whether that effect concerns etcd.
 */
function isNoteAboutEtcd(note: string, effects: readonly ChangeEffect[]): boolean {
  const etcdEffects = effects.filter(({ affectedComponent }) => affectedComponent === 'etcd')
  return etcdEffects.some(({ name }) => summariseEffect(name) === note)
}
