import { use, useMemo, useState } from 'react'
import { type ChartSetting, getAtPath } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { SelectInput, NumberInput, TextInput, type FieldIds } from '../../ui/Field.tsx'
import { keepIndentation } from '../../ui/keep-indentation.ts'
import { CheckList, Switch, YamlInput } from '../../ui/ListInput.tsx'
import { Stepper } from '../../ui/Stepper.tsx'
import { SuggestInput } from '../../ui/SuggestInput.tsx'
import { ToFillIn } from '../../ui/ToFillIn.tsx'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { findFirstIssue } from '../base/form/field.ts'
import { runAfterMouseRelease } from '../base/loading/when-released.ts'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import {
  type ControlCodec,
  createListCodec,
  createChoiceCodec,
  createTextCodec,
  createSwitchCodec,
  formatOptionLabel,
} from './codecs.ts'
import { formMessages, messages } from './messages.ts'
import { useValueField, formatDefaultValue } from './use-setting.ts'
import { ValueField } from './ValueField.tsx'
import { FieldLayoutContext } from './field-layout.ts'

// The form controls for chart settings: checkboxes, options, steppers, switches and text. Each gets `facts`
// (what the chart's schema says about the setting) and `entry` (the definition of its field).

export function CheckField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createListCodec(facts.default), [facts])
  const { content, error, change, reset } = useValueField(facts, codec, entry)
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset} group>
      <CheckList
        options={entry.options ?? []}
        values={content}
        labelledBy={ids.title}
        describedBy={ids.describedBy({ hasError: false })}
        // An empty selection unsets the value, so the default applies and is shown.
        onChange={(values) => (values.length > 0 ? change(values) : reset())}
      />
    </ValueField>
  )
}

/** The options of a setting that takes a boolean or a string, if its field names no others. */
const booleanOrAutoOptions = ['auto', 'true', 'false']

/**
 * Options without duplicate labels, because several values can mean the same. The default (`fallback`) and
 * the current `content` are included, even if they are unknown values from a link or file.
 */
function buildOptions(entry: FieldEntry, fallback: string, content: string) {
  const knownValues = entry.options ?? booleanOrAutoOptions
  const values = [...new Set([fallback, ...knownValues, content])]
  const findPosition = (value: string): number => {
    const index = knownValues.indexOf(value)
    return index < 0 ? values.length : index
  }
  const options = values
    // Drop the empty option if the chart has a default, because both would mean the same.
    .filter((value) => value !== '' || fallback === '' || content === '')
    .toSorted((a, b) => findPosition(a) - findPosition(b))
    .map((value) => ({ value, label: formatOptionLabel(value, entry) }))
  return options.filter(({ label }, index) => options.findIndex((option) => option.label === label) === index)
}

/** With more options, and in a table, a select replaces the buttons. */
const maxSegments = 4

/** Selects one of the values that Kubernetes or the chart accepts. */
export function OptionField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createChoiceCodec(facts), [facts])
  const { content, error, change, onBlur, reset } = useValueField(facts, codec, entry)
  const fallback = codec.write(undefined)
  const standardOptions = buildOptions(entry, fallback, fallback)
  const { tableCell } = use(FieldLayoutContext)
  const usesSegments = !tableCell && standardOptions.length <= maxSegments
  // Segmented buttons need no option for an empty value: they show it by having nothing selected.
  const options = usesSegments && content === '' ? standardOptions : buildOptions(entry, fallback, content)
  // Several values can share a label, so select the option with the label of the content.
  const name = formatOptionLabel(content, entry)
  const value = options.find(({ label }) => label === name)?.value ?? content
  return (
    <ValueField
      id={ids.control}
      entry={entry}
      facts={facts}
      error={error}
      onReset={reset}
      group={usesSegments}
    >
      {usesSegments ? (
        <SegmentedControl
          name={ids.control}
          options={options}
          value={value}
          labelledBy={ids.title}
          describedBy={ids.describedBy({ hasError: false })}
          isDefault={content === fallback}
          onChange={change}
          onBlur={onBlur}
        />
      ) : (
        <SelectInput
          id={ids.control}
          value={value}
          options={options.map((option) =>
            option.value === fallback && option.value !== ''
              ? { ...option, label: messages.byDefault(option.label) }
              : option,
          )}
          aria-describedby={ids.describedBy({ hasError: false })}
          onChange={(event) => change(event.target.value)}
          onBlur={onBlur}
        />
      )}
    </ValueField>
  )
}

const formatExample = ({ example }: FieldEntry): string | undefined => example && t`e.g. ${example}`

/** Placeholder: the default if there is one, otherwise an example or "not set". */
function choosePlaceholder(facts: ChartSetting, entry: FieldEntry): string {
  const fallback = entry.lens ? entry.lens.defaultValue : facts.default
  const defaultText = fallback === undefined || fallback === '' ? undefined : formatDefaultValue(fallback)
  if (defaultText !== undefined) return defaultText
  return formatExample(entry) || t`not set`
}

/**
 * Whether the setting is null in the values. Null deletes the chart default, so the placeholder must not show
 * that default.
 */
const useIsNull = ({ path }: ChartSetting): boolean =>
  useWizard(({ view }) => getAtPath(view.minimalOverrides, path) === null)

