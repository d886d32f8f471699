import { type FoldRange, isFoldHidingLine } from './fold-ranges.ts'
import type { Editor } from './create-editor.ts'

// Reads and sets the folds of a Monaco editor, by saving and restoring the state of its folding controller,
// which takes effect at once. Monaco's commands for folding would wait until it has analysed a new text, so a
// long block would be visible for a moment, and then the lines would jump.

/** How Monaco saves its folds. */
interface FoldingState {
  readonly collapsedRegions?: readonly {
    readonly startLineNumber: number
    readonly endLineNumber: number
    readonly isCollapsed: boolean
  }[]
}

const getFoldingController = (editor: Editor) => editor.getContribution('editor.contrib.folding')

/** Returns the blocks that are folded now. */
export function readFolds(editor: Editor): readonly FoldRange[] {
  const state = getFoldingController(editor)?.saveViewState?.() as FoldingState | undefined
  return (state?.collapsedRegions ?? [])
    .filter(({ isCollapsed }) => isCollapsed)
    .map(({ startLineNumber, endLineNumber }) => ({ firstLine: startLineNumber, lastLine: endLineNumber }))
}

/** Folds exactly these blocks, which must be sorted by their first line. */
export function setFolds(editor: Editor, folds: readonly FoldRange[]): void {
  // Turning folding off makes Monaco forget the blocks of the earlier text.
  editor.updateOptions({ folding: false })
  editor.updateOptions({ folding: true })
  const cursorLine = editor.getPosition()?.lineNumber ?? 1
  // Monaco would open a folded block that hides the cursor, so the cursor moves to the block's first line.
  const foldAtCursor = folds.find((fold) => isFoldHidingLine(fold, cursorLine))
  if (foldAtCursor) editor.setPosition({ lineNumber: foldAtCursor.firstLine, column: 1 })
  const state: FoldingState = {
    collapsedRegions: folds.map(({ firstLine, lastLine }) => ({
      startLineNumber: firstLine,
      endLineNumber: lastLine,
      isCollapsed: true,
    })),
  }
  getFoldingController(editor)?.restoreViewState?.(state)
}
