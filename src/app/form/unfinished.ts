import { equals, type Json } from '../../core/index.ts'
import { dismiss, type Notice, notify } from '../base/notices.ts'
import { current, subscribe, type WizardState } from '../base/store.ts'

/** Invalid input of a field that is out of sight. */
interface Unfinished {
  readonly content: unknown
  /** Stops watching the value, and removes the notice. */
  readonly end: () => void
}

const byName = new Map<string, Unfinished>()

/** The input that a field had when it was hidden; undefined if that was valid. */
export const unfinishedInput = (name: string): unknown => byName.get(name)?.content

export function dropUnfinished(name: string): void {
  byName.get(name)?.end()
  byName.delete(name)
}

/** Keeps invalid input, and shows a notice about it, until its field is back or its value changes by other means. */
export function keepUnfinished(
  name: string,
  content: unknown,
  select: (state: WizardState) => Json | undefined,
  notice: Notice,
): void {
  dropUnfinished(name)
  const value = select(current())
  const stop = subscribe((state) => {
    if (!equals(select(state), value)) dropUnfinished(name)
  })
  notify(notice)
  const end = (): void => {
    stop()
    dismiss(notice)
  }
  byName.set(name, { content, end })
}
