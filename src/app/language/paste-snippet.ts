import { create } from 'zustand'
import { mergePaste, type Paste } from '../../core/exchange/values-file/merge-paste.ts'
import { buildTypedTextPatch, type Config } from '../../core/index.ts'
import { restoreFileFormat, stripBomAndCrlf } from '../../editor/text.ts'
import { dispatch, undo } from '../base/state/dispatch.ts'
import { applyEditorTextToConfig, getEditorText, startUndoStep } from '../base/state/edit-values.ts'
import { getWizardState } from '../base/state/store.ts'
import { describeMerge } from './describe-merge.ts'

interface LastMerge {
  readonly paste: Paste
  readonly sentence: string
  /** The config after the merge. With any other one, Undo would take back something else. */
  readonly config: Config
  readonly canUndo: boolean
}

export const useLastMerge = create<LastMerge | null>()(() => null)

/** Returns false if the editor is to insert the snippet itself. */
export function tryMergePaste(paste: Paste): boolean {
  const merged = mergePaste(paste, getWizardState().catalog.defaults)
  if (!merged) return false
  applyEditorTextToConfig()
  const oldConfig = getWizardState().config
  if (merged.text !== paste.text) replaceText(merged.text)
  const { config } = getWizardState()
  useLastMerge.setState({ paste, sentence: describeMerge(merged), config, canUndo: config !== oldConfig })
  return true
}

export function undoMerge({ canUndo }: LastMerge): void {
  useLastMerge.setState(null)
  if (canUndo) undo()
}

export function pasteAsText(merge: LastMerge): void {
  const { text, start, end, snippet } = merge.paste
  undoMerge(merge)
  replaceText(text.slice(0, start) + stripBomAndCrlf(snippet) + text.slice(end))
}

/** Unlike typing, this marks the changed lines, and never counts as opening another file. */
function replaceText(text: string): void {
  const { config, view } = getWizardState()
  const patch = buildTypedTextPatch(config, restoreFileFormat(text, getEditorText()), view.valuesYaml)
  dispatch({ type: 'edit-without-follow-ups', patch })
  startUndoStep()
}
