import { useEffect, useRef, lazy, useState } from 'react'
import type { CodePaneProps } from '../../editor/CodePane.tsx'
import { loadEditor } from '../../editor/load-editor.ts'
import { Button } from '../../ui/Button.tsx'
import { keepIndentation } from '../../ui/keep-indentation.ts'
import { useShownTheme } from '../base/state/preferences.ts'
import { useWizard } from '../base/state/store.ts'
import { messages } from './messages.ts'
import { isNarrowScreen } from '../base/state/output-view.ts'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { FoldedText } from './FoldedText.tsx'
import styles from './TextPane.module.css'

// Shows a file in the output pane. It appears as plain text at once, and is replaced by the code editor once
// that has loaded. Phones never load the editor.

interface PlainEditorProps {
  readonly label: string
  readonly text: string
  readonly onEdit: (text: string) => void
}

/** Text field for screens too narrow for the editor. Tab leaves it. */
function PlainEditor({ label, text, onEdit }: PlainEditorProps): React.JSX.Element {
  const area = useRef<HTMLTextAreaElement>(null)
  useEffect(() => area.current?.focus(), [])
  return (
    <textarea
      ref={area}
      className={styles['text']}
      aria-label={label}
      value={text}
      wrap="off"
      autoComplete="off"
      autoCapitalize="off"
      spellCheck={false}
      onChange={(event) => onEdit(event.target.value)}
      onKeyDown={keepIndentation}
    />
  )
}

interface EditOnDemandProps extends PlainEditorProps {
  readonly children: React.ReactNode
}

/** On phones and without the editor, text is read-only until the user opens a text field to edit it. */
function EditOnDemand({ children, ...editor }: EditOnDemandProps): React.JSX.Element {
  const [isEditing, setEditing] = useState(false)
  return (
    <div className={styles['rows']}>
      <div className={styles['pane']}>{isEditing ? <PlainEditor {...editor} /> : children}</div>
      <div className={styles['switch']}>
        <Button onClick={() => setEditing(!isEditing)}>
          {isEditing ? messages.done() : messages.edit()}
        </Button>
      </div>
    </div>
  )
}

interface TextPaneProps extends Omit<CodePaneProps, 'theme' | 'draftMarkers' | 'languageService'> {
  /** Editor with language support. Pass a lazily loaded component. */
  readonly editor?: React.ComponentType<CodePaneProps>
}

const CodePane = lazy(() => loadEditor(() => import('../../editor/CodePane.tsx')))

/** How long the editor waits for rules and templates, which may fail to load, in milliseconds. */
const maxWaitMs = 5000

/** The longest wait for the browser to become idle. */
const idleTimeoutMs = 2000
/** The delay in browsers that have no idle callbacks. */
const idleFallbackMs = 200

/**
 * True once findings are shown and the page is idle, if the screen is wide enough for the editor. Loading it
 * earlier would delay them.
 */
function useShouldLoadEditor(): boolean {
  const [shouldLoad, setShouldLoad] = useState(false)
  const ready = useWizard((state) => state.areRulesLoaded)
  useEffect(() => {
    if (isNarrowScreen()) return undefined
    const whenIdle =
      window.requestIdleCallback ?? ((callback: () => void) => setTimeout(callback, idleFallbackMs))
    const timer = setTimeout(
      () => whenIdle(() => setShouldLoad(true), { timeout: idleTimeoutMs }),
      ready ? 0 : maxWaitMs,
    )
    return () => clearTimeout(timer)
  }, [ready])
  return shouldLoad
}

export function TextPane(props: TextPaneProps): React.JSX.Element {
  const shouldLoad = useShouldLoadEditor()
  const theme = useShownTheme()
  const { editor: Editor = CodePane, ...paneProps } = props
  // `writing` has the handlers for edits; without it, the text is read-only.
  const { label, text, editCallbacks } = paneProps
  const readOnly = <FoldedText {...paneProps} />
  const editable = editCallbacks ? (
    <EditOnDemand label={label} text={text} onEdit={editCallbacks.onEdit}>
      {readOnly}
    </EditOnDemand>
  ) : (
    readOnly
  )
  const placeholder = isNarrowScreen() ? editable : readOnly
  return (
    <div className={styles['pane']}>
      {shouldLoad ? (
        <LazyPart shouldHideInlineError loadingFallback={placeholder} errorFallback={editable}>
          <Editor {...paneProps} theme={theme} />
        </LazyPart>
      ) : (
        placeholder
      )}
    </div>
  )
}
