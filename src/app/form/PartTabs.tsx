import { useEffect, useId, useMemo } from 'react'
import { isSameJson } from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { Fold, LabelledRow } from '../../ui/Group.tsx'
import { PanelRow } from '../../ui/Panel.tsx'
import { getDottedValue } from '../../wizard/form/conditions.ts'
import { getEntryElementId, buildFieldSetId } from '../../wizard/steps/field-index.ts'
import type { ComponentTab, FieldEntry, FieldGroup } from '../../wizard/form/step.ts'
import { openPartTab, setFoldOpen, useOpenFormSections } from '../base/routing/open-field.ts'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import { Entries } from './Entries.tsx'
import { FieldFindings, FindingCards, useFieldFindings } from './FieldFindings.tsx'
import { formMessages as messages } from './messages.ts'
import { isEntryChanged, isEntryShown } from './shown.ts'

// A collapsible section with the same scheduling fields for each component (such as the control plane or
// etcd), on one tab each. The tab "All" writes to every component.

/**
 * Returns the fields for the tab "All": those of the first component, each of which also writes the field
 * with the same title in the others.
 */
function buildSharedEntries([first, ...others]: readonly ComponentTab[]): readonly FieldEntry[] {
  return (first?.entries ?? []).map((entry) => ({
    ...entry,
    listMirroredPaths: (config, view) =>
      others
        .filter(({ when }) => when?.(config, view) !== false)
        .flatMap(({ entries }) => entries.filter(({ title }) => title === entry.title))
        .filter(({ when }) => when?.(config, view) !== false)
        .map(({ path }) => path),
  }))
}

interface PartTabsProps {
  readonly group: FieldGroup
  readonly tabs: readonly ComponentTab[]
}

/** The section opens when a field gets a finding or a link leads to one. */
export function PartTabs({ group, tabs }: PartTabsProps): React.JSX.Element {
  const ids = tabs.map(({ title }) => buildFieldSetId(group, title))
  const [firstId = ''] = ids
  const entries = useMemo(() => tabs.flatMap((tab) => tab.entries), [tabs])
  const anchors = useMemo(() => entries.map(getEntryElementId), [entries])
  const changedCount = useWizard(
    (state) =>
      new Set(entries.filter((entry) => isEntryChanged(entry, state)).map(({ title }) => title)).size,
  )
  const open = useOpenFormSections(({ folds }) => ids.some((id) => folds.has(id)))
  const hasFindings = useFieldFindings(anchors).length > 0
  useEffect(() => {
    if (hasFindings) setFoldOpen(firstId, true)
  }, [hasFindings, firstId])
  return (
    <Fold
      title={t`Selectors, tolerations and priority`}
      value={messages.changed(changedCount)}
      isSet={changedCount > 0}
      open={open}
      onToggle={() => {
        for (const id of ids) setFoldOpen(id, !open)
      }}
      whileClosed={hasFindings && <FieldFindings anchors={anchors} />}
    >
      <TabbedFields group={group} tabs={tabs} />
    </Fold>
  )
}

function TabbedFields({ group, tabs }: PartTabsProps): React.JSX.Element {
  const name = useId()
  const sharedEntries = useMemo(() => buildSharedEntries(tabs), [tabs])
  const componentOptions = useDeepEqualSelector((state) =>
    tabs
      .filter(({ when }) => when?.(state.config, state.view) !== false)
      .map(({ title }) => ({ value: buildFieldSetId(group, title), label: translate(title) })),
  )
  const areAllEqual = useWizard((state) => {
    const { config, view } = state
    const isSame = ({ path, listMirroredPaths }: FieldEntry): boolean =>
      (listMirroredPaths?.(config, view) ?? []).every((other) =>
        isSameJson(getDottedValue(view.minimalOverrides, other), getDottedValue(view.minimalOverrides, path)),
      )
    return sharedEntries.every((entry) => !isEntryShown(entry, state) || isSame(entry))
  })
  const options =
    componentOptions.length > 1
      ? [{ value: 'all', label: messages.all() }, ...componentOptions]
      : componentOptions
  const requestedTab = useOpenFormSections(({ tab }) => tab)
  // Without a request, start with "All" if the components have the same values, or else with the first
  // component.
  const [defaultOption] = areAllEqual ? options : componentOptions
  const selectedOption = options.find(({ value }) => value === requestedTab) ?? defaultOption
  const selectedTab = selectedOption?.value ?? 'all'
  // Pin the current tab. Otherwise, the view would switch to "All" as soon as a typed value matches those of
  // the other components.
  useEffect(() => {
    if (!areAllEqual) openPartTab(selectedTab)
  }, [areAllEqual, selectedTab])
  // Undefined while "All" is selected.
  const tab = tabs.find(({ title }) => buildFieldSetId(group, title) === selectedTab)
  const otherTabFindings = useFieldFindings(
    tabs.flatMap((other) => (tab && other !== tab ? other.entries.map(getEntryElementId) : [])),
  )
  return (
    <>
      {options.length > 1 && (
        <LabelledRow title={messages.component()}>
          <SegmentedControl
            name={name}
            label={messages.component()}
            options={options}
            value={selectedTab}
            onChange={openPartTab}
          />
        </LabelledRow>
      )}
      {!tab && !areAllEqual && <PanelRow>{messages.differ()}</PanelRow>}
      {/* "All" has the fields of the first component, with their unfinished input. */}
      <Entries key={(tab ?? tabs[0])?.title} entries={tab?.entries ?? sharedEntries} />
      {otherTabFindings.length > 0 && (
        <PanelRow>
          <FindingCards findings={otherTabFindings} />
        </PanelRow>
      )}
    </>
  )
}
