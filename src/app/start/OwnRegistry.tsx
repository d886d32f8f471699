import { formats } from '../../core/index.ts'
import { fieldIds, TextInput } from '../../ui/Field.tsx'
import { valueAt } from '../../wizard/form/conditions.ts'
import { imageRegistry } from '../../wizard/form/images.ts'
import { applyPatch, useWizard, type WizardState } from '../base/state/store.ts'
import { LabelledInput } from '../base/components/LabelledInput.tsx'
import { messages } from './messages.ts'
import { useDraft } from '../base/state/use-draft.ts'

const id = 'start-registry'

const select = ({ config }: WizardState) => valueAt(config.overrides, imageRegistry)

const write = (value: string): void =>
  applyPatch({ edits: [{ op: 'set', path: imageRegistry.split('.'), value }] }, { undoGroup: imageRegistry })

/** The registry without which nothing can be pulled offline. */
export default function OwnRegistry(): React.JSX.Element {
  const given = useWizard(select)
  const value = typeof given === 'string' ? given : ''
  const field = { title: messages.registry(), select }
  const { text, error, onChange, onBlur } = useDraft({
    name: id,
    value,
    parse: formats['image-registry'],
    write,
    field,
  })
  return (
    <LabelledInput id={id} title={messages.registry()} help={messages.registryHelp()} error={error}>
      <TextInput
        id={id}
        value={text}
        mono
        invalid={error !== null || value === ''}
        placeholder="registry.example.com"
        aria-describedby={fieldIds(id).describedBy(error !== null)}
        onChange={(event) => onChange(event.target.value)}
        onBlur={onBlur}
      />
    </LabelledInput>
  )
}
