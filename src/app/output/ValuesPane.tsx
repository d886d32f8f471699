import { lazy, useMemo } from 'react'
import { nestValuesText, namePlaceholder } from '../../core/index.ts'
import { loadEditor } from '../../editor/load-editor.ts'
import { toEditorText } from '../../editor/text.ts'
import { Kbd, RichText } from '../../ui/Text.tsx'
import { editValues, flushEditorText, getEditorText } from '../base/state/edit-values.ts'
import { useIsNarrowScreen } from '../base/state/output-view.ts'
import { type FindingMarker, findMarkers } from '../base/routing/place-finding.ts'
import { redo, undo } from '../base/state/dispatch.ts'
import { getWizardState, useValuesText, useWizard, selectValuesText } from '../base/state/store.ts'
import { useCopyableText } from './FileActions.tsx'
import { announceTyping, useEditorHighlight } from './follow-form.ts'
import { generatedManifestPattern } from './long-blocks.ts'
import { messages } from './messages.ts'
import { TextPane } from './TextPane.tsx'
import styles from './ValuesPane.module.css'
import { listFleetNames, useShownMemberState, useShownMemberName } from '../base/state/shown-cluster.ts'
import { ClusterChoice } from '../base/components/ClusterChoice.tsx'

// The output tab "values.yaml". It shows the values file in an editor, which scrolls to the field that is in
// use in the form.

const ValuesEditor = lazy(() => loadEditor(() => import('../language/ValuesEditor.tsx')))

/** Applies pending input first, so that undo includes it. */
const withFlushedText = (action: () => void) => (): void => {
  flushEditorText()
  action()
}

function typeValues(text: string): void {
  announceTyping()
  editValues(text)
}

const writing = { onEdit: typeValues, onUndo: withFlushedText(undo), onRedo: withFlushedText(redo) }

/** The findings to underline on phones. The editor finds its own, together with the problems of the text. */
function usePhoneMarkers(text: string): readonly FindingMarker[] {
  const isPhone = useIsNarrowScreen()
  const findings = useWizard(({ config, view }) =>
    isPhone && config.invalidText === null ? view.findings : null,
  )
  return useMemo(
    () =>
      findings
        ? findMarkers(
            toEditorText(text),
            findings.filter(({ severity }) => severity !== 'info'),
          ).map(({ marker }) => marker)
        : [],
    [text, findings],
  )
}

/**
 * The text as a complete file. A user's chart (`catalog.own`) that wraps vCluster nests its values below a
 * key (`below`).
 */
const buildWholeFile = (): string =>
  nestValuesText(getEditorText(), getWizardState().catalog.userChart?.valuesPrefix ?? [])

/** Shows below which key a wrapping chart expects these values. */
function NestingNote(): React.JSX.Element | null {
  const packageInfo = useWizard((state) => state.catalog.userChart)
  if (!packageInfo || packageInfo.valuesPrefix.length === 0) return null
  return (
    <p className={styles['note']}>{messages.below(packageInfo.valuesPrefix.join('.'), packageInfo.name)}</p>
  )
}

const marks = { key: (words: string) => <Kbd>{words}</Kbd> }

interface FootProps {
  readonly caption: string
  /** Whether the last action removed the setting in the caption, or a part of it. */
  readonly removed: 'all' | 'part' | null
}

/** The path of the marked lines or of the field in use, or how to leave the editor while it has the focus. */
function Foot({ caption, removed }: FootProps): React.JSX.Element {
  return (
    <p className={styles['foot']}>
      {removed && (
        <span className={styles['removed']}>
          {removed === 'all' ? messages.removed() : messages.removedFrom()}
        </span>
      )}
      <code className={styles['path']} data-testid="marked-path">
        <bdi>{caption}</bdi>
      </code>
      <span className={styles['hint']}>
        <RichText text={messages.leaveEditor()} marks={marks} />
      </span>
    </p>
  )
}

/** Shows and edits the values file, and follows the field in use. */
function EditedValues(): React.JSX.Element {
  const text = useValuesText()
  // Until the page is ready, the text of a link has not been computed, so it cannot be copied.
  const ready = useWizard((state) => state.areRulesLoaded)
  const { caption, removed, ...highlight } = useEditorHighlight()
  const markers = usePhoneMarkers(text)
  useCopyableText(ready ? buildWholeFile : null)
  return (
    <div className={styles['body']}>
      <div className={styles['editor']} data-values-editor>
        <TextPane
          label="values.yaml"
          text={text}
          {...highlight}
          autoFoldPattern={generatedManifestPattern}
          markers={markers}
          editCallbacks={writing}
          editor={ValuesEditor}
        />
      </div>
      {ready && text === '' && <p className={styles['note']}>{messages.nothingSet()}</p>}
      <NestingNote />
      <Foot caption={caption} removed={removed} />
    </div>
  )
}

/** Shows the merged values of one of several virtual clusters, read-only. */
function MemberValues(): React.JSX.Element {
  const text = useShownMemberState('shared-values', selectValuesText)
  useCopyableText(useMemo(() => () => text, [text]))
  return <TextPane label="values.yaml" text={text} />
}

/** The values that the user edits, or those of one of several virtual clusters. */
export default function ValuesPane(): React.JSX.Element {
  const hasSeveral = useWizard(({ config }) => listFleetNames(config).length > 0)
  const isMember = useShownMemberName('shared-values') !== ''
  return (
    <div className={styles['body']}>
      {isMember ? <MemberValues /> : <EditedValues />}
      {hasSeveral && (
        <p className={styles['clusters']}>
          <ClusterChoice until="shared-values" />
          {isMember ? messages.merged() : messages.placeholder(namePlaceholder)}
        </p>
      )}
    </div>
  )
}
