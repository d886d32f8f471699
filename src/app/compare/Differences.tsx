import { lazy, Suspense, useMemo, useState } from 'react'
import { compareManifests } from '../../core/cluster/changes/index.ts'
import { formatPath } from '../../core/index.ts'
import { loadEditor } from '../../editor/load-editor.ts'
import { classNames } from '../../ui/Button.tsx'
import { DiffLines } from '../../ui/DiffLines.tsx'
import { EmptyState, VisuallyHidden } from '../../ui/Text.tsx'
import { isNarrowScreen } from '../base/state/output-view.ts'
import { useShownTheme } from '../base/state/preferences.ts'
import comparePaneStyles from './ComparePane.module.css'
import {
  describeChangedObjects,
  listObjectEntries,
  type ObjectEntry,
  buildManifestDiffTexts,
  type TextPair,
} from './describe-differences.ts'
import styles from './Differences.module.css'
import { messages } from './messages.ts'
import { comparePair, SummaryChanges } from './SummaryChanges.tsx'
import type { RenderedSides, RenderedSide } from './render-sides.ts'

// The two bodies of the tab "Compare": `ManifestsDiff` for the Kubernetes objects, and `ValuesDiff` for the
// settings.

const DiffPane = lazy(() => loadEditor(() => import('../../editor/DiffPane.tsx')))

interface DiffViewProps {
  /** Accessible name: `Values`. */
  readonly label: string
  /** Identifies the texts. The view scrolls to the top when it changes. */
  readonly subject: string
  readonly texts: TextPair
}

/** Line-by-line diff at first and on phones, replaced by the diff editor once it is loaded. */
function DiffView({ label, subject, texts }: DiffViewProps): React.JSX.Element {
  const theme = useShownTheme()
  if (texts.before === texts.after)
    return (
      <div className={styles['same']}>
        <EmptyState title={messages.noDifferences()} />
      </div>
    )
  const plainDiff = (
    <div className={styles['plain']} data-testid="plain-diff">
      <DiffLines label={label} {...texts} />
    </div>
  )
  return (
    <div className={styles['frame']}>
      {isNarrowScreen() ? (
        plainDiff
      ) : (
        <Suspense fallback={plainDiff}>
          <DiffPane label={label} subject={subject} {...texts} theme={theme} />
        </Suspense>
      )}
    </div>
  )
}

/** Whether either side is a Secret. */
const isSecret = ({ before, after }: ObjectEntry): boolean => (after ?? before)?.kind === 'Secret'

const signs = { added: '+', removed: '−', changed: '~', replaced: '!' } as const

interface ObjectListProps {
  readonly entries: readonly ObjectEntry[]
  /** Key of the selected entry; null for all of them. */
  readonly chosen: string | null
  readonly onChoose: (key: string | null) => void
}

/** Selects one changed object or all. Objects that differ only in the chart label are collapsed. */
function ObjectList({ entries, chosen, onChoose }: ObjectListProps): React.JSX.Element {
  const changedEntries = entries.filter(({ isLabelOnly }) => !isLabelOnly)
  const labelOnlyEntries = entries.filter(({ isLabelOnly }) => isLabelOnly)
  const renderRow = (entry: ObjectEntry): React.JSX.Element => (
    <Row key={entry.key} entry={entry} checked={entry.key === chosen} onChoose={() => onChoose(entry.key)} />
  )
  return (
    <fieldset className={styles['list']}>
      <legend>
        <VisuallyHidden>{messages.object()}</VisuallyHidden>
      </legend>
      <Row
        entry={{ title: messages.allOfThese(changedEntries.length) }}
        checked={chosen === null}
        onChoose={() => onChoose(null)}
      />
      {changedEntries.map(renderRow)}
      {labelOnlyEntries.length > 0 && (
        <details className={styles['labels']}>
          <summary>{messages.labelOnly(labelOnlyEntries.length)}</summary>
          {labelOnlyEntries.map(renderRow)}
        </details>
      )}
    </fieldset>
  )
}

interface RowProps {
  /** The row for all objects has only a title. */
  readonly entry: Partial<ObjectEntry>
  readonly checked: boolean
  readonly onChoose: () => void
}

function Row({ entry: { kind, title, words }, checked, onChoose }: RowProps): React.JSX.Element {
  return (
    <label className={styles['row']}>
      <input type="radio" name="compare-object" checked={checked} onChange={onChoose} />
      <span className={classNames(styles['sign'], kind && styles[kind])} aria-hidden="true">
        {kind && signs[kind]}
      </span>
      <span className={styles['title']}>{title}</span>
      {words && <span className={styles['note']}>{words}</span>}
    </label>
  )
}

/** Shows why each chart rejects the values. */
function RejectionNotice({ ends }: { readonly ends: readonly RenderedSide[] }): React.JSX.Element {
  return (
    <section className={comparePaneStyles['refused']} aria-label={messages.whyNoManifests()}>
      {ends.map(({ title, view }) => (
        <div key={title}>
          <h2>{messages.helmRejects(title)}</h2>
          <p>{messages.nothingToCompare()}</p>
          <ul>
            {view.helmRejections.map(({ kind, message, path }) => (
              <li key={`${kind} ${path?.join('.')} ${message}`}>
                {path && path.length > 0 && <code>{formatPath(path)}</code>} {message}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  )
}

/** Shows which objects differ, and how. */
export function ManifestsDiff({ pair }: { readonly pair: RenderedSides }): React.JSX.Element {
  const { from, to } = pair
  const [selectedKey, setSelectedKey] = useState<string | null>(null)
  const changes = useMemo(
    () => compareManifests(from.view.manifests, to.view.manifests),
    [from.view.manifests, to.view.manifests],
  )
  const entries = useMemo(() => listObjectEntries(changes), [changes])
  const selectedEntry = entries.find(({ key }) => key === selectedKey)
  const shownEntries = useMemo(
    () => (selectedEntry ? [selectedEntry] : entries.filter(({ isLabelOnly }) => !isLabelOnly)),
    [selectedEntry, entries],
  )
  const texts = useMemo(() => buildManifestDiffTexts(shownEntries, pair), [shownEntries, pair])
  const rejectedSides = [from, to].filter(({ view }) => view.helmRejections.length > 0)
  if (rejectedSides.length > 0) return <RejectionNotice ends={rejectedSides} />
  return (
    <>
      <div className={comparePaneStyles['summary']}>
        <p data-testid="compare-summary">{describeChangedObjects(changes)}</p>
        {shownEntries.some(isSecret) && (
          <p className={comparePaneStyles['aside']}>{messages.decodedSecrets()}</p>
        )}
      </div>
      <div className={comparePaneStyles['objects']}>
        {entries.length > 0 && (
          <ObjectList entries={entries} chosen={selectedEntry?.key ?? null} onChoose={setSelectedKey} />
        )}
        <DiffView
          label={messages.manifests()}
          subject={`${from.title} ${to.title} ${selectedEntry?.key ?? ''}`}
          texts={texts}
        />
      </div>
    </>
  )
}

/** Compares the summaries of both sides. */
export function ValuesDiff({ pair }: { readonly pair: RenderedSides }): React.JSX.Element {
  const compared = useMemo(() => comparePair(pair), [pair])
  return (
    <div className={comparePaneStyles['message']} data-testid="compare-summary">
      {compared.changes.length > 0 ? (
        <SummaryChanges {...compared} />
      ) : (
        <EmptyState title={messages.noDifferences()} />
      )}
    </div>
  )
}
