import {
  type Failure,
  modelInstallation,
  listFailedNodes,
  predictFailureOutcome,
  type PlannedInstallation,
  listDirectlyFailedPodNames,
} from '../../core/cluster/failures/index.ts'
import { steps } from '../../wizard/steps/index.ts'
import { navigate, useView } from '../base/routing/route.ts'
import { createDeepEqualSelector, useDeferredSelector } from '../base/state/store.ts'
import { whatIfAddress, useWhatIfState } from '../base/state/what-if.ts'
import { isNumberedNode, messages } from './messages.ts'

// Hooks and helpers that the diagram and the "What if" page (the full view) share. An "installation" is the
// planned pods together with the nodes of the host cluster.

const selectInstallation = createDeepEqualSelector(({ config, view }) => modelInstallation(config, view))

/** The planned pods on the host cluster; null while templates are loading and if Helm rejects the values. */
export const useInstallation = (): PlannedInstallation | null => useDeferredSelector(selectInstallation)

/**
 * Whether the "What if" button of the diagram gets the focus back after the full view closes. Not part of the
 * state, because nothing should render before the address changes.
 */
let shouldRestoreFocus = false

const stepIds = steps.map(({ id }) => id)

/**
 * The simulated failure and a function to change it. It is reset when the step changes and ignores parts that
 * no longer exist.
 */
export function useFailure(
  installation: PlannedInstallation | null,
): readonly [Failure | null, (failure: Failure | null) => void] {
  const currentView = useView(stepIds)
  const { failure, returnViewId } = useWhatIfState()
  const setFailure = (next: Failure | null): void =>
    useWhatIfState.setState({
      failure: next,
      // Outside the full view, record which view the failure belongs to.
      ...(currentView === whatIfAddress ? {} : { realFailedNodeName: null, returnViewId: currentView }),
    })
  const isForThisView = currentView === whatIfAddress || currentView === returnViewId
  const isValid = isForThisView && failure && installation && isFailurePossible(failure, installation)
  return [isValid ? failure : null, setFailure]
}

function isFailurePossible(failure: Failure, { nodes, workloads }: PlannedInstallation): boolean {
  const hasPod = (pod: string): boolean =>
    workloads.some(({ name, replicaCount }) =>
      Array.from({ length: replicaCount }, (_, index) => `${name}-${index}`).includes(pod),
    )
  return (
    listFailedNodes(failure).every((name) => nodes.some((node) => node.name === name)) &&
    listDirectlyFailedPodNames(failure).every(hasPod)
  )
}

/** Toggles nodes: switches them off, or on again if all of them are off. */
export function toggleFailedNodes(failure: Failure | null, names: readonly string[]): Failure | null {
  const failedNames = failure && 'nodes' in failure ? failure.nodes : []
  const haveAllFailed = names.every((name) => failedNames.includes(name))
  const nodes = haveAllFailed
    ? failedNames.filter((name) => !names.includes(name))
    : [...new Set([...failedNames, ...names])]
  return nodes.length > 0 ? { nodes } : null
}

/** Returns to the view from which the full view was opened. */
export function closeWhatIf(): void {
  const { returnViewId, returnTitle } = useWhatIfState.getState()
  // Without a saved title, the heading of that view takes the focus instead of the button.
  shouldRestoreFocus = returnTitle !== ''
  // A step takes the focus if the title changed.
  if (returnTitle !== '') document.title = returnTitle
  navigate(returnViewId === '' ? (stepIds[0] ?? '') : returnViewId)
}

/** Whether the full view was just closed; true only once. Also resets the simulated failure. */
export function consumeFocusReturn(): boolean {
  const wasJustClosed = shouldRestoreFocus
  shouldRestoreFocus = false
  if (wasJustClosed) useWhatIfState.setState({ failure: null })
  return wasJustClosed
}

export const useCurrentView = (): string => useView(stepIds)

/** Formats names as `a, b and c`. */
const formatList = (names: readonly string[]): string => {
  const [last = '', ...others] = names.toReversed()
  return others.length === 0 ? last : messages.and(others.toReversed().join(', '), last)
}

/** The names of the nodes that are off, or of whole zones: `node 1`, `zones a and b`. */
export function describeFailedNodes(
  { nodes, zones }: PlannedInstallation,
  failure: Failure,
): { readonly count: number; readonly text: string } {
  const failedNames = listFailedNodes(failure)
  const failedNodes = nodes.map(({ name }) => name).filter((name) => failedNames.includes(name))
  const failedZones = zones
    .map(({ name }) => name)
    .filter((zone) => nodes.every((node) => node.zone !== zone || failedNodes.includes(node.name)))
  // Name zones if the failed nodes make up whole zones, unless each zone is just one node.
  const areWholeZones =
    zones.some(({ nodeCount }) => nodeCount > 1) &&
    failedNodes.every((name) =>
      nodes.some((node) => node.name === name && failedZones.includes(node.zone ?? '')),
    )
  return areWholeZones
    ? { count: failedZones.length, text: formatZoneNames(failedZones) }
    : { count: failedNodes.length, text: formatNodeNames(failedNodes) }
}

const formatZoneNames = (names: readonly string[]): string =>
  names.length === 1 ? messages.oneZone(formatList(names)) : messages.severalZones(formatList(names))

/** Only numbers need the word "node" in front. Real names stand alone. */
function formatNodeNames(names: readonly string[]): string {
  const list = formatList(names)
  if (!isNumberedNode(names[0])) return list
  return names.length === 1 ? messages.oneNode(list) : messages.severalNodes(list)
}

const titlePerApiState = { works: 'keeps', partly: 'keeps', down: 'stops', lost: 'loses' } as const

/**
 * Returns a title such as `If node 1 fails, the API keeps working`. `title` names what fails, if it is not a
 * node.
 */
export function formatFailureTitle(
  installation: PlannedInstallation,
  failure: Failure | null,
  title = '',
): string {
  if (!failure) return messages.title()
  const { state } = predictFailureOutcome(installation, failure).api
  const effect = titlePerApiState[state]
  if (!('nodes' in failure)) return messages.otherFailureTitle[effect](title)
  const { count, text } = describeFailedNodes(installation, failure)
  return (count === 1 ? messages.oneFailureTitle : messages.severalFailuresTitle)[effect](text)
}
