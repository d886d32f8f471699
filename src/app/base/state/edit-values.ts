import type { ConfigPatch, Config } from '../../../core/index.ts'
import { loadedActionsModule, dispatch } from './dispatch.ts'
import { getWizardState } from './store.ts'
import { yieldToEventLoop, runAfterNextFrame } from '../loading/scheduling.ts'

// Applies the text of the YAML editor to the config while the user types. A short text is applied at once. A
// long text is applied a moment later, so that typing stays smooth.

/** After a pause of this length, typing starts a new undo step. */
const undoPauseMs = 1000

/** Parsing a text of this many characters takes a noticeable part of a frame. */
const minLongTextLength = 20_000

/** The undo step that is being typed. Changes with the same `number` are undone together. */
const undoStep = { number: 0, lastKeystrokeMs: 0, isClosed: false }

/** The editor's text if it is not applied to the config yet; otherwise null. */
let pendingText: string | null = null

/** The patch that `text` makes to `config`. It lets a long text be parsed before it is applied. */
interface CachedPatch {
  readonly text: string
  readonly config: Config
  readonly patch: ConfigPatch
}
let cachedPatch: CachedPatch | null = null

/** Takes the editor's new text and applies it to the config, at once or after the next frame. */
export function handleEditorTextChange(text: string): void {
  const isAlreadyScheduled = pendingText !== null
  pendingText = text
  if (text.length < minLongTextLength) {
    applyEditorTextToConfig()
  } else if (!isAlreadyScheduled) {
    runAfterNextFrame(() => void applyLongText())
  }
}

/** Applies the pending text immediately, if there is one. */
export function applyEditorTextToConfig(): void {
  if (pendingText === null) return
  const text = pendingText
  pendingText = null
  const undoStepNumber = assignKeystrokeToUndoStep()
  dispatch(
    { type: 'edit-without-follow-ups', patch: () => parseAndCachePatch(text) },
    { undoGroup: `text ${undoStepNumber}` },
  )
  cachedPatch = null
}

/** Returns the text that the editor shows, valid or not. */
export function getEditorText(): string {
  return pendingText ?? getWizardState().config.invalidText ?? getWizardState().view.valuesYaml
}

/** Makes the next change of the text a separate undo step. */
export function startUndoStep(): void {
  undoStep.isClosed = true
}

/** Returns the number of the undo step for a keystroke that happens now. Continuous typing is one step. */
function assignKeystrokeToUndoStep(): number {
  const nowMs = performance.now()
  const hasTypingPaused = nowMs - undoStep.lastKeystrokeMs > undoPauseMs
  if (undoStep.isClosed || hasTypingPaused) undoStep.number++
  undoStep.isClosed = false
  undoStep.lastKeystrokeMs = nowMs
  return undoStep.number
}

/** Parses a long text and applies it in separate tasks, so that neither delays a frame. */
async function applyLongText(): Promise<void> {
  // The first task parses the text. The second task finds the patch in the cache, and only has to apply it.
  if (pendingText !== null) parseAndCachePatch(pendingText)
  await yieldToEventLoop()
  applyEditorTextToConfig()
}

/** Returns the patch that gives the config the values in `text`, and caches it. */
function parseAndCachePatch(text: string): ConfigPatch {
  const { config, view } = getWizardState()
  if (cachedPatch?.text === text && cachedPatch.config === config) return cachedPatch.patch
  // The parser is loaded lazily, and `dispatch` waits for it. Only `applyLongText` can get here earlier, and
  // it ignores the result, so an empty patch is harmless.
  if (!loadedActionsModule) return {}
  const textBeforeTyping = view.valuesYaml
  const patch = loadedActionsModule.buildEditorChangePatch(config, text, textBeforeTyping)
  cachedPatch = { text, config, patch }
  return patch
}
