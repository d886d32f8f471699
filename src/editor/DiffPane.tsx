import { useEffect, useRef, useState } from 'react'
import { t } from '../i18n/index.ts'
import {
  bindFindKey,
  describeReaderMode,
  updateModelText,
  createYamlModel,
  nonReaderOptions,
} from './create-editor.ts'
import './editor.css'
import { editorFont, monaco } from './monaco.ts'
import { stripBomAndCrlf } from './text.ts'

// The React component that shows the differences between two YAML texts in Monaco's diff editor.

interface DiffEditorHandle {
  /** Shows two texts. Scroll position and folding are kept while the key is the same. */
  readonly show: (comparisonKey: string, texts: { readonly before: string; readonly after: string }) => void
  readonly dispose: () => void
}

const minSideBySideWidthPx = 760

const diffEditorOptions: monaco.editor.IStandaloneDiffEditorConstructionOptions = {
  ...nonReaderOptions,
  readOnly: true,
  domReadOnly: true,
  tabFocusMode: true,
  automaticLayout: true,
  renderSideBySideInlineBreakpoint: minSideBySideWidthPx,
  ignoreTrimWhitespace: false,
  renderMarginRevertIcon: false,
  renderGutterMenu: false,
  renderOverviewRuler: false,
  hideUnchangedRegions: { enabled: true, contextLineCount: 3, minimumLineCount: 4 },
  minimap: { enabled: false },
  scrollBeyondLastLine: false,
  fontSize: 12.5,
  lineHeight: 18,
  fontFamily: editorFont,
  fontLigatures: false,
  renderLineHighlight: 'none',
  fixedOverflowWidgets: true,
  unicodeHighlight: { ambiguousCharacters: false },
  scrollbar: { alwaysConsumeMouseWheel: false },
}

type Model = monaco.editor.ITextModel

/** Monaco's objects for one pair of texts. The view model computes their differences. */
interface Comparison {
  readonly key: string
  readonly original: Model
  readonly modified: Model
  readonly viewModel: { dispose: () => void }
}

/** Creates a read-only diff editor. Tab leaves it; F7 goes to the next difference. */
function createDiffEditor(container: HTMLElement, label: string): DiffEditorHandle {
  const editor = monaco.editor.createDiffEditor(container, diffEditorOptions)
  keepAccessibleName(editor.getOriginalEditor(), `${t`${label} before. Read only.`} ${describeReaderMode()}`)
  keepAccessibleName(editor.getModifiedEditor(), `${t`${label} after. Read only.`} ${describeReaderMode()}`)
  bindFindKey(editor.getModifiedEditor())
  let currentComparison: Comparison | null = null
  return {
    show(comparisonKey, { before, after }) {
      if (currentComparison?.key === comparisonKey) {
        updateModelText(currentComparison.original, before)
        updateModelText(currentComparison.modified, after)
        return
      }
      const previousComparison = currentComparison
      const original = createYamlModel(before)
      const modified = createYamlModel(after)
      const viewModel = editor.createViewModel({ original, modified })
      editor.setModel(viewModel)
      currentComparison = { key: comparisonKey, original, modified, viewModel }
      disposeComparisonLater(previousComparison)
    },
    dispose() {
      editor.setModel(null)
      editor.dispose()
      disposeComparisonLater(currentComparison)
    },
  }
}

/**
 * Frees a comparison that is no longer shown, which Monaco does not do by itself. It waits for the end of the
 * current task, because Monaco reads the texts until then.
 */
function disposeComparisonLater(comparison: Comparison | null): void {
  setTimeout(() => {
    // The view model goes first, because it would fail without its texts if it is still computing.
    comparison?.viewModel.dispose()
    comparison?.original.dispose()
    comparison?.modified.dispose()
  })
}

/**
 * Sets the accessible name, and sets it again whenever Monaco drops it, as it does when it switches between
 * one and two columns.
 */
function keepAccessibleName(editor: monaco.editor.IStandaloneCodeEditor, ariaLabel: string): void {
  const restoreName = (): void => {
    if (editor.getRawOptions().ariaLabel !== ariaLabel) editor.updateOptions({ ariaLabel })
  }
  restoreName()
  editor.onDidChangeConfiguration(restoreName)
}

export interface DiffPaneProps {
  /** The start of the accessible name, such as "Values". */
  readonly label: string
  /** Identifies what is compared. When it changes, the view starts at the top with unchanged parts folded. */
  readonly comparisonKey: string
  readonly before: string
  readonly after: string
  readonly theme: 'light' | 'dark'
}

/**
 * Read-only diff of two YAML texts: side by side if there is enough space, otherwise in one column. Unchanged
 * parts are folded.
 */
export default function DiffPane(props: DiffPaneProps): React.JSX.Element {
  const { label, comparisonKey, before, after, theme } = props
  const container = useRef<HTMLDivElement>(null)
  const [diffEditor, setDiffEditor] = useState<DiffEditorHandle | null>(null)
  useEffect(() => {
    if (!container.current) return undefined
    const newDiffEditor = createDiffEditor(container.current, label)
    setDiffEditor(newDiffEditor)
    return () => newDiffEditor.dispose()
  }, [label])
  useEffect(
    () => diffEditor?.show(comparisonKey, { before: stripBomAndCrlf(before), after: stripBomAndCrlf(after) }),
    [diffEditor, comparisonKey, before, after],
  )
  useEffect(() => monaco.editor.setTheme(`wizard-${theme}`), [theme])
  return (
    <div ref={container} translate="no" style={{ position: 'absolute', inset: 0 }} data-testid="diff-pane" />
  )
}
