import { t } from '../../../i18n/index.ts'
import { applyEditToValues } from '../../apply.ts'
import type { Finding } from '../../checks/engine/rule.ts'
import { applyValueCorrections } from '../../cluster/changes/corrections.ts'
import { summariseEffect } from '../../cluster/changes/effect.ts'
import { migrateRunningOverrides, correctPinnedImageTag } from '../../cluster/changes/intermediate.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { analyseUpgrade } from '../../cluster/changes/upgrade.ts'
import type { JsonObject } from '../../text/json.ts'
import { isPathPrefix } from '../../text/values/tree.ts'
import { runbookBlock } from '../runbook/write.ts'
import { findAddedErrors, type Repair, findStateRepairs } from './findings.ts'
import { type PlanInput, type PlanStep, renderWithOverrides } from './input.ts'
import { formatPlanEdit } from './upgrades.ts'

// The first steps of an upgrade plan, in which the user edits the new values before anything changes in the
// cluster.

export interface CorrectedValues {
  /** One step for each correction. */
  readonly correctionSteps: readonly PlanStep[]
  /**
   * The upgrade to the corrected values: the new state (`to`), its effects, and the corrections that were
   * made.
   */
  readonly lastUpgrade: ReturnType<typeof applyValueCorrections>
  /** The errors that come with the new chart version, and that no correction removes. */
  readonly remainingErrors: readonly Finding[]
}

/**
 * Corrects the new values. It first repairs a pinned image tag and the errors that the new chart version also
 * finds in the running values. It then avoids each harmful effect of the upgrade that a setting can avoid.
 */
export function correctNewValues(input: PlanInput, beforeLastUpgrade: RenderedRelease): CorrectedValues {
  const { runningRelease, newRelease } = input
  const renderNewChart = (overrides: JsonObject): RenderedRelease =>
    renderWithOverrides(input, newRelease, overrides)
  // Errors that the new chart finds even in the running values come from the version, and not from the user's
  // edits.
  const versionErrors =
    runningRelease.catalog.minor === newRelease.catalog.minor
      ? []
      : findAddedErrors(
          input,
          renderNewChart(migrateRunningOverrides(runningRelease.overrides, newRelease.catalog).values),
        )
  const isVersionError = (finding: Finding): boolean =>
    finding.severity === 'error' && versionErrors.some(({ rule }) => rule === finding.rule)

  const reason = t`The image tag is pinned to the running version, so vCluster itself would not be upgraded.`
  const repairs = [
    ...correctPinnedImageTag(runningRelease, newRelease).map((correction) => ({ ...correction, reason })),
    ...(versionErrors.length > 0 ? findStateRepairs(input, newRelease, isVersionError) : []),
  ]
  const edits = repairs.flatMap((repair) => repair.edits)
  const repairedState =
    edits.length > 0 ? renderNewChart(edits.reduce(applyEditToValues, newRelease.overrides)) : newRelease

  const lastUpgrade = applyValueCorrections(beforeLastUpgrade, repairedState, renderNewChart)
  const effectRepairs = lastUpgrade.corrections.map((correction) => ({
    ...correction,
    reason: summariseEffect(correction.effect.name),
  }))
  return {
    correctionSteps: [...repairs, ...effectRepairs].map((repair, index) =>
      buildCorrectionStep(input, repair, index),
    ),
    lastUpgrade,
    remainingErrors:
      versionErrors.length > 0 ? findAddedErrors(input, lastUpgrade.release).filter(isVersionError) : [],
  }
}

const buildCorrectionStep = (
  input: PlanInput,
  { title, edits, reason }: Repair,
  index: number,
): PlanStep => ({
  id: `correct-${index + 1}`,
  title,
  edits,
  blocks: [runbookBlock.text(reason), ...runbookBlock.list(edits.map((edit) => formatPlanEdit(input, edit)))],
})

/**
 * Returns the step that tells the reader about values that had to be migrated for the new chart; empty if
 * there are none.
 * @param file a file that has the migrated values already. The upgrades then list the changes, so this step
 *   only names the file
 */
export function buildMigrationSteps(
  { migrationMessages = [], newRelease }: PlanInput,
  file?: string,
): readonly PlanStep[] {
  if (migrationMessages.length === 0) return []
  const title = t`Change the new values, which chart ${newRelease.catalog.chartVersion} would reject`
  const blocks = file
    ? [
        runbookBlock.text(
          t`${file} has them migrated. After the last upgrade, keep it in place of your file.`,
        ),
      ]
    : runbookBlock.list(migrationMessages)
  return [{ id: 'change-file', title, blocks }]
}

/**
 * Returns the step that lists the errors in the new values which no correction fixes; empty unless the
 * upgrade has the effect `value-invalid`.
 */
export function buildInvalidValuesSteps(
  from: RenderedRelease,
  to: RenderedRelease,
  errors: readonly Finding[],
  correctionSteps: readonly PlanStep[],
): readonly PlanStep[] {
  const correctedPaths = correctionSteps.flatMap(({ edits = [] }) => edits.map(({ path }) => path))
  const isCorrected = ({ paths }: Finding): boolean =>
    paths.some((path) => correctedPaths.some((correctedPath) => isPathPrefix(correctedPath, path)))
  const remainingErrors = errors.filter((error) => !isCorrected(error))
  if (remainingErrors.length === 0) return []
  // The first path of a finding is its main setting.
  const invalidPaths = errors.flatMap((error) => error.paths.slice(0, 1))
  const { effects } = analyseUpgrade(from, to, invalidPaths)
  if (!effects.some(({ name }) => name === 'value-invalid')) return []
  const blocks = runbookBlock.list(remainingErrors.map(({ message }) => message))
  return [{ id: 'fix-errors', title: t`Fix the errors in the new values`, blocks }]
}
