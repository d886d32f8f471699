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
  // While the values file has an error, the last plan that worked stays on the screen. If none has worked
  // yet, the current installation is drawn despite the error.
  const lastWorkingPlan = useLastWorkingPlan(hasValuesError ? null : installation, footprint)
  const installationToDraw = lastWorkingPlan?.installation ?? installation
  const drawnPlacement = useWorstPlacement(installationToDraw)
  const drawnFootprint = lastWorkingPlan?.footprint ?? footprint

  const canSimulate = installation !== null && !isUnableToRun(readiness)
  const simulation = useNodeFailureSimulation(installation)
  const failure = canSimulate ? simulation.failure : null
  const failureTexts =
    drawnPlacement && failure ? describeNodeFailure(drawnPlacement.installation, failure) : null
  // Without current pods to judge, the headline is the title of `readiness`, such as `2 errors`.
  const hasCurrentPods = drawnPlacement !== null && installation !== null
  const headlineWithoutFailure = hasCurrentPods
    ? chooseDiagramHeadline(readiness, drawnPlacement.verdict)
    : readiness

  const footer = hasValuesError ? (
    lastWorkingPlan && <span>{messages.showsLastWorkingFile()}</span>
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
      headline={failureTexts ?? headlineWithoutFailure}
      headlineButton={drawnPlacement && <WhatIfButton clearFailure={simulation.clearFailure} />}
      isStale={hasValuesError || !installation}
      isBusy={readiness.state === 'loading'}
      failureDetail={failureTexts?.detail ?? ''}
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

interface WorkingPlan {
  readonly installation: InstallationModel
  readonly footprint: Footprint
}

/** Remembers the last installation that was not null, together with its footprint. */
function useLastWorkingPlan(
  installation: InstallationModel | null,
  footprint: Footprint,
): WorkingPlan | null {
  const [lastPlan, setLastPlan] = useState(installation && { installation, footprint })
  const hasChanged = installation !== lastPlan?.installation || footprint !== lastPlan.footprint
  if (installation && hasChanged) setLastPlan({ installation, footprint })
  return lastPlan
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

  const startOrEndFailure = (newFailure: Failure | null): void => {
    selectFailure(newFailure)
    setZoneDown(false)
  }
  const changeFailedNodes = (newFailure: Failure | null): void => {
    if (!failure || !newFailure) return startOrEndFailure(newFailure)
    // Some nodes of a failed zone may not be drawn and cannot be clicked, so restoring one node restores the
    // whole zone.
    const isNodeRestored = listFailedNodes(newFailure).length < failure.nodes.length
    if (isZoneDown && isNodeRestored) return startOrEndFailure(null)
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
