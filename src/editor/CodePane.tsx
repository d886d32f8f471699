import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { createEditor, type Editor, bindKeys, type Writing, editModel } from './create-editor.ts'
import './editor.css'
import { type LanguageService, registerLanguage } from './language-service.ts'
import { monaco } from './monaco.ts'
import { fromEditor, toEditor } from './text.ts'

/** Position of a finding in the text. Lines and columns start at 1. */
export interface EditorMarker {
  readonly severity: 'error' | 'warning' | 'info'
  readonly message: string
  readonly startLine: number
  readonly startColumn: number
  readonly endLine: number
  readonly endColumn: number
}

/** A line to go to, starting at 1. Pass a new object to repeat the request. */
export interface LineRequest {
  readonly line: number
  /** If set, only scrolls the line to the top, or to the middle if it is out of view. If unset, also selects it and focuses the editor. */
  readonly place?: 'top' | 'middle'
}

export interface CodePaneProps {
  /** Accessible name: `values.yaml`. */
  readonly label: string
  readonly text: string
  /** YAML by default. */
  readonly syntax?: 'yaml' | 'plaintext'
  readonly markers?: readonly EditorMarker[]
  /** Markers for a text that may have been edited since. They are set only when the array changes, so Monaco can move them with edits. */
  readonly problems?: readonly EditorMarker[]
  /** Highlighted lines, starting at 1. */
  readonly markedLines?: readonly number[]
  /** Lines with a bar in the margin. */
  readonly barredLines?: readonly number[]
  /** The number to show for each line, if the text omits lines; null for a line that replaces omitted ones. */
  readonly lineNumbers?: readonly (number | null)[]
  /** Called when the user moves the cursor to a line. */
  readonly onCursor?: (line: number, isClick: boolean) => void
  /** Matches the start of blocks that are initially folded. The fold begins on the last line of a match, and group 1 identifies the block. */
  readonly foldedBlocks?: RegExp
  readonly theme: 'light' | 'dark'
  readonly reveal?: LineRequest | null
  /** Unset if the text is read-only. */
  readonly writing?: Writing | undefined
  /** Provides completion and hover help. */
  readonly service?: LanguageService
}

const none: readonly EditorMarker[] = []

function toMarkerData(marker: EditorMarker): Parameters<typeof monaco.editor.setModelMarkers>[2][number] {
  return {
    severity: marker.severity === 'error' ? monaco.MarkerSeverity.Error : monaco.MarkerSeverity.Warning,
    message: marker.message,
    startLineNumber: marker.startLine,
    startColumn: marker.startColumn,
    endLineNumber: marker.endLine,
    endColumn: marker.endColumn,
  }
}

/** A YAML editor that applies new text as the smallest possible edit, which preserves cursor, selection, scroll position and folding. */
export default function CodePane(props: CodePaneProps): React.JSX.Element {
  const host = useRef<HTMLDivElement>(null)
  /** Set while the page updates the editor, so that its own edits are not reported as user input. */
  const showing = useRef(false)
  const [editor, setEditor] = useState<Editor | null>(null)
  const { service, markers = none, problems = none } = props
  const canWrite = props.writing !== undefined
  const typed = useEffectEvent((text: string) => {
    if (!showing.current) props.writing?.onEdit(fromEditor(text, props.text))
  })
  const moved = useEffectEvent((line: number, isClick: boolean) => props.onCursor?.(line, isClick))
  const undo = useEffectEvent(() => props.writing?.onUndo())
  const redo = useEffectEvent(() => props.writing?.onRedo())
  useEffect(() => {
    if (!host.current) return undefined
    const created = createEditor(host.current, props.label, canWrite)
    const model = created.getModel()
    const unbind = canWrite
      ? bindKeys(created, { onUndo: () => undo(), onRedo: () => redo() }, () => !showing.current)
      : undefined
    model?.onDidChangeContent(() => typed(model.getValue()))
    created.onDidChangeCursorPosition(({ position, source }) => {
      if (!showing.current && source !== 'api' && source !== 'mouse') moved(position.lineNumber, false)
    })
    created.onMouseUp(
      ({ target }) =>
        target.position &&
        target.type !== monaco.editor.MouseTargetType.SCROLLBAR &&
        moved(target.position.lineNumber, true),
    )
    setEditor(created)
    return () => {
      unbind?.()
      model?.dispose()
      created.dispose()
    }
  }, [props.label, canWrite])
  useEffect(() => {
    showing.current = true
    showText(editor, toEditor(props.text))
    showing.current = false
  }, [editor, props.text])
  useEffect(() => showSyntax(editor, props.syntax ?? 'yaml'), [editor, props.syntax])
  useEffect(() => showMarkers(editor, 'findings', markers), [editor, markers])
  useEffect(() => showMarkers(editor, 'problems', problems), [editor, problems])
  useEffect(() => (editor && service ? registerLanguage(editor, service) : undefined), [editor, service])
  useEffect(() => markLines(editor, mark, props.markedLines), [editor, props.markedLines])
  useEffect(() => markLines(editor, bar, props.barredLines), [editor, props.barredLines])
  useEffect(() => showNumbers(editor, props.lineNumbers), [editor, props.lineNumbers])
  useEffect(() => {
    if (editor && props.foldedBlocks) foldNewBlocks(editor, toEditor(props.text), props.foldedBlocks)
  }, [editor, props.text, props.foldedBlocks])
  useEffect(() => monaco.editor.setTheme(`wizard-${props.theme}`), [props.theme])
  useEffect(() => {
    if (editor && props.reveal) showLine(editor, props.reveal)
  }, [editor, props.reveal])
  return <div ref={host} style={{ position: 'absolute', inset: 0 }} data-testid="code-pane" />
}

