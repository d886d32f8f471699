import { buildConfirmingPatch, resolvePurpose } from '../../../core/index.ts'
import { t, translate } from '../../../i18n/index.ts'
import { buildFieldIds, SelectInput } from '../../../ui/Field.tsx'
import { intents } from '../../../wizard/form/conditions.ts'
import { dispatchEdit } from '../state/dispatch.ts'
import { LabelledControlRow } from './LabelledInput.tsx'
import { useWizard } from '../state/store.ts'

// The purpose of a virtual cluster, such as development or production, decides how strict the warnings are.
// The config stores it as `intent`.

/** Stores the purpose, and records that the user has stated it. An unknown ID is ignored. */
export function choosePurpose(purposeId: string): void {
  const purpose = intents.find(({ id }) => id === purposeId)
  if (!purpose) return
  const patch = { cluster: { intent: purpose.id } }
  dispatchEdit((config) => buildConfirmingPatch(config, ['purpose'], patch))
}

/**
 * The Purpose field. Until the user selects a purpose, it shows the one that follows from the starting point.
 */
export function PurposeField(): React.JSX.Element {
  const id = 'release-purpose'
  const purpose = useWizard(({ config }) => resolvePurpose(config))
  return (
    <LabelledControlRow id={id} title={t`Purpose`} help={t`Decides how strict the warnings are.`}>
      <SelectInput
        id={id}
        aria-describedby={buildFieldIds(id).help}
        value={purpose}
        options={intents.map(({ id: value, title }) => ({ value, label: translate(title) }))}
        onChange={({ target }) => choosePurpose(target.value)}
      />
    </LabelledControlRow>
  )
}
