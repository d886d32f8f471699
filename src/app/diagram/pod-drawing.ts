import { useMemo, useState } from 'react'
import {
  type InstallationModel,
  judgeWorstCaseSurvival,
  switchToWorstPlacement,
} from '../../core/cluster/failures/index.ts'
import type { Footprint } from '../../core/index.ts'
import type { WorstPlacement } from './PodDiagramFooter.tsx'

// Chooses the pods that the diagram draws. An "installation" is the planned pods with their nodes. Its
// "footprint" is the CPU, memory and storage that these pods request.

/** The pods that are on the screen. They may come from an earlier version of the values file. */
interface PodDrawing {
  readonly placement: WorstPlacement
  readonly footprint: Footprint
  readonly isFromValidValues: boolean
}

/**
 * Returns the pods to draw, or null if there are none. While the values file has an error, the pods of the
 * last valid values stay on the screen. If the values have never been valid, the current pods are drawn
 * despite the error.
 */
export function usePodDrawing(
  installation: InstallationModel | null,
  footprint: Footprint,
  hasValuesError: boolean,
): PodDrawing | null {
  const lastValid = useLastValidInstallation(hasValuesError ? null : installation, footprint)
  const chosen = lastValid ?? { installation, footprint }
  const placement = useWorstPlacement(chosen.installation)
  if (!placement) return null
  return { placement, footprint: chosen.footprint, isFromValidValues: lastValid !== null }
}

interface ValidInstallation {
  readonly installation: InstallationModel
  readonly footprint: Footprint
}

/**
 * Returns the latest valid installation with its footprint. `installation` is null while there is no valid
 * one.
 */
function useLastValidInstallation(
  installation: InstallationModel | null,
  footprint: Footprint,
): ValidInstallation | null {
  const current = installation === null ? null : { installation, footprint }
  const [lastValid, setLastValid] = useState<ValidInstallation | null>(current)
  if (current === null) return lastValid
  const isRemembered = installation === lastValid?.installation && footprint === lastValid.footprint
  // React allows setting state during a render. It then renders again at once, and we return the new state.
  if (!isRemembered) setLastValid(current)
  return lastValid
}

/**
 * Places the pods in the worst way that their scheduling rules allow, and judges which failures they survive.
 */
function useWorstPlacement(installation: InstallationModel | null): WorstPlacement | null {
  return useMemo(() => {
    if (!installation) return null
    return {
      installation: switchToWorstPlacement(installation),
      verdict: judgeWorstCaseSurvival(installation),
    }
  }, [installation])
}
