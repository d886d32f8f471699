import { Suspense, useMemo } from 'react'
import { buildChangeRows } from '../../../core/cluster/changes/index.ts'
import { redact } from '../../../core/cluster/secrets/index.ts'
import { findSettingComments, formatPath, getAtPath, type DerivedView } from '../../../core/index.ts'
import { VerdictLine } from '../../../ui/Panel.tsx'
import { withOwnSecrets } from '../../../wizard/summary/keep-secrets.ts'
import { listReleaseNames } from '../../../wizard/summary/facts.ts'
import { FindingCard, buildFindingKey } from '../../base/components/FindingCard.tsx'
import { type ReceivedLink, findUneditedLink, useReceivedLink } from '../../base/routing/received-link.ts'
import { useIsNarrowScreen } from '../../base/state/output-view.ts'
import { listActionableFindings } from '../../base/state/readiness.ts'
import { useDeferredSelector, useWizard, type WizardState } from '../../base/state/store.ts'
import { findSettingTitle } from '../../base/text/setting-name.ts'
import { useStepTitle } from '../../base/text/step-title.ts'
import { type ComparisonSides, withChartAndValues } from '../../compare/sides.ts'
import { comparePair, SummaryChanges } from '../../compare/SummaryChanges.tsx'
import { CurrentSummary } from '../../summary/Summary.tsx'
import { messages } from './messages.ts'
import { KeepMyDraftButton } from './SharedFoot.tsx'
import styles from './SharedSummary.module.css'
import type { Config } from '../../../core/config.ts'
import { busyPlaceholder } from '../../base/loading/lazy-component.tsx'
import { useRenderedSides } from '../../compare/render-sides.ts'

// The first view that a share link opens. It shows the sender's note, what the configuration is or would
// change, and its errors and warnings. `yours` is the user's own draft of the same virtual cluster.

/**
 * The wizard's comment for a missing value, which may be wrapped:
 * `# host: TO FILL IN, the address of the API`. A link may have redacted that of a connection string.
 */
const toFillInCommentPattern =
  /^ *# [\w.-]+: TO FILL IN(?:,(?:\r?\n *# {3}\w[^:\r\n]*$)+|, .*|$)|^ *# dataSource: REPLACE-ME$/gm

/** A link may contain thousands of comments and findings. The values file and Findings have the rest. */
const maxRows = 100
/** More comments than this start collapsed. */
const maxOpenComments = 2

/**
 * Shows the note and the sender's own comments. They come from a stranger, so they are displayed as plain
 * text.
 */
function SenderNotes({ note }: { readonly note: string }): React.JSX.Element | null {
  const { text, start } = useWizard((state) => state.config)
  const comments = useMemo(
    () => findSettingComments(text.replaceAll(toFillInCommentPattern, ''), start.text),
    [text, start],
  )
  if (note === '' && comments.length === 0) return null
  return (
    <div className={styles['notes']}>
      {note !== '' && (
        <section aria-label={messages.fromSender()}>
          <p dir="auto">{note}</p>
        </section>
      )}
      {comments.length > 0 && (
        <details open={comments.length <= maxOpenComments}>
          <summary>{messages.comments()}</summary>
          <dl>
            {comments.slice(0, maxRows).map(({ path, text: commentText }, index) => (
              // Several comments may have the same setting and text.
              // oxlint-disable-next-line react/no-array-index-key
              <div key={index}>
                <dt>{path ? findSettingTitle(path) : 'values.yaml'}</dt>
                <dd dir="auto">{commentText}</dd>
              </div>
            ))}
          </dl>
        </details>
      )}
    </div>
  )
}

/** Errors and warnings, with their fixes. */
const Problems = ({ view }: { readonly view: DerivedView }): React.ReactNode =>
  listActionableFindings(view)
    .filter(({ severity }) => severity !== 'info')
    .slice(0, maxRows)
    .map((finding) => <FindingCard key={buildFindingKey(finding)} finding={finding} />)

