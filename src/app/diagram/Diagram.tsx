import { memo, useMemo, useState } from 'react'
import {
  switchToWorstPlacement,
  type Failure,
  listFailedNodes,
  type InstallationModel,
  judgeWorstCaseSurvival,
} from '../../core/cluster/failures/index.ts'
import { type Footprint, planMachines, type Readiness, assessReadiness } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { createDeepEqualSelector, useDeferredSelector } from '../base/state/store.ts'
import { openWhatIf } from '../base/state/what-if.ts'
import { hasValuesFileError } from './file-problem.ts'
import { chooseDiagramHeadline, isUnableToRun, describeNodeFailure } from './headline.ts'
import { usePlannedInstallation, useSimulatedFailure } from './simulated-failure.ts'
import { MachinesDiagram } from './MachinesDiagram.tsx'
import { messages } from './messages.ts'
import { DiagramFrame } from './DiagramFrame.tsx'
import { PodDiagramFooter, type WorstPlacement } from './PodDiagramFooter.tsx'
import { PodGrid } from './PodGrid.tsx'
import { formatVolumeSizesByWorkload, selectResourceFootprint } from './volume-sizes.ts'
import { useCurrentPageId, useFocusAfterWhatIfCloses } from './what-if-navigation.ts'

// The diagram above the values file. It draws the pods on the host's nodes in the worst placement that their
// scheduling rules allow, and says which failures the API and DNS survive. Clicking a node simulates its
// failure.

const selectMachinePlan = createDeepEqualSelector(({ config }) => planMachines(config))
const selectReadiness = createDeepEqualSelector(({ view, config }) => assessReadiness(view, config))

/** Draws pods on nodes, or machines if the virtual cluster has no host cluster. */
export default function Diagram(): React.JSX.Element {
  // All inputs are deferred alike, so that the headline always describes the pods that are shown.
  const machinePlan = useDeferredSelector(selectMachinePlan)
  const readiness = useDeferredSelector(selectReadiness)
  const hasValuesError = useDeferredSelector(hasValuesFileError)
  const installation = usePlannedInstallation()
  const footprint = useDeferredSelector(selectResourceFootprint)
  if (machinePlan)
    return <MachinesDiagram machinePlan={machinePlan} readiness={readiness} hasValuesError={hasValuesError} />
  return (
    <PodDiagram
      installation={installation}
      footprint={footprint}
      readiness={readiness}
      hasValuesError={hasValuesError}
    />
  )
}

interface PodDiagramProps {
  /** The planned pods and their nodes; null while the chart is loading, and if Helm rejects the values. */
  readonly installation: InstallationModel | null
  /** The CPU, memory and storage that the pods request. */
  readonly footprint: Footprint
  readonly readiness: Readiness
  readonly hasValuesError: boolean
}

/** This is memoised because most edits do not change the diagram. */
const PodDiagram = memo(function PodDiagram({
  installation,
  footprint,
  readiness,
  hasValuesError,
}: PodDiagramProps): React.JSX.Element {
  // While the values file has an error, the last valid installation stays on the screen. If there has been
  // none yet, the current installation is drawn despite the error.
  const lastValid = useLastValidInstallation(hasValuesError ? null : installation, footprint)
  const drawnPlacement = useWorstPlacement(lastValid?.installation ?? installation)
  const drawnFootprint = lastValid?.footprint ?? footprint

  const canSimulate = installation !== null && !isUnableToRun(readiness)
  const simulation = useNodeFailureSimulation(installation)
  const failure = canSimulate ? simulation.failure : null

  // The headline describes the simulated failure. Without a failure, it says which failures the pods would
  // survive. If the current values give no pods, it shows the result of the checks (`readiness`), such as "2
  // errors".
  const failureHeadline =
    drawnPlacement && failure ? describeNodeFailure(drawnPlacement.installation, failure) : null
  const hasCurrentPods = drawnPlacement !== null && installation !== null
  const headlineWithoutFailure = hasCurrentPods
    ? chooseDiagramHeadline(readiness, drawnPlacement.verdict)
    : readiness

  const footer = hasValuesError ? (
    lastValid && <span>{messages.showsLastWorkingFile()}</span>
  ) : (
    <PodDiagramFooter
      installation={installation}
      worstPlacement={drawnPlacement}
      footprint={footprint}
      canSimulate={canSimulate}
      onZoneFailure={simulation.failZone}
    />
  )
  return (
    <DiagramFrame
      headline={failureHeadline ?? headlineWithoutFailure}
      headlineButton={drawnPlacement && <WhatIfButton clearFailure={simulation.clearFailure} />}
      isStale={hasValuesError || !installation}
      isBusy={readiness.state === 'loading'}
      failureDetail={failureHeadline?.detail ?? ''}
      footer={footer}
    >
      {drawnPlacement && (
        <PodGrid
          installation={drawnPlacement.installation}
          failure={failure}
          onSelectFailure={canSimulate ? simulation.changeFailedNodes : undefined}
          volumeSizesByWorkload={formatVolumeSizesByWorkload(drawnFootprint)}
          crowdedPodNames={drawnPlacement.verdict.crowdedPodNames}
        />
      )}
    </DiagramFrame>
  )
})

