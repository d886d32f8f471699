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
import {
  chooseDiagramHeadline,
  type DiagramHeadline,
  isUnableToRun,
  describeNodeFailure,
} from './headline.ts'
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
  /** The result of checking the values, with a title such as "2 errors". */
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
  const drawing = usePodDrawing(installation, footprint, hasValuesError)
  const simulation = useNodeFailureSimulation(installation)
  const canSimulate = installation !== null && !isUnableToRun(readiness)
  const failure = canSimulate ? simulation.failure : null
  const failureDescription =
    drawing && failure ? describeNodeFailure(drawing.placement.installation, failure) : null

  const chooseHeadline = (): DiagramHeadline => {
    if (failureDescription) return failureDescription
    // If the current values give no pods, only the result of the checks can be shown.
    if (!installation || !drawing) return { tone: readiness.tone, title: readiness.title }
    return chooseDiagramHeadline(readiness, drawing.placement.verdict)
  }

  const footer = hasValuesError ? (
    drawing?.isFromValidValues && <span>{messages.showsLastWorkingFile()}</span>
  ) : (
    <PodDiagramFooter
      installation={installation}
      worstPlacement={drawing?.placement ?? null}
      footprint={footprint}
      canSimulate={canSimulate}
      onZoneFailure={simulation.failZone}
    />
  )
  return (
    <DiagramFrame
      headline={chooseHeadline()}
      headlineButton={drawing && <WhatIfButton clearFailure={simulation.clearFailure} />}
      isStale={hasValuesError || !installation}
      isBusy={readiness.state === 'loading'}
      failureDetail={failureDescription?.detail ?? ''}
      footer={footer}
    >
      {drawing && (
        <PodGrid
          installation={drawing.placement.installation}
          failure={failure}
          onSelectFailure={canSimulate ? simulation.changeFailedNodes : undefined}
          volumeSizesByWorkload={formatVolumeSizesByWorkload(drawing.footprint)}
          crowdedPodNames={drawing.placement.verdict.crowdedPodNames}
        />
      )}
    </DiagramFrame>
  )
})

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
function usePodDrawing(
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
  /** The failed nodes, or null if no node has failed. */
  readonly failure: Failure | null
  /**
   * Handles a click on a node. `newFailure` has the nodes that are down after the click, or is null if none
   * is.
   */
  readonly changeFailedNodes: (newFailure: Failure | null) => void
  /** Fails all nodes of a zone. */
  readonly failZone: (zoneFailure: Failure) => void
  readonly clearFailure: () => void
}

function useNodeFailureSimulation(installation: InstallationModel | null): NodeFailureSimulation {
  const { failure, selectFailure } = useSimulatedFailure(installation)
  const [didBeginWithZone, setDidBeginWithZone] = useState(false)
  // The "What if" page can also select other kinds of failure, such as a lost disk. The diagram ignores them.
  const nodeFailure = failure && 'nodes' in failure ? failure : null

  const startNewSimulation = (firstFailure: Failure | null): void => {
    selectFailure(firstFailure)
    setDidBeginWithZone(false)
  }
  const changeFailedNodes = (newFailure: Failure | null): void => {
    const isFirstNodeFailing = nodeFailure === null
    const isLastNodeRestored = newFailure === null
    if (isFirstNodeFailing || isLastNodeRestored) {
      startNewSimulation(newFailure)
      return
    }
    // Some nodes of a failed zone may not be drawn and cannot be clicked, so restoring one node restores all
    // nodes.
    const isNodeRestored = listFailedNodes(newFailure).length < listFailedNodes(nodeFailure).length
    if (didBeginWithZone && isNodeRestored) startNewSimulation(null)
    else selectFailure(newFailure)
  }
  const failZone = (zoneFailure: Failure): void => {
    selectFailure(zoneFailure)
    setDidBeginWithZone(true)
  }
  return { failure: nodeFailure, changeFailedNodes, failZone, clearFailure: () => selectFailure(null) }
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
