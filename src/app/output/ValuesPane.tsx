import { lazy, useDeferredValue, useEffect, useMemo, useState } from 'react'
import { locator, nestValuesText, readValues, type Path } from '../../core/index.ts'
import { loadEditor } from '../../editor/load-editor.ts'
import type { OverText } from '../../editor/over-text.ts'
import { toEditor } from '../../editor/text.ts'
import { Button, IconButton } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { Kbd, RichText } from '../../ui/Text.tsx'
import { steps } from '../../wizard/index.ts'
import { useFieldInUse, whenReleased } from '../base/field-in-use.ts'
import { openField } from '../base/open-field.ts'
import { useView } from '../base/route.ts'
import { applyPatch, current, redo, undo, useJson, useSteady, useWizard, valuesText } from '../base/store.ts'
import { editValues, settleValues, shownValues } from '../base/edit-values.ts'
import { saveMain } from '../export/save-main.ts'
import { messages } from './messages.ts'
import { overValues, settingsOf } from './over-values.ts'
import { useReveal } from '../base/place-finding.ts'
import { fewLinesChanged, TextPane } from './TextPane.tsx'
import styles from './ValuesPane.module.css'

const ValuesEditor = lazy(() => loadEditor(() => import('../language/ValuesEditor.tsx')))

/** Applies pending input first, so that undo includes it. */
const settled = (step: () => void) => (): void => {
  settleValues()
  step()
}
const ids = steps.map(({ id }) => id)
/** Waits for the button release, because pressing the button takes the focus. */
const openGhost = (id: string): void => whenReleased(() => openField(JSON.parse(id) as Path))
const marks = { key: (words: string) => <Kbd>{words}</Kbd> }
const writing = { onEdit: editValues, onUndo: settled(undo), onRedo: settled(redo) }

/** How long a text must stay invalid before the page reports it, in milliseconds. While typing, it is often invalid for a moment. */
const patience = 700

interface Problem {
  readonly message: string
  /** The text without what copying added to it; null if that is not the cause. */
  readonly cleaned: string | null
}

/** Why the text in the pane cannot be parsed; null if it is valid or the error is too recent. */
function useUnread(): Problem | null {
  const unread = useWizard((state) => state.config.unread)
  const [problem, setProblem] = useState<Problem | null>(null)
  useEffect(() => {
    let isLatest = true
    const look = async (): Promise<void> => {
      const found = unread === null ? null : await problemOf(unread)
      if (isLatest) setProblem(found)
    }
    // Once reported, a problem stays until the text is valid.
    const timer = setTimeout(() => void look(), unread === null ? 0 : patience)
    return () => {
      isLatest = false
      clearTimeout(timer)
    }
  }, [unread])
  return unread === null ? null : problem
}

async function problemOf(unread: string): Promise<Problem | null> {
  const read = readValues(unread)
  if (read.ok) return null
  const { message } = read
  // Without the network, the parser's message has to do.
  const copied = await import('../../core/exchange/import/import-text.ts')
    .then(({ clean }) => clean(unread))
    .catch(() => null)
  if (copied?.question) return { message: copied.question.message, cleaned: null }
  const [damage] = copied?.damage ?? []
  return damage && copied ? { message: damage.message, cleaned: copied.file } : { message, cleaned: null }
}

/** Annotations for the text, computed with a delay because parsing a long text takes time. An unreadable one has no defaults below it. */
function useOver(text: string, isUnread: boolean): OverText {
  const view = useView(ids)
  const inUse = useFieldInUse(({ path }) => path)
  const settings = useMemo(() => settingsOf(view), [view])
  const values = useWizard((state) => state.config.overrides)
  const defaults = useWizard((state) => state.catalog.defaults)
  const isInvalid = useWizard((state) => state.config.unread !== null)
  const wrong = useJson(({ view: { findings, openValues } }) => [
    ...findings.filter(({ severity }) => severity === 'error').flatMap(({ paths }) => paths),
    ...openValues.map(({ path }) => path),
  ])
  const shown = useDeferredValue(
    useMemo(
      () => ({ text, values, defaults, view, settings, inUse, wrong, isInvalid }),
      [text, values, defaults, view, settings, inUse, wrong, isInvalid],
    ),
  )
  const over = useMemo(
    () => ({ ...overValues({ ...shown, text: toEditor(shown.text) }, shown), isUnread: shown.isInvalid }),
    [shown],
  )
  return useSteady(
    useMemo(
      () => (isUnread ? { ...over, ghosts: over.ghosts.filter(({ blockLine }) => blockLine > 0) } : over),
      [over, isUnread],
    ),
  )
}

/** The text as a complete file. A chart that wraps vCluster nests its values below a key. */
const wholeFile = (): string => nestValuesText(shownValues(), current().catalog.own?.below ?? [])

/** Shows below which key a wrapping chart expects these values. */
function Below(): React.JSX.Element | null {
  const own = useWizard((state) => state.catalog.own)
  if (!own || own.below.length === 0) return null
  return <p className={styles['below']}>{messages.below(own.below.join('.'), own.name)}</p>
}

/** Shows and edits the values file, and follows the field in use. */
export default function ValuesPane(): React.JSX.Element {
  const shown = useWizard((state) => state)
  const good = shown.view.valuesYaml
  const text = valuesText(shown)
  const before = shown.before?.valuesYaml ?? null
  const problem = useUnread()
  const isUnread = shown.config.unread !== null
  const changed = useMemo(() => (isUnread ? [] : fewLinesChanged(before, good)), [isUnread, before, good])
  const wanted = useReveal()
  const reveal = useMemo(() => wanted && lineOf(wanted.at), [wanted])
  const over = useOver(text, problem !== null)
  return (
    <div className={styles['body']}>
      {problem && (
        <div className={styles['unread']} role="alert">
          <p>
            {problem.message} {messages.keepsLast()}
          </p>
          {problem.cleaned !== null && (
            <Button size="small" onClick={() => editValues(problem.cleaned ?? '')}>
              {messages.cleanUp()}
            </Button>
          )}
          <Button size="small" onClick={() => applyPatch({ unread: null })}>
            {messages.goBackToLast()}
          </Button>
        </div>
      )}
      <Below />
      <TextPane
        label="values.yaml"
        text={text}
        changedLines={changed}
        over={over}
        onGhost={openGhost}
        reveal={reveal}
        writing={writing}
        editor={ValuesEditor}
      />
      <p className={styles['leave']}>
        <RichText text={messages.leaveEditor()} marks={marks} />
      </p>
      <div className={styles['copy']}>
        {/* Before that, the text of a link has not been computed yet. */}
        <CopyButton text={wholeFile} what="values.yaml" size="small" look="picture" disabled={!shown.ready} />
        <IconButton
          icon="download"
          label={messages.download()}
          onClick={() => saveMain()}
          disabled={!shown.ready}
        />
      </div>
    </div>
  )
}

/** The line of a setting, or of the closest parent in the text. */
function lineOf(at: Path | number): { readonly line: number } | null {
  if (typeof at === 'number') return { line: at }
  const place = locator(toEditor(shownValues()))(at)
  return place && { line: place.startLine }
}
