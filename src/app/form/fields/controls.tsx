import { useMemo } from 'react'
import type { ChartSetting } from '../../../core/index.ts'
import type { FieldIds } from '../../../ui/Field.tsx'
import { CheckList, Switch } from '../../../ui/FormControls.tsx'
import { Stepper } from '../../../ui/Stepper.tsx'
import type { FieldEntry } from '../../../wizard/form/step.ts'
import { createCheckboxListCodec, createSwitchCodec } from '../codecs/codecs.ts'
import { createTextCodec } from '../codecs/text-codec.ts'
import { useIsSetToNull, useSettingInput } from './use-setting.ts'
import { SettingFrame } from './SettingFrame.tsx'

// The simple form controls for chart settings: a switch, a list of checkboxes and a stepper. Each has a
// codec, which converts between the value of the setting and the content of the control.

/** The props of every control for a chart setting. */
export interface ControlProps {
  /** What the chart says about the setting, such as its path, type and default. */
  readonly setting: ChartSetting
  /** How the form presents the setting, such as its title, help text and options. */
  readonly entry: FieldEntry
  /** The element IDs of the control, its label and its descriptions. */
  readonly ids: FieldIds
}

export function SwitchField({ setting, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createSwitchCodec(setting.default), [setting])
  const { content: isOn, error, onChange, onBlur, onReset } = useSettingInput(setting, codec, entry)
  return (
    <SettingFrame id={ids.control} entry={entry} setting={setting} error={error} onReset={onReset}>
      <Switch
        id={ids.control}
        checked={isOn}
        aria-labelledby={ids.title}
        aria-describedby={ids.describedBy({ hasError: false })}
        onChange={(event) => onChange(event.target.checked)}
        onBlur={onBlur}
      />
    </SettingFrame>
  )
}

/** Edits a list whose items come from a fixed set of options. */
export function CheckboxListField({ setting, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createCheckboxListCodec(setting.default), [setting])
  const { content: checkedOptions, error, onChange, onReset } = useSettingInput(setting, codec, entry)
  return (
    <SettingFrame
      id={ids.control}
      entry={entry}
      setting={setting}
      error={error}
      onReset={onReset}
      hasSeveralInputs
    >
      <CheckList
        options={entry.options ?? []}
        values={checkedOptions}
        labelledBy={ids.title}
        describedBy={ids.describedBy({ hasError: false })}
        // An empty selection unsets the value, so the default applies and is shown.
        onChange={(selection) => (selection.length > 0 ? onChange(selection) : onReset())}
      />
    </SettingFrame>
  )
}

/** Edits a small number with plus and minus buttons. */
export function StepperField({ setting, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createTextCodec(setting, entry.format), [setting, entry])
  const { content: text, error, onChange, onFocus, onBlur, onReset } = useSettingInput(setting, codec, entry)
  // In Helm, null deletes the chart default, so the control must not show that default.
  const isDefaultDeleted = useIsSetToNull(setting)
  const defaultText = isDefaultDeleted ? '' : codec.toContent(setting.default)
  const minimum = entry.format === 'positive' ? 1 : 0
  const hasError = error !== null
  return (
    <SettingFrame id={ids.control} entry={entry} setting={setting} error={error} onReset={onReset}>
      <Stepper
        id={ids.control}
        label={entry.title}
        value={text}
        defaultText={defaultText}
        min={minimum}
        isInvalid={hasError}
        describedBy={ids.describedBy({ hasError })}
        onChange={onChange}
        onFocus={onFocus}
        onBlur={onBlur}
      />
    </SettingFrame>
  )
}
