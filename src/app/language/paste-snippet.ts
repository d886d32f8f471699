import { create } from 'zustand'
import {
  insertAsText,
  type Paste,
  type PlacedPaste,
  placePaste,
  mayWrapSettings,
  type WrappedSettings,
} from '../../core/exchange/paste/place-paste.ts'
import {
  applyPatch,
  buildTypedTextPatch,
  type Config,
  type ConfigPatch,
  type Finding,
} from '../../core/index.ts'
import { restoreFileFormat, stripBomAndCrlf } from '../../editor/text.ts'
import { buildEditorChangePatch } from '../../wizard/steps/start/open-file.ts'
import { dispatch, undo } from '../base/state/dispatch.ts'
import {
  applyEditorTextToConfig,
  getEditorText,
  getTextBeforeLastEdit,
  isolateNextTextChange,
  expectPaste,
} from '../base/state/edit-values.ts'
import { deriveConfigView, getWizardState } from '../base/state/store.ts'
import { t } from '../../i18n/index.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'

interface LastPaste {
  readonly paste: Paste
  readonly result: PlacedPaste
  /** The config after the paste. With any other one, Undo would take back something else. */
  readonly config: Config
  readonly canUndo: boolean
  readonly wrappedSettings?: WrappedSettings
}

export const useLastPaste = create<LastPaste | null>()(() => null)

let lastCopiedText: string | undefined

export function rememberCopiedText(text: string): void {
  lastCopiedText = text
}

/** Returns false if the editor is to insert the snippet itself. */
export function tryPlacePaste(paste: Paste): boolean {
  applyEditorTextToConfig()
  const previousText = stripBomAndCrlf(getTextBeforeLastEdit())
  const isOwnCopy = paste.snippet === lastCopiedText
  const result = placePaste({ ...paste, previousText, isOwnCopy }, getWizardState().catalog)
  const lookInside = (): void => void offerWrappedSettings(paste, result).catch(reportLoadFailure)
  if (result) {
    showResult(paste, result, lookInside)
    return true
  }
  isolateNextTextChange()
  if (!isOwnCopy || replacesWholeFile(paste)) expectPaste(lookInside)
  return false
}

/** Lets the reader of Open existing look at a pasted text, and offers to merge the values that it finds. */
async function offerWrappedSettings(paste: Paste, placed: PlacedPaste | null): Promise<void> {
  const { catalog } = getWizardState()
  if (!mayWrapSettings(paste, catalog)) return
  applyEditorTextToConfig()
  const { config } = getWizardState()
  const { findWrappedSettings } = await import('./wrapped-settings.ts')
  const listFindings = (text: string): readonly Finding[] =>
    deriveConfigView(applyPatch(config, buildTypedTextPatch(config, text, paste.text))).findings
  const offer = await findWrappedSettings(paste, { catalog, listFindings })
  if (!offer || config !== getWizardState().config) return
  const isRefused = 'refusal' in offer
  const result: PlacedPaste =
    placed && placed.kind !== 'inserted'
      ? placed
      : {
          kind: 'inserted',
          text: insertAsText(paste),
          headline: t`Pasted as text.`,
          sentence: isRefused ? offer.refusal : t`It is not a values file, but contains settings.`,
          choices: [],
        }
  const lastPaste = { paste, result, config, canUndo: result.text !== paste.text }
  useLastPaste.setState(isRefused ? lastPaste : { ...lastPaste, wrappedSettings: offer }, true)
}

const replacesWholeFile = (paste: Paste): boolean => insertAsText({ ...paste, snippet: '' }).trim() === ''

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

function showResult(paste: Paste, result: PlacedPaste, onShown?: () => void): void {
  const canUndo = result.text !== paste.text
  const showNotice = (): void => {
    useLastPaste.setState({ paste, result, config: getWizardState().config, canUndo }, true)
    onShown?.()
  }
  if (canUndo) replaceText(paste, result.text, showNotice)
  else showNotice()
}

/**
 * Unlike typing, this marks the changed lines. A snippet that was repaired or merged into the file never
 * counts as opening another one.
 */
function replaceText(paste: Paste, text: string, onDone?: () => void): void {
  const buildPatch =
    replacesWholeFile(paste) || text === insertAsText(paste) ? buildEditorChangePatch : buildTypedTextPatch
  const patch = (config: Config): ConfigPatch =>
    buildPatch(config, restoreFileFormat(text, getEditorText()), getWizardState().view.valuesYaml)
  dispatch({ type: 'edit-without-follow-ups', patch }, onDone && { onDone })
}
