import { useMemo } from 'react'
import type { JsonObject } from '../../../core/index.ts'
import { addYamlAdvice } from '../../../wizard/help/yaml-advice.ts'
import type { ControlProps } from './controls.tsx'
import { TextAreaField } from './TextAreaField.tsx'
import { createMergedMapCodec, pickShownDefaults } from '../codecs/merged-map.ts'
import { createYamlCodec } from '../codecs/yaml-codec.ts'
import { useDeletedDefaults } from './use-deleted-defaults.ts'
import { useSettingInput } from './use-setting.ts'

/** A text area in which the user edits the value of any setting as YAML. */
export default function YamlField(props: ControlProps): React.JSX.Element {
  const defaults = useMemo(() => pickShownDefaults(props.setting), [props.setting])
  const hasDefaults = Object.keys(defaults).length > 0
  return hasDefaults ? <MergedMapField {...props} defaults={defaults} /> : <PlainYamlField {...props} />
}

function PlainYamlField(props: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createYamlCodec(props.setting), [props.setting])
  const input = useSettingInput(props.setting, codec, props.entry)
  const entry = { ...props.entry, help: addYamlAdvice(props.entry.help, props.setting.path) }
  return <TextAreaField {...props} entry={entry} codec={codec} input={input} />
}

function MergedMapField({
  defaults,
  ...props
}: ControlProps & { readonly defaults: JsonObject }): React.JSX.Element {
  const codec = useMemo(() => createMergedMapCodec(defaults), [defaults])
  const input = useDeletedDefaults(useSettingInput(props.setting, codec, props.entry), codec, defaults)
  return <TextAreaField {...props} codec={codec} input={input} />
}
