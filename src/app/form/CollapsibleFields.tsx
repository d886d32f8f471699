import { useEffect, useLayoutEffect, useMemo } from 'react'
import { type Path, findRelatedProFeature } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { joinClassNames } from '../../ui/Button.tsx'
import { Fold } from '../../ui/Group.tsx'
import {
  getEntryElementId,
  listFieldSets,
  listTableCells,
  buildFieldSetId,
} from '../../wizard/steps/field-index.ts'
import type { FieldGroup, CollapsibleSection, StepEntry, FormState } from '../../wizard/form/step.ts'
import { differsFromStartingPoint } from '../../wizard/steps/start/starting-point-diff.ts'
import { setFormSectionOpen, useOpenTabAndSections } from '../base/routing/open-field.ts'
import { formatNewAndRunningValue } from '../base/state/running-values.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'
import { Entries } from './Entries.tsx'
import { FieldFindings, useFieldFindings } from './fields/FieldFindings.tsx'
import { HideLicenceTagsContext, LicenceTag } from './fields/LicenceTag.tsx'
import { formMessages } from './messages.ts'
import { FormFieldTable } from './FormFieldTable.tsx'
import { buildFormRowKey, FormRowFields } from './FormRowFields.tsx'
import styles from './questions/Questions.module.css'
import { isFieldSetShown, isEntryChanged } from './shown.ts'
import { isEntryShown } from '../base/state/visible-entries.ts'

// Renders a collapsible section of a step, with its entries (fields and questions) and a summary of their
// values. A section is one kind of "field set", which is any list of entries that are shown together.

/** A feature of the kind `free` costs nothing, but still needs a licence from vCluster Platform. */
type LicenceKind = 'free' | 'paid'

interface CollapsibleFieldsProps {
  readonly group: FieldGroup
  readonly section: CollapsibleSection
  /** Whether the section starts open if the user has changed a value in it. */
  readonly shouldOpenIfChanged?: boolean
  readonly tableClassName?: string | undefined
  /** Renders the entries of the section in another way, such as in rows. */
  readonly children?: React.ReactNode
}

/** The sections that have been rendered since the page was loaded. */
const visitedSectionIds = new Set<string>()

/** The section opens by itself when one of its entries gets a finding. */
export function CollapsibleFields(props: CollapsibleFieldsProps): React.JSX.Element | null {
  const { group, section, tableClassName, shouldOpenIfChanged = true } = props
  const sectionId = buildFieldSetId(group, section.title)
  const entries = useMemo(() => listAllEntries(section), [section])
  const entryIds = useMemo(() => entries.map(getEntryElementId), [entries])
  const { isShown, hasChanges, summary } = useSectionStatus(section, entries)
  const isOpen = useOpenTabAndSections(({ openSectionIds }) => openSectionIds.has(sectionId))
  const hasFindings = useFieldFindings(entryIds).length > 0
  const commonLicence = useWizard((state) => findCommonLicence(entries, state))
  // `hasChanges` compares with the chart defaults, so it also counts the values of the starting point.
  useOpenOnFirstVisit(sectionId, section, { canOpen: hasChanges && shouldOpenIfChanged })
  useEffect(() => {
    if (hasFindings) setFormSectionOpen(sectionId, true)
  }, [hasFindings, sectionId])
  if (!isShown) return null
  return (
    <Fold
      title={translate(section.title)}
      badge={commonLicence && <LicenceTag isFree={commonLicence === 'free'} />}
      summary={summary}
      isSet={hasChanges}
      open={isOpen}
      onToggle={() => setFormSectionOpen(sectionId, !isOpen)}
      whileClosed={hasFindings && <FieldFindings anchors={entryIds} />}
    >
      <HideLicenceTagsContext value={commonLicence !== null}>
        {section.table && (
          <div className={joinClassNames(styles['table'], tableClassName)}>
            <FormFieldTable caption={section.title} table={section.table} />
          </div>
        )}
        {props.children ?? <Entries entries={section.entries} />}
      </HideLicenceTagsContext>
    </Fold>
  )
}

