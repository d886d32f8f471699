import { useEffect, useEffectEvent, useRef, useState } from 'react'
import {
  type FoldRange,
  carryOverFolds,
  findAutoFoldRanges,
  findVisibleLine,
  isFoldHidingLine,
} from './fold-ranges.ts'
import {
  createEditor,
  type Editor,
  bindEditingKeys,
  type EditorCallbacks,
  updateModelText,
} from './create-editor.ts'
import './editor.css'
import { readFolds, setFolds } from './folding.ts'
import { type LanguageService, registerLanguage } from './language-service.ts'
import { monaco } from './monaco.ts'
import { restoreFileFormat, stripBomAndCrlf } from './text.ts'

// The React component that shows a text in the Monaco editor, with markers, highlighted lines and folds.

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
  /** The lines up to this one are scrolled into view too, as far as they fit. */
  readonly lastLine?: number
  /**
   * If this is set, the editor only scrolls: `top` puts the line at the top, and `middle` centres it if it is
   * out of view. If it is unset, the editor also selects the line and takes the focus.
   */
  readonly scrollOnlyAlignment?: 'top' | 'middle'
}

export interface CodePaneProps {
  /** Accessible name: `values.yaml`. */
  readonly label: string
  readonly text: string
  /** YAML by default. */
  readonly syntax?: 'yaml' | 'plaintext'
  /** Underlines for findings. */
  readonly markers?: readonly EditorMarker[]
  /**
   * Underlines from the last check of the text, which the user may have edited after that check. Monaco moves
   * them along with the edits. They are kept apart from `markers`, so that new findings do not move them
   * back.
   */
  readonly draftMarkers?: readonly EditorMarker[]
  /** Highlighted lines, starting at 1. */
  readonly highlightedLines?: readonly number[]
  /** Lines with a divider below them, where other lines were removed. */
  readonly linesAboveRemovals?: readonly number[]
  /** Lines with a bar in the margin. */
  readonly marginBarLines?: readonly number[]
  /**
   * The number to show for each line, if the text omits lines; null for a line that replaces omitted ones.
   */
  readonly lineNumbers?: readonly (number | null)[]
  /** Called when the user moves the cursor to a line. */
  readonly onCursorMove?: (line: number, isClick: boolean) => void
  /**
   * Matches the start of blocks that stay folded until the user opens them. The fold begins on the last line
   * of a match, and group 1 identifies the block.
   */
  readonly autoFoldPattern?: RegExp
  readonly theme: 'light' | 'dark'
  readonly lineRequest?: LineRequest | null
  /** The callbacks for edits. Without them, the text is read-only. */
  readonly editCallbacks?: EditorCallbacks | undefined
  /** Provides completion and hover help. */
  readonly languageService?: LanguageService
}

const noMarkers: readonly EditorMarker[] = []

// Monaco keeps a separate set of markers for each "owner", which is just a name.
const ownerOfMarkers = 'findings'
const ownerOfDraftMarkers = 'problems'

function toMarkerData(marker: EditorMarker): monaco.editor.IMarkerData {
  return {
    severity: marker.severity === 'error' ? monaco.MarkerSeverity.Error : monaco.MarkerSeverity.Warning,
    message: marker.message,
    startLineNumber: marker.startLine,
    startColumn: marker.startColumn,
    endLineNumber: marker.endLine,
    endColumn: marker.endColumn,
  }
}

/**
 * A YAML editor that applies new text as the smallest possible edit, which preserves cursor, selection,
 * scroll position and folding.
 */
export default function CodePane(props: CodePaneProps): React.JSX.Element {
  const { container, editor } = useMonacoEditor(props)
  useDisplayProps(editor, props)
  return <div ref={container} style={{ position: 'absolute', inset: 0 }} data-testid="code-pane" />
}

