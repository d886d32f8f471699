import { useMemo, useState } from 'react'
import { commentsIn, formatPath, type View } from '../../../core/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { PartsRow, PartsTable } from '../../../ui/DataTable.tsx'
import { VerdictLine } from '../../../ui/Panel.tsx'
import { PathCode } from '../../../ui/Text.tsx'
import { FindingCard, findingKey } from '../../base/components/FindingCard.tsx'
import { openField } from '../../base/routing/open-field.ts'
import { listedFindings } from '../../base/state/readiness.ts'
import { untouchedLink, useReceivedLink } from '../../base/routing/received-link.ts'
import { settingName } from '../../base/text/setting-name.ts'
import { useStepTitle } from '../../base/text/step-title.ts'
import { useDeferredSelector, useWizard } from '../../base/state/store.ts'
import { messages as shareMessages } from '../messages.ts'
import { type Comparison, compareReceived, type ChangedSetting, describeShared } from './compare-received.ts'
import { messages } from './messages.ts'
import styles from './SharedSummary.module.css'

/** The note and the sender's own comments: text from a stranger, which is never interpreted. */
function Notes({ note }: { readonly note: string }): React.JSX.Element | null {
  const { text, start } = useWizard((state) => state.config)
  const comments = useMemo(() => commentsIn(text, start.text), [text, start])
  if (note === '' && comments.length === 0) return null
  return (
    <div className={styles['notes']}>
      {note !== '' && (
        <section aria-label={shareMessages.fromSender()}>
          <p dir="auto">{note}</p>
        </section>
      )}
      {comments.length > 0 && (
        <details open={comments.length <= 2}>
          <summary>{messages.comments()}</summary>
          <dl>
            {comments.slice(0, maxRows).map(({ path, text: words }, index) => (
              // Several comments may have the same setting and text.
              // oxlint-disable-next-line react/no-array-index-key
              <div key={index}>
                <dt>{path ? settingName(path) : 'values.yaml'}</dt>
                <dd dir="auto">{words}</dd>
              </div>
            ))}
          </dl>
        </details>
      )}
    </div>
  )
}

/** More than this is shown on demand. */
const few = 8
/** A link may contain thousands of comments and settings. The values file has the rest. */
const maxRows = 100

function Differences({ against, differences, isUnknown }: Comparison): React.JSX.Element | null {
  const [isWhole, setWhole] = useState(false)
  const count = differences.length
  if (count === 0) return isUnknown ? null : <p>{messages.same[against]()}</p>
  const columns = [
    { id: 'before', title: messages.before[against]() },
    { id: 'after', title: messages.proposed() },
    ...(against === 'running' && !isUnknown ? [{ id: 'effect', title: messages.effect() }] : []),
  ]
  return (
    <div className={styles['differences']}>
      <PartsTable caption={messages.changes()} part={messages.setting()} columns={columns}>
        {differences.slice(0, isWhole ? maxRows : few).map(({ path, before, after, effect }) => (
          <PartsRow
            key={path?.join('\n') ?? ''}
            id={path?.join('.') ?? ''}
            columns={columns}
            title={<Setting path={path} />}
            cells={{ before, after: <b>{after}</b>, effect: <small>{effect}</small> }}
          />
        ))}
      </PartsTable>
      {!isWhole && count > few && (
        <Button variant="link" onClick={() => setWhole(true)}>
          {count > maxRows ? messages.first(maxRows) : messages.all(count)}
        </Button>
      )}
    </div>
  )
}

/** Name of a setting, linked to its field. */
function Setting({ path }: Pick<ChangedSetting, 'path'>): React.JSX.Element {
  if (!path) return <>{messages.itself()}</>
  const [name, whole] = [settingName(path), formatPath(path)]
  return (
    <Button variant="link" title={whole} onClick={() => openField(path)}>
      {name === whole ? <PathCode path={whole} /> : name}
    </Button>
  )
}

/** Errors and warnings, with their fixes. */
const Problems = ({ view }: { readonly view: View }): React.ReactNode =>
  listedFindings(view)
    .filter(({ severity }) => severity !== 'info')
    .slice(0, maxRows)
    .map((finding) => <FindingCard key={findingKey(finding)} finding={finding} />)

/** First view of a link: what it is, what the sender says about it, what is wrong with it, and what it changes. */
export default function SharedSummary(): React.JSX.Element | null {
  const link = useReceivedLink()
  const state = useDeferredSelector((all) => all)
  const comparison = useMemo(() => link && compareReceived(link, state), [link, state])
  const { name } = state.config.release
  const title = link?.isIncomplete ? messages.fromAddress(name) : messages.shared(name)
  const heading = useStepTitle('shared', title)
  if (!link) return null
  const { note, notice } = link
  return (
    <div className={styles['page']}>
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      <p className={styles['lead']}>{describeShared(state)}</p>
      {comparison?.worst && (
        <p className={styles['worst']}>
          <VerdictLine tone={comparison.worst.tone}>{comparison.worst.text}</VerdictLine>
        </p>
      )}
      {notice && (
        <p className={styles['worst']}>
          <VerdictLine tone="warning">{notice.text}</VerdictLine>{' '}
          {link.isIncomplete && link.yours && <a href="#open">{messages.showDrafts()}</a>}
        </p>
      )}
      <Notes note={note} />
      <Problems view={state.view} />
      {comparison ? <Differences {...comparison} /> : <p aria-busy="true">{messages.loading()}</p>}
      <p className={styles['yours']}>
        {untouchedLink(state.config) ? messages.editable() : messages.yourCopy()}
      </p>
    </div>
  )
}
