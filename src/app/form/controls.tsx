import { useMemo } from 'react'
import type { Field } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { Segments } from '../../ui/Choices.tsx'
import { SelectInput, NumberInput, TextInput, type FieldIds } from '../../ui/Field.tsx'
import { CheckList, ListInput, MapInput, Switch } from '../../ui/ListInput.tsx'
import { Stepper } from '../../ui/Stepper.tsx'
import { SuggestInput } from '../../ui/SuggestInput.tsx'
import { ToFillIn } from '../../ui/ToFillIn.tsx'
import type { FieldEntry } from '../../wizard/step.ts'
import { useJson, useWizard } from '../base/store.ts'
import { listCodec, badLines, mapCodec, choiceCodec, textCodec, switchCodec, optionWords } from './codecs.ts'
import { formMessages, messages } from './messages.ts'
import { useValueField, printDefault } from './use-field.ts'
import { ValueField } from './ValueField.tsx'

export function CheckField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => listCodec(facts.default), [facts])
  const { content, error, change, reset } = useValueField(facts, codec, entry)
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset} group>
      <CheckList
        options={entry.options ?? []}
        values={content}
        labelledBy={ids.title}
        describedBy={ids.describedBy(false)}
        // An empty selection unsets the value, so the default applies and is shown.
        onChange={(values) => (values.length > 0 ? change(values) : reset())}
      />
    </ValueField>
  )
}

/** First entry of a YAML example: `- --v=3`. */
const firstEntry = (example: string | undefined): string | undefined => example?.match(/^- (.+)$/m)?.[1]

export function ListField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => listCodec(facts.default), [facts])
  const { content, error, change, reset } = useValueField(facts, codec, entry)
  const example = firstEntry(entry.example)
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset} group wide>
      <ListInput
        itemName={messages.item()}
        values={content}
        placeholder={example && messages.example(example)}
        labelledBy={ids.title}
        describedBy={ids.describedBy(error !== null)}
        onChange={change}
      />
    </ValueField>
  )
}

export function MapField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const { content, error, change, onFocus, onBlur, reset } = useValueField(facts, mapCodec, entry)
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset} group wide>
      <MapInput
        itemName={messages.item()}
        lines={content}
        badKeys={badLines(content)}
        labelledBy={ids.title}
        describedBy={ids.describedBy(error !== null)}
        onChange={change}
        onFocus={onFocus}
        onBlur={onBlur}
      />
    </ValueField>
  )
}

/** Options without duplicate labels, because several values can mean the same. Includes unknown values from links and files. */
function optionsOf(entry: FieldEntry, fallback: string, content: string) {
  const values = [...new Set([fallback, ...(entry.options ?? ['auto', 'true', 'false']), content])]
  const order = (value: string): number => {
    const index = (entry.options ?? ['auto', 'true', 'false']).indexOf(value)
    return index < 0 ? values.length : index
  }
  const all = values
    .toSorted((one, other) => order(one) - order(other))
    .map((value) => ({ value, label: optionWords(value, entry, fallback) }))
  return all.filter(({ label }, index) => all.findIndex((one) => one.label === label) === index)
}

/** With more options, a select replaces the buttons. */
const mostSegments = 4

/** Selects one of the values that Kubernetes or the chart accepts. */
export function OptionField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => choiceCodec(facts), [facts])
  const { content, error, change, onBlur, reset } = useValueField(facts, codec, entry)
  const fallback = codec.write(undefined)
  const options = optionsOf(entry, fallback, content)
  const isShort = options.length <= mostSegments
  const name = optionWords(content, entry, fallback)
  const value = options.find(({ label }) => label === name)?.value ?? content
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset} group={isShort}>
      {isShort ? (
        <Segments
          name={ids.control}
          options={options}
          value={value}
          labelledBy={ids.title}
          describedBy={ids.describedBy(false)}
          isDefault={content === fallback}
          onChange={change}
          onBlur={onBlur}
        />
      ) : (
        <SelectInput
          id={ids.control}
          value={value}
          options={options}
          aria-describedby={ids.describedBy(false)}
          onChange={(event) => change(event.target.value)}
          onBlur={onBlur}
        />
      )}
    </ValueField>
  )
}