/** Creates the editor in `container`, keeps its text up to date, and reports what the user does in it. */
function useMonacoEditor(props: CodePaneProps) {
  const container = useRef<HTMLDivElement>(null)
  /** True while the page updates the editor, so that its own edits are not reported as user input. */
  const isUpdating = useRef(false)
  const [editor, setEditor] = useState<Editor | null>(null)
  const canWrite = props.editCallbacks !== undefined
  const handleTyping = useEffectEvent((text: string) => {
    if (!isUpdating.current) props.editCallbacks?.onEdit(restoreFileFormat(text, props.text))
  })
  const handleCursorMove = useEffectEvent((line: number, { isClick }: { readonly isClick: boolean }) =>
    props.onCursorMove?.(line, isClick),
  )
  const undo = useEffectEvent(() => props.editCallbacks?.onUndo())
  const redo = useEffectEvent(() => props.editCallbacks?.onRedo())

  useEffect(() => {
    if (!container.current) return undefined
    const newEditor = createEditor(container.current, { label: props.label, canWrite })
    const model = newEditor.getModel()
    const isUserTyping = (): boolean => !isUpdating.current
    const unbind = canWrite
      ? bindEditingKeys(newEditor, { onUndo: () => undo(), onRedo: () => redo(), isUserTyping })
      : undefined
    model?.onDidChangeContent(() => handleTyping(model.getValue()))
    newEditor.onDidChangeCursorPosition(({ position, source }) => {
      const isMovedByKeys = !isUpdating.current && source !== 'api' && source !== 'mouse'
      if (isMovedByKeys) handleCursorMove(position.lineNumber, { isClick: false })
    })
    newEditor.onMouseUp(({ target }) => {
      if (target.position && target.type !== monaco.editor.MouseTargetType.SCROLLBAR)
        handleCursorMove(target.position.lineNumber, { isClick: true })
    })
    setEditor(newEditor)
    return () => {
      unbind?.()
      model?.dispose()
      newEditor.dispose()
    }
  }, [props.label, canWrite])

  useEffect(() => {
    isUpdating.current = true
    if (editor) showText(editor, stripBomAndCrlf(props.text), props.autoFoldPattern)
    isUpdating.current = false
  }, [editor, props.text, props.autoFoldPattern])
  return { container, editor }
}

const highlightStyle = {
  isWholeLine: true,
  className: 'wizard-marked-line',
  marginClassName: 'wizard-marked-line',
}
const removedBelowStyle = {
  isWholeLine: true,
  className: 'wizard-removed-below',
  marginClassName: 'wizard-removed-below',
}
const marginBarStyle = { isWholeLine: true, marginClassName: 'wizard-barred-line' }
const omittedLinesStyle = {
  isWholeLine: true,
  className: 'wizard-gap-line',
  marginClassName: 'wizard-gap-line',
}

/** Keeps the editor's syntax, underlines, position, line marks and theme in step with the props. */
function useDisplayProps(editor: Editor | null, props: CodePaneProps): void {
  const { languageService, markers = noMarkers, draftMarkers = noMarkers } = props
  useEffect(() => showSyntax(editor, props.syntax ?? 'yaml'), [editor, props.syntax])
  useEffect(() => showMarkers(editor, ownerOfMarkers, markers), [editor, markers])
  useEffect(() => showMarkers(editor, ownerOfDraftMarkers, draftMarkers), [editor, draftMarkers])
  useEffect(
    () => (editor && languageService ? registerLanguage(editor, languageService) : undefined),
    [editor, languageService],
  )
  useEffect(() => {
    if (editor && props.lineRequest) showLine(editor, props.lineRequest, props.autoFoldPattern)
  }, [editor, props.lineRequest, props.autoFoldPattern])
  useEffect(() => markLines(editor, highlightStyle, props.highlightedLines), [editor, props.highlightedLines])
  useEffect(
    () => markLines(editor, removedBelowStyle, props.linesAboveRemovals),
    [editor, props.linesAboveRemovals],
  )
  useEffect(() => markLines(editor, marginBarStyle, props.marginBarLines), [editor, props.marginBarLines])
  useEffect(() => showLineNumbers(editor, props.lineNumbers), [editor, props.lineNumbers])
  useEffect(() => monaco.editor.setTheme(`wizard-${props.theme}`), [props.theme])
}

function showText(editor: Editor, text: string, autoFoldPattern: RegExp | undefined): void {
  const model = editor.getModel()
  if (!model) return
  const currentText = model.getValue()
  if (currentText === text) return
  const folds = carryOverFolds(currentText, text, readFolds(editor), autoFoldPattern)
  updateModelText(model, text)
  const currentFolds = readFolds(editor)
  const isUnchanged = ({ firstLine, lastLine }: FoldRange, index: number): boolean =>
    firstLine === currentFolds[index]?.firstLine && lastLine === currentFolds[index].lastLine
  const areFoldsUnchanged = folds.length === currentFolds.length && folds.every(isUnchanged)
  if (!areFoldsUnchanged) setFolds(editor, folds)
}

function showSyntax(editor: Editor | null, syntax: string): void {
  const model = editor?.getModel()
  if (model) monaco.editor.setModelLanguage(model, syntax)
}

/** Opens the folds that hide a line. If `autoFoldPattern` is given, the folds that match it stay closed. */
function unfoldLine(editor: Editor, line: number, autoFoldPattern?: RegExp): void {
  const folds = readFolds(editor)
  if (!folds.some((fold) => isFoldHidingLine(fold, line))) return
  const autoFoldFirstLines = new Set(
    findAutoFoldRanges(editor.getValue(), autoFoldPattern).map((block) => block.firstLine),
  )
  const remainingFolds = folds.filter(
    (fold) => !isFoldHidingLine(fold, line) || autoFoldFirstLines.has(fold.firstLine),
  )
  if (remainingFolds.length < folds.length) setFolds(editor, remainingFolds)
}

