import { use, useMemo } from 'react'
import { getEntryElementId } from '../../wizard/steps/field-index.ts'
import type { StepEntry } from '../../wizard/form/step.ts'
import { useLastFocusedField } from '../base/state/last-focused-field.ts'
import { useDeepEqualSelector } from '../base/state/store.ts'
import { QuestionField } from './questions/QuestionField.tsx'
import { translateFormField } from './entry-texts.ts'
import { FieldRow } from './fields/FieldRow.tsx'
import { listShownEntryIndexes } from './shown.ts'
import { FieldLayoutContext } from './fields/field-layout.ts'

// Renders a list of entries of a step. An entry is either a field for one setting, or a question with a few
// answers that each set several values.

interface EntriesProps {
  readonly entries: readonly StepEntry[]
  /** A sentence to show after the help text of the first entry. */
  readonly note?: string | null
}

/** Renders the entries that apply to the current configuration. */
export function Entries({ entries, note = null }: EntriesProps): React.JSX.Element {
  const shownIndexes = useDeepEqualSelector((state) => listShownEntryIndexes({ entries }, state))
  // Some fields are shown only while they have a value, but must not vanish while the user empties them.
  // `anchor` is the element ID of the row that had the focus last.
  const entryKeptVisible = useLastFocusedField(({ anchor }) =>
    entries.find((entry) => 'isHiddenUnlessSet' in entry && getEntryElementId(entry) === anchor),
  )
  const shownEntries = entries.filter(
    (entry, index) => shownIndexes.includes(index) || entry === entryKeptVisible,
  )
  return (
    <>
      {shownEntries.map((entry, index) => (
        <EntryField key={getEntryElementId(entry)} entry={entry} note={index === 0 ? note : null} />
      ))}
    </>
  )
}

interface EntryFieldProps {
  readonly entry: StepEntry
  readonly note: string | null
}

/** Renders one entry. The note reaches its label and help text through the layout context. */
function EntryField({ entry, note }: EntryFieldProps): React.JSX.Element {
  const outerLayout = use(FieldLayoutContext)
  const layout = useMemo(() => ({ ...outerLayout, note }), [outerLayout, note])
  const field = useMemo(() => renderEntry(entry), [entry])
  return <FieldLayoutContext value={layout}>{field}</FieldLayoutContext>
}

function renderEntry(entry: StepEntry): React.JSX.Element {
  const isQuestion = 'questionId' in entry
  return isQuestion ? <QuestionField question={entry} /> : <FieldRow entry={translateFormField(entry)} />
}
