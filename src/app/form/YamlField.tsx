import { useMemo } from 'react'
import { BoxField, type ControlProps } from './controls.tsx'
import { yamlCodec } from './yaml-codec.ts'

/** Edits any value as YAML. */
export default function YamlField(props: ControlProps): React.JSX.Element {
  const codec = useMemo(() => yamlCodec(props.facts), [props.facts])
  return <BoxField {...props} codec={codec} />
}
