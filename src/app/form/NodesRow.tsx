import { useState } from 'react'
import { acceptNodes, addNodes, joiningNodes, type Shortage, stateNodes } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { useDeepSelector } from '../base/state/store.ts'
import { nodeMessages as messages } from './messages.ts'
import styles from './NodesRow.module.css'

const state = (count: number | null): void => dispatchEdit((config) => stateNodes(config, count))

/** Asks what to do about missing nodes. It stays on the page once it has been shown, so that an answer moves nothing. */
export function NodesRow(): React.JSX.Element | null {
  const shortage = useDeepSelector(({ view }) => (view.shortage?.needed == null ? null : view.shortage))
  const joining = useDeepSelector(({ config }) => joiningNodes(config))
  const stated = useDeepSelector(({ config }) => config.cluster.nodes)
  const isAsked = shortage !== null || joining !== null
  const [isShown, setShown] = useState(isAsked)
  if (isAsked && !isShown) setShown(true)
  if (!isShown) return null
  const nodes = shortage?.nodes ?? stated
  return (
    <Panel className={styles['panel']}>
      <LabelledRow
        title={messages.title()}
        below={
          shortage ? (
            shortage.isAccepted ? (
              <Settled text={messages.accepted(shortage)} onUndo={() => state(stated)} />
            ) : (
              <Missing shortage={shortage} />
            )
          ) : (
            joining && <Settled text={messages.joining(joining)} onUndo={() => state(joining.from)} />
          )
        }
      >
        {nodes}
        <Button size="small" onClick={() => openDialog({ name: 'host' })}>
          {messages.change()}
        </Button>
      </LabelledRow>
    </Panel>
  )
}

/** The two fixes: more nodes, or fewer pods for now. */
function Missing({ shortage }: { readonly shortage: Shortage }): React.JSX.Element {
  const { nodes, needed, starts } = shortage
  const count = needed ?? nodes
  return (
    <div className={styles['below']}>
      <Icon name="warning" />
      <output>
        {messages.missing(shortage)} <small>{messages.addingStep(count - nodes)}</small>
      </output>
      <span className={styles['ways']}>
        <Button size="small" onClick={() => dispatchEdit((config) => addNodes(config, nodes, count))}>
          {messages.willAdd(count - nodes)}
        </Button>
        {starts && (
          <Button size="small" onClick={() => dispatchEdit((config) => acceptNodes(config, nodes, count))}>
            {messages.startWith(nodes)}
          </Button>
        )}
      </span>
    </div>
  )
}

interface SettledProps {
  readonly text: string
  readonly onUndo: () => void
}

const Settled = ({ text, onUndo }: SettledProps): React.JSX.Element => (
  <div className={styles['below']}>
    <Icon name="shield" />
    <output className={styles['settled']}>{text}</output>
    <Button size="small" variant="quiet" onClick={onUndo}>
      {messages.takeBack()}
    </Button>
  </div>
)
