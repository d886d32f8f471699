import { useEffect, useMemo } from 'react'
import { translate } from '../../i18n/index.ts'
import { Fold } from '../../ui/Group.tsx'
import { anchorOf, questionId } from '../../wizard/pages.ts'
import type { Decision, FieldGroup, FieldSet, StepEntry } from '../../wizard/step.ts'
import { tellFailure } from '../base/load-failure.ts'
import { setFold, useOpened } from '../base/open-field.ts'
import { withWas } from '../base/running-values.ts'
import { current, useWizard, type WizardState } from '../base/store.ts'
import { Entries } from './Entries.tsx'
import { FieldFindings, useFindingsAt } from './FieldFindings.tsx'
import { formMessages as messages } from './messages.ts'
import { isAsked, isEntrySet, isEntryShown } from './shown.ts'

/** A question that is always visible, with a row for each of its fields. */
export function DecisionRows({ question }: { readonly question: Decision }): React.JSX.Element | null {
  const asked = useWizard((state) => isAsked(question, state))
  const note = useWizard((state) => question.note?.(state.config, state.view) ?? null)
  return asked ? <Entries entries={[...question.entries, ...(question.more ?? [])]} note={note} /> : null
}

const visited = new Set<string>()

/** On the first visit, opens a section if the user, not a preset, set something in it. */
function useFirstVisit(id: string, entries: readonly StepEntry[], isSet: boolean): void {
  useEffect(() => {
    if (visited.has(id)) return
    visited.add(id)
    if (!isSet) return
    const paths = entries
      .flatMap((entry) => ('choice' in entry ? entry.paths : [entry.path]))
      .map((path) => path.split('.'))
    import('../../wizard/presets/choose.ts')
      .then(({ isOwn }) => {
        if (isOwn(current().config, paths)) setFold(id, true)
      })
      .catch(tellFailure)
  }, [id, entries, isSet])
}

const countSet = (entries: readonly StepEntry[], state: WizardState): number =>
  entries.filter((entry) => isEntrySet(entry, state) && isEntryShown(entry, state)).length

interface FoldRowProps {
  readonly group: FieldGroup
  readonly fold: FieldSet
}

/** A collapsible section. It opens when something in it gets a finding. */
export function FoldRow({ group, fold }: FoldRowProps): React.JSX.Element | null {
  const id = questionId(group, fold.title)
  const { entries } = fold
  const anchors = useMemo(() => entries.map(anchorOf), [entries])
  const asked = useWizard((state) => isAsked(fold, state))
  const isSet = useWizard((state) => countSet(entries, state) > 0)
  const value = useWizard((state) =>
    withWas(
      state,
      (one) => fold.says?.(one.config, one.view, one.catalog) ?? messages.changed(countSet(entries, one)),
    ),
  )
  const open = useOpened((state) => state.folds.has(id))
  const isWrong = useFindingsAt(anchors).length > 0
  useFirstVisit(id, entries, isSet)
  useEffect(() => {
    if (isWrong) setFold(id, true)
  }, [isWrong, id])
  if (!asked) return null
  return (
    <Fold
      title={translate(fold.title)}
      value={value}
      isSet={isSet}
      open={open}
      onToggle={() => setFold(id, !open)}
      whileClosed={isWrong && <FieldFindings anchors={anchors} />}
    >
      <Entries entries={entries} />
    </Fold>
  )
}
