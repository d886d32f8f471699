import { useMemo, useState } from 'react'
import { translate } from '../../i18n/index.ts'
import { getEntryElementId } from '../../wizard/steps/field-index.ts'
import type { FormRow } from '../../wizard/form/step.ts'
import { useWizard } from '../base/state/store.ts'
import { Entries } from './Entries.tsx'
import styles from './questions/Questions.module.css'
import { isFieldSetShown } from './shown.ts'
import { FieldLayoutContext } from './fields/field-layout.ts'

// Renders one row of a step's definition: its main fields or questions, and the follow-up fields that apply
// to some answers only.

export function FormRowFields({ row }: { readonly row: FormRow }): React.JSX.Element | null {
  const isShown = useWizard((state) => isFieldSetShown(row, state))
  const answerNote = useWizard(({ config, view }) => row.note?.(config, view) ?? null)
  const { title, entries, followUpEntries = [], hasInlineFollowUps } = row
  if (!isShown) return null
  if (!hasInlineFollowUps) return <Entries entries={[...entries, ...followUpEntries]} note={answerNote} />
  return (
    <div className={styles['question']}>
      <Entries entries={entries} note={answerNote} />
      <InlineFields title={title} entries={followUpEntries} />
    </div>
  )
}

/** Builds the React key of a row from the IDs of its entries. */
export function buildFormRowKey({ entries }: FormRow): string {
  return entries.map(getEntryElementId).join(' ')
}

/**
 * Shows fields side by side, like the cells of a table row. They render their errors and findings into a
 * full-width element below.
 */
function InlineFields({ title, entries }: Pick<FormRow, 'title' | 'entries'>): React.JSX.Element {
  const [elementBelowRow, setFindingsContainer] = useState<HTMLElement | null>(null)
  const rowTitle = translate(title)
  // The fields use the layout of table cells, without a note after their help.
  const fieldLayout = useMemo(
    () => ({ tableCell: { rowTitle, elementBelowRow, isInline: true as const }, note: null }),
    [rowTitle, elementBelowRow],
  )
  return (
    <FieldLayoutContext value={fieldLayout}>
      <fieldset aria-label={rowTitle} className={styles['inline']}>
        <Entries entries={entries} />
      </fieldset>
      <div ref={setFindingsContainer} className={styles['below']} />
    </FieldLayoutContext>
  )
}
