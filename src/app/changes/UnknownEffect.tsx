import { Button } from '../../ui/Button.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { navigate } from '../base/routing/route.ts'
import styles from './Changes.module.css'
import { messages } from './messages.ts'

/**
 * Shown instead of the effects of a change if the page was opened from a URL that left out some values, so
 * that they cannot be determined. It asks for the running values.
 */
export function UnknownEffect(): React.JSX.Element {
  return (
    <Panel className={styles['same']}>
      <VerdictLine tone="warning">{messages.unknownEffectTitle()}</VerdictLine>
      <p>
        {messages.omittedValuesWarning()}{' '}
        <Button variant="link" onClick={() => navigate('runs-now')}>
          {messages.pasteRunning()}
        </Button>
      </p>
    </Panel>
  )
}
