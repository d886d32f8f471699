import { useMemo, useState } from 'react'
import type { ChartSetting, DerivedView } from '../../../core/index.ts'
import { NumberInput, TextInput } from '../../../ui/Field.tsx'
import { SuggestInput } from '../../../ui/SuggestInput.tsx'
import { MissingValueMarker } from '../../../ui/MissingValueMarker.tsx'
import type { FieldEntry } from '../../../wizard/form/step.ts'
import { deferDuringClick } from '../../base/loading/defer-during-click.ts'
import { settlePendingEdit, useDeepEqualSelector, useWizard } from '../../base/state/store.ts'
import type { ControlProps } from './controls.tsx'
import { listSuggestions } from '../downgrades.ts'
import { formatDefaultValue } from '../entry-texts.ts'
import { controlMessages, formMessages } from '../messages.ts'
import { createTextCodec } from '../codecs/text-codec.ts'
import { useIsSetToNull, useSettingInput } from './use-setting.ts'
import { SettingFrame } from './SettingFrame.tsx'
import { secretPlaceholder } from '../../../core/index.ts'

// The form control for one line of text or a number, with a list if the field has suggestions. A field with a
// "lens" edits only a part of its setting, such as one flag in a list, and that part has its own type and
// default.

/** A longer text, such as an address or a connection string, gets a field of full width. */
const maxNarrowTextLength = 26

export function SingleLineField({ setting, entry, ids }: ControlProps): React.JSX.Element {
  // The codec converts between the text in the input and the value of the setting.
  const codec = useMemo(() => createTextCodec(entry.lens ?? setting, entry.format), [setting, entry])
  const {
    content: text,
    error,
    suggestedFix,
    onChange,
    onChoose,
    onFocus,
    onBlur,
    onReset,
  } = useSettingInput(setting, codec, entry)
  const suggestions = useDeepEqualSelector((state) => listSuggestions(entry, state))
  const mustBeFilledIn = useWizard(({ view }) => isRequiredValueMissing(setting, entry, view))
  // In Helm, null deletes the chart default, so the placeholder must not show that default.
  const isDefaultDeleted = useIsSetToNull(setting)

  const { type } = entry.lens ?? setting
  const isNumber = type === 'integer' || type === 'number'
  const usualPlaceholder = choosePlaceholder(setting, entry)
  const hasLongText = !isNumber && Math.max(text.length, usualPlaceholder.length) > maxNarrowTextLength
  const { isFullWidth, freezeWidth, releaseWidth } = useFreezableWidth({ hasLongText })
  const hasError = error !== null
  const lacksSecret = text.includes(secretPlaceholder)
  const inputProps = {
    id: ids.control,
    value: text,
    placeholder: mustBeFilledIn || isDefaultDeleted ? formatExample(entry) : usualPlaceholder,
    mono: true,
    invalid: hasError || lacksSecret,
    'aria-describedby': ids.describedBy({ hasError }),
    onFocus: () => {
      freezeWidth()
      onFocus()
    },
    onBlur: () => {
      releaseWidth()
      onBlur()
    },
  }
  const PlainInput = isNumber ? NumberInput : TextInput
  const fillInBadgeLabel = mustBeFilledIn && text === '' ? formMessages.toFillIn() : null
  return (
    <SettingFrame
      id={ids.control}
      entry={entry}
      setting={setting}
      error={error}
      suggestedFix={suggestedFix}
      onReset={onReset}
      isFullWidth={isFullWidth}
    >
      <MissingValueMarker id={`${ids.control}-open`} label={fillInBadgeLabel}>
        {suggestions.length > 0 ? (
          // A screen reader reads the description when the list closes, so it must not follow a frame later.
          <SuggestInput
            {...inputProps}
            suggestions={suggestions}
            onChange={onChange}
            onChoose={onChoose}
            onChosen={settlePendingEdit}
          />
        ) : (
          <PlainInput {...inputProps} unit={entry.unit} onChange={(event) => onChange(event.target.value)} />
        )}
      </MissingValueMarker>
    </SettingFrame>
  )
}

/** Whether the field edits a required value that the user has yet to fill in. */
function isRequiredValueMissing(setting: ChartSetting, entry: FieldEntry, view: DerivedView): boolean {
  const editedPaths = [setting.path.join('.')]
  if (entry.lens) editedPaths.push(`${entry.path}.${entry.lens.partName}`)
  return view.valuesToFill.some(({ path }) => editedPaths.includes(path.join('.')))
}

/** Returns the default if there is one, otherwise an example or "not set". */
function choosePlaceholder(setting: ChartSetting, entry: FieldEntry): string {
  const defaultValue = entry.lens ? entry.lens.defaultValue : setting.default
  const hasDefault = defaultValue !== undefined && defaultValue !== ''
  const defaultText = hasDefault ? formatDefaultValue(defaultValue) : undefined
  if (defaultText !== undefined) return defaultText
  return formatExample(entry) || controlMessages.notSetPlaceholder()
}

function formatExample({ example }: FieldEntry): string | undefined {
  return example && controlMessages.example(example)
}

/** A change of width moves the field, so the caller freezes the width while the field has the focus. */
function useFreezableWidth({ hasLongText }: { readonly hasLongText: boolean }) {
  // This is null while the width is not frozen.
  const [wasFullWidthWhenFrozen, setWasFullWidthWhenFrozen] = useState<boolean | null>(null)
  const isFullWidth = wasFullWidthWhenFrozen ?? hasLongText
  return {
    isFullWidth,
    freezeWidth: (): void => setWasFullWidthWhenFrozen(isFullWidth),
    // The layout must not change in the middle of the click that takes the focus away.
    releaseWidth: (): void => deferDuringClick(() => setWasFullWidthWhenFrozen(null)),
  }
}
