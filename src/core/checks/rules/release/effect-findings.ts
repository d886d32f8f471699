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

/** Reports each effect of the change that has one of these names. */
export function reportChangeEffects(
  context: RuleContext,
  effectNames: readonly EffectId[],
): readonly RawFinding[] {
  const { changes } = context
  if (!changes) return []
  return selectEffects(changes, effectNames).map((effect) => {
    const finding = reportEffect(context, changes, effect)
    return context.isInWebPage ? addUpgradeWorkaround(finding, effect) : finding
  })
}

/** Returns the highest severity among the effects of the change that have one of these names. */
export function rateChangeEffects({ changes }: RuleContext, effectNames: readonly EffectId[]): Severity {
  if (!changes) return 'info'
  const [worstEffect] = selectEffects(changes, effectNames).toSorted(compareSeverity)
  return worstEffect?.severity ?? 'info'
}

function selectEffects(
  { effects }: ChangeAnalysis,
  effectNames: readonly EffectId[],
): readonly ChangeEffect[] {
  return effects.filter(({ name }) => effectNames.includes(name))
}

function reportEffect(context: RuleContext, changes: ChangeAnalysis, effect: ChangeEffect): RawFinding {
  const { runningRelease, newRelease } = changes
  const correction = findValueCorrection(runningRelease, newRelease, effect)
  const correctedPaths = correction?.edits.map(({ path }) => path) ?? []
  let finding: RawFinding = {
    paths: chooseFindingPaths(context, effect, correctedPaths),
    message: describeEffect(runningRelease, newRelease, effect),
  }
  const isCausedByChartVersion = effect.paths.length === 0 && runningRelease.catalog !== newRelease.catalog
  if (isCausedByChartVersion) finding = { ...finding, configField: 'chart' }

  const migrationFix = buildMigrationFix(changes, effect)
  // An effect that is only a note need not be undone.
  const undoFix =
    correction && effect.severity !== 'info' ? fix.toConfirm(correction.title, ...correction.edits) : null
  if (migrationFix && undoFix) return { ...finding, fix: migrationFix, alternatives: [undoFix] }
  const onlyFix = migrationFix ?? undoFix
  return onlyFix ? { ...finding, fix: onlyFix } : finding
}

/**
 * A finding points to those settings of the effect that its correction would edit, or else to all that the
 * chart has.
 */
function chooseFindingPaths(
  { catalog }: RuleContext,
  effect: ChangeEffect,
  correctedPaths: readonly Path[],
): readonly Path[] {
  const effectPaths = effect.paths.filter((path) => supportsSetting(catalog, path))
  const isWithinEffect = (path: Path): boolean =>
    effectPaths.some((effectPath) => isPathPrefix(effectPath, path))
  const precisePaths = correctedPaths.filter(isWithinEffect)
  return precisePaths.length > 0 ? precisePaths : effectPaths
}

/** If the new store would start empty, builds a fix that migrates the data to it, where that is possible. */
function buildMigrationFix({ runningRelease, newRelease }: ChangeAnalysis, effect: ChangeEffect): Fix | null {
  if (effect.name !== 'tenant-emptied') return null
  const migration = buildEtcdMigration(runningRelease, newRelease)
  return migration ? fix.toConfirm(migration.title, ...migration.edits) : null
}

/**
 * The web page can explain how to make a change that a plain upgrade cannot. If Kubernetes or vCluster merely
 * refuses the change, and manual steps make it possible, the finding becomes a warning. It stays an error if
 * skipping the steps causes damage, and in a pipeline, which would skip them.
 */
function addUpgradeWorkaround(finding: RawFinding, effect: ChangeEffect): RawFinding {
  const upgradeWorkaround = findUpgradeWorkaround(effect)
  if (!upgradeWorkaround) return finding
  const hasManualSteps = upgradeWorkaround === 'steps'
  const isOnlyRefused = getEffectGroup(effect.name) === 'refused'
  if (hasManualSteps && isOnlyRefused) return { upgradeWorkaround, severity: 'warning', ...finding }
  return { upgradeWorkaround, ...finding }
}
