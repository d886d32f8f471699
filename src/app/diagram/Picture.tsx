import { Button, classNames } from '../../ui/Button.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { editValues } from '../base/state/edit-values.ts'
import { type FileProblem, useFileProblem } from './file-problem.ts'
import type { PictureHeadline } from './headline.ts'
import { messages } from './messages.ts'
import styles from './Picture.module.css'
import { revealLine } from '../base/routing/reveal-in-output.ts'

// The frame of the diagram: a headline, the drawing and one line below it, at a fixed height. If the values
// file has a problem, that replaces the headline.

interface DiagramFrameProps {
  readonly headline: PictureHeadline
  /** A button beside the headline. */
  readonly action?: React.ReactNode
  /** True if the drawing shows an earlier version of the values file. */
  readonly isStale: boolean
  readonly isBusy?: boolean
  /** The effect of the nodes that were clicked, which screen readers announce. */
  readonly failureEffect: string
  /** The last line while no node is clicked. */
  readonly footer: React.ReactNode
  readonly children: React.ReactNode
}

export function DiagramFrame(props: DiagramFrameProps): React.JSX.Element {
  const { headline, action, isStale, isBusy, failureEffect, footer, children } = props
  const problem = useFileProblem()
  return (
    <section className={styles['picture']} aria-label={messages.diagramLabel()} aria-busy={isBusy}>
      <div className={styles['head']}>
        {problem ? (
          <ProblemHeadline {...problem} />
        ) : (
          <p aria-live={failureEffect ? 'polite' : undefined}>
            {headline.tone === 'plain' ? (
              headline.title
            ) : (
              <VerdictLine tone={headline.tone}>{headline.title}</VerdictLine>
            )}
          </p>
        )}
        {action}
      </div>
      <div className={classNames(styles['drawing'], isStale && styles['stale'])} inert={isStale}>
        {children}
      </div>
      <div className={styles['foot']}>
        <output>{failureEffect}</output>
        {problem?.isUnparsable ? <RepairButtons {...problem} /> : failureEffect === '' && footer}
      </div>
    </section>
  )
}

const ProblemHeadline = ({ line, reason, shortReason }: FileProblem): React.JSX.Element => (
  <p role="alert" title={reason}>
    <VerdictLine tone="error">
      {line !== null && (
        <>
          <button type="button" onClick={() => revealLine(line)}>
            {messages.line(line)}
          </button>
          {': '}
        </>
      )}
      {shortReason ?? reason}
    </VerdictLine>
  </p>
)

const RepairButtons = ({ repairedText }: FileProblem): React.JSX.Element => (
  <>
    {repairedText === undefined ? (
      <span>{messages.lastWorking()}</span>
    ) : (
      <Button variant="link" onClick={() => editValues(repairedText)}>
        {messages.cleanUp()}
      </Button>
    )}
    <Button variant="link" onClick={() => dispatchEdit({ invalidText: null })}>
      {messages.restoreFile()}
    </Button>
  </>
)
