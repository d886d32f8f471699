import { useEffect, useId, useMemo, useRef, useState } from 'react'
import {
  type Finding,
  formatPath,
  createYamlLocator,
  severities,
  listActionableFindings,
} from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Group } from '../../ui/Group.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { steps } from '../../wizard/steps/index.ts'
import { findFirstFormLocation } from '../../wizard/steps/field-index.ts'
import { FindingCard, buildFindingKey, FindingNote } from '../base/components/FindingCard.tsx'
import { FixDialog } from '../base/components/FixDialog.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { openFactInput } from '../base/routing/open-fact.ts'
import { openField } from '../base/routing/open-field.ts'
import { ValuesToCorrect } from '../base/components/ValuesToCorrect.tsx'
import { locateFinding } from '../base/routing/place-finding.ts'
import { useReadiness } from '../base/state/readiness.ts'
import { navigate } from '../base/routing/route.ts'
import { findStepForFinding } from '../base/routing/step-of-finding.ts'
import { dispatch, computeConfigAfterAction } from '../base/state/dispatch.ts'
import { getWizardState, useWizard, deriveConfigView } from '../base/state/store.ts'
import { useTeamFile } from '../base/state/team.ts'
import { AcceptedFindings } from './AcceptedFindings.tsx'
import styles from './Findings.module.css'
import { combineSafeFixes } from './fix-several.ts'
import { acceptMessages, panelMessages as messages } from './messages.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import { revealLine } from '../base/routing/reveal-in-output.ts'

// The Findings page. It lists all violated rules with their fixes, most severe first.

const AcceptDialog = createLazyComponent(() => import('./AcceptDialog.tsx'), { fallback: null })

export default function Findings(): React.JSX.Element {
  const view = useWizard((state) => state.view)
  const chart = useWizard((state) => state.config.chart)
  const teamResult = useTeamFile()?.read
  const { state, tone, title, warningCount } = useReadiness()
  const locate = useMemo(() => createYamlLocator(view.valuesYaml), [view.valuesYaml])
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    document.title = messages.pageTitle()
    heading.current?.focus()
  }, [])
  const findings = listActionableFindings(view)
  const [errors, warnings, notes] = severities.map((severity) => {
    const rows = findings.filter((finding) => finding.severity === severity)
    return (
      rows.length > 0 && (
        <Group key={severity} title={messages[severity](rows.length)}>
          <div className={styles['stack']}>
            {rows.map((finding) => (
              <FindingRow
                key={buildFindingKey(finding)}
                finding={finding}
                line={locateFinding(locate, finding)?.startLine}
              />
            ))}
          </div>
        </Group>
      )
    )
  })
  // The overall status is left out if it would only repeat the heading of a group below.
  const isStatusRedundant =
    (state === 'unfilled' && !view.runningChanges?.hasMissingValues) ||
    title === messages.warning(warningCount)
  const teamRuleCount = teamResult?.ok ? (teamResult.team.rules?.length ?? 0) : 0
  // `answers` are the results of checking what the values need from the host cluster.
  const hasHostChecks = view.hostCheckResults.length > 0
  return (
    <div className={styles['page']}>
      <div className={styles['head']}>
        <h1 ref={heading} tabIndex={-1}>
          {messages.title()}
        </h1>
        <FixSeveralButton />
      </div>
      {!isStatusRedundant && (
        <p className={styles['state']}>
          <VerdictLine tone={tone}>{title}</VerdictLine>
        </p>
      )}
      {errors}
      <ValuesToCorrect />
      <ValuesToFillIn />
      {warnings}
      {notes}
      <AcceptedFindings />
      <p className={styles['checked']}>
        {state !== 'loading' && messages.checked(chart, teamRuleCount)}{' '}
        {hasHostChecks && (
          <Button variant="link" onClick={() => openDialog({ name: 'host' })}>
            {messages.host()}
          </Button>
        )}
      </p>
    </div>
  )
}

