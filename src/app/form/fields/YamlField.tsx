import { useMemo } from 'react'
import { type JsonObject, preparePastedYaml } from '../../../core/index.ts'
import { findRowShape } from '../../../wizard/form/find-row-shape.ts'
import { addYamlAdvice } from '../../../wizard/help/yaml-advice.ts'
import type { ControlProps } from './controls.tsx'
import { TextAreaField } from './TextAreaField.tsx'
import { createMergedMapCodec, pickShownDefaults } from '../codecs/merged-map.ts'
import { hasTextColumn } from '../codecs/parse-rows.ts'
import { createYamlCodec } from '../codecs/yaml-codec.ts'
import { useDeletedDefaults } from './use-deleted-defaults.ts'
import { useSettingInput } from './use-setting.ts'

interface YamlFieldProps extends ControlProps {
  readonly preparePaste: (text: string) => string
}

/** A text area in which the user edits the value of any setting as YAML. */
export default function YamlField(controlProps: ControlProps): React.JSX.Element {
  const { setting } = controlProps
  const preparePaste = (text: string): string => {
    const shape = findRowShape(setting)
    return preparePastedYaml(text, setting.path, (key) => hasTextColumn(shape, key))
  }
  const props = { ...controlProps, preparePaste }
  const defaults = useMemo(() => pickShownDefaults(setting), [setting])
  const hasDefaults = Object.keys(defaults).length > 0
  return hasDefaults ? <MergedMapField {...props} defaults={defaults} /> : <PlainYamlField {...props} />
}

function PlainYamlField(props: YamlFieldProps): React.JSX.Element {
  const codec = useMemo(() => createYamlCodec(props.setting), [props.setting])
  const input = useSettingInput(props.setting, codec, props.entry)
  const entry = { ...props.entry, help: addYamlAdvice(props.entry.help, props.setting.path) }
  return <TextAreaField {...props} entry={entry} codec={codec} input={input} />
}

function MergedMapField({
  defaults,
  ...props
}: YamlFieldProps & { readonly defaults: JsonObject }): React.JSX.Element {
  const codec = useMemo(() => createMergedMapCodec(defaults), [defaults])
  const input = useDeletedDefaults(useSettingInput(props.setting, codec, props.entry), codec, defaults)
  return <TextAreaField {...props} codec={codec} input={input} />
}
