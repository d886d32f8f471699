import { lazy, memo, Suspense, useId, useMemo } from 'react'
import { type ChartSetting, getAtPath, explainMissingSetting } from '../../../core/index.ts'
import { buildFieldIds, TextInput } from '../../../ui/Field.tsx'
import { getEntryElementId } from '../../../wizard/steps/field-index.ts'
import type { FieldEntry } from '../../../wizard/form/step.ts'
import { lookUpDottedSetting } from '../../base/text/look-up-setting.ts'
import { useWizard } from '../../base/state/store.ts'
import { chooseFallbackTextArea, type ControlKind, chooseControlKind } from './control-kind.ts'
import { OptionField } from './OptionField.tsx'
import { CheckboxListField, StepperField, type ControlProps, SwitchField } from './controls.tsx'
import { SingleLineField } from './SingleLineField.tsx'
import { MultilineField } from './TextAreaField.tsx'
import styles from './FieldRow.module.css'
import { RowsField } from './RowsField.tsx'
import { useTextAreaAfterTyping } from './use-text-area-after-typing.ts'
import type { Component } from '../../../ui/jsx/jsx-runtime.ts'
import { FieldFrame } from './FieldFrame.tsx'
import { t } from '../../../i18n/index.ts'

// Renders the control for a setting, such as a switch or a text field, depending on its type in the chart's
// schema. A value that is too complex for that control gets a text area instead.

/** This control is loaded on demand, because most visits open no YAML box. */
const YamlField = lazy(() => import('./YamlField.tsx'))

const controlsByKind: Readonly<
  Record<ControlKind, Component<ControlProps> | React.ExoticComponent<ControlProps>>
> = {
  switch: SwitchField,
  options: OptionField,
  text: SingleLineField,
  stepper: StepperField,
  multiline: MultilineField,
  checkboxes: CheckboxListField,
  rows: RowsField,
  yaml: YamlField,
}

export interface FieldRowProps {
  /** How the form presents the setting, such as its title, help text and example. */
  readonly entry: FieldEntry
  /**
   * What the chart says about the setting, such as its type and default. It is looked up by `entry.path`, so
   * it must be passed only if a key of the path contains dots.
   */
  readonly setting?: ChartSetting
}

/** Renders nothing if the selected chart lacks the setting, unless the built-in chart before it had it. */
export const FieldRow = memo(function FieldRow(props: FieldRowProps): React.JSX.Element | null {
  const example = useWizard(({ config }) => props.entry.buildExample?.(config.release))
  const entry = useMemo(() => (example ? { ...props.entry, example } : props.entry), [props.entry, example])
  const catalog = useWizard((state) => state.catalog)
  const schemaSetting = props.setting ?? lookUpDottedSetting(catalog, entry.path)
  // Inside a free-form map, the schema has no types, so only the example tells a list from text.
  const isUntypedList = schemaSetting?.type === 'any' && entry.example?.startsWith('- ')
  const setting = useMemo(
    (): ChartSetting | null => (isUntypedList ? { ...schemaSetting, type: 'array' } : schemaSetting),
    [isUntypedList, schemaSetting],
  )
  const missingSettingReason = explainMissingSetting(catalog, setting?.path ?? entry.path.split('.'))
  if (missingSettingReason) return <DisabledField entry={entry} reason={missingSettingReason} />
  if (!setting) return null
  return <FieldControl key={getEntryElementId(entry)} entry={entry} setting={setting} />
})

/** Without a schema, the kind of control is unknown. */
function DisabledField({
  entry,
  reason,
}: {
  readonly entry: FieldEntry
  readonly reason: string
}): React.JSX.Element {
  const id = useId()
  return (
    <FieldFrame
      id={id}
      anchors={[getEntryElementId(entry)]}
      path={entry.path.split('.')}
      title={entry.title}
      help={reason}
      runningValue={null}
      hostRequirements={null}
    >
      <TextInput id={id} disabled value={t`Not in this chart`} aria-describedby={buildFieldIds(id).help} />
    </FieldFrame>
  )
}

function FieldControl({ entry, setting }: Omit<ControlProps, 'ids'>): React.JSX.Element {
  const controlId = useId()
  const usualKind = chooseControlKind(setting, entry)
  const neededTextArea = useWizard(({ view }) => {
    const editsOnlyPartOfValue = Boolean(entry.lens)
    if (editsOnlyPartOfValue) return null
    return chooseFallbackTextArea(usualKind, setting, getAtPath(view.minimalOverrides, setting.path))
  })
  // The change to a text area, and back, waits until the user has stopped typing.
  const shownKind = useTextAreaAfterTyping(neededTextArea, controlId) ?? usualKind
  const ids = useMemo(() => buildFieldIds(controlId), [controlId])
  const Control = controlsByKind[shownKind]
  return (
    <Suspense fallback={<div className={styles['loading']} aria-busy="true" />}>
      <Control key={shownKind} entry={entry} setting={setting} ids={ids} />
    </Suspense>
  )
}