interface FindingRowProps {
  readonly finding: Finding
  /** Its line in the values file, starting at 1. */
  readonly line: number | undefined
}

function FindingRow({ finding, line }: FindingRowProps): React.JSX.Element {
  const [isAccepting, setAccepting] = useState(false)
  const isReadable = useWizard((state) => state.config.invalidText === null)
  const hasField =
    finding.paths.length === 0 || finding.paths.some((path) => findFirstFormLocation(path) !== null)
  const step = steps.find(({ id }) => hasField && id === findStepForFinding(finding, getWizardState()))
  const isRunning = useWizard((state) => state.config.cluster.previous !== null)
  const runningStepTitle = step && isRunning ? messages.stepsOfRunning[step.id]?.() : undefined
  const stepTitle = step && (runningStepTitle ?? translate(step.title))
  // Accepting writes a comment at the setting, which needs a readable file. Binding findings cannot be
  // accepted, nor can those about a line (`place`) instead of a setting.
  const canBeAccepted = isReadable && !finding.isEnforcedByTeam && !finding.filePosition
  const links = [
    {
      title: messages.goTo(stepTitle ?? messages.allSettings()),
      onClick: () => openFindingField(finding),
    },
    ...(line === undefined ? [] : [{ title: messages.line(line), onClick: () => revealLine(line) }]),
    ...(canBeAccepted ? [{ title: acceptMessages.accept(), onClick: () => setAccepting(true) }] : []),
  ]
  return (
    <div data-finding={finding.rule}>
      <FindingCard finding={finding} links={links} />
      {isAccepting && <AcceptDialog finding={finding} onClose={() => setAccepting(false)} />}
    </div>
  )
}

/** Opens the field of a finding, in its step or under "All settings", and focuses it. */
function openFindingField(finding: Finding): void {
  const path =
    finding.paths.find((candidate) => findFirstFormLocation(candidate) !== null) ?? finding.paths[0]
  if (path) openField(path)
  else if (!openFactInput(finding)) navigate(findStepForFinding(finding, getWizardState()))
}

/** Lists the required values that only the user can supply. */
function ValuesToFillIn(): React.JSX.Element | null {
  const values = useWizard((state) => state.view.valuesToFill)
  if (values.length === 0) return null
  return (
    <Group title={messages.toFill(values.length)}>
      <div className={styles['stack']}>
        {values.map(({ path, title, help }) => (
          <FindingNote
            key={formatPath(path)}
            severity="info"
            title={title}
            message={help}
            fixes={[{ title: messages.fillIn(), onClick: () => openField(path) }]}
          />
        ))}
      </div>
    </Group>
  )
}

/** Applies several fixes as one undo step, after a preview. */
function FixSeveralButton(): React.JSX.Element | null {
  const [isPreviewOpen, setPreviewOpen] = useState(false)
  const id = useId()
  const view = useWizard((state) => state.view)
  const combinedFix = useMemo(
    () =>
      combineSafeFixes(getWizardState().config, view, deriveConfigView, (config, patch) =>
        computeConfigAfterAction({ type: 'fix', patch }, config),
      ),
    [view],
  )
  if (!combinedFix) return null
  const { patch, fixedCount, totalCount, titles } = combinedFix
  const title = messages.fixSeveral(fixedCount, totalCount)
  const apply = (): void =>
    runKeepingFocus(() => {
      setPreviewOpen(false)
      dispatch({ type: 'edit-without-follow-ups', patch })
    })
  return (
    <>
      <Button
        size="small"
        aria-describedby={fixedCount < totalCount ? id : undefined}
        onClick={() => setPreviewOpen(true)}
      >{`${title}…`}</Button>
      {fixedCount < totalCount && (
        <p id={id} className={styles['fixed']}>
          {messages.fixes(titles.join(' · '))}
        </p>
      )}
      {isPreviewOpen && (
        <FixDialog
          fix={{ kind: 'safe', title, patch }}
          onApply={apply}
          onClose={() => setPreviewOpen(false)}
        />
      )}
    </>
  )
}