function showText(editor: Editor | null, text: string): void {
  const model = editor?.getModel()
  if (model) editModel(model, text)
}

function showSyntax(editor: Editor | null, syntax: string): void {
  const model = editor?.getModel()
  if (model) monaco.editor.setModelLanguage(model, syntax)
}

/** Goes to a line, but does not scroll while the user is in the editor. */
function showLine(editor: Editor, { line, place }: LineRequest): void {
  const model = editor.getModel()
  if (!model || line > model.getLineCount() || (place && editor.hasTextFocus())) return
  const { Immediate } = monaco.editor.ScrollType
  const scroll = (): void => {
    if (place === 'top') editor.setScrollTop(line > 3 ? editor.getTopForLineNumber(line - 2) : 0, Immediate)
    else editor.revealLinesInCenterIfOutsideViewport(Math.max(1, line - 1), line + 2, Immediate)
  }
  const isFolded = line > 1 && editor.getTopForLineNumber(line) === editor.getTopForLineNumber(line - 1)
  if (isFolded && place === 'middle') {
    const around = { selectionLines: [line - 1], direction: 'up', levels: line }
    void editor.getAction('editor.unfold')?.run(around).then(scroll)
  } else scroll()
  if (!place) {
    editor.setSelection(new monaco.Range(line, 1, line, model.getLineMaxColumn(line)))
    editor.focus()
  } else if (editor.getOption(monaco.editor.EditorOption.readOnly))
    editor.setPosition({ lineNumber: line, column: 1 })
}

/** Underlines errors and warnings. */
function showMarkers(editor: Editor | null, owner: string, markers: readonly EditorMarker[]): void {
  const model = editor?.getModel()
  const shown = markers.filter(({ severity }) => severity !== 'info')
  if (model) monaco.editor.setModelMarkers(model, owner, shown.map(toMarkerData))
}

const mark = { isWholeLine: true, className: 'wizard-marked-line', marginClassName: 'wizard-marked-line' }

const bar = { isWholeLine: true, marginClassName: 'wizard-barred-line' }
const gap = { isWholeLine: true, className: 'wizard-gap-line', marginClassName: 'wizard-gap-line' }

/** Returns a function to remove the marks. */
function markLines(
  editor: Editor | null,
  options: monaco.editor.IModelDecorationOptions,
  lines: readonly number[] = [],
): () => void {
  const marks = editor?.createDecorationsCollection(
    lines.map((line) => ({ range: new monaco.Range(line, 1, line, 1), options })),
  )
  return () => marks?.clear()
}

function showNumbers(editor: Editor | null, numbers: CodePaneProps['lineNumbers']): (() => void) | undefined {
  if (!numbers) return undefined
  editor?.updateOptions({ lineNumbers: (line) => String(numbers[line - 1] ?? ''), lineNumbersMinChars: 5 })
  return markLines(
    editor,
    gap,
    numbers.flatMap((number, index) => (number === null ? index + 1 : [])),
  )
}

/** The names of the blocks that each editor had in its last text. */
const seenBlocks = new WeakMap<Editor, ReadonlySet<string | undefined>>()

/** Folds a block when it appears, unless the user types or pastes it. */
function foldNewBlocks(editor: Editor, text: string, pattern: RegExp): void {
  const matches = [...text.matchAll(pattern)]
  const selectionLines = matches
    .filter(([, name]) => !seenBlocks.get(editor)?.has(name))
    .map(({ 0: head, index }) => text.slice(0, index + head.length).split('\n').length - 1)
  seenBlocks.set(editor, new Set(matches.map(([, name]) => name)))
  if (selectionLines.length > 0 && !editor.hasTextFocus())
    void editor.getAction('editor.fold')?.run({ selectionLines, levels: 1 })
}
