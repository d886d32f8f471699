import { useState } from 'react'
import type { Json, Parsed } from '../../../core/index.ts'
import type { TextEntry } from '../../../wizard/form/step.ts'
import { currentAddress } from '../routing/route.ts'
import { current as currentState, type WizardState } from './store.ts'
import { unfinishedInput, useUnfinished } from './unfinished.ts'
import { whenReleased } from '../loading/when-released.ts'
import { dispatch, useIsBehind } from './dispatch.ts'

/** Extends a format to accept empty text as null. */
export const orEmpty =
  <Value>(parse: (text: string) => Parsed<Value>) =>
  (text: string): Parsed<Value | null> =>
    text === '' ? { ok: true, value: null } : parse(text)

type Plain = string | number | null

interface DraftOptions<Value extends Plain> {
  /** Unique, and the same in every language. */
  readonly name: string
  /** The value in the config. */
  readonly value: Value
  readonly parse: (text: string) => Parsed<Value>
  /** Writes a valid input to the config. */
  readonly write: (value: Value) => void
  /** For a field on a step, whose invalid text is kept while the user is elsewhere. */
  readonly field?: {
    readonly title: string
    readonly select: (state: WizardState) => Json | undefined
    /** Whether its step still has the field. */
    readonly applies?: (state: WizardState) => boolean
  }
}

interface DraftInput {
  readonly text: string
  /** Error message after the field lost focus. The text stays in the field, and the config keeps its value. */
  readonly error: string | null
  readonly onChange: (text: string) => void
  readonly onBlur: () => void
}

interface Draft {
  readonly text: string
  /** The step on which it was typed. */
  readonly address: string
  /** The config value when typing began. */
  readonly over: string
  /** The field has lost focus with invalid text. From then on, the error updates on every keystroke. */
  readonly wasLeft: boolean
}

const shown = (value: Plain): string => (value === null ? '' : String(value))

/**
 * A text field for a config value. Its text is discarded if the value changes elsewhere: by undo, a preset or a fix. The first step is shown
 * before react-hook-form is loaded, which the fields of all other steps use.
 */
export function useDraft<Value extends Plain>({
  name,
  value,
  parse,
  write,
  field,
}: DraftOptions<Value>): DraftInput {
  const select = field?.select ?? (() => value)
  const [draft, setDraft] = useState(() => (unfinishedInput(name, select) as Draft | undefined) ?? null)
  const isWaiting = useIsBehind()
  const current = isWaiting || draft?.over === shown(value) ? draft : null
  const parsed = current && parse(current.text)
  const reason = parsed && !parsed.ok ? parsed.reason : null
  const error = current?.wasLeft ? reason : null
  useUnfinished(name, error !== null, () =>
    reason !== null
      ? {
          content: { ...current, wasLeft: true },
          select,
          applies: field?.applies,
          reminder: field && { name, title: field.title, message: reason, step: current?.address || 'start' },
        }
      : null,
  )
  const onChange = (text: string): void => {
    const result = parse(text)
    setDraft({
      text,
      address: currentAddress(),
      over: shown(result.ok ? result.value : value),
      wasLeft: current?.wasLeft ?? false,
    })
    if (result.ok) write(result.value)
  }
  const onBlur = (): void =>
    whenReleased(() => setDraft(current && reason !== null ? { ...current, wasLeft: true } : null))
  return { text: current?.text ?? shown(value), error, onChange, onBlur }
}

/** Connects a text of a set-up to a field. */
export const bindText = (entry: TextEntry, undoGroup: string) => ({
  select: entry.read,
  parse: (text: string) => entry.parse(text, currentState()),
  write: (text: string) =>
    dispatch({ type: 'field', edits: (input) => entry.write(input, text) }, { undoGroup }),
})
