import { t } from '../../../i18n/index.ts'
import { resolveVersion } from '../../../core/chart/releases/resolve-version.ts'
import { getChartMinor } from '../../../core/cluster/changes/rendered-release.ts'
import { isUpgradeUnchecked } from '../../../core/cluster/changes/unchecked-versions.ts'
import { compareMinors, getNextMinor } from '../../../core/text/formats/minor.ts'
import { runbookBlock } from '../../runbook/write.ts'
import type { PlanInput, PlanStep } from '../input.ts'

// The steps of an upgrade through versions that we know only from their packages.

export function buildUncheckedUpgradeSteps({ runningRelease, newRelease }: PlanInput): readonly PlanStep[] {
  if (!isUpgradeUnchecked(runningRelease, newRelease)) return []
  const advice = t`This upgrade may need steps that are not in this plan. Read the release notes of each version, and test it on a copy first.`
  return [{ id: 'release-notes', title: t`Read the release notes`, blocks: [runbookBlock.warning(advice)] }]
}

/** Returns a step that replaces the plan if its commands would skip a minor version for lack of a package. */
export function findMissingPackageStep(input: PlanInput): PlanStep | null {
  const { runningRelease, newRelease, chart } = input
  // A fork may count its versions in its own way.
  if (newRelease.catalog.userChart) return null
  const loadedMinors = new Set(chart.intermediateCharts?.map(getChartMinor))
  const targetMinor = getChartMinor(newRelease)
  let minor = getNextMinor(getChartMinor(runningRelease))
  while (loadedMinors.has(minor) || resolveVersion(minor).kind === 'built-in') minor = getNextMinor(minor)
  if (compareMinors(minor, targetMinor) >= 0) return null
  const reason = t`The upgrade must go through ${minor}, whose chart package is not available here.`
  const remedy = input.describeHowToFetch?.(minor) ?? t`Upgrade to ${minor} first, then plan the rest.`
  return {
    id: 'package-missing',
    title: t`Do not upgrade to ${targetMinor} yet`,
    blocks: [runbookBlock.text(reason), runbookBlock.text(remedy)],
  }
}
