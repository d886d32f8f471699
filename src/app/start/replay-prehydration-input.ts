import { writeReleaseField } from '../base/components/NameField.tsx'
import { choosePurpose } from '../base/components/Purpose.tsx'
import { showSearchResults } from '../base/routing/setting-address.ts'
import { dispatchAnswer } from '../base/state/dispatch.ts'

// The first step is prerendered, so a visitor can use its inputs before React has started. This file applies
// that early input.

/** Radio buttons are listed by their name, other fields by their ID. */
const handlersByInputKey: Readonly<Record<string, (value: string) => void>> = {
  'start-platform': (platform) => dispatchAnswer('platform', platform),
  'starting-point': (answer) => dispatchAnswer('preset', answer),
  'release-name': (text) => writeReleaseField('name', text),
  'release-namespace': (text) => writeReleaseField('namespace', text),
  'release-purpose': choosePurpose,
  search: showSearchResults,
}

type FormInput = HTMLInputElement | HTMLSelectElement

/** Checks whether an input differs from the prerendered HTML. Only a select has `options`. */
function isChanged(input: FormInput): boolean {
  if ('options' in input) return !input.selectedOptions[0]?.defaultSelected
  return input.type === 'radio' ? input.checked && !input.defaultChecked : input.value !== input.defaultValue
}

/**
 * Applies what the visitor has entered so far. Call this function at the moment when React commits the
 * hydration: an earlier call could miss further input, and the next render overwrites the inputs.
 */
export function replayPrehydrationInput(root: HTMLElement): void {
  const changedInputs = [...root.querySelectorAll<FormInput>('input, select')].filter(isChanged)
  for (const input of changedInputs) {
    const inputKey = input.type === 'radio' ? input.name : input.id
    const applyValue = handlersByInputKey[inputKey]
    applyValue?.(input.value)
  }
}
