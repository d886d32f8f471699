import { useMemo } from 'react'
import type { ControlProps } from './controls.tsx'
import { TextAreaField } from './TextAreaField.tsx'
import { createYamlCodec } from '../codecs/yaml-codec.ts'

/** A text area in which the user edits the value of any setting as YAML. */
export default function YamlField({ setting, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => createYamlCodec(setting), [setting])
  return <TextAreaField setting={setting} entry={entry} ids={ids} codec={codec} />
}
