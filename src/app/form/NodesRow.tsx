import { useState } from 'react'
import {
  acceptNodeShortage,
  planToAddNodes,
  readPlannedNodeGrowth,
  type Shortage,
  setNodeCount,
} from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { useDeepEqualSelector } from '../base/state/store.ts'
import { nodeMessages as messages } from './messages.ts'
import styles from './NodesRow.module.css'

// The row "Available nodes". If the host has too few nodes for the replicas (a "shortage"), it asks whether
// the user will add nodes or start with fewer.

const resetNodeCount = (nodeCount: number | null): void =>
  dispatchEdit((config) => setNodeCount(config, nodeCount))

/** The row stays on the page once it has been shown, so that an answer does not move the form. */
export function NodesRow(): React.JSX.Element | null {
  // `needed` is null if no number of nodes would be enough.
  const shortage = useDeepEqualSelector(({ view }) =>
    view.nodeShortage?.needed == null ? null : view.nodeShortage,
  )
  // Set if the user said that they will add nodes. `from` is the number before that.
  const plannedGrowth = useDeepEqualSelector(({ config }) => readPlannedNodeGrowth(config))
  const statedNodes = useDeepEqualSelector(({ config }) => config.cluster.nodes)
  const isAsked = shortage !== null || plannedGrowth !== null
  const [isShown, setShown] = useState(isAsked)
  if (isAsked && !isShown) setShown(true)
  if (!isShown) return null
  const nodes = shortage?.nodes ?? statedNodes
  function renderShortage(): React.ReactNode {
    if (!shortage)
      return (
        plannedGrowth && (
          <ShortageDecision
            text={messages.joining(plannedGrowth)}
            onUndo={() => resetNodeCount(plannedGrowth.from)}
          />
        )
      )
    if (shortage.isAccepted)
      return (
        <ShortageDecision text={messages.accepted(shortage)} onUndo={() => resetNodeCount(statedNodes)} />
      )
    return <ShortageQuestion shortage={shortage} />
  }
  return (
    <Panel className={styles['panel']}>
      <LabelledRow title={messages.title()} below={renderShortage()}>
        {nodes}
        <Button size="small" onClick={() => openDialog({ name: 'host' })}>
          {messages.change()}
        </Button>
      </LabelledRow>
    </Panel>
  )
}

/** The two fixes: more nodes, or fewer pods for now. */
function ShortageQuestion({ shortage }: { readonly shortage: Shortage }): React.JSX.Element {
  const { nodes, needed, starts: canStartWithFewer } = shortage
  const nodeCount = needed ?? nodes
  return (
    <div className={styles['below']}>
      <Icon name="warning" />
      <output>
        {messages.missing(shortage)} <small>{messages.addingStep(nodeCount - nodes)}</small>
      </output>
      <span className={styles['ways']}>
        <Button
          size="small"
          onClick={() => dispatchEdit((config) => planToAddNodes(config, nodes, nodeCount))}
        >
          {messages.willAdd(nodeCount - nodes)}
        </Button>
        {canStartWithFewer && (
          <Button
            size="small"
            onClick={() => dispatchEdit((config) => acceptNodeShortage(config, nodes, nodeCount))}
          >
            {messages.startWith(nodes)}
          </Button>
        )}
      </span>
    </div>
  )
}

interface ShortageDecisionProps {
  readonly text: string
  readonly onUndo: () => void
}

const ShortageDecision = ({ text, onUndo }: ShortageDecisionProps): React.JSX.Element => (
  <div className={styles['below']}>
    <Icon name="shield" />
    <output className={styles['settled']}>{text}</output>
    <Button size="small" variant="quiet" onClick={onUndo}>
      {messages.takeBack()}
    </Button>
  </div>
)
