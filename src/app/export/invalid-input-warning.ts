import { t } from '../../i18n/index.ts'
import { revealAndListInvalidInputs } from '../base/form/form.ts'
import { goToInvalidInput } from '../base/routing/open-field.ts'
import { useInvalidInputStore } from '../base/state/invalid-inputs.ts'
import { dismissNotice, type Notice, notify } from '../base/state/notices.ts'

/**
 * Warns that some form fields have invalid text, which is therefore not in the values file, and links to the
 * first one. The warning is dismissed when that list of fields changes.
 */
export function showInvalidInputWarning(): void {
  const invalidInputs = revealAndListInvalidInputs()
  const [firstInput] = invalidInputs
  if (!firstInput) return
  const fieldTitles = invalidInputs.map(({ title }) => title).join(', ')
  const warning: Notice = {
    tone: 'warning',
    text: t`Your input for ${fieldTitles} is not valid, so it is not in the file.`,
    highlightedText: fieldTitles,
    action: {
      title: invalidInputs.length === 1 ? t`Go to the field` : t`Go to the first field`,
      onClick: () => goToInvalidInput(firstInput),
    },
  }
  notify(warning)
  const unsubscribe = useInvalidInputStore.subscribe(({ reportedInputs: currentInputs }) => {
    // The store holds the very array that we got above, until the list changes.
    const hasListChanged = currentInputs !== invalidInputs
    if (!hasListChanged) return
    dismissNotice(warning)
    unsubscribe()
  })
}
