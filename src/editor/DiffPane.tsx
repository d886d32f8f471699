import { useEffect, useRef, useState } from 'react'
import { t } from '../i18n/index.ts'
import { editModel } from './create-editor.ts'
import './editor.css'
import { editorFont, monaco } from './monaco.ts'
import { toEditor } from './text.ts'

/** A mounted diff editor. */
interface Diff {
  /** Shows two texts. Scroll position and folding are kept while the subject is the same. */
  readonly show: (subject: string, texts: { readonly before: string; readonly after: string }) => void
  readonly dispose: () => void
}

/** Minimum width for a side-by-side view, in CSS pixels. */
const sideBySide = 760

const options: NonNullable<Parameters<typeof monaco.editor.createDiffEditor>[1]> = {
  readOnly: true,
  domReadOnly: true,
  tabFocusMode: true,
  automaticLayout: true,
  renderSideBySideInlineBreakpoint: sideBySide,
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

type Model = ReturnType<typeof monaco.editor.createModel>
interface Shown {
  readonly subject: string
  readonly original: Model
  readonly modified: Model
  readonly comparison: { dispose: () => void }
}

/** Creates a read-only diff editor. Tab leaves it; F7 goes to the next difference. */
function createDiff(host: HTMLElement, label: string): Diff {
  const editor = monaco.editor.createDiffEditor(host, options)
  keepName(editor.getOriginalEditor(), t`${label} before. Read only.`)
  keepName(editor.getModifiedEditor(), t`${label} after. Read only.`)
  let shown: Shown | null = null
  /** Disposes of a comparison and its texts. Monaco keeps both, and a running comparison fails without its texts. */
  const clear = (last: Shown | null): void => {
    // Monaco still reads the previous texts until the end of this task.
    setTimeout(() => {
      last?.comparison.dispose()
      last?.original.dispose()
      last?.modified.dispose()
    })
  }
  return {
    show(subject, { before, after }) {
      if (shown?.subject === subject) {
        editModel(shown.original, before)
        editModel(shown.modified, after)
        return
      }
      const last = shown
      const [original, modified] = [newModel(before), newModel(after)]
      const comparison = editor.createViewModel({ original, modified })
      editor.setModel(comparison)
      shown = { subject, original, modified, comparison }
      clear(last)
    },
    dispose() {
      editor.setModel(null)
      editor.dispose()
      clear(shown)
    },
  }
}

type Inner = ReturnType<ReturnType<typeof monaco.editor.createDiffEditor>['getOriginalEditor']>

/** Sets the accessible name again whenever Monaco switches between one and two columns and drops it. */
function keepName(editor: Inner, ariaLabel: string): void {
  const name = (): void => {
    if (editor.getRawOptions().ariaLabel !== ariaLabel) editor.updateOptions({ ariaLabel })
  }
  name()
  editor.onDidChangeConfiguration(name)
}

const newModel = (text: string): Model => monaco.editor.createModel(text, 'yaml')

export interface DiffPaneProps {
  /** Accessible name: `Values`. */
  readonly label: string
  /** Identifies the texts. For a new subject, the view starts at the top with unchanged parts folded. */
  readonly subject: string
  readonly before: string
  readonly after: string
  readonly theme: 'light' | 'dark'
}

/** Read-only diff of two YAML texts: side by side if there is enough space, otherwise in one column. Unchanged parts are folded. */
export default function DiffPane(props: DiffPaneProps): React.JSX.Element {
  const { label, subject, before, after, theme } = props
  const host = useRef<HTMLDivElement>(null)
  const [diff, setDiff] = useState<Diff | null>(null)
  useEffect(() => {
    if (!host.current) return undefined
    const created = createDiff(host.current, label)
    setDiff(created)
    return () => created.dispose()
  }, [label])
  useEffect(
    () => diff?.show(subject, { before: toEditor(before), after: toEditor(after) }),
    [diff, subject, before, after],
  )
  useEffect(() => monaco.editor.setTheme(`wizard-${theme}`), [theme])
  return <div ref={host} style={{ position: 'absolute', inset: 0 }} data-testid="diff-pane" />
}