/** A small number with plus and minus. */
export function StepperField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createTextCodec(facts, entry.format), [facts, entry])
  const { content, error, change, onFocus, onBlur, reset } = useValueField(facts, codec, entry)
  const isNull = useIsNull(facts)
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset}>
      <Stepper
        id={ids.control}
        label={entry.title}
        value={content}
        fallback={isNull ? '' : codec.write(facts.default)}
        least={entry.format === 'positive' ? 1 : 0}
        invalid={error !== null}
        describedBy={ids.describedBy({ hasError: error !== null })}
        onChange={change}
        onFocus={onFocus}
        onBlur={onBlur}
      />
    </ValueField>
  )
}

/** Switch that shows the effective value and whether it is the default. */
export function SwitchField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createSwitchCodec(facts.default), [facts])
  const { content, error, change, onBlur, reset } = useValueField(facts, codec, entry)
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset}>
      <Switch
        id={ids.control}
        checked={content}
        aria-labelledby={ids.title}
        aria-describedby={ids.describedBy({ hasError: false })}
        onChange={(event) => change(event.target.checked)}
        onBlur={onBlur}
      />
    </ValueField>
  )
}

const maxNarrowChars = 26
/** A longer text gets a field of full width. */
/** One line of text or a number, with a list if the field has suggestions. */
export function TextField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createTextCodec(entry.lens ?? facts, entry.format), [facts, entry])
  const { content, error, correction, change, onFocus, onBlur, reset } = useValueField(facts, codec, entry)
  const suggestions = useDeepEqualSelector(
    ({ config, catalog }) => entry.suggestions?.(config, catalog) ?? [],
  )
  // `openValues` are the required values that the user has yet to fill in. A lens edits one key below the
  // path.
  const mustBeFilledIn = useWizard(({ view }) =>
    view.valuesToFill.some(({ path }) =>
      [facts.path.join('.'), `${entry.path}.${entry.lens?.partName}`].includes(path.join('.')),
    ),
  )
  const { type } = entry.lens ?? facts
  const isNumber = type === 'integer' || type === 'number'
  const Input = isNumber ? NumberInput : TextInput
  const isNull = useIsNull(facts)
  // Addresses and connection strings need the full width. Widening moves the field, so its width is frozen
  // while it has the focus.
  const needsWidth =
    !isNumber && Math.max(content.length, choosePlaceholder(facts, entry).length) > maxNarrowChars
  const [widthAtFocus, setWidthAtFocus] = useState<boolean | null>(null)
  const isLong = widthAtFocus ?? needsWidth
  const input = {
    id: ids.control,
    value: content,
    placeholder: mustBeFilledIn || isNull ? formatExample(entry) : choosePlaceholder(facts, entry),
    mono: true,
    invalid: error !== null,
    'aria-describedby': ids.describedBy({ hasError: error !== null }),
    onFocus: () => {
      setWidthAtFocus(isLong)
      onFocus()
    },
    onBlur: () => {
      runAfterMouseRelease(() => setWidthAtFocus(null))
      onBlur()
    },
  }
  const advice = suggestions.find(
    ({ value, replacesHelpText }) => replacesHelpText && value === content,
  )?.note
  return (
    <ValueField
      id={ids.control}
      entry={advice ? { ...entry, help: advice } : entry}
      facts={facts}
      error={error}
      correction={correction}
      onReset={reset}
      wide={isLong}
    >
      <ToFillIn
        id={`${ids.control}-open`}
        label={mustBeFilledIn && content === '' ? formMessages.toFillIn() : null}
      >
        {suggestions.length > 0 ? (
          <SuggestInput {...input} suggestions={suggestions} onChange={change} />
        ) : (
          <Input {...input} unit={entry.unit} onChange={(event) => change(event.target.value)} />
        )}
      </ToFillIn>
    </ValueField>
  )
}

/** A string of several lines, exactly as it is typed. */
export function LinesField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createTextCodec({ ...facts, type: 'string' }, undefined), [facts])
  return <BoxField facts={facts} entry={entry} ids={ids} codec={codec} />
}

interface BoxFieldProps extends ControlProps {
  readonly codec: ControlCodec<string>
}

/**
 * A text area at full width. While it is empty, it shows the default, and offers to start from that or from
 * an example.
 */
export function BoxField({ facts, entry, ids, codec }: BoxFieldProps): React.JSX.Element {
  const { content, error, change, onFocus, onBlur, reset } = useValueField(facts, codec, entry)
  const issue = error === null ? null : findFirstIssue(codec.schema, content)
  const hasDefault = formatDefaultValue(facts.default) !== formatDefaultValue(undefined)
  const fallback = hasDefault ? codec.write(facts.default) : ''
  // An issue without a line is shown at the first line.
  const issueLine = issue && 'params' in issue ? issue.params?.['line'] : undefined
  const starterText = fallback || entry.example
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset} wide isBox>
      <YamlInput
        id={ids.control}
        value={content}
        placeholder={fallback ? `${messages.defaultComment()}\n${fallback}` : t`not set`}
        errorLine={issue ? Number(issueLine || 1) : null}
        aria-describedby={ids.describedBy({ hasError: error !== null })}
        onChange={(event) => change(event.target.value)}
        onKeyDown={keepIndentation}
        onFocus={onFocus}
        onBlur={onBlur}
      />
      {content === '' && starterText && (
        <Button variant="link" onClick={() => change(starterText)} aria-describedby={ids.title}>
          {fallback ? messages.startFromDefault() : messages.insertExample()}
        </Button>
      )}
    </ValueField>
  )
}

/** Props that every field control receives. */
export interface ControlProps {
  readonly facts: ChartSetting
  readonly entry: FieldEntry
  readonly ids: FieldIds
}
