import { memo } from 'react'
import { translate } from '../../i18n/index.ts'
import { Group } from '../../ui/Group.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { wizardStepOutlines } from '../../wizard/steps/index.ts'
import { valueEditingSteps } from '../../wizard/steps/field-index.ts'
import type { CustomComponentName, FieldGroup, Step } from '../../wizard/form/step.ts'
import { cloudIdentitySwitch } from '../../wizard/steps/workloads/features.ts'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { useStepHeadingRef } from '../base/text/step-title.ts'
import { useWizard } from '../base/state/store.ts'
import { FieldFindings, StepIdContext } from './fields/FieldFindings.tsx'
import { endOfStepAnchor } from './finding-placement.ts'
import { AccessMethods } from './questions/AccessMethods.tsx'
import { Backups } from './questions/Backups.tsx'
import { ChartPackageRow } from './questions/ChartPackageRow.tsx'
import { ChartVersion } from './questions/ChartVersion.tsx'
import { DistroRows } from './questions/DistroRows.tsx'
import { FailureCards } from './questions/FailureCards.tsx'
import { scrollAnchoringHandlers } from '../base/components/hold-place.ts'
import { subtitlesByStepId } from './messages.ts'
import { NodesRow } from './questions/NodesRow.tsx'
import { FormFieldTable } from './FormFieldTable.tsx'
import { ComponentTabs } from './ComponentTabs.tsx'
import { CollapsibleFields, FoldedRows } from './CollapsibleFields.tsx'
import { buildFormRowKey, FormRowFields } from './FormRowFields.tsx'
import { hasShownRows, isGroupShown } from './shown.ts'
import styles from './StepPage.module.css'
import { StoreTable } from './questions/StoreTable.tsx'
import { SyncTable } from './questions/SyncTable.tsx'
import { Hardening } from './questions/Hardening.tsx'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import type { Component } from '../../ui/jsx/jsx-runtime.ts'
import { ZoneGap } from './questions/ZoneGap.tsx'

// Renders a step of the wizard from its definition in `src/wizard`. A step consists of groups. A group has a
// heading, a panel with rows of fields, and sometimes a table or a custom React component.

/** A React component for a part of a group that is more than a list of fields. */
interface CustomContent {
  readonly Component: Component<{ readonly group: FieldGroup }>
  readonly position: 'replacesGroup' | 'replacesPanel' | 'abovePanel' | 'firstInPanel' | 'lastInPanel'
}

const CloudIdentity = createLazyComponent(() => import('./questions/CloudIdentity.tsx'), { fallback: null })

const customContentByName: Readonly<Record<CustomComponentName, CustomContent>> = {
  'chart-version': { Component: ChartVersion, position: 'firstInPanel' },
  'own-chart': { Component: ChartPackageRow, position: 'lastInPanel' },
  distro: { Component: DistroRows, position: 'replacesPanel' },
  access: { Component: AccessMethods, position: 'replacesPanel' },
  stores: { Component: StoreTable, position: 'abovePanel' },
  failures: { Component: FailureCards, position: 'replacesGroup' },
  zones: { Component: ZoneGap, position: 'lastInPanel' },
  nodes: { Component: NodesRow, position: 'replacesGroup' },
  backups: { Component: Backups, position: 'replacesPanel' },
  'cloud-identity': { Component: CloudIdentityIfEnabled, position: 'lastInPanel' },
  synced: { Component: SyncTable, position: 'lastInPanel' },
  hardening: { Component: Hardening, position: 'abovePanel' },
}

export default function StepPage({ id: stepId }: { readonly id: string }): React.JSX.Element | null {
  // The groups come from the definition of the form, and the title from the list of all steps of the wizard.
  const step = valueEditingSteps.find(({ id }) => id === stepId)
  const title = translate(wizardStepOutlines.find(({ id }) => id === stepId)?.title ?? '')
  // This sets the title of the document, and focuses the heading when the step opens.
  const headingRef = useStepHeadingRef(stepId)
  if (!step) return null
  return (
    // Without an element around heading and form in the accessibility tree, Orca jumps to each new select.
    <section className={styles['page']}>
      <h1 ref={headingRef} tabIndex={-1}>
        {title}
      </h1>
      <p className={styles['asks']}>{subtitlesByStepId[stepId]?.()}</p>
      <StepForm step={step} title={title} />
    </section>
  )
}

