import { supportsSetting } from '../../../chart/catalog/fields.ts'
import type { EffectId } from '../../../cluster/changes/effect-kinds.ts'
import {
  findValueCorrection,
  buildEtcdMigration,
  findUpgradeWorkaround,
} from '../../../cluster/changes/corrections.ts'
import { type ChangeEffect, getEffectGroup } from '../../../cluster/changes/effect.ts'
import type { ChangeAnalysis } from '../../../cluster/changes/effects.ts'
import { compareSeverity, type Severity } from '../../../cluster/topology/severity.ts'
import type { Path } from '../../../text/json.ts'
import { isPathPrefix } from '../../../text/values/tree.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'
import { fix } from '../../engine/fixes.ts'
import { describeEffect } from '../../../cluster/changes/changed-settings.ts'

// When the user changes a running virtual cluster, `context.changes` lists the "effects" of that change, such
// as `service-removed`. This file turns effects into findings, for the rules in `running-cluster.ts`.

/** Returns a finding for each effect of the change that has one of the given IDs. */
export function reportChangeEffects(
  context: RuleContext,
  effectIds: readonly EffectId[],
): readonly RawFinding[] {
  const { changes } = context
  if (!changes) return []
  return selectEffects(changes, effectIds).map((effect) => {
    const finding = reportEffect(context, changes, effect)
    return context.isInWebPage ? addUpgradeWorkaround(finding, effect) : finding
  })
}

/** Returns the highest severity among the effects of the change that have one of the given IDs. */
export function rateChangeEffects({ changes }: RuleContext, effectIds: readonly EffectId[]): Severity {
  if (!changes) return 'info'
  const [worstEffect] = selectEffects(changes, effectIds).toSorted(compareSeverity)
  return worstEffect?.severity ?? 'info'
}

function selectEffects({ effects }: ChangeAnalysis, effectIds: readonly EffectId[]): readonly ChangeEffect[] {
  return effects.filter(({ name: effectId }) => effectIds.includes(effectId))
}

/**
 * Builds the finding for one effect. Its fix migrates the data if that is possible, or else undoes the
 * effect.
 */
function reportEffect(context: RuleContext, changes: ChangeAnalysis, effect: ChangeEffect): RawFinding {
  const { runningRelease, newRelease } = changes
  const undoChange = findValueCorrection(runningRelease, newRelease, effect)
  const undoPaths = undoChange?.edits.map(({ path }) => path) ?? []
  let finding: RawFinding = {
    paths: chooseFindingPaths(context, effect, undoPaths),
    message: describeEffect(runningRelease, newRelease, effect),
  }
  const doesChartChange = runningRelease.catalog !== newRelease.catalog
  const isCausedBySetting = effect.paths.length > 0
  if (doesChartChange && !isCausedBySetting) finding = { ...finding, configField: 'chart' }

  const migrationFix = buildMigrationFix(changes, effect)
  // An effect that is only a note need not be undone.
  const undoFix =
    undoChange && effect.severity !== 'info' ? fix.toConfirm(undoChange.title, ...undoChange.edits) : null
  if (migrationFix && undoFix) return { ...finding, fix: migrationFix, alternatives: [undoFix] }
  const onlyFix = migrationFix ?? undoFix
  return onlyFix ? { ...finding, fix: onlyFix } : finding
}

/**
 * Returns the paths that a finding points to. `undoPaths` are the paths that undoing the effect would edit.
 * They are preferred if they lie within the effect's settings, because they are more precise. Otherwise, the
 * result is all of the effect's settings that the chart supports.
 */
function chooseFindingPaths(
  { catalog }: RuleContext,
  effect: ChangeEffect,
  undoPaths: readonly Path[],
): readonly Path[] {
  const effectPaths = effect.paths.filter((path) => supportsSetting(catalog, path))
  const isWithinEffect = (path: Path): boolean =>
    effectPaths.some((effectPath) => isPathPrefix(effectPath, path))
  const precisePaths = undoPaths.filter(isWithinEffect)
  return precisePaths.length > 0 ? precisePaths : effectPaths
}

/**
 * If the new backing store would start empty, builds a fix that migrates the data to it, where that is
 * possible.
 */
function buildMigrationFix({ runningRelease, newRelease }: ChangeAnalysis, effect: ChangeEffect): Fix | null {
  const wouldStoreStartEmpty = effect.name === 'tenant-emptied'
  if (!wouldStoreStartEmpty) return null
  const migration = buildEtcdMigration(runningRelease, newRelease)
  return migration ? fix.toConfirm(migration.title, ...migration.edits) : null
}

/**
 * If a plain upgrade cannot make the change, records what the user can do instead, such as taking manual
 * steps. If Kubernetes or vCluster merely refuses the change, and manual steps make it possible, the finding
 * also becomes a warning. It stays an error if skipping the steps causes damage.
 *
 * Only the web page uses this, because a pipeline would skip the manual steps.
 */
function addUpgradeWorkaround(finding: RawFinding, effect: ChangeEffect): RawFinding {
  const upgradeWorkaround = findUpgradeWorkaround(effect)
  if (!upgradeWorkaround) return finding
  const hasManualSteps = upgradeWorkaround === 'steps'
  const isOnlyRefused = getEffectGroup(effect.name) === 'refused'
  if (hasManualSteps && isOnlyRefused) return { upgradeWorkaround, severity: 'warning', ...finding }
  return { upgradeWorkaround, ...finding }
}
