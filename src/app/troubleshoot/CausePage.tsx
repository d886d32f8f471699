import { useId, useRef, useState } from 'react'
import type { Fix } from '../../core/index.ts'
import type { CauseAnswer } from '../../diagnosis/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import commandStyles from '../../ui/Commands.module.css'
import { Panel } from '../../ui/Panel.tsx'
import { FixDialog } from '../base/components/FixDialog.tsx'
import { notify } from '../base/state/notices.ts'
import { openRunbookChapter } from '../base/state/output-view.ts'
import { navigate } from '../base/routing/route.ts'
import { dispatch, undo } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { openFailedNode } from '../base/state/what-if.ts'
import styles from './Troubleshoot.module.css'
import { type ExplainedMessage, addDiagnosisOutput, showCause, useDiagnosisState } from './diagnosis-state.ts'
import { messages } from './messages.ts'
import {
  AnswerTitle,
  ClusterConflictNote,
  BackButton,
  ExcerptText,
  NameFields,
  WhatNotToDo,
  OtherSymptomsList,
} from './parts.tsx'
import { PasteField } from './PasteField.tsx'
import { FaultySetting } from './FaultySetting.tsx'
import { hasOpenValuesFile } from './diagnosis-input.ts'

// The Troubleshoot page for one possible cause of an error: the setting behind it, a command that confirms
// it, and the steps that fix it.

interface CausePageProps {
  /** The error message that was recognised in the pasted text. */
  readonly found: ExplainedMessage
  /** The cause to show. */
  readonly answer: CauseAnswer
  /** The index of that cause among the possible ones. */
  readonly at: number
}

export function CausePage({ found, answer, at: causeIndex }: CausePageProps): React.JSX.Element {
  const output = useDiagnosisState((state) => state.typedOutput)
  const id = useId()
  const { title, condition, setting, check, steps, notes } = answer
  // `conflict` is a note that the open values file is about another cluster than the pasted text, or null.
  const { means: meaning, excerpt, otherClusterNote, also: otherSymptoms } = found
  const remarks = [
    ...notes.filter((note) => note !== otherClusterNote),
    ...(condition ? [condition.text] : []),
  ]
  return (
    <>
      <AnswerTitle>{title}</AnswerTitle>
      <p className={styles['lead']}>{meaning}</p>
      <div className={styles['quote']}>
        <ExcerptText {...excerpt} />
        <BackButton />
      </div>
      <ClusterConflictNote text={otherClusterNote} />
      {remarks.map((text) => (
        <Remark key={text} text={text} />
      ))}
      <NameFields commands={[check.command, ...steps.flatMap(({ commands }) => commands)]} />
      <Panel>
        {setting && <FaultySetting setting={setting} isOther={otherClusterNote !== null} />}
        <div className={styles['check']}>
          <p id={id}>
            <b>{messages.confirm()}</b> {check.expected !== null && messages.expected(check.expected)}
          </p>
          <CommandBlock text={check.command} />
          <PasteField
            label={messages.output()}
            placeholder={messages.addOutput()}
            value={output}
            describedBy={id}
            rows={2}
            onRead={addDiagnosisOutput}
          />
          <div className={styles['others']}>
            <Button variant="link" onClick={() => showCause(causeIndex + 1)}>
              {messages.somethingElse()}
            </Button>
            {causeIndex > 0 && (
              <Button variant="link" onClick={() => showCause(causeIndex - 1)}>
                {messages.previous()}
              </Button>
            )}
          </div>
        </div>
      </Panel>
      <FixSteps answer={answer} isOther={otherClusterNote !== null} />
      <OtherSymptomsList title={messages.also()} all={otherSymptoms} />
    </>
  )
}

/** Matches the position where a command starts after a colon, as in `Run this: kubectl get pods`. */
const commandStartPattern = /(?<=: )(?=(?:kubectl|docker|journalctl|sudo) )/

/** A note about the cause. A command at its end gets its own block, so that it can be copied. */
function Remark({ text }: { readonly text: string }): React.JSX.Element {
  const commandStart = text.search(commandStartPattern)
  return (
    <div className={styles['remark']}>
      <p>{commandStart < 0 ? text : text.slice(0, commandStart)}</p>
      {commandStart >= 0 && <CommandBlock text={text.slice(commandStart)} />}
    </div>
  )
}

interface FixStepsProps {
  readonly answer: CauseAnswer
  /** True if the open values file is about another cluster than the pasted text. */
  readonly isOther: boolean
}

/** Lists what must not be done (`never`), and then the steps that fix the cause. */
function FixSteps({ answer, isOther }: FixStepsProps): React.JSX.Element | null {
  const heading = useRef<HTMLHeadingElement>(null)
  // `rule` is the ID of a rule that finds the same fault. For a `failedNode`, the "What if" page replaces the
  // commands.
  const { steps, never, failedNode, rule } = answer
  if (steps.length + never.length === 0 && rule === null) return null
  return (
    <section className={styles['toDo']}>
      <h2 ref={heading} tabIndex={-1}>
        {messages.toDo()}
      </h2>
      <WhatNotToDo texts={never} />
      {rule !== null && !isOther && <FixButton rule={rule} onApplied={() => heading.current?.focus()} />}
      <ol className={commandStyles['steps']}>
        {steps.map(({ text, commands, runbook, changes: changesCluster }) => (
          <li key={text}>
            <div className={styles['step']}>{text}</div>
            {changesCluster && <p className={commandStyles['warning']}>{messages.changesCluster()}</p>}
            {failedNode !== null && hasOpenValuesFile() ? (
              <Button
                variant="primary"
                onClick={() =>
                  openFailedNode({
                    realNodeName: failedNode.name,
                    simulatedNodeName: failedNode.simulated,
                    returnViewId: 'broken',
                  })
                }
              >
                {messages.whatIf()}
              </Button>
            ) : (
              commands.map((command) => <CommandBlock key={command} text={command} />)
            )}
            {runbook !== undefined && !isOther && hasOpenValuesFile() && (
              <Button variant="link" onClick={() => openRunbookChapter(runbook)}>
                {messages.inRunbook()}
              </Button>
            )}
          </li>
        ))}
      </ol>
      {failedNode !== null && !hasOpenValuesFile() && (
        <Button icon="open" onClick={() => navigate('open')}>
          {messages.openFile()}
        </Button>
      )}
    </section>
  )
}

interface FixButtonProps {
  readonly rule: string
  readonly onApplied: () => void
}

/** The fix of a rule that finds the same fault in the open file. It is shown before it is applied. */
function FixButton({ rule, onApplied }: FixButtonProps): React.JSX.Element | null {
  const fix = useWizard(
    ({ view }) => view.findings.find((finding) => finding.rule === rule && finding.fix)?.fix,
  )
  const [previewedFix, setPreviewedFix] = useState<Fix | null>(null)
  if (!fix) return null
  const apply = (): void => {
    setPreviewedFix(null)
    const action = { title: messages.undo(), onClick: undo }
    dispatch(
      { type: 'fix', patch: fix.patch },
      { onDone: () => notify({ tone: 'info', text: messages.applied(fix.title), action }) },
    )
    requestAnimationFrame(onApplied)
  }
  return (
    <div className={styles['fix']}>
      <Button onClick={() => setPreviewedFix(fix)}>{`${fix.title}…`}</Button>
      {previewedFix && <FixDialog fix={previewedFix} onApply={apply} onClose={() => setPreviewedFix(null)} />}
    </div>
  )
}
