import { Button } from '../../ui/Button.tsx'
import { keepingFocus } from '../base/components/keep-focus.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import {
  describeAge,
  describeHost,
  describeOwnAnswers,
  describeUnreadFacts,
  isOld,
  useAge,
} from './describe-host.ts'
import styles from './HostSummary.module.css'
import { readingMessages as messages } from './reading-messages.ts'
import { forgetFacts } from './take-facts.ts'

/** What was read from the host cluster, in one line, with what is missing and what the user answered otherwise. */
export default function HostSummary(): React.JSX.Element | null {
  const { host, cluster } = useWizard((state) => state.config)
  const age = useAge(host?.reading?.at ?? 0)
  if (!host) return null
  const own = describeOwnAnswers(cluster, host)
  const unknown = describeUnreadFacts(host)
  return (
    <div className={styles['summary']}>
      <div>
        <p>
          {describeHost(host)}
          {host.reading && <span data-old={isOld(age)}>, {describeAge(age)}</span>}
        </p>
        <Button
          variant="link"
          aria-label={messages.forgetAll()}
          onClick={() => keepingFocus(() => dispatchEdit((config) => forgetFacts(config)))}
        >
          {messages.forget()}
        </Button>
      </div>
      {own && <p>{messages.ownAnswers(own)}</p>}
      {unknown && <p>{messages.notKnown(unknown)}</p>}
    </div>
  )
}
