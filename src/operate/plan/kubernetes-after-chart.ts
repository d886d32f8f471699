import { isTestedKubernetesVersion } from '../../core/chart/facts/support.ts'
import {
  isKubernetesPinChanged,
  type KubernetesMinorUpgrade,
  listKubernetesUpgradesToTarget,
  listKubernetesUpgradesIfUntested,
} from '../../core/cluster/changes/kubernetes-upgrade-path.ts'
import type { CorrectionReport } from './steps/correction-steps.ts'
import { type PlanInput, type PlannedUpgrade, rerenderWithValues } from './input.ts'
import { toPlannedKubernetesUpgrades } from './upgrades.ts'
import { getChartMinor } from '../../core/cluster/changes/rendered-release.ts'

// A plan first upgrades the chart. This file plans the upgrades of Kubernetes that follow, one for each of
// its minor versions. There are two reasons for such upgrades:
// - Kubernetes is "held back". For example, 1.31 runs, and the new values would skip to 1.34. The plan then
//   asks for a "correction": an edit of the new values that keeps an older version for now. After the upgrade
//   of the chart, Kubernetes must catch up.
// - The values pin a Kubernetes version with which the new chart was not tested.
//
// A "state" is a chart version with its values. `input.newRelease` is the state that the user wants.

/** The situation after the upgrades of the chart. */
interface ChartUpgradeResult {
  /** Its `outcome` lists the corrections, and has the state that results from them. */
  readonly correctionReport: CorrectionReport
  /** True if the last upgrade of the chart was left out, because only Kubernetes would have changed. */
  readonly isOnlyKubernetesLeft: boolean
  /** The file that the user edits for each upgrade of Kubernetes. */
  readonly file: string
}

/** Lists the upgrades of Kubernetes. They are optional unless the user has asked for the newer Kubernetes. */
export function planKubernetesAfterChart(
  input: PlanInput,
  chartUpgradeResult: ChartUpgradeResult,
): readonly PlannedUpgrade[] {
  const { runningRelease: runningState, newRelease: wantedState } = input
  const { isOnlyKubernetesLeft, file } = chartUpgradeResult
  // The state after the chart upgrade is the wanted state with the corrections.
  const { release: stateAfterChartUpgrade, corrections } = chartUpgradeResult.correctionReport.outcome
  // Each correction names the effect that it avoids. `kubernetes-skips` is the skipping of a minor version.
  const isHeldBack = corrections.some(({ effect }) => effect.name === 'kubernetes-skips')

  // First list the minor versions of Kubernetes to go through, each with the edit that selects it.
  let kubernetesMinors: readonly KubernetesMinorUpgrade[] = []
  if (isHeldBack) {
    kubernetesMinors = listKubernetesUpgradesToTarget(stateAfterChartUpgrade, wantedState)
  } else if (getChartMinor(runningState) !== getChartMinor(wantedState)) {
    // If the pinned version is untested, the list leads to the default version of the new chart. The callback
    // renders the new chart without the pin, to find that default.
    kubernetesMinors = listKubernetesUpgradesIfUntested(
      stateAfterChartUpgrade,
      (valuesWithoutPin) => rerenderWithValues(input, wantedState, valuesWithoutPin),
      isTestedKubernetesVersion,
    )
  }
  // Then turn each minor version into a complete upgrade, with its effects and a way to undo it.
  const upgrades = toPlannedKubernetesUpgrades(input, stateAfterChartUpgrade, kubernetesMinors, file)

  // The newer Kubernetes may be just the default of the new chart. The user has asked for it only if they
  // changed its pinned version, or changed nothing else.
  const didUserAskForUpgrades =
    isHeldBack && (isOnlyKubernetesLeft || isKubernetesPinChanged(runningState, wantedState))
  return didUserAskForUpgrades ? upgrades : upgrades.map((upgrade) => ({ ...upgrade, isOptional: true }))
}