interface StepFormProps {
  readonly step: Step
  readonly title: string
}

/**
 * Renders the groups of a step, followed by the findings whose fields are hidden. `scrollAnchoringHandlers`
 * keep the control in use at its place on the screen while findings come and go.
 */
const StepForm = memo(function StepForm({ step, title }: StepFormProps): React.JSX.Element {
  return (
    <StepIdContext value={step.id}>
      <form
        {...scrollAnchoringHandlers}
        noValidate
        onSubmit={(event) => event.preventDefault()}
        aria-label={title}
      >
        {step.groups.map((group) => (
          <StepGroup key={group.title} group={group} />
        ))}
        <div className={styles['end']}>
          <FieldFindings anchors={[endOfStepAnchor]} />
        </div>
      </form>
    </StepIdContext>
  )
})

const StepGroup = memo(function StepGroup({
  group,
}: {
  readonly group: FieldGroup
}): React.JSX.Element | null {
  const isShown = useWizard((state) => isGroupShown(group, state))
  const hasRowsToShow = useWizard((state) => hasShownRows(group, state))
  const headingNote = useWizard(({ config, view }) => group.note?.(config, view))
  const foldTitle = useWizard(({ config, view }) =>
    group.fold?.when(config, view) ? group.fold.title : null,
  )
  if (!isShown) return null
  if (foldTitle !== null) {
    return (
      <Group title={translate(group.title)} hideTitle>
        <Panel className={styles['panel']}>
          <FoldedRows group={group} title={foldTitle} />
        </Panel>
      </Group>
    )
  }
  const customGroup = renderCustomContent(group, 'replacesGroup')
  if (customGroup) return customGroup
  return (
    <Group title={translate(group.title)} hideTitle={group.isTitleHidden} subtitle={headingNote}>
      {renderCustomContent(group, 'abovePanel')}
      {renderCustomContent(group, 'replacesPanel') ?? (
        <GroupPanel group={group} hasRowsToShow={hasRowsToShow} />
      )}
      {group.table && <FormFieldTable caption={group.title} table={group.table} />}
    </Group>
  )
})

interface GroupPanelProps {
  readonly group: FieldGroup
  readonly hasRowsToShow: boolean
}

/** The panel with the rows, tabs and collapsible sections of a group. */
function GroupPanel({ group, hasRowsToShow }: GroupPanelProps): React.JSX.Element | null {
  const { rows = [], tabs, collapsibleSections = [] } = group
  const customFirstRow = renderCustomContent(group, 'firstInPanel')
  const customLastRow = renderCustomContent(group, 'lastInPanel')
  const isEmpty = !hasRowsToShow && !customFirstRow && !customLastRow
  if (isEmpty) return null
  return (
    <Panel className={styles['panel']}>
      {customFirstRow}
      {rows.map((row) => (
        <FormRowFields key={buildFormRowKey(row)} row={row} />
      ))}
      {tabs && <ComponentTabs group={group} tabs={tabs} />}
      {collapsibleSections.map((section) => (
        <CollapsibleFields key={section.title} group={group} section={section} />
      ))}
      {customLastRow}
    </Panel>
  )
}

/** Returns null unless the group has a custom component that belongs at this position. */
function renderCustomContent(
  group: FieldGroup,
  position: CustomContent['position'],
): React.JSX.Element | null {
  if (!group.customComponent) return null
  const content = customContentByName[group.customComponent]
  return content.position === position ? <content.Component group={group} /> : null
}

function CloudIdentityIfEnabled(): React.JSX.Element {
  const isEnabled = useWizard(({ config, view }) => cloudIdentitySwitch.isActive(config, view))
  // There is no space here for an error message, so a notice of the page reports a failed load.
  return <LazyPart shouldHideInlineError>{isEnabled && <CloudIdentity />}</LazyPart>
}
