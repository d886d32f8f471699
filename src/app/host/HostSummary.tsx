import { Button } from '../../ui/Button.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import {
  describeAge,
  describeHost,
  describeDifferingAnswers,
  describeUnknownHostFacts,
  areHostFactsOld,
  useAgeMs,
} from './describe-host.ts'
import styles from './HostSummary.module.css'
import { hostCheckMessages as messages } from './host-messages.ts'
import { buildRemoveHostFactsPatch } from '../../wizard/actions/host-facts-patches.ts'

/**
 * Summarises in one line the facts that were read from the host cluster with kubectl, and their age. Below
 * that line, it lists the user's answers that differ from the facts, and the facts that are still unknown.
 */
export default function HostSummary(): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  const hostFacts = config.host
  const userAnswers = config.cluster
  const lastRead = hostFacts?.reading
  // React requires that the hook is always called. Without `lastRead`, the age is not shown.
  const ageMs = useAgeMs(lastRead?.at ?? 0)
  if (!hostFacts) return null
  const differingAnswersText = describeDifferingAnswers(userAnswers, hostFacts)
  const unknownFactsText = describeUnknownHostFacts(hostFacts)
  return (
    <div className={styles['summary']}>
      <div>
        <p>
          {describeHost(hostFacts)}
          {lastRead && <span data-old={areHostFactsOld(ageMs)}>, {describeAge(ageMs)}</span>}
        </p>
        <Button
          variant="link"
          aria-label={messages.forgetAll()}
          onClick={() => runKeepingFocus(forgetHostFacts)}
        >
          {messages.forget()}
        </Button>
      </div>
      {differingAnswersText && <p>{messages.overriddenByAnswers(differingAnswersText)}</p>}
      {unknownFactsText && <p>{messages.unknownFacts(unknownFactsText)}</p>}
    </div>
  )
}

function forgetHostFacts(): void {
  dispatchEdit((config) => buildRemoveHostFactsPatch(config))
}