/** Scrolls only if the lines are not in view. They are centred, or start near the top if they do not fit. */
function scrollToLines(editor: Editor, line: number, lastLine: number): void {
  const { Immediate } = monaco.editor.ScrollType
  const lineHeightPx = editor.getOption(monaco.editor.EditorOption.lineHeight)
  const folds = readFolds(editor)
  const findTopPx = (lineNumber: number): number =>
    editor.getTopForLineNumber(findVisibleLine(folds, lineNumber))
  const marginPx = 2 * lineHeightPx
  const top = findTopPx(line) - marginPx
  const bottom = findTopPx(lastLine) + marginPx
  const viewTop = editor.getScrollTop()
  const viewHeight = editor.getLayoutInfo().height
  const isOutOfView = top < viewTop || bottom > viewTop + viewHeight
  if (isOutOfView) {
    const centredViewTop = (top + bottom - viewHeight) / 2
    // If the lines do not fit, centring would hide the first of them, so the view never starts below `top`.
    editor.setScrollTop(Math.min(top, centredViewTop), Immediate)
  }
  editor.setScrollLeft(0, Immediate)
}

/** Selects the requested line, or only scrolls to it. */
function showLine(editor: Editor, request: LineRequest, autoFoldPattern: RegExp | undefined): void {
  const { line, lastLine = line, scrollOnlyAlignment: alignment } = request
  const model = editor.getModel()
  if (!model || line > model.getLineCount()) return
  if (alignment === undefined) {
    // A selected line must be visible, so even the automatic folds are opened.
    unfoldLine(editor, line)
    scrollToLines(editor, line, lastLine)
    editor.setSelection(new monaco.Range(line, 1, line, model.getLineMaxColumn(line)))
    editor.focus()
    return
  }

  // A request that only scrolls must not move the text away from a user who is reading it.
  const isReadOnly = editor.getOption(monaco.editor.EditorOption.readOnly)
  const isUserReading = isReadOnly && editor.hasTextFocus()
  if (isUserReading) return
  if (alignment === 'top') {
    scrollLineToTop(editor, line)
  } else {
    unfoldLine(editor, line, autoFoldPattern)
    scrollToLines(editor, line, lastLine)
  }
  // The cursor follows only in a read-only text. In an editable one, it stays where the user types.
  if (isReadOnly) editor.setPosition({ lineNumber: line, column: 1 })
}

function scrollLineToTop(editor: Editor, line: number): void {
  const visibleLinesAbove = 2
  const firstVisibleLine = line - visibleLinesAbove
  const top = firstVisibleLine > 1 ? editor.getTopForLineNumber(firstVisibleLine) : 0
  editor.setScrollTop(top, monaco.editor.ScrollType.Immediate)
}

/** Underlines errors and warnings. Monaco replaces only the earlier markers that have the same `owner`. */
function showMarkers(editor: Editor | null, owner: string, markers: readonly EditorMarker[]): void {
  const model = editor?.getModel()
  const visibleMarkers = markers.filter(({ severity }) => severity !== 'info')
  if (model) monaco.editor.setModelMarkers(model, owner, visibleMarkers.map(toMarkerData))
}

/**
 * Marks lines, and the first line of each fold that hides some of them. Returns a function to remove the
 * marks.
 */
function markLines(
  editor: Editor | null,
  options: monaco.editor.IModelDecorationOptions,
  lines: readonly number[] = [],
): () => void {
  const folds = editor && lines.length > 0 ? readFolds(editor) : []
  const markedLines = new Set(lines.flatMap((line) => [line, findVisibleLine(folds, line)]))
  const marks = editor?.createDecorationsCollection(
    [...markedLines].map((line) => ({ range: new monaco.Range(line, 1, line, 1), options })),
  )
  return () => marks?.clear()
}

/**
 * Shows custom line numbers, and marks the lines that replace omitted ones. Returns a function to remove the
 * marks.
 */
function showLineNumbers(
  editor: Editor | null,
  lineNumbers: CodePaneProps['lineNumbers'],
): (() => void) | undefined {
  if (!lineNumbers) return undefined
  editor?.updateOptions({
    lineNumbers: (line) => String(lineNumbers[line - 1] ?? ''),
    lineNumbersMinChars: 5,
  })
  const placeholderLines: number[] = []
  for (const [index, lineNumber] of lineNumbers.entries()) {
    if (lineNumber === null) placeholderLines.push(index + 1)
  }
  return markLines(editor, omittedLinesStyle, placeholderLines)
}
