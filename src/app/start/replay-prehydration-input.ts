import { writeName } from '../base/components/NameField.tsx'
import { choosePurpose } from '../base/components/Purpose.tsx'
import { search } from '../base/routing/setting-address.ts'
import { chooseStart } from '../base/state/starting-point.ts'

/** What the inputs of the first step do: radio buttons by their name, other fields by their ID. */
const actions: Readonly<Record<string, (value: string) => void>> = {
  'start-platform': (platform) => chooseStart('platform', platform),
  'starting-point': (preset) => chooseStart('preset', preset),
  'release-name': (text) => writeName('name', text),
  'release-namespace': (text) => writeName('namespace', text),
  'release-purpose': choosePurpose,
  search,
}

type Input = HTMLInputElement | HTMLSelectElement

function isChanged(input: Input): boolean {
  if ('options' in input) return !input.selectedOptions[0]?.defaultSelected
  return input.type === 'radio' ? input.checked && !input.defaultChecked : input.value !== input.defaultValue
}

/** Reads what the visitor chose on the prerendered page, of which React knows nothing. Returns a function that applies it. */
export function capturePrehydrationInput(root: HTMLElement): () => void {
  const chosen = [...root.querySelectorAll<Input>('input, select')]
    .filter(isChanged)
    .map(({ type, name, id, value }) => ({ key: type === 'radio' ? name : id, value }))
  return () => {
    for (const { key, value } of chosen) actions[key]?.(value)
  }
}
