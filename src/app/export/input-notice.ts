import { t } from '../../i18n/index.ts'
import { collectValuesToCorrect } from '../base/form/form.ts'
import { openInput } from '../base/routing/open-field.ts'
import { useInvalidInputs } from '../base/state/invalid-inputs.ts'
import { dismissNotice, type Notice, notify } from '../base/state/notices.ts'

/**
 * Warns that some form fields have invalid text, which is therefore not in the values file, and links to the
 * first one. The warning is dismissed when that list of fields changes.
 */
export function showInputNotice(): void {
  // This also puts the list into the store `useInvalidInputs`, which replaces it with a new array on a
  // change.
  const invalidInputs = collectValuesToCorrect()
  const [firstInput] = invalidInputs
  if (!firstInput) return
  const fieldTitles = invalidInputs.map(({ title }) => title).join(', ')
  const warning: Notice = {
    tone: 'warning',
    text: t`Your input for ${fieldTitles} is not valid, so it is not in the file.`,
    // The subject is the part of the text that is shown in bold.
    subject: fieldTitles,
    action: {
      title: invalidInputs.length === 1 ? t`Go to the field` : t`Go to the first field`,
      onClick: () => openInput(firstInput),
    },
  }
  notify(warning)
  const unsubscribe = useInvalidInputs.subscribe(({ toCorrect: currentInputs }) => {
    const hasListChanged = currentInputs !== invalidInputs
    if (!hasListChanged) return
    dismissNotice(warning)
    unsubscribe()
  })
}
