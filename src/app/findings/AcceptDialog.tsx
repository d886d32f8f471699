import { useId } from 'react'
import { useForm } from 'react-hook-form'
import * as z from 'zod/mini'
import type { Finding } from '../../core/index.ts'
import { addAcceptComment } from '../../core/checks/team/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { TextInput } from '../../ui/Field.tsx'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { getWizardState } from '../base/state/store.ts'
import { getTodayIsoDate } from '../base/state/version-advice.ts'
import { enableAcceptComments } from '../base/state/take-team.ts'
import { acceptMessages as messages } from './messages.ts'
import styles from './AcceptDialog.module.css'

interface AcceptDialogProps {
  readonly finding: Finding
  readonly onClose: () => void
}

// The user can accept a finding, which means keeping the setting despite the warning. This dialog asks for
// the reason and an optional end date, and writes them as a comment next to the setting in the values file.

/** The maximum length of a reason that drafts and links allow. */
const maxReasonLength = 500

/** The reason must not be blank. `until` is a date, or empty for no end. */
const schema = z.object({ reason: z.string().check(z.regex(/\S/)), until: z.string() })

export default function AcceptDialog({ finding, onClose }: AcceptDialogProps): React.JSX.Element {
  const id = useId()
  const { register, handleSubmit, formState } = useForm({
    resolver: createSchemaResolver(schema),
    defaultValues: { reason: '', until: '' },
  })
  const { rule, title, paths } = finding
  const accept = handleSubmit(({ reason, until }) => {
    enableAcceptComments()
    const acceptance = { rule, reason, until: until === '' ? null : until }
    dispatchEdit({ text: addAcceptComment(getWizardState().view.valuesYaml, [paths], acceptance) })
    onClose()
  })
  const actions = (
    <>
      <Button onClick={onClose}>{messages.cancel()}</Button>
      <Button variant="primary" type="submit" form={`${id}-form`} disabled={!formState.isValid}>
        {messages.acceptIt()}
      </Button>
    </>
  )
  return (
    <Dialog title={messages.title(title)} onClose={onClose} actions={actions}>
      <form id={`${id}-form`} className={styles['form']} onSubmit={(event) => void accept(event)}>
        <p>{messages.lead()}</p>
        <label htmlFor={id}>{messages.reason()}</label>
        <TextInput id={id} maxLength={maxReasonLength} {...register('reason')} />
        <label htmlFor={`${id}-until`}>{messages.until()}</label>
        <TextInput id={`${id}-until`} type="date" min={getTodayIsoDate()} {...register('until')} />
      </form>
    </Dialog>
  )
}
