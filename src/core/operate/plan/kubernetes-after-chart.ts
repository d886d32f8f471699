import { isTestedKubernetesVersion } from '../../chart/facts/support.ts'
import {
  isKubernetesPinChanged,
  listKubernetesMinorsToTarget,
  listKubernetesMinorsIfUntested,
} from '../../cluster/changes/kubernetes-upgrade-path.ts'
import type { CorrectedValues } from './correction-steps.ts'
import { type PlanInput, type PlannedUpgrade, renderStateWithOtherValues } from './input.ts'
import { toPlannedKubernetesUpgrades } from './upgrades.ts'

// A plan first upgrades the chart. This file plans the upgrades of Kubernetes that follow, one for each of
// its minor versions. There are two reasons for such upgrades:
// - The new values would skip a minor version of Kubernetes. The plan has therefore "held back" Kubernetes
//   during the upgrade of the chart, and must catch up.
// - The values pin a Kubernetes version with which the new chart was not tested.

/** The situation after the upgrades of the chart. */
interface ChartUpgradeResult {
  /**
   * The edits of the new values that the plan asks for. Their `outcome` has the release after these edits.
   */
  readonly correctedValues: CorrectedValues
  /** True if the corrected values change nothing, so that only Kubernetes is left to upgrade. */
  readonly isOnlyKubernetesLeft: boolean
  /** The file that the user edits for each upgrade of Kubernetes. */
  readonly file: string
}

/** Lists the upgrades of Kubernetes. They are optional unless the user has asked for the newer Kubernetes. */
export function planKubernetesAfterChart(
  input: PlanInput,
  { correctedValues, isOnlyKubernetesLeft, file }: ChartUpgradeResult,
): readonly PlannedUpgrade[] {
  const { runningRelease, newRelease } = input
  const { release: correctedRelease, corrections } = correctedValues.outcome
  const isHeldBack = corrections.some(({ effect }) => effect.name === 'kubernetes-skips')
  const changesChartMinor = runningRelease.catalog.minor !== newRelease.catalog.minor

  // First list the minor versions of Kubernetes to go through, each with the edit of the values that selects
  // it.
  let kubernetesMinors: ReturnType<typeof listKubernetesMinorsToTarget> = []
  if (isHeldBack) {
    kubernetesMinors = listKubernetesMinorsToTarget(correctedRelease, newRelease)
  } else if (changesChartMinor) {
    // If the pinned version is untested, the list leads to the default version of the chart. Otherwise it is
    // empty.
    kubernetesMinors = listKubernetesMinorsIfUntested(
      correctedRelease,
      (overrides) => renderStateWithOtherValues(input, newRelease, overrides),
      isTestedKubernetesVersion,
    )
  }
  // Then turn each minor version into a complete upgrade, with its effects and a way to undo it.
  const upgrades = toPlannedKubernetesUpgrades(input, correctedRelease, kubernetesMinors, file)

  // The newer Kubernetes may be just the default of the new chart. The user has asked for it only if they
  // changed its pinned version, or changed nothing else.
  const didUserAskForUpgrades =
    isHeldBack && (isOnlyKubernetesLeft || isKubernetesPinChanged(runningRelease, newRelease))
  return didUserAskForUpgrades ? upgrades : upgrades.map((upgrade) => ({ ...upgrade, isOptional: true }))
}
