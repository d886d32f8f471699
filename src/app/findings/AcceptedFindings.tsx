import { type Finding, doesRuleIdMatchFinding, setNodeCount, type DerivedView } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Group } from '../../ui/Group.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { formatDisplayDate } from '../base/text/dates.ts'
import { describeShortageRisk, describeWaitingPods } from '../base/text/shortage-words.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'
import styles from './Findings.module.css'
import { acceptMessages as words } from './messages.ts'
import type { MuteReasonsByRuleId } from '../../core/config.ts'

// Lists the findings that the user or their team decided to keep, each with its reason and a button that
// reports it again.

/** One row of the list. `undo` is null if the team's file accepts the finding. */
interface AcceptedEntry {
  readonly title: string
  readonly reason: string
  /** The last day of the acceptance; null if it has no end. */
  readonly until: string | null
  readonly messages: readonly string[]
  readonly undo: (() => void) | null
}

function unmute(rule: string): void {
  const { [rule]: _, ...mutes } = getWizardState().config.mutes
  dispatchEdit({ mutes })
}

/** Removes the comment that accepts a finding. The code for such comments is loaded on demand. */
const removeComment = (line: number): void =>
  void import('../../core/checks/team/comments.ts').then(({ removeAcceptComment }) =>
    dispatchEdit({ text: removeAcceptComment(getWizardState().view.valuesYaml, line) }),
  )

/** Rules muted by older drafts and links. */
const listMutedEntries = (
  mutes: MuteReasonsByRuleId,
  mutedFindings: readonly Finding[],
): readonly AcceptedEntry[] =>
  Object.entries(mutes).map(([rule, reason]) => {
    const findings = mutedFindings.filter((finding) => doesRuleIdMatchFinding(rule, finding))
    const messages = findings.map(({ message }) => message)
    return { title: findings[0]?.title ?? rule, reason, until: null, messages, undo: () => unmute(rule) }
  })

/**
 * `line` is the line of the accepting comment in the values file; null if the team's file accepts the
 * finding.
 */
const listAcceptedEntries = (accepted: DerivedView['acceptedFindings']): readonly AcceptedEntry[] =>
  accepted.map(({ finding, reason, until, line }) => ({
    title: finding.title,
    reason,
    until,
    messages: [finding.message],
    undo: line === null ? null : () => removeComment(line),
  }))

/** The decision to start with fewer nodes than all pods need. */
const listNodeShortageEntries = (shortage: DerivedView['nodeShortage']): readonly AcceptedEntry[] =>
  shortage?.isAccepted
    ? [
        {
          title: describeWaitingPods(shortage.pods.length),
          reason: describeShortageRisk(shortage),
          until: null,
          messages: [words.startsWith(shortage.nodes)],
          // Stating the same number of nodes again withdraws the decision.
          undo: () => dispatchEdit((config) => setNodeCount(config, getWizardState().config.cluster.nodes)),
        },
      ]
    : []

export function AcceptedFindings(): React.JSX.Element | null {
  const mutes = useWizard((state) => state.config.mutes)
  const muted = useWizard((state) => state.view.mutedFindings)
  const accepted = useWizard((state) => state.view.acceptedFindings)
  const shortage = useWizard((state) => state.view.nodeShortage)
  const entries = [
    ...listNodeShortageEntries(shortage),
    ...listAcceptedEntries(accepted),
    ...listMutedEntries(mutes, muted),
  ]
  if (entries.length === 0) return null
  return (
    <Group title={words.accepted()}>
      <ul className={styles['list']}>
        {entries.map(({ title, reason, until, messages, undo }) => (
          <li key={`${title} ${reason} ${messages.join(' ')}`}>
            <div className={styles['muted']}>
              <p className={styles['what']}>{title}</p>
              <p className={styles['why']}>{reason}</p>
              {messages.map((message) => (
                <p key={message} className={styles['would']}>
                  {message}
                </p>
              ))}
              {messages.length === 0 && <p className={styles['would']}>{words.findsNothing()}</p>}
            </div>
            <div className={styles['taken']}>
              {until !== null && (
                <span className={styles['would']}>{words.untilDay(formatDisplayDate(until))}</span>
              )}
              {undo ? (
                <Button size="small" variant="quiet" aria-label={words.againRule(title)} onClick={undo}>
                  {words.again()}
                </Button>
              ) : (
                <span className={styles['would']}>{words.byTeam()}</span>
              )}
            </div>
          </li>
        ))}
      </ul>
    </Group>
  )
}
