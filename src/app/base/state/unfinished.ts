import { useEffect, useEffectEvent } from 'react'
import { create } from 'zustand'
import { equals, isObject, type Json, type JsonObject, type Path } from '../../../core/index.ts'
import { current, subscribe, type WizardState } from './store.ts'

type Select = (state: WizardState) => Json | undefined

/** Text in a field that is not in the file. Plain JSON, so that it can be saved. */
export interface ValueToCorrect {
  /** The name of the field. */
  readonly name: string
  readonly title: string
  /** Why the text is invalid. */
  readonly message: string
  readonly step: string
  /** Unset if the field is not that of one setting. */
  readonly path?: Path
}

/** Invalid input of a field. */
interface Unfinished {
  /** Plain JSON, so that it can be saved. */
  readonly content: unknown
  /** The value that the input would replace. */
  readonly select: Select
  /** Whether its step still has the field. */
  readonly applies?: ((state: WizardState) => boolean) | undefined
  /** Without it, the input does not count in the status, and ends with the field. */
  readonly reminder?: ValueToCorrect | undefined
}

/** Input with the value that it was typed over. */
interface SavedInput {
  readonly content: unknown
  readonly value: Json | undefined
  readonly reminder: ValueToCorrect | undefined
}

/** Input of hidden fields by their names, with the function that stops watching the value. */
const kept = new Map<string, SavedInput & { readonly stop?: () => void }>()

/** Reads the input of each visible field. */
const visible = new Map<string, () => Unfinished | null>()

/** The fields, visible or not, that were left with invalid text. */
export const useValuesToCorrect = create<readonly ValueToCorrect[]>()(() => [])
export const valuesToCorrect = useValuesToCorrect.getState

function remind(name: string, reminder?: ValueToCorrect): void {
  const all = valuesToCorrect()
  if (all.find((one) => one.name === name)?.message === reminder?.message) return
  useValuesToCorrect.setState(
    [...all.filter((one) => one.name !== name), ...(reminder ? [reminder] : [])],
    true,
  )
}

/** The input that a field had when it was hidden or the page was reloaded; undefined if that was valid, or its value has changed. */
export function unfinishedInput(name: string, select: Select): unknown {
  const input = kept.get(name)
  return input && equals(input.value, select(current())) ? input.content : undefined
}

const saved = ({ content, select, reminder }: Unfinished): SavedInput => ({
  content,
  value: select(current()),
  reminder,
})

/** The invalid input of all fields, visible or not. */
export function unfinishedInputs(): ReadonlyMap<string, SavedInput> {
  const inputs = new Map<string, SavedInput>(kept)
  for (const [name, read] of visible) {
    const input = read()
    if (input) inputs.set(name, saved(input))
  }
  return inputs
}

const isReminder = (one: unknown): one is ValueToCorrect =>
  ['name', 'title', 'message', 'step'].every(
    (key) => typeof (one as JsonObject | undefined)?.[key] === 'string',
  )

/** Replaces the input of all hidden fields, for example with what was saved before a reload. */
export function restoreInputs(inputs: JsonObject): void {
  for (const name of kept.keys()) discardInput(name)
  for (const [name, input] of Object.entries(inputs)) {
    if (!isObject(input)) continue
    const reminder = isReminder(input['reminder']) ? input['reminder'] : undefined
    kept.set(name, { content: input['content'], value: input['value'], reminder })
    remind(name, reminder)
  }
}

function release(name: string): void {
  kept.get(name)?.stop?.()
  kept.delete(name)
}

/** Forgets the input of a hidden field, which then shows the value of the file again. */
export function discardInput(name: string): void {
  release(name)
  remind(name)
}

function keep(name: string, input: Unfinished): void {
  release(name)
  const now = saved(input)
  const stop = subscribe((state) => {
    if (!equals(input.select(state), now.value) || input.applies?.(state) === false) discardInput(name)
  })
  kept.set(name, { ...now, stop })
  remind(name, input.reminder)
}

/**
 * Keeps the invalid input of a field while that is hidden, and over a reload, until its value changes by other means. The input counts in the
 * status once the field has shown its error or was hidden, and so not while it is half typed.
 * @param read returns null if the input is valid
 */
export function useUnfinished(name: string, showsError: boolean, read: () => Unfinished | null): void {
  const latest = useEffectEvent(() => {
    const input = read()
    return input?.applies?.(current()) === false ? null : input
  })
  useEffect(() => {
    release(name)
    const readLatest = (): Unfinished | null => latest()
    visible.set(name, readLatest)
    return () => {
      if (visible.get(name) === readLatest) visible.delete(name)
      const input = latest()
      if (input?.reminder) keep(name, input)
      else remind(name)
    }
  }, [name])
  useEffect(() => {
    if (showsError || valuesToCorrect().some((one) => one.name === name)) remind(name, latest()?.reminder)
  })
}
