import { Button } from '../../ui/Button.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import {
  describeAge,
  describeHost,
  describeDifferingAnswers,
  describeUnreadFacts,
  isHostReadingOld,
  useAge,
} from './describe-host.ts'
import styles from './HostSummary.module.css'
import { hostCheckMessages as messages } from './host-messages.ts'
import { buildForgetFactsPatch } from './take-facts.ts'

/**
 * Summarises the facts that were read from the host cluster in one line. Below it, lists the user's answers
 * that differ from them, and the facts that are missing.
 */
export default function HostSummary(): React.JSX.Element | null {
  const { host, cluster } = useWizard((state) => state.config)
  // `reading` records when the kubectl output was pasted. Without it, no age is shown.
  const readingTime = host?.reading?.at ?? 0
  const age = useAge(readingTime)
  if (!host) return null
  const differingAnswers = describeDifferingAnswers(cluster, host)
  const unreadFacts = describeUnreadFacts(host)
  return (
    <div className={styles['summary']}>
      <div>
        <p>
          {describeHost(host)}
          {host.reading && <span data-old={isHostReadingOld(age)}>, {describeAge(age)}</span>}
        </p>
        <Button
          variant="link"
          aria-label={messages.forgetAll()}
          onClick={() => runKeepingFocus(() => dispatchEdit((config) => buildForgetFactsPatch(config)))}
        >
          {messages.forget()}
        </Button>
      </div>
      {differingAnswers && <p>{messages.overriddenByAnswers(differingAnswers)}</p>}
      {unreadFacts && <p>{messages.unknownFacts(unreadFacts)}</p>}
    </div>
  )
}
