import {
  type Failure,
  listFailedNodes,
  type InstallationModel,
  listDirectlyFailedPodNames,
} from '../../core/cluster/failures/index.ts'
import { createSharedSelector, useDeferredSelector } from '../base/state/store.ts'
import { whatIfViewId, useWhatIfState } from '../base/state/what-if.ts'
import { useCurrentPageId } from './what-if-navigation.ts'

// The inputs of the failure simulation: the planned pods with the nodes of the host cluster, and the failure
// that the user has selected. The user can select a failure on the "What if" page, or in the pod diagram
// beside a page of the form.

interface FailureSelection {
  readonly failure: Failure | null
  readonly selectFailure: (failure: Failure | null) => void
}

const selectInstallation = createSharedSelector(({ view }) => view.installation ?? null)

/**
 * Returns the planned pods and the nodes on which they can run. It is null while the chart's templates are
 * loading, and if Helm rejects the values.
 */
export function usePlannedInstallation(): InstallationModel | null {
  return useDeferredSelector(selectInstallation)
}

/**
 * Returns the selected failure and a function to change it. A failure is shown on the page of the form on
 * which it was selected, and on the "What if" page. Elsewhere it is null. It is also null if it names a node
 * or pod that no longer exists.
 */
export function useSimulatedFailure(installation: InstallationModel | null): FailureSelection {
  const currentPageId = useCurrentPageId()
  // `returnViewId` is the page on which the simulation began. Closing the "What if" page returns there.
  const { failure, returnViewId } = useWhatIfState()
  const isOnWhatIfPage = currentPageId === whatIfViewId
  const didSimulationBeginHere = currentPageId === returnViewId

  const selectFailure = (newFailure: Failure | null): void => {
    if (isOnWhatIfPage) {
      useWhatIfState.setState({ failure: newFailure })
      return
    }
    // A selection beside the form begins a new simulation. The previous simulation may have been opened for a
    // node that has really failed, so `realFailedNodeName` is cleared.
    useWhatIfState.setState({ failure: newFailure, realFailedNodeName: null, returnViewId: currentPageId })
  }

  const isShownOnThisPage = isOnWhatIfPage || didSimulationBeginHere
  if (!isShownOnThisPage || !failure || !installation) return { failure: null, selectFailure }
  return { failure: isFailurePossible(failure, installation) ? failure : null, selectFailure }
}

/** Checks that all nodes and pods that the failure names exist. */
function isFailurePossible(failure: Failure, { nodes, workloads }: InstallationModel): boolean {
  const hasNode = (nodeName: string): boolean => nodes.some(({ name }) => name === nodeName)
  const hasPod = (podName: string): boolean =>
    workloads.some((workload) => listPodNames(workload).includes(podName))
  return listFailedNodes(failure).every(hasNode) && listDirectlyFailedPodNames(failure).every(hasPod)
}

/** Returns names such as `etcd-0` and `etcd-1`. */
function listPodNames({ name, replicaCount }: InstallationModel['workloads'][number]): readonly string[] {
  return Array.from({ length: replicaCount }, (_, ordinal) => `${name}-${ordinal}`)
}

/** Switches the nodes off, or on again if all of them are off. Returns null if no node is off afterwards. */
export function toggleFailedNodes(failure: Failure | null, nodeNames: readonly string[]): Failure | null {
  const oldFailedNames = failure?.kind === 'nodes' ? failure.nodeNames : []
  const haveAllFailed = nodeNames.every((name) => oldFailedNames.includes(name))
  const newFailedNames = haveAllFailed
    ? oldFailedNames.filter((name) => !nodeNames.includes(name))
    : [...new Set([...oldFailedNames, ...nodeNames])]
  return newFailedNames.length > 0 ? { kind: 'nodes', nodeNames: newFailedNames } : null
}