/** The worst effect on the running cluster. */
function WorstEffect({ view: { runningChanges } }: { readonly view: DerivedView }): React.JSX.Element | null {
  // The rows are sorted by severity. `take-back` must be reverted, and `refused` is rejected by Helm or
  // Kubernetes.
  const [worst] = runningChanges
    ? buildChangeRows(runningChanges.runningRelease, runningChanges.newRelease, runningChanges.effects)
    : []
  const isHarmful = worst?.group === 'take-back' || worst?.group === 'refused'
  if (!runningChanges || !worst || (runningChanges.hasMissingValues && !isHarmful)) return null
  return (
    <p>
      <VerdictLine tone={isHarmful ? 'error' : 'plain'}>
        {worst.explanation || runningChanges.describeWorstEffect().title}
      </VerdictLine>{' '}
      <a href="#start">{messages.showEffects()}</a>
    </p>
  )
}

/** Says whether the user's secrets are kept if they take the version of the link; null if they have none. */
function describeSecretsOutcome(config: Config, yours: Config): string | null {
  const { overrides } = withOwnSecrets(config, yours)
  const paths = redact(yours.overrides, yours.notSecret).redactedSecrets.map(({ path }) => path)
  const lostPaths = paths.filter((path) => getAtPath(overrides, path) !== getAtPath(yours.overrides, path))
  if (lostPaths.length > 0) return messages.secretsGo(lostPaths.map(formatPath).join(', '))
  return paths.length > 0 ? messages.secretsStay() : null
}

/** A link is compared with what runs, or else with the user's draft. */
function chooseComparisonSides({ yours }: ReceivedLink, config: Config): ComparisonSides | null {
  const { previous } = config.cluster
  const to = { title: messages.link(), config }
  if (previous)
    return {
      baseline: 'previous',
      from: { title: messages.running(), config: withChartAndValues(config, previous) },
      to,
    }
  return (
    yours && {
      baseline: 'yours',
      from: { title: messages.yours(), config: yours },
      to: { ...to, config: withOwnSecrets(config, yours) },
    }
  )
}

interface ComparisonProps {
  readonly ends: ComparisonSides
  readonly state: WizardState
  /** An address left out values, so there may be more differences. */
  readonly isIncomplete: boolean
}

function Comparison({ ends: sides, state, isIncomplete }: ComparisonProps): React.JSX.Element {
  const loaded = useRenderedSides(sides, state)
  const compared = useMemo(() => (loaded.ok ? comparePair(loaded.sides) : null), [loaded])
  const isDraft = sides.baseline === 'yours'
  if (compared && compared.changes.length > 0)
    return (
      <>
        {isDraft && <h2>{messages.changes(compared.changes.length)}</h2>}
        <SummaryChanges {...compared} />
      </>
    )
  return (
    <>
      {compared && !isIncomplete && <p>{isDraft ? messages.sameAsYours() : messages.sameAsRunning()}</p>}
      <CurrentSummary />
    </>
  )
}

export default function SharedSummary(): React.JSX.Element | null {
  const link = useReceivedLink()
  const state = useDeferredSelector((wizardState) => wizardState)
  const { config, view, areRulesLoaded } = state
  const sides = useMemo(() => link && chooseComparisonSides(link, config), [link, config])
  const formatTitle = link?.isIncomplete ? messages.fromAddress : messages.shared
  const title = formatTitle(listReleaseNames(config).join(', '))
  const heading = useStepTitle('shared', title)
  const isPhone = useIsNarrowScreen()
  if (!link) return null
  const { note, notice, yours, isIncomplete } = link
  const secretsNote = yours && describeSecretsOutcome(config, yours)
  // The notice would ask for the secrets that the user already has.
  const isNoticeRedundant =
    secretsNote !== null && notice?.tone === 'info' && !isIncomplete && yours?.chart === config.chart
  function renderContent(): React.JSX.Element {
    if (!areRulesLoaded) return busyPlaceholder
    return sides ? <Comparison {...{ ends: sides, state, isIncomplete }} /> : <CurrentSummary />
  }
  return (
    <div className={styles['page']}>
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      {secretsNote && <p className={styles['aside']}>{secretsNote}</p>}
      {notice && !isNoticeRedundant && (
        <p>
          <VerdictLine tone="warning">{notice.text}</VerdictLine>{' '}
          {isIncomplete && yours && <a href="#open">{messages.showDrafts()}</a>}
        </p>
      )}
      <WorstEffect view={view} />
      <SenderNotes note={note} />
      <Suspense fallback={busyPlaceholder}>{renderContent()}</Suspense>
      <Problems view={view} />
      <p className={styles['aside']}>
        {findUneditedLink(config) ? messages.editable() : messages.yourCopy()}
      </p>
      {isPhone && yours && <KeepMyDraftButton yours={yours} />}
    </div>
  )
}
