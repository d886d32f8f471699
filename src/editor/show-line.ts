import type { Editor } from './create-editor.ts'
import { findAutoFoldRanges, findVisibleLine, isFoldHidingLine } from './fold-ranges.ts'
import { readFolds, setFolds } from './folding.ts'
import { monaco } from './monaco.ts'

// Brings a line of the Monaco editor into view, and opens the folds that hide it.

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

/**
 * Selects the requested line, or only scrolls to it.
 * @param autoFoldPattern matches the blocks that the editor has folded by itself. Scrolling leaves them
 *   closed.
 */
export function showLine(editor: Editor, request: LineRequest, autoFoldPattern: RegExp | undefined): void {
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

function scrollLineToTop(editor: Editor, line: number): void {
  const visibleLinesAbove = 2
  const firstVisibleLine = line - visibleLinesAbove
  const top = firstVisibleLine > 1 ? editor.getTopForLineNumber(firstVisibleLine) : 0
  editor.setScrollTop(top, monaco.editor.ScrollType.Immediate)
}