interface ValidInstallation {
  readonly installation: InstallationModel
  readonly footprint: Footprint
}

/** Remembers the last installation that was not null, together with its footprint. */
function useLastValidInstallation(
  installation: InstallationModel | null,
  footprint: Footprint,
): ValidInstallation | null {
  const [lastValid, setLastValid] = useState(installation && { installation, footprint })
  const hasChanged = installation !== lastValid?.installation || footprint !== lastValid.footprint
  // React allows setting state during a render. It then renders again at once, with the new state.
  if (installation && hasChanged) setLastValid({ installation, footprint })
  return lastValid
}

function useWorstPlacement(installation: InstallationModel | null): WorstPlacement | null {
  return useMemo(() => {
    if (!installation) return null
    return {
      installation: switchToWorstPlacement(installation),
      verdict: judgeWorstCaseSurvival(installation),
    }
  }, [installation])
}

interface NodeFailureSimulation {
  /** The failed nodes. Other kinds of failure, which the "What if" page offers, count as none. */
  readonly failure: Failure | null
  /** Handles a click on a node. `newFailure` is null if no failed node is left. */
  readonly changeFailedNodes: (newFailure: Failure | null) => void
  /** Fails all nodes of a zone. Restoring any node afterwards ends the whole failure. */
  readonly failZone: (zoneFailure: Failure) => void
  readonly clearFailure: () => void
}

function useNodeFailureSimulation(installation: InstallationModel | null): NodeFailureSimulation {
  const { failure: anyFailure, selectFailure } = useSimulatedFailure(installation)
  // This tells whether the current failure began with `failZone`.
  const [isZoneDown, setZoneDown] = useState(false)
  const failure = anyFailure && 'nodes' in anyFailure ? anyFailure : null

  const changeFailedNodes = (newFailure: Failure | null): void => {
    const startsOrEndsFailure = !failure || !newFailure
    if (startsOrEndsFailure) {
      selectFailure(newFailure)
      setZoneDown(false)
      return
    }
    const isNodeRestored = listFailedNodes(newFailure).length < failure.nodes.length
    if (isZoneDown && isNodeRestored) {
      // Some nodes of a failed zone may not be drawn and cannot be clicked, so restoring one node restores
      // the whole zone.
      selectFailure(null)
      setZoneDown(false)
      return
    }
    selectFailure(newFailure)
  }
  const failZone = (zoneFailure: Failure): void => {
    selectFailure(zoneFailure)
    setZoneDown(true)
  }
  return { failure, changeFailedNodes, failZone, clearFailure: () => selectFailure(null) }
}

/** Opens the "What if" page, which simulates more kinds of failure. */
function WhatIfButton({ clearFailure }: Pick<NodeFailureSimulation, 'clearFailure'>): React.JSX.Element {
  const currentPageId = useCurrentPageId()
  const buttonRef = useFocusAfterWhatIfCloses(currentPageId)
  const openPage = (): void => {
    // Otherwise the "What if" page would start with the failure of a node that the user clicked earlier.
    clearFailure()
    openWhatIf(currentPageId)
  }
  return (
    <Button ref={buttonRef} variant="link" onClick={openPage}>
      {messages.whatIfLink()}
    </Button>
  )
}
