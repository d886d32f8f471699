import { create } from 'zustand'
import type { Config } from '../../../core/index.ts'
import { useWizard, type WizardState } from './store.ts'

/** The last answer that was given on the present step. */
export interface LastChoice {
  readonly control: string
  readonly before: WizardState
  readonly after: Config
}

const store = create<LastChoice | null>()(() => null)

export const rememberChoice = (choice: LastChoice | null): void => store.setState(choice, true)

/** Null unless this control gave the last answer, and it was not undone. Typing leaves it, so that no field moves. */
export function useLastChoice(control: string): LastChoice | null {
  const last = store((choice) => (choice?.control === control ? choice : null))
  const isInForce = useWizard(({ config }) => config.aside === last?.after.aside)
  return isInForce ? last : null
}
