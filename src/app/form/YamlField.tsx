import { useMemo } from 'react'
import { fragmentYaml } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { YamlInput } from '../../ui/ListInput.tsx'
import type { ControlProps } from './controls.tsx'
import { messages } from './messages.ts'
import { printDefault, useValueField } from './use-field.ts'
import { ValueField } from './ValueField.tsx'
import { yamlCodec } from './yaml-codec.ts'

/** Edits any value as YAML. An empty field shows the default and offers an example. */
export default function YamlField({ facts, entry, ids }: ControlProps): React.JSX.Element {
  const codec = useMemo(() => yamlCodec(facts), [facts])
  const { content, error, change, onFocus, onBlur, reset } = useValueField(facts, codec, entry)
  const reading = error === null ? null : codec.read(content)
  const fallback = facts.default !== undefined && printDefault(facts.default) === undefined
  const start = fallback && facts.default !== undefined ? fragmentYaml(facts.default) : entry.example
  return (
    <ValueField id={ids.control} entry={entry} facts={facts} error={error} onReset={reset} wide>
      <YamlInput
        id={ids.control}
        value={content}
        placeholder={fallback ? `${messages.defaultComment()}\n${start}` : ''}
        errorLine={reading?.ok === false ? (reading.line ?? 1) : null}
        aria-describedby={ids.describedBy(error !== null)}
        onChange={(event) => change(event.target.value)}
        onFocus={onFocus}
        onBlur={onBlur}
      />
      {content === '' && start && (
        <Button variant="link" onClick={() => change(start)} aria-describedby={ids.title}>
          {fallback ? messages.startFromDefault() : messages.insertExample()}
        </Button>
      )}
    </ValueField>
  )
}
