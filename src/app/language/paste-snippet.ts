import { create } from 'zustand'
import {
  insertAsText,
  type Paste,
  type PlacedPaste,
  placePaste,
} from '../../core/exchange/paste/place-paste.ts'
import { buildTypedTextPatch, type Config, type ConfigPatch } from '../../core/index.ts'
import { restoreFileFormat, stripBomAndCrlf } from '../../editor/text.ts'
import { buildEditorChangePatch } from '../../wizard/steps/start/open-file.ts'
import { dispatch, undo } from '../base/state/dispatch.ts'
import {
  applyEditorTextToConfig,
  getEditorText,
  getTextBeforeLastEdit,
  startUndoStep,
} from '../base/state/edit-values.ts'
import { getWizardState } from '../base/state/store.ts'

interface LastPaste {
  readonly paste: Paste
  readonly result: PlacedPaste
  /** The config after the paste. With any other one, Undo would take back something else. */
  readonly config: Config
  readonly canUndo: boolean
}

export const useLastPaste = create<LastPaste | null>()(() => null)

/** Returns false if the editor is to insert the snippet itself. */
export function tryPlacePaste(paste: Paste): boolean {
  applyEditorTextToConfig()
  startUndoStep()
  const previousText = stripBomAndCrlf(getTextBeforeLastEdit())
  const result = placePaste({ ...paste, previousText }, getWizardState().catalog)
  if (result) showResult(paste, result)
  return result !== null
}

export function undoPaste({ canUndo }: LastPaste): void {
  useLastPaste.setState(null)
  if (canUndo) undo()
}

export function pasteAsText(last: LastPaste): void {
  undoPaste(last)
  replaceText(last.paste, insertAsText(last.paste))
}

export function choosePlace(last: LastPaste, result: PlacedPaste): void {
  undoPaste(last)
  showResult(last.paste, result)
}

function showResult(paste: Paste, result: PlacedPaste): void {
  const canUndo = result.text !== paste.text
  const showNotice = (): void =>
    useLastPaste.setState({ paste, result, config: getWizardState().config, canUndo })
  if (canUndo) replaceText(paste, result.text, showNotice)
  else showNotice()
}

/**
 * Unlike typing, this marks the changed lines. A snippet that was repaired or merged into the file never
 * counts as opening another one.
 */
function replaceText(paste: Paste, text: string, onDone?: () => void): void {
  const isWholeFile = insertAsText({ ...paste, snippet: '' }).trim() === ''
  const buildPatch =
    isWholeFile || text === insertAsText(paste) ? buildEditorChangePatch : buildTypedTextPatch
  const patch = (config: Config): ConfigPatch =>
    buildPatch(config, restoreFileFormat(text, getEditorText()), getWizardState().view.valuesYaml)
  dispatch({ type: 'edit-without-follow-ups', patch }, onDone && { onDone })
}
