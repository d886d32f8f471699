import { useEffect, useId, useMemo } from 'react'
import { equals } from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { Segments } from '../../ui/Choices.tsx'
import { Fold, LabelledRow } from '../../ui/Group.tsx'
import { PanelRow } from '../../ui/Panel.tsx'
import { valueAt } from '../../wizard/form/conditions.ts'
import { anchorOf, fieldSetId } from '../../wizard/steps/pages.ts'
import type { ComponentTab, FieldEntry, FieldGroup } from '../../wizard/form/step.ts'
import { openPartTab, setFold, useOpened } from '../base/routing/open-field.ts'
import { useDeepSelector, useWizard } from '../base/state/store.ts'
import { Entries } from './Entries.tsx'
import { FieldFindings, FindingCards, useFindingsAt } from './FieldFindings.tsx'
import { formMessages as messages } from './messages.ts'
import { isEntrySet, isEntryShown } from './shown.ts'

/** The fields of the first component, each of which also writes the field with the same title in the others. */
function forAll([first, ...others]: readonly ComponentTab[]): readonly FieldEntry[] {
  return (first?.entries ?? []).map((entry) => ({
    ...entry,
    mirrors: (config, view) =>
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

/** A collapsible section with the same fields for each component. It opens when a field gets a finding or a link leads to one. */
export function PartTabs({ group, tabs }: PartTabsProps): React.JSX.Element {
  const ids = tabs.map(({ title }) => fieldSetId(group, title))
  const [first = ''] = ids
  const entries = useMemo(() => tabs.flatMap((tab) => tab.entries), [tabs])
  const anchors = useMemo(() => entries.map(anchorOf), [entries])
  const count = useWizard(
    (state) => new Set(entries.filter((entry) => isEntrySet(entry, state)).map(({ title }) => title)).size,
  )
  const open = useOpened(({ folds }) => ids.some((id) => folds.has(id)))
  const isWrong = useFindingsAt(anchors).length > 0
  useEffect(() => {
    if (isWrong) setFold(first, true)
  }, [isWrong, first])
  return (
    <Fold
      title={t`Selectors, tolerations and priority`}
      value={messages.changed(count)}
      isSet={count > 0}
      open={open}
      onToggle={() => {
        for (const id of ids) setFold(id, !open)
      }}
      whileClosed={isWrong && <FieldFindings anchors={anchors} />}
    >
      <TabbedFields group={group} tabs={tabs} />
    </Fold>
  )
}

/** The fields of the selected component. The tab "All" writes to every component. */
function TabbedFields({ group, tabs }: PartTabsProps): React.JSX.Element {
  const name = useId()
  const all = useMemo(() => forAll(tabs), [tabs])
  const shown = useDeepSelector((state) =>
    tabs
      .filter(({ when }) => when?.(state.config, state.view) !== false)
      .map(({ title }) => ({ value: fieldSetId(group, title), label: translate(title) })),
  )
  const isAlike = useWizard((state) => {
    const { config, view } = state
    const isSame = ({ path, mirrors }: FieldEntry): boolean =>
      (mirrors?.(config, view) ?? []).every((other) =>
        equals(valueAt(view.minimal, other), valueAt(view.minimal, path)),
      )
    return all.every((entry) => !isEntryShown(entry, state) || isSame(entry))
  })
  const options = shown.length > 1 ? [{ value: 'all', label: messages.all() }, ...shown] : shown
  const wanted = useOpened(({ tab }) => tab)
  const chosen =
    (options.find(({ value }) => value === wanted) ?? (isAlike ? options : shown)[0])?.value ?? 'all'
  // Pin the current tab. Otherwise, the view would switch to "All" as soon as a typed value matches those of the other components.
  useEffect(() => {
    if (!isAlike) openPartTab(chosen)
  }, [isAlike, chosen])
  const tab = tabs.find(({ title }) => fieldSetId(group, title) === chosen)
  const elsewhere = useFindingsAt(
    tabs.flatMap((other) => (tab && other !== tab ? other.entries.map(anchorOf) : [])),
  )
  return (
    <>
      {options.length > 1 && (
        <LabelledRow title={messages.component()}>
          <Segments
            name={name}
            label={messages.component()}
            options={options}
            value={chosen}
            onChange={openPartTab}
          />
        </LabelledRow>
      )}
      {!tab && !isAlike && <PanelRow>{messages.differ()}</PanelRow>}
      {/* "All" has the fields of the first component, with their unfinished input. */}
      <Entries key={(tab ?? tabs[0])?.title} entries={tab?.entries ?? all} />
      {elsewhere.length > 0 && (
        <PanelRow>
          <FindingCards findings={elsewhere} />
        </PanelRow>
      )}
    </>
  )
}
