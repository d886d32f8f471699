import type { ConfigPatch, Config } from '../../../core/config.ts'
import { loadedActionsModule, dispatch } from './dispatch.ts'
import { getWizardState } from './store.ts'
import { yieldToEventLoop, runAfterNextFrame } from '../loading/scheduling.ts'

// Applies the text that the user types into the values editor to the config.

/** After a pause of this length, typing starts a new undo step. */
const undoPauseMs = 1000

/** Length from which parsing takes a noticeable part of a frame, so that the typed text is shown first. */
const longTextChars = 20_000

let lastKeystrokeTime = 0
let undoGroup = 0
/** Text that was typed but is not applied yet; null if there is none. */
let pendingText: string | null = null

/** A typed text and its parsed values, as an edit of this config. */
interface ParsedText {
  readonly typed: string
  readonly config: Config
  readonly patch: ConfigPatch
}
let lastParsed: ParsedText | null = null

/** Parses the typed text into an edit. `dispatch` calls it only once the actions are loaded. */
function parseIntoPatch(typed: string): ConfigPatch {
  const { config, view } = getWizardState()
  if (lastParsed?.typed === typed && lastParsed.config === config) return lastParsed.patch
  if (!loadedActionsModule) return {}
  const patch = loadedActionsModule.editFile(config, typed, view.valuesYaml)
  lastParsed = { typed, config, patch }
  return patch
}

/** Parses a long text and applies it in separate tasks, so that neither delays a frame. */
async function applyLongText(): Promise<void> {
  if (pendingText !== null) parseIntoPatch(pendingText)
  await yieldToEventLoop()
  flushEditorText()
}

/** The text in the values pane, valid or not. */
export const getEditorText = (): string =>
  pendingText ?? getWizardState().config.invalidText ?? getWizardState().view.valuesYaml

/** Makes the next edit a separate undo step. */
export function startUndoStep(): void {
  lastKeystrokeTime = Number.NEGATIVE_INFINITY
}

/** Applies typed text; a long text is applied after the next frame. Continuous typing is one undo step. */
export function editValues(typed: string): void {
  const isScheduled = pendingText !== null
  pendingText = typed
  if (typed.length < longTextChars) flushEditorText()
  else if (!isScheduled) runAfterNextFrame(() => void applyLongText())
}

/** Applies pending input immediately. */
export function flushEditorText(): void {
  if (pendingText === null) return
  const typed = pendingText
  pendingText = null
  const now = performance.now()
  if (now - lastKeystrokeTime > undoPauseMs) undoGroup++
  lastKeystrokeTime = now
  dispatch({ type: 'verbatim', patch: () => parseIntoPatch(typed) }, { undoGroup: `text ${undoGroup}` })
  lastParsed = null
}
