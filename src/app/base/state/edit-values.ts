import type { Config, Patch } from '../../../core/index.ts'
import { afterFrame, yieldToMain } from '../loading/first-paint.tsx'
import { actionCode, dispatch } from './dispatch.ts'
import { current } from './store.ts'

/** Pause after which typing starts a new undo step, in milliseconds. */
const pause = 1000

/** Length from which parsing takes a noticeable part of a frame, so that the typed text is shown first. */
const long = 20_000

let lastKey = 0
let undoGroup = 0
let waiting: string | null = null

/** A typed text and its parsed values, as an edit of this config. */
interface Read {
  readonly typed: string
  readonly config: Config
  readonly patch: Patch
}
let lastRead: Read | null = null

/** Parses the typed text into an edit. `dispatch` calls it only once the actions are loaded. */
function patchOf(typed: string): Patch {
  const { config, view } = current()
  if (lastRead?.typed === typed && lastRead.config === config) return lastRead.patch
  if (!actionCode) return {}
  const patch = actionCode.editFile(config, typed, view.valuesYaml)
  lastRead = { typed, config, patch }
  return patch
}

/** Parses a long text and applies it in separate tasks, so that neither delays a frame. */
async function workThrough(): Promise<void> {
  if (waiting !== null) patchOf(waiting)
  await yieldToMain()
  settleValues()
}

/** The text in the values pane, valid or not. */
export const shownValues = (): string => waiting ?? current().config.invalidText ?? current().view.valuesYaml

/** Makes the next edit a separate undo step. */
export const startStep = (): void => void (lastKey = Number.NEGATIVE_INFINITY)

/** Applies typed text; a long text is applied after the next frame. Continuous typing is one undo step. */
export function editValues(typed: string): void {
  const isScheduled = waiting !== null
  waiting = typed
  if (typed.length < long) settleValues()
  else if (!isScheduled) afterFrame(() => void workThrough())
}

/** Applies pending input immediately. */
export function settleValues(): void {
  if (waiting === null) return
  const typed = waiting
  waiting = null
  const now = performance.now()
  if (now - lastKey > pause) undoGroup++
  lastKey = now
  dispatch({ type: 'verbatim', patch: () => patchOf(typed) }, { undoGroup: `text ${undoGroup}` })
  lastRead = null
}
