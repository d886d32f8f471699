import { useEffect, useRef, lazy, useState } from 'react'
import type { CodePaneProps } from '../../editor/CodePane.tsx'
import { loadEditor } from '../../editor/load-editor.ts'
import { Button } from '../../ui/Button.tsx'
import { keepIndentation } from '../../ui/keep-indentation.ts'
import { useEffectiveTheme } from '../base/state/preferences.ts'
import { useWizard } from '../base/state/store.ts'
import { messages } from './messages.ts'
import { isNarrowScreen } from '../base/state/output-view.ts'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { FoldedText } from './FoldedText.tsx'
import styles from './TextPane.module.css'
import { restoreFileFormat, stripBomAndCrlf } from '../../editor/text.ts'

// Shows a file in the output pane. It appears as plain text at once, and is replaced by the code editor once
// that has loaded. Phones never load the editor.

interface TextPaneProps extends Omit<CodePaneProps, 'theme' | 'problemMarkers' | 'languageService'> {
  /** Replaces the basic code editor, for example by one with completion. Pass a lazily loaded component. */
  readonly editor?: React.ExoticComponent<CodePaneProps>
}

interface TextAreaProps {
  readonly label: string
  readonly text: string
  readonly onEdit: (text: string) => void
}

const BasicCodeEditor = lazy(() => loadEditor(() => import('../../editor/CodePane.tsx')))

/**
 * Suspends for as long as it is rendered. The plain text thus has one place in the tree before and during the
 * load, and keeps its focus, scroll position and open folds.
 */
const KeepFallback = lazy<() => null>(() => new Promise(() => {}))

/**
 * The editor loads after the rules that check the values. The rules may fail to load, so it waits no longer
 * than this.
 */
const maxRulesWaitMs = 5000
const maxIdleWaitMs = 2000
/** A browser that has no idle callbacks waits this long instead. */
const idleFallbackMs = 200

export function TextPane({
  editor: CodeEditor = BasicCodeEditor,
  ...paneProps
}: TextPaneProps): React.JSX.Element {
  const shouldLoadEditor = useShouldLoadEditor()
  const theme = useEffectiveTheme()
  const { label, text, editCallbacks } = paneProps
  const readOnlyView = <FoldedText {...paneProps} />
  // This view is for phones, and for an editor that has failed to load. Without `editCallbacks`, the file is
  // read-only.
  const viewWithoutEditor = editCallbacks ? (
    <EditOnDemand label={label} text={text} onEdit={editCallbacks.onEdit}>
      {readOnlyView}
    </EditOnDemand>
  ) : (
    readOnlyView
  )
  const viewUntilEditorLoads = isNarrowScreen() ? viewWithoutEditor : readOnlyView
  return (
    <div className={styles['pane']}>
      <LazyPart
        shouldHideInlineError
        loadingFallback={viewUntilEditorLoads}
        errorFallback={viewWithoutEditor}
      >
        {shouldLoadEditor ? <CodeEditor {...paneProps} theme={theme} /> : <KeepFallback />}
      </LazyPart>
    </div>
  )
}

/** From then on, a tab opens with its editor, instead of showing plain text at another place first. */
let hasLoadingBegun = false

/**
 * Becomes true when the rules have loaded and the browser is idle, because loading the editor earlier would
 * delay the findings. Both waits have a time limit. On a narrow screen, it stays false.
 */
function useShouldLoadEditor(): boolean {
  const [shouldLoad, setShouldLoad] = useState(() => hasLoadingBegun && !isNarrowScreen())
  const areRulesLoaded = useWizard((state) => state.areOutputsReady)
  useEffect(() => {
    if (isNarrowScreen()) return undefined
    const loadWhenIdle = (): void =>
      runWhenIdle(() => {
        hasLoadingBegun = true
        setShouldLoad(true)
      })
    const timer = setTimeout(loadWhenIdle, areRulesLoaded ? 0 : maxRulesWaitMs)
    return () => clearTimeout(timer)
  }, [areRulesLoaded])
  return shouldLoad
}

function runWhenIdle(callback: () => void): void {
  const hasIdleCallbacks = typeof window.requestIdleCallback === 'function'
  if (hasIdleCallbacks) window.requestIdleCallback(callback, { timeout: maxIdleWaitMs })
  else setTimeout(callback, idleFallbackMs)
}

/** Shows its read-only children with an Edit button, which replaces them by a text area. */
function EditOnDemand({
  children,
  ...textAreaProps
}: React.PropsWithChildren<TextAreaProps>): React.JSX.Element {
  const [isEditing, setEditing] = useState(false)
  return (
    <div className={styles['rows']}>
      <div className={styles['pane']}>{isEditing ? <FocusedTextArea {...textAreaProps} /> : children}</div>
      <div className={styles['switch']}>
        <Button onClick={() => setEditing(!isEditing)}>
          {isEditing ? messages.done() : messages.edit()}
        </Button>
      </div>
    </div>
  )
}

/** A text area that takes the focus when it appears. Unlike in the code editor, the Tab key leaves it. */
function FocusedTextArea({ label, text, onEdit }: TextAreaProps): React.JSX.Element {
  const textAreaRef = useRef<HTMLTextAreaElement>(null)
  useEffect(() => textAreaRef.current?.focus(), [])
  return (
    <textarea
      ref={textAreaRef}
      className={styles['text']}
      aria-label={label}
      value={stripBomAndCrlf(text)}
      wrap="off"
      autoComplete="off"
      autoCapitalize="off"
      spellCheck={false}
      onChange={(event) => onEdit(restoreFileFormat(event.target.value, text))}
      onKeyDown={keepIndentation}
    />
  )
}
