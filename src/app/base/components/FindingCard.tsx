import { useState } from 'react'
import { type Severity, type Finding, type Fix, formatPath } from '../../../core/index.ts'
import type { WayForward } from '../../../core/cluster/changes/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button, classNames } from '../../../ui/Button.tsx'
import { messages, severityNames } from '../../../ui/messages.ts'
import { Icon } from '../../../ui/Icon.tsx'
import { FactSources, Tag, VisuallyHidden } from '../../../ui/Text.tsx'
import { choosePurpose } from './Purpose.tsx'
import { keepingFocus } from './keep-focus.ts'
import { go } from '../routing/route.ts'
import { needsPreview } from '../state/needs-preview.ts'
import { current } from '../state/store.ts'
import { lazyWithPreload } from '../loading/first-paint.tsx'
import { dispatch } from '../state/dispatch.ts'
import styles from './FindingCard.module.css'

interface NoteAction {
  readonly title: string
  /** Shown instead of the title, which is then only the accessible name. */
  readonly short?: string
  readonly onClick: () => void
}

interface FindingNoteProps {
  readonly severity: Severity
  /** The fault in a few words. */
  readonly title?: string
  /** The problem in one sentence, with the actual values. */
  readonly message: string
  /** The name of the team, if the finding comes from one of its rules. */
  readonly team?: string | undefined
  /** Consequence and reason, shown on demand. */
  readonly why?: string
  /** URLs, or `repository path@tag`. */
  readonly docs?: readonly string[]
  /** The recommended fix first, then alternatives. */
  readonly fixes?: readonly NoteAction[]
  /** Other actions: go to the field or line, or mute the rule. */
  readonly links?: readonly NoteAction[]
}

/** Marks a finding of a team's own rule. */
const TeamTag = ({ team }: { readonly team: string }): React.JSX.Element => (
  <Tag tone="pro">
    <span className={styles['team']}>
      <Icon name="shield" size={11} />
      {team}
    </span>
  </Tag>
)

const buttonsFor = (actions: readonly NoteAction[], variant: 'plain' | 'quiet'): React.ReactNode =>
  actions.map(({ title, short, onClick }) => (
    <Button key={title} size="small" variant={variant} aria-label={short && title} onClick={onClick}>
      {short ?? title}
    </Button>
  ))

/** A finding with its severity, reason and fixes. */
export function FindingNote(props: FindingNoteProps): React.JSX.Element {
  const { severity, title, message, team, why, docs = [], fixes = [], links = [] } = props
  return (
    <div className={classNames(styles['note'], styles[severity])} data-severity={severity}>
      <Icon name={severity} />
      <div className={styles['words']}>
        <p className={styles['message']}>
          <VisuallyHidden>{severityNames[severity]()}: </VisuallyHidden>
          {title ?? message} {team !== undefined && <TeamTag team={team} />}
        </p>
        {title !== undefined && <p>{message}</p>}
        {why && (
          <details className={styles['why']}>
            <summary>{messages.why()}</summary>
            <p>{why}</p>
            <FactSources docs={docs} />
          </details>
        )}
      </div>
      {fixes.length > 0 && <div className={styles['fixes']}>{buttonsFor(fixes, 'plain')}</div>}
      {links.length > 0 && <div className={styles['links']}>{buttonsFor(links, 'quiet')}</div>}
    </div>
  )
}

const FixDialog = lazyWithPreload(
  async () => ({ default: (await import('./FixDialog.tsx')).FixDialog }),
  null,
)

export const forwardTitle = (forward: WayForward): string =>
  forward === 'steps' ? t`Show the steps` : t`Move to a new cluster`

interface FindingCardProps {
  readonly finding: Finding
  /** Additional actions next to the fixes. */
  readonly links?: readonly NoteAction[]
  /** For display next to a field: uses short button labels, and leaves the explanation to the findings page. */
  readonly isBrief?: boolean
}

/** A finding with its fixes. A fix that removes or replaces settings shows a preview first. */
export function FindingCard({ finding, links = [], isBrief = false }: FindingCardProps): React.JSX.Element {
  const [asking, setAsking] = useState<Fix | null>(null)
  const { severity, title, message, team, why, docs, fix, alternatives = [], forward } = finding
  const apply = ({ patch }: Fix): void => {
    keepingFocus(() => {
      setAsking(null)
      dispatch({ type: 'fix', patch })
    })
  }
  const edits = [fix, ...alternatives]
    .filter((one) => one !== undefined)
    .map((one) => ({
      title: one.title,
      ...(isBrief && one.short && { short: one.short }),
      onClick: () => (needsPreview(one, current().config) ? setAsking(one) : apply(one)),
    }))
  const onward = forward ? [{ title: forwardTitle(forward), onClick: () => go('install') }] : []
  const purpose = finding.dependsOnPurpose
    ? [
        {
          title: t`This is not for production`,
          onClick: () => keepingFocus(() => choosePurpose('development')),
        },
      ]
    : []
  const fixes = forward === 'steps' ? [...onward, ...edits] : [...edits, ...onward, ...purpose]
  return (
    <>
      <FindingNote {...{ severity, title, message, team, fixes, links }} {...(!isBrief && { why, docs })} />
      {asking && <FixDialog fix={asking} onApply={() => apply(asking)} onClose={() => setAsking(null)} />}
    </>
  )
}

type Counts = Readonly<Record<Severity, number>>

/** Counts findings by severity. */
export function countFindings(findings: readonly Finding[]): Counts {
  const counts = { error: 0, warning: 0, info: 0 }
  for (const { severity } of findings) counts[severity]++
  return counts
}

/** Unique key of a finding: one rule may report several places. */
export const findingKey = ({ rule, message, paths }: Finding): string =>
  [rule, message, ...paths.map(formatPath)].join(' ')
