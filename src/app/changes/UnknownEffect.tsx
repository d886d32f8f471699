import { Button } from '../../ui/Button.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { go } from '../base/routing/route.ts'
import styles from './Changes.module.css'
import { messages } from './messages.ts'

/** Takes the place of every verdict and plan while an address has left out values. */
export function UnknownEffect(): React.JSX.Element {
  return (
    <Panel className={styles['same']}>
      <VerdictLine tone="warning">{messages.unknown()}</VerdictLine>
      <p>
        {messages.unknownHelp()}{' '}
        <Button variant="link" onClick={() => go('runs-now')}>
          {messages.pasteRunning()}
        </Button>
      </p>
    </Panel>
  )
}