/** The rows of a group in one fold. It opens on each visit if the file sets one of them. */
export function FoldedRows({
  group,
  title,
}: {
  readonly group: FieldGroup
  readonly title: string
}): React.JSX.Element {
  const section = useMemo((): CollapsibleSection => {
    const entries = [...listFieldSets(group)].flatMap((fieldSet) => fieldSet.entries)
    return { title, entries, ...(group.note && { summarise: group.note }) }
  }, [group, title])
  const hasChanges = useWizard((state) => countChangedEntries(section.entries, state) > 0)
  useLayoutEffect(() => {
    if (hasChanges) setFormSectionOpen(buildFieldSetId(group, title), true)
  }, [hasChanges, group, title])
  return (
    <CollapsibleFields group={group} section={section}>
      {group.rows?.map((row) => (
        <FormRowFields key={buildFormRowKey(row)} row={row} />
      ))}
    </CollapsibleFields>
  )
}

/** Lists the entries in the table of a section, followed by its other entries. */
function listAllEntries(section: CollapsibleSection): readonly StepEntry[] {
  const tableEntries = listTableCells(section.table).flatMap((cell) => cell.entries)
  return [...tableEntries, ...section.entries]
}

function useSectionStatus(section: CollapsibleSection, entries: readonly StepEntry[]) {
  const isShown = useWizard((state) => isFieldSetShown({ ...section, entries }, state))
  const hasChanges = useWizard((state) => countChangedEntries(entries, state) > 0)
  const summarise = (state: FormState): string =>
    section.summarise?.(state.config, state.view, state.catalog) ??
    formMessages.changedCount(countChangedEntries(entries, state))
  // If the running virtual cluster differs, the summary has both values: `20 Gi, was 10`.
  const summary = useWizard((state) => formatNewAndRunningValue(state, summarise))
  return { isShown, hasChanges, summary }
}

/** Counts the shown entries that differ from the chart defaults. */
function countChangedEntries(entries: readonly StepEntry[], state: FormState): number {
  return entries.filter((entry) => isEntryChanged(entry, state) && isEntryShown(entry, state)).length
}

/**
 * When a section is first rendered, opens it if one of its values comes from the user, and not from the
 * starting point.
 */
function useOpenOnFirstVisit(
  sectionId: string,
  section: CollapsibleSection,
  { canOpen }: { readonly canOpen: boolean },
): void {
  useEffect(() => {
    if (visitedSectionIds.has(sectionId)) return
    visitedSectionIds.add(sectionId)
    if (!canOpen || section.isExplainedByAnswers?.(getWizardState())) return
    const { config } = getWizardState()
    const isChangedByUser = listAllEntries(section)
      .flatMap(listEntryPaths)
      .some((path) => differsFromStartingPoint(config, path))
    if (isChangedByUser) setFormSectionOpen(sectionId, true)
  }, [sectionId, section, canOpen])
}

/** Returns the kind of licence that all shown entries need; null if they differ, or need none. */
function findCommonLicence(entries: readonly StepEntry[], state: FormState): LicenceKind | null {
  const shownEntries = entries.filter((entry) => isEntryShown(entry, state))
  const licences = shownEntries.map((entry) => findNeededLicence(entry, state.catalog.minor))
  const [firstLicence = null] = licences
  return licences.every((licence) => licence === firstLicence) ? firstLicence : null
}

/**
 * A question can list the paths of several chart versions. The first one that belongs to a licensed feature
 * decides.
 */
function findNeededLicence(entry: StepEntry, chartMinor: string): LicenceKind | null {
  for (const path of listEntryPaths(entry)) {
    const feature = findRelatedProFeature(path, chartMinor)
    if (feature) return feature.tier === 'free' ? 'free' : 'paid'
  }
  return null
}

function listEntryPaths(entry: StepEntry): readonly Path[] {
  const isQuestion = 'questionId' in entry
  const dottedPaths = isQuestion ? entry.paths : [entry.path]
  return dottedPaths.map((dottedPath) => dottedPath.split('.'))
}
