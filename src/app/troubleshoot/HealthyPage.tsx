import type { HealthyDiagnosis } from '../../diagnosis/index.ts'
import { Icon } from '../../ui/Icon.tsx'
import styles from './Troubleshoot.module.css'
import { messages } from './messages.ts'
import { AnswerTitle, BackButton, OtherSymptomsList } from './parts.tsx'
import { Symptoms } from './Symptoms.tsx'

/**
 * The Troubleshoot page for pasted output that shows a healthy cluster. It lists the evidence, and offers
 * symptoms in case the user sees something else.
 */
export function HealthyPage({ healthy }: { readonly healthy: HealthyDiagnosis }): React.JSX.Element {
  const { proofSentences: reasons, harmlessSymptoms: harmlessLines } = healthy
  return (
    <>
      <AnswerTitle>
        <span className={styles['ok']}>
          <Icon name="check" size={20} />
        </span>
        {messages.healthy()}
      </AnswerTitle>
      <div className={styles['quote']}>
        <ul className={styles['because']}>
          {reasons.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
        <BackButton />
      </div>
      <OtherSymptomsList title={messages.harmless()} all={harmlessLines} />
      <Symptoms title={messages.seeElse()} />
    </>
  )
}
