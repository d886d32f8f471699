import { useState } from 'react'
import { type Failure, listFailedNodes, type InstallationModel } from '../../core/cluster/failures/index.ts'
import { useSimulatedFailure } from './simulated-failure.ts'

// Tracks which nodes have failed in the diagram's simulation. A click on a node fails that node, and a second
// click restores it. The user can also fail a whole zone at once.
//
// A failed zone may have nodes that are not drawn, so the user could not restore them one by one. After a
// zone has failed, restoring one node therefore restores all nodes.

export interface NodeFailureSimulation {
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

export function useNodeFailureSimulation(installation: InstallationModel | null): NodeFailureSimulation {
  const { failure, selectFailure } = useSimulatedFailure(installation)
  const [hasZoneFailed, setHasZoneFailed] = useState(false)
  // The "What if" page can also select other kinds of failure, such as a lost disk. The diagram ignores them.
  const nodeFailure = failure?.kind === 'nodes' ? failure : null

  const failZone = (zoneFailure: Failure): void => {
    selectFailure(zoneFailure)
    setHasZoneFailed(true)
  }

  const changeFailedNodes = (newFailure: Failure | null): void => {
    // The simulation starts with its first failed node, and ends when its last node is restored.
    const startsOrEndsSimulation = nodeFailure === null || newFailure === null
    const isNodeRestored =
      !startsOrEndsSimulation && listFailedNodes(newFailure).length < listFailedNodes(nodeFailure).length
    const shouldRestoreAllNodes = hasZoneFailed && isNodeRestored
    selectFailure(shouldRestoreAllNodes ? null : newFailure)
    if (startsOrEndsSimulation || shouldRestoreAllNodes) setHasZoneFailed(false)
  }

  return { failure: nodeFailure, changeFailedNodes, failZone, clearFailure: () => selectFailure(null) }
}
