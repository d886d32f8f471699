import { useEffect, useMemo, useState } from 'react'
import { type Path, findRelatedProFeature } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { classNames } from '../../ui/Button.tsx'
import { Fold } from '../../ui/Group.tsx'
import { getEntryElementId, listTableCells, buildFieldSetId } from '../../wizard/steps/field-index.ts'
import type { FieldGroup, FormRow, CollapsibleSection, StepEntry } from '../../wizard/form/step.ts'
import { differsFromStart } from '../../wizard/steps/start/origin.ts'
import { setFoldOpen, useOpenFormSections } from '../base/routing/open-field.ts'
import { appendRunningValue } from '../base/state/running-values.ts'
import { getWizardState, useWizard, type WizardState } from '../base/state/store.ts'
import { Entries } from './Entries.tsx'
import { FieldFindings, useFieldFindings } from './FieldFindings.tsx'
import { HasLicenceTag, LicenceTag } from './LicenceTag.tsx'
import { formMessages as messages } from './messages.ts'
import { PartTable } from './PartTable.tsx'
import styles from './Questions.module.css'
import { isFieldSetShown, isEntryChanged, isEntryShown } from './shown.ts'
import { FieldLayoutContext } from './field-layout.ts'

// Renders the field sets of a step: as plain rows, or as a collapsible section (a "fold").

/** Fields side by side. Their errors and findings follow at full width. */
function InlineFields({ title, entries }: FormRow): React.JSX.Element {
  const [below, setBelow] = useState<HTMLElement | null>(null)
  const row = translate(title)
  const frame = useMemo(
    () => ({ tableCell: { rowTitle: row, findingsContainer: below, isInline: true as const }, note: null }),
    [row, below],
  )
  return (
    <FieldLayoutContext value={frame}>
      <fieldset aria-label={row} className={styles['inline']}>
        <Entries entries={entries} />
      </fieldset>
      <div ref={setBelow} className={styles['below']} />
    </FieldLayoutContext>
  )
}

/** A field set that is not collapsible, with a row for each of its fields. */
export function FieldSetRows({ question }: { readonly question: FormRow }): React.JSX.Element | null {
  const isVisible = useWizard((state) => isFieldSetShown(question, state))
  const note = useWizard((state) => question.note?.(state.config, state.view) ?? null)
  // `more` has further fields, which are side by side if `isInline` is set.
  const { title, entries, followUpEntries = [], hasInlineFollowUps } = question
  if (!isVisible) return null
  if (!hasInlineFollowUps) return <Entries entries={[...entries, ...followUpEntries]} note={note} />
  return (
    <div className={styles['question']}>
      <Entries entries={entries} note={note} />
      <InlineFields title={title} entries={followUpEntries} />
    </div>
  )
}

/** An entry is a multiple-choice question (`choice`) with several paths, or a field with one. */
const listEntryPaths = (entry: StepEntry): readonly Path[] =>
  ('questionId' in entry ? entry.paths : [entry.path]).map((path) => path.split('.'))

const visitedFolds = new Set<string>()

/** On the first visit, opens a section if the user, not a preset, set something in it. */
function useOpenOnFirstVisit(id: string, entries: readonly StepEntry[], isSet: boolean): void {
  useEffect(() => {
    if (visitedFolds.has(id)) return
    visitedFolds.add(id)
    if (
      isSet &&
      entries.flatMap(listEntryPaths).some((path) => differsFromStart(getWizardState().config, path))
    )
      setFoldOpen(id, true)
  }, [id, entries, isSet])
}

const countChangedEntries = (entries: readonly StepEntry[], state: WizardState): number =>
  entries.filter((entry) => isEntryChanged(entry, state) && isEntryShown(entry, state)).length

/** The kind of licence that all visible fields need; null if they differ, or need none. */
function findCommonLicence(entries: readonly StepEntry[], state: WizardState): 'free' | 'paid' | null {
  const [first = null, ...others] = entries
    .filter((entry) => isEntryShown(entry, state))
    .map((entry) => {
      // A question can list the paths of several chart versions.
      const [feature] = listEntryPaths(entry).flatMap(
        (path) => findRelatedProFeature(path, state.catalog.minor) ?? [],
      )
      if (!feature) return null
      return feature.tier === 'free' ? 'free' : 'paid'
    })
  return others.every((licence) => licence === first) ? first : null
}

interface FoldRowProps {
  readonly group: FieldGroup
  readonly fold: CollapsibleSection
  readonly opensIfSet?: boolean
  /** The class name for the fold's table. */
  readonly className?: string | undefined
}

/** A collapsible section. It opens when something in it gets a finding. */
export function FoldRow({
  group,
  fold,
  className,
  opensIfSet = true,
}: FoldRowProps): React.JSX.Element | null {
  const id = buildFieldSetId(group, fold.title)
  const entries = useMemo(
    () => [...listTableCells(fold.table), fold].flatMap((fieldSet) => fieldSet.entries),
    [fold],
  )
  const anchors = useMemo(() => entries.map(getEntryElementId), [entries])
  const isVisible = useWizard((state) => isFieldSetShown({ ...fold, entries }, state))
  const isSet = useWizard((state) => countChangedEntries(entries, state) > 0)
  const value = useWizard((state) =>
    appendRunningValue(
      state,
      (snapshot) =>
        fold.summarise?.(snapshot.config, snapshot.view, snapshot.catalog) ??
        messages.changed(countChangedEntries(entries, snapshot)),
    ),
  )
  const open = useOpenFormSections((state) => state.folds.has(id))
  const hasFindings = useFieldFindings(anchors).length > 0
  const licence = useWizard((state) => findCommonLicence(entries, state))
  useOpenOnFirstVisit(id, entries, isSet && opensIfSet)
  useEffect(() => {
    if (hasFindings) setFoldOpen(id, true)
  }, [hasFindings, id])
  if (!isVisible) return null
  return (
    <Fold
      title={translate(fold.title)}
      mark={licence && <LicenceTag isFree={licence === 'free'} />}
      value={value}
      isSet={isSet}
      open={open}
      onToggle={() => setFoldOpen(id, !open)}
      whileClosed={hasFindings && <FieldFindings anchors={anchors} />}
    >
      <HasLicenceTag value={licence !== null}>
        {fold.table && (
          <div className={classNames(styles['table'], className)}>
            <PartTable caption={fold.title} table={fold.table} />
          </div>
        )}
        <Entries entries={fold.entries} />
      </HasLicenceTag>
    </Fold>
  )
}