/** Placeholder: the default if there is one, otherwise an example or "not set". */
function placeholder(facts: Field, { example, lens }: FieldEntry): string {
  const fallback = lens ? lens.usual : facts.default
  const shown = fallback === undefined || fallback === '' ? undefined : printDefault(fallback)
  if (shown !== undefined) return shown
  return example ? t`e.g. ${example}` : t`not set`
}

/** Text input with suggestions. */
export function SuggestField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => textCodec(entry.lens ?? facts, entry.format), [facts, entry])
  const { content, error, change, onFocus, onBlur, reset } = useValueField(facts, codec, entry)
  const suggestions = useJson(
    (state) =>
      entry.suggestions?.(state.config, state.catalog) ??
      entry.common?.map((value) => ({ value, note: '' })) ??
      [],
  )
  const input = {
    id: ids.control,
    value: content,
    placeholder: placeholder(facts, entry),
    mono: entry.format !== 'quantity',
    invalid: error !== null,
    'aria-describedby': ids.describedBy(error !== null),
    onFocus,
    onBlur,
  }
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset}>
      {suggestions.length > 0 ? (
        <SuggestInput {...input} suggestions={suggestions} onChange={change} />
      ) : (
        <TextInput {...input} onChange={(event) => change(event.target.value)} />
      )}
    </ValueField>
  )
}

/** A small number with plus and minus. */
export function StepperField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => textCodec(facts, entry.format), [facts, entry])
  const { content, error, change, onFocus, onBlur, reset } = useValueField(facts, codec, entry)
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset}>
      <Stepper
        id={ids.control}
        label={entry.title}
        value={content}
        fallback={codec.write(facts.default)}
        least={entry.format === 'positive' ? 1 : 0}
        invalid={error !== null}
        describedBy={ids.describedBy(error !== null)}
        onChange={change}
        onFocus={onFocus}
        onBlur={onBlur}
      />
    </ValueField>
  )
}

/** Switch that shows the effective value and whether it is the default. */
export function SwitchField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => switchCodec(facts.default), [facts])
  const { content, error, change, onBlur, reset } = useValueField(facts, codec, entry)
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset}>
      <Switch
        id={ids.control}
        checked={content}
        aria-labelledby={ids.title}
        aria-describedby={ids.describedBy(false)}
        onChange={(event) => change(event.target.checked)}
        onBlur={onBlur}
      />
    </ValueField>
  )
}

export function TextField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => textCodec(entry.lens ?? facts, entry.format), [facts, entry])
  const { content, error, change, onFocus, onBlur, reset } = useValueField(facts, codec, entry)
  const { type } = entry.lens ?? facts
  const isOpen = useWizard(({ view }) =>
    view.openValues.some(({ path }) => path.join('.') === facts.path.join('.')),
  )
  const isNumber = type === 'integer' || type === 'number'
  const Input = isNumber ? NumberInput : TextInput
  // Addresses and connection strings need the whole width.
  const isLong = !isNumber && Math.max(content.length, entry.example?.length ?? 0) > 28
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset} wide={isLong}>
      <ToFillIn id={`${ids.control}-open`} label={isOpen && content === '' ? formMessages.toFillIn() : null}>
        <Input
          id={ids.control}
          value={content}
          unit={entry.unit}
          placeholder={isOpen ? undefined : placeholder(facts, entry)}
          mono={!isNumber && entry.format !== 'quantity'}
          invalid={error !== null}
          aria-describedby={ids.describedBy(error !== null)}
          onChange={(event) => change(event.target.value)}
          onFocus={onFocus}
          onBlur={onBlur}
        />
      </ToFillIn>
    </ValueField>
  )
}

/** Props that every field control receives. */
export interface ControlProps {
  readonly facts: Field
  readonly entry: FieldEntry
  readonly ids: FieldIds
}
