import { useEffect, useEffectEvent } from 'react'
import { equals, type Json } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { dismiss, type Notice, notify } from './notices.ts'
import { current, subscribe, type WizardState } from './store.ts'

/** Invalid input of a field. */
interface Unfinished {
  readonly content: unknown
  readonly title: string
  /** Why it is invalid. */
  readonly message: string
  /** The value that the input would replace. */
  readonly select: (state: WizardState) => Json | undefined
  /** Leads back to the field. */
  readonly open: () => void
}

/** Input of hidden fields by their names, with the function that stops watching the value and removes the notice. */
const kept = new Map<string, { readonly content: unknown; readonly end: () => void }>()

/** The input that a field had when it was hidden; undefined if that was valid. */
export const unfinishedInput = (name: string): unknown => kept.get(name)?.content

function drop(name: string): void {
  kept.get(name)?.end()
  kept.delete(name)
}

function keep(name: string, { content, title, message, select, open }: Unfinished): void {
  drop(name)
  const value = select(current())
  const stop = subscribe((state) => {
    if (!equals(select(state), value)) drop(name)
  })
  const notice: Notice = {
    tone: 'error',
    text: t`${title}: your input is not in the file. ${message}`,
    subject: title,
    action: { title: t`Go to the field`, onClick: open },
  }
  notify(notice)
  const end = (): void => {
    stop()
    dismiss(notice)
  }
  kept.set(name, { content, end })
}

/**
 * When a field is hidden, keeps its invalid input and shows a notice, until the field is back or its value changes by other means.
 * @param read returns null if the input is valid
 */
export function useUnfinished(name: string, read: () => Unfinished | null): void {
  const latest = useEffectEvent(read)
  useEffect(() => {
    drop(name)
    return () => {
      const input = latest()
      if (input) keep(name, input)
    }
  }, [name])
}
