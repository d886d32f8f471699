import { use, useId, useMemo } from 'react'
import { translate } from '../../i18n/index.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { buildFieldIds, SelectInput } from '../../ui/Field.tsx'
import { Switch } from '../../ui/ListInput.tsx'
import { listOfferedAnswers, buildQuestionFromEntry } from '../../wizard/actions/question-input.ts'
import { getEntryElementId } from '../../wizard/steps/field-index.ts'
import type { QuestionEntry, StepEntry } from '../../wizard/form/step.ts'
import { useLastFocusedField } from '../base/state/last-focused-field.ts'
import { describeRunningValue } from '../base/state/running-values.ts'
import { AlsoChangedSettingsNote } from '../base/components/AlsoChangedSettingsNote.tsx'
import { dispatchAnswer, useQueuedAnswer } from '../base/state/dispatch.ts'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import { summariseEntry } from './codecs.ts'
import { StepContext, translateEntry } from './FieldFindings.tsx'
import { FieldFrame } from './FieldFrame.tsx'
import { FieldRow } from './FieldRow.tsx'
import { findDefaultAnswer, listShownEntryIndexes } from './shown.ts'
import { FieldLayoutContext } from './field-layout.ts'

// Renders the entries of a step. An entry is either a field for one setting, or a question with a few answers
// that each set several values.

function ChoiceField({ entry }: { readonly entry: QuestionEntry }): React.JSX.Element {
  const id = useId()
  const ids = buildFieldIds(id)
  // `cell` is null unless the field is in a table or beside other fields (`isInline`).
  const { tableCell } = use(FieldLayoutContext)
  const step = use(StepContext)
  // `obstacle` says why the control cannot be used. `inUse` has what a switch that is on needs from the host,
  // and the edits that turn it off. `was` is the value of the running cluster, if it differs.
  const { answers, currentAnswer, chartDefaultAnswer, was, inUse, obstacle } = useDeepEqualSelector(
    (state) => ({
      obstacle: entry.explainUnavailable?.(state.config, state.view) ?? null,
      answers: listOfferedAnswers(entry, state),
      currentAnswer: buildQuestionFromEntry(entry).read(state),
      inUse:
        entry.isSwitch && entry.read(state) === 'on'
          ? { needs: entry.hostRequirementText, off: entry.applyAnswer(state, 'off') }
          : null,
      chartDefaultAnswer: findDefaultAnswer(entry, state),
      was: describeRunningValue(state, (snapshot) => summariseEntry(entry, snapshot)),
    }),
  )
  // Until the chart has loaded, nothing is known about the obstacle.
  const isReady = useWizard(({ areRulesLoaded }) => areRulesLoaded)
  const answer = useQueuedAnswer(entry) ?? currentAnswer
  const isSelect = tableCell !== null && !tableCell.isInline
  // No answer is labelled as the default, because the chart default is often the one that causes a warning.
  const options = answers.map(({ value, title }) => ({ value, label: title }))
  const choose = (value: string): void => dispatchAnswer(entry, value)
  function renderControl(): React.JSX.Element {
    if (entry.isSwitch)
      return (
        <Switch
          id={id}
          checked={answer === 'on'}
          disabled={obstacle !== null}
          aria-labelledby={ids.title}
          aria-describedby={ids.describedBy({ hasError: false })}
          onChange={({ target }) => choose(target.checked ? 'on' : 'off')}
        />
      )
    if (isSelect)
      return (
        <SelectInput
          id={id}
          aria-describedby={ids.describedBy({ hasError: false })}
          options={options}
          value={answer ?? ''}
          onChange={({ target }) => choose(target.value)}
        />
      )
    return (
      <SegmentedControl
        name={id}
        labelledBy={ids.title}
        describedBy={ids.describedBy({ hasError: false })}
        options={options}
        value={answer}
        isDefault={answer === chartDefaultAnswer}
        onChange={choose}
      />
    )
  }
  return (
    <FieldFrame
      id={id}
      anchors={[entry.questionId]}
      path={entry.paths[0]?.split('.') ?? []}
      title={translate(entry.title)}
      help={(isReady && obstacle) || translate(entry.help)}
      was={was}
      inUse={inUse}
      below={<AlsoChangedSettingsNote controlId={entry.questionId} stepId={step} />}
      group={!isSelect && !entry.isSwitch}
    >
      {renderControl()}
    </FieldFrame>
  )
}

interface EntryFieldProps {
  readonly entry: StepEntry
  readonly note: string | null
}

function EntryField({ entry, note }: EntryFieldProps): React.JSX.Element {
  const outer = use(FieldLayoutContext)
  const frame = useMemo(() => ({ ...outer, note }), [outer, note])
  const field = useMemo(
    () =>
      'questionId' in entry ? <ChoiceField entry={entry} /> : <FieldRow entry={translateEntry(entry)} />,
    [entry],
  )
  return <FieldLayoutContext value={frame}>{field}</FieldLayoutContext>
}

interface EntriesProps {
  readonly entries: readonly StepEntry[]
  /** Shown after the help of the first field. */
  readonly note?: string | null
}

/** The fields of a list that apply to the configuration. */
export function Entries({ entries, note = null }: EntriesProps): React.JSX.Element {
  const shownIndexes = useDeepEqualSelector((state) => listShownEntryIndexes({ entries }, state))
  // A rare field is shown only while it is set, but must not vanish when the user empties it.
  const focusedRareIndex = useLastFocusedField(({ rowAnchor }) =>
    entries.findIndex((entry) => 'isHiddenUnlessSet' in entry && getEntryElementId(entry) === rowAnchor),
  )
  return (
    <>
      {entries
        .filter((_, index) => shownIndexes.includes(index) || index === focusedRareIndex)
        .map((entry, index) => (
          <EntryField key={getEntryElementId(entry)} entry={entry} note={index === 0 ? note : null} />
        ))}
    </>
  )
}
