import { type Edit, type Field, get, type Json, toEdit } from '../../core/index.ts'
import type { ChoiceInput, FieldEntry } from './step.ts'

type Part = Pick<FieldEntry, 'lens' | 'mirrors'>

/** Helm merges a map with its default, but replaces a list. */
const wholeOf = ({ path, type }: Field, { config, view }: ChoiceInput): Json | undefined =>
  get(type === 'object' ? config.overrides : view.effective, path)

/** The value of a field; undefined if it is not set. */
export const readField = ({ lens }: Part, facts: Field, input: ChoiceInput): Json | undefined =>
  lens ? lens.read(wholeOf(facts, input)) : get(input.view.minimal, facts.path)

/** The edits for another value of a field, and of the settings that mirror it. Undefined resets it. */
export function writeField(
  { lens, mirrors }: Part,
  facts: Field,
  input: ChoiceInput,
  value: Json | undefined,
): readonly Edit[] {
  if (lens && mirrors) return writePart({ path: facts.path.join('.'), lens, mirrors }, input, value)
  const after = lens ? lens.write(wholeOf(facts, input), value) : value
  const others = (mirrors?.(input.config, input.view) ?? []).map((path) => path.split('.'))
  return [facts.path, ...others].map((path) => toEdit({ path, after }))
}

/** The edits that give a part the same value in a setting and its mirrors. Each keeps the rest of its own value. */
export const writePart = (
  { path, lens, mirrors }: Part & Pick<FieldEntry, 'path'>,
  { config, view }: ChoiceInput,
  value: Json | undefined,
): readonly Edit[] =>
  [path, ...(mirrors?.(config, view) ?? [])]
    .map((dotted) => dotted.split('.'))
    .map((keys) => toEdit({ path: keys, after: lens?.write(get(config.overrides, keys), value) }))
