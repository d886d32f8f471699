import { use, useMemo } from 'react'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { createOptionCodec } from './codecs.ts'
import type { ControlProps } from './controls.tsx'
import { formatOptionLabel } from './entry-texts.ts'
import { controlMessages } from './messages.ts'
import { useSettingInput } from './use-setting.ts'
import { SettingFrame } from './SettingFrame.tsx'
import { FieldLayoutContext } from './field-layout.ts'

// The form control that selects one of the values that Kubernetes or the chart accepts for a setting. It is a
// row of buttons, or a drop-down if there are many options or the field is in a table.

interface Option {
  readonly value: string
  readonly label: string
}

/**
 * The values that must have an option, even if the field does not list them. An empty string means "not set".
 */
interface RequiredValues {
  readonly defaultValue: string
  readonly currentValue: string
}

/** The options of a setting that takes a boolean or a string, if its field names no others. */
const booleanOrAutoValues = ['auto', 'true', 'false']

const maxButtonCount = 4

export function OptionField({ setting, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createOptionCodec(setting), [setting])
  const { content: currentValue, error, onChange, onBlur, onReset } = useSettingInput(setting, codec, entry)
  const { tableCell } = use(FieldLayoutContext)
  const defaultValue = codec.toContent(setting.default)
  const { usesButtons, options } = planControl(entry, { defaultValue, currentValue }, Boolean(tableCell))
  const selectedOptionValue = findOptionValue(options, currentValue, entry)
  const descriptionIds = ids.describedBy({ hasError: false })
  return (
    <SettingFrame
      id={ids.control}
      entry={entry}
      setting={setting}
      error={error}
      onReset={onReset}
      hasSeveralInputs={usesButtons}
    >
      {usesButtons ? (
        <SegmentedControl
          name={ids.control}
          options={options}
          value={selectedOptionValue}
          labelledBy={ids.title}
          describedBy={descriptionIds}
          isDefault={currentValue === defaultValue}
          onChange={onChange}
          onBlur={onBlur}
        />
      ) : (
        <SelectInput
          id={ids.control}
          value={selectedOptionValue}
          options={options.map((option) => markIfDefault(option, defaultValue))}
          aria-describedby={descriptionIds}
          onChange={(event) => onChange(event.target.value)}
          onBlur={onBlur}
        />
      )}
    </SettingFrame>
  )
}

/** Decides between buttons and a drop-down, and lists the options to show. */
function planControl(
  entry: FieldEntry,
  { defaultValue, currentValue }: RequiredValues,
  isInTable: boolean,
): { readonly usesButtons: boolean; readonly options: readonly Option[] } {
  // The kind of control must not change when the user selects a value. So we count the options that the field
  // has while its default is selected.
  const optionsAtDefault = buildOptions(entry, { defaultValue, currentValue: defaultValue })
  const usesButtons = !isInTable && optionsAtDefault.length <= maxButtonCount
  // Buttons need no option for "not set", because they show it by having nothing selected.
  const isUnset = currentValue === ''
  if (usesButtons && isUnset) return { usesButtons, options: optionsAtDefault }
  return { usesButtons, options: buildOptions(entry, { defaultValue, currentValue }) }
}

/**
 * Returns the value of the option that stands for `value`. It can differ, because values with the same label
 * share one option.
 */
function findOptionValue(options: readonly Option[], value: string, entry: FieldEntry): string {
  const label = formatOptionLabel(value, entry)
  return options.find((option) => option.label === label)?.value ?? value
}

/**
 * Lists the options of a field. If the default or the current value is not among them, such as an unknown
 * value from a link or file, it is added at the end.
 */
function buildOptions(entry: FieldEntry, { defaultValue, currentValue }: RequiredValues): readonly Option[] {
  const values = new Set([...(entry.options ?? booleanOrAutoValues), defaultValue, currentValue])
  // A field may list "not set" as an option. If the setting has a default, "not set" means the same as that
  // default, so it is offered only while it is selected.
  const hasDefault = defaultValue !== ''
  const isSet = currentValue !== ''
  if (hasDefault && isSet) values.delete('')

  // Values with the same label mean the same, so the first one stands for all of them.
  const optionsByLabel = new Map<string, Option>()
  for (const value of values) {
    const label = formatOptionLabel(value, entry)
    if (!optionsByLabel.has(label)) optionsByLabel.set(label, { value, label })
  }
  return [...optionsByLabel.values()]
}

/** Adds "(default)" to the label of the default. The label of the empty option says so already. */
function markIfDefault(option: Option, defaultValue: string): Option {
  if (option.value !== defaultValue || option.value === '') return option
  return { ...option, label: controlMessages.markAsDefault(option.label) }
}
