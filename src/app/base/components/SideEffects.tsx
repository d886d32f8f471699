import { describeSideEffects } from '../../../wizard/actions/side-effects.ts'
import { findCausedFindings } from '../routing/step-of-finding.ts'
import type { RecentAnswer } from '../state/recent-answers.ts'
import { useDeepEqualSelector, useWizard } from '../state/store.ts'
import { FindingCard, buildFindingKey } from './FindingCard.tsx'
import styles from './SideEffects.module.css'

interface SideEffectsProps {
  readonly answer: RecentAnswer
  readonly step: string
}

/**
 * Shows the errors and warnings that the user's last choice in a control has caused on other steps, and
 * describes what else it changed.
 */
export default function SideEffects({ answer, step }: SideEffectsProps): React.JSX.Element {
  const { control, before, after } = answer
  const sentence = useWizard((state) => describeSideEffects(control, step, before, after, state))
  const findings = useDeepEqualSelector((state) => findCausedFindings(answer, step, state))
  return (
    <>
      {findings.map((finding) => (
        <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief />
      ))}
      {sentence !== '' && <output className={styles['note']}>{sentence}</output>}
    </>
  )
}
