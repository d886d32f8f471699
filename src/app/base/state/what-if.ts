import { create } from 'zustand'
import type { Failure } from '../../../core/cluster/failures/index.ts'
import { navigate } from '../routing/route.ts'

// The state of the "what if" view, which simulates how the virtual cluster reacts to a failure, such as that
// of a node.

interface WhatIfState {
  /** The simulated failure. It never changes the values. */
  readonly failure: Failure | null
  /**
   * The name of the node if the failure is real. The view must then not advise a restart of the surviving
   * pods.
   */
  readonly realFailedNodeName: string | null
  /** The ID of the step or view to which closing the simulation returns. */
  readonly returnViewId: string
  /**
   * The document title to restore when the view closes. The focus then returns to the button that opened the
   * view. If the title is empty, the focus goes to the heading of the return view instead.
   */
  readonly returnTitle: string
}

/** A node of the host cluster that has really failed. */
interface FailedNodeRequest {
  readonly realNodeName: string
  /** The node that stands for the real one in the simulation. */
  readonly simulatedNodeName: string
  readonly returnViewId: string
}

export const useWhatIfState = create<WhatIfState>()(() => ({
  failure: null,
  realFailedNodeName: null,
  returnViewId: '',
  returnTitle: '',
}))

/** The ID of the "what if" view, which is also its URL fragment. */
export const whatIfViewId = 'what-if'

/** Opens the "what if" view. A failure that the user has already selected stays selected. */
export function openWhatIf(returnViewId: string): void {
  useWhatIfState.setState({ realFailedNodeName: null, returnViewId, returnTitle: document.title })
  navigate(whatIfViewId)
}

/** Opens the "what if" view to show the consequences of a real node failure. */
export function openWhatIfForFailedNode({
  realNodeName,
  simulatedNodeName,
  returnViewId,
}: FailedNodeRequest): void {
  useWhatIfState.setState({
    failure: { kind: 'nodes', nodeNames: [simulatedNodeName] },
    realFailedNodeName: realNodeName,
    returnViewId,
    returnTitle: '',
  })
  navigate(whatIfViewId)
}
