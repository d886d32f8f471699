import { type Editor, updateModelText } from './create-editor.ts'
import type { FoldRange } from './fold-ranges.ts'
import { readFolds, setFolds } from './folding.ts'
import type { monaco } from './monaco.ts'
import { type LineRequest, showLine } from './show-line.ts'

// A hidden tab has no editor. This module keeps the user's place for the next editor with the same key.

interface Place {
  /** The other fields refer to this text. A newer one is then applied as an edit, which moves them along. */
  readonly text: string
  readonly folds: readonly FoldRange[]
  readonly viewState: monaco.editor.ICodeEditorViewState | null
}

const placesByKey = new Map<string, Place>()
const lastRequestsByKey = new Map<string, LineRequest | null>()

export function savePlace(editor: Editor, key: string): void {
  placesByKey.set(key, {
    text: editor.getValue(),
    folds: readFolds(editor),
    viewState: editor.saveViewState(),
  })
}

export function restorePlace(editor: Editor, key: string): void {
  const place = placesByKey.get(key)
  const model = editor.getModel()
  if (!place?.viewState || !model) return
  updateModelText(model, place.text)
  setFolds(editor, place.folds)
  // The folds are set above, and no other contribution is to return.
  editor.restoreViewState({ ...place.viewState, contributionsState: {} })
  // Monaco knows the width of its lines only once it has drawn them.
  editor.render(true)
  editor.setScrollLeft(place.viewState.viewState.scrollLeft)
}

/** Skips a request that an earlier editor has carried out, because the user may have moved on since. */
export function showLineOnce(
  editor: Editor,
  key: string,
  request: LineRequest | null,
  autoFoldPattern: RegExp | undefined,
): void {
  if (request && request !== lastRequestsByKey.get(key)) showLine(editor, request, autoFoldPattern)
  lastRequestsByKey.set(key, request)
}
