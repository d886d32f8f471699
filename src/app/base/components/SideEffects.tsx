import { describeSideEffects } from '../../../wizard/actions/side-effects.ts'
import { listFindingsCausedOnOtherSteps } from '../routing/step-of-finding.ts'
import type { RecentAnswer } from '../state/recent-answers.ts'
import { useDeepEqualSelector, useWizard } from '../state/store.ts'
import { FindingCard, buildFindingKey } from './FindingCard.tsx'
import styles from './SideEffects.module.css'

interface AnswerConsequencesProps {
  readonly answer: RecentAnswer
  readonly stepId: string
}

/**
 * Shows the errors and warnings that the user's last answer in a control has caused on other steps, and
 * describes which other settings it changed.
 */
export default function AnswerConsequences({ answer, stepId }: AnswerConsequencesProps): React.JSX.Element {
  const { controlId, stateBefore, stateAfter } = answer
  const otherChangesText = useWizard((currentState) =>
    describeSideEffects({ questionId: controlId, stepId, stateBefore, stateAfter, currentState }),
  )
  const findings = useDeepEqualSelector((state) => listFindingsCausedOnOtherSteps(answer, stepId, state))
  return (
    <>
      {findings.map((finding) => (
        <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief />
      ))}
      {otherChangesText !== '' && <output className={styles['note']}>{otherChangesText}</output>}
    </>
  )
}
