import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import { useCopyOfAll } from './copy-all.ts'
import { type FoldRange, carryOverFolds, findVisibleLine } from './fold-ranges.ts'
import {
  createEditor,
  type Editor,
  bindEditingKeys,
  bindFindKey,
  type EditorCallbacks,
  updateModelText,
} from './create-editor.ts'
import './editor.css'
import { readFolds, setFolds } from './folding.ts'
import { restorePlace, savePlace, showLineOnce } from './kept-place.ts'
import { type LanguageService, registerLanguage } from './language-service.ts'
import { monaco } from './monaco.ts'
import type { LineRequest } from './show-line.ts'
import { restoreFileFormat, stripBomAndCrlf } from './text.ts'

export type { LineRequest } from './show-line.ts'

// The React component that shows a text in the Monaco editor, with markers, highlighted lines and folds.

/** An underline in the text, with its message. Lines and columns start at 1. */
export interface EditorMarker {
  readonly severity: 'error' | 'warning' | 'info'
  readonly message: string
  readonly startLine: number
  readonly startColumn: number
  readonly endLine: number
  readonly endColumn: number
}

export interface CodePaneProps {
  /** Accessible name: `values.yaml`. The next editor with this name starts where the user left this one. */
  readonly label: string
  readonly text: string
  /** YAML by default. */
  readonly syntax?: 'yaml' | 'plaintext'
  /** Underlines for the findings of the rules. */
  readonly markers?: readonly EditorMarker[]
  /** Underlines for problems in the text that the user is typing, such as syntax errors. */
  readonly problemMarkers?: readonly EditorMarker[]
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
   * Matches the first lines of each block that stays folded until the user opens it. For example, it may
   * match a manifest from `kind: CronJob` to `spec:`. The lines below `spec:` are then folded. The pattern's
   * first group must give each block a name, by which it is recognised after an edit.
   */
  readonly autoFoldPattern?: RegExp
  readonly theme: 'light' | 'dark'
  /** Exposes the lines to a screen reader. */
  readonly isForReader?: boolean
  readonly lineRequest?: LineRequest | null
  /** The callbacks for edits. Without them, the text is read-only. */
  readonly editCallbacks?: EditorCallbacks | undefined
  /** Returns what a copy of the whole text gives, if that is not the text as shown. */
  readonly getCopyOfAll?: (() => string) | undefined
  /** Provides completion and hover help. */
  readonly languageService?: LanguageService
}

/**
 * A YAML editor that applies new text as the smallest possible edit, which preserves cursor, selection,
 * scroll position and folding.
 */
export default function CodePane(props: CodePaneProps): React.JSX.Element {
  const { container, editor } = useMonacoEditor(props)
  useDisplayProps(editor, props)
  useCopyOfAll(props, () => {
    const selection = editor?.hasTextFocus() ? editor.getSelection() : null
    return (selection && editor?.getModel()?.getValueInRange(selection)) ?? ''
  })
  // By itself, Monaco would draw the first lines in a later frame.
  useEffect(() => editor?.render(), [editor])
  return (
    <div ref={container} translate="no" style={{ position: 'absolute', inset: 0 }} data-testid="code-pane" />
  )
}

/** A place has folds, which a screen reader must not inherit. */
const buildPlaceKey = ({ label, editCallbacks, isForReader }: CodePaneProps): string =>
  `${label} ${Boolean(editCallbacks)} ${Boolean(isForReader)}`

/** Creates the editor in `container`, keeps its text up to date, and reports what the user does in it. */
function useMonacoEditor(props: CodePaneProps) {
  const container = useRef<HTMLDivElement>(null)
  /** True while the page updates the editor, so that its own edits are not reported as user input. */
  const isUpdating = useRef(false)
  const [editor, setEditor] = useState<Editor | null>(null)
  const canWrite = props.editCallbacks !== undefined
  const { isForReader = false } = props
  const placeKey = buildPlaceKey(props)
  const handleTyping = useEffectEvent((text: string) => {
    if (!isUpdating.current) props.editCallbacks?.onEdit(restoreFileFormat(text, props.text), true)
  })
  const handleCursorMove = useEffectEvent((line: number, { isClick }: { readonly isClick: boolean }) =>
    props.onCursorMove?.(line, isClick),
  )
  const undo = useEffectEvent(() => props.editCallbacks?.onUndo())
  const redo = useEffectEvent(() => props.editCallbacks?.onRedo())

  // State that a layout effect sets is rendered, with its effects, before the next paint. So the editor
  // replaces the plain text without an empty frame between them.
  useLayoutEffect(() => {
    if (!container.current) return undefined
    const newEditor = createEditor(container.current, { label: props.label, canWrite, isForReader })
    restorePlace(newEditor, placeKey)
    bindFindKey(newEditor)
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
      savePlace(newEditor, placeKey)
      unbind?.()
      model?.dispose()
      newEditor.dispose()
    }
  }, [props.label, canWrite, isForReader, placeKey])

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

const noMarkers: readonly EditorMarker[] = []

// Monaco keeps a separate set of underlines for each "owner", which is just a name. While the user types,
// Monaco moves the underlines along with the text. Setting a set again resets its positions. So findings and
// problems have their own sets, and an update of one set leaves the other in place.
const findingsOwner = 'findings'
const problemsOwner = 'problems'

/** Keeps the editor's syntax, underlines, position, line marks and theme in step with the props. */
function useDisplayProps(editor: Editor | null, props: CodePaneProps): void {
  const { languageService, markers: findings = noMarkers, problemMarkers: problems = noMarkers } = props
  const placeKey = buildPlaceKey(props)
  useEffect(() => showSyntax(editor, props.syntax ?? 'yaml'), [editor, props.syntax])
  useEffect(() => showMarkers(editor, findingsOwner, findings), [editor, findings])
  useEffect(() => showMarkers(editor, problemsOwner, problems), [editor, problems])
  useEffect(
    () => (editor && languageService ? registerLanguage(editor, languageService) : undefined),
    [editor, languageService],
  )
  useEffect(() => {
    if (editor) showLineOnce(editor, placeKey, props.lineRequest ?? null, props.autoFoldPattern)
  }, [editor, placeKey, props.lineRequest, props.autoFoldPattern])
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
  // The first text pushes the cursor to its end, where it would open the last fold.
  if (currentText === '') editor.setPosition({ lineNumber: 1, column: 1 })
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

/** Underlines errors and warnings. Monaco replaces only the earlier markers that have the same `owner`. */
function showMarkers(editor: Editor | null, owner: string, markers: readonly EditorMarker[]): void {
  const model = editor?.getModel()
  const visibleMarkers = markers.filter(({ severity }) => severity !== 'info')
  if (model) monaco.editor.setModelMarkers(model, owner, visibleMarkers.map(toMarkerData))
}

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
