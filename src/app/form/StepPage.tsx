import { memo } from 'react'
import { translate } from '../../i18n/index.ts'
import { Group } from '../../ui/Group.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { StatusRegion } from '../../ui/Text.tsx'
import { steps } from '../../wizard/steps/index.ts'
import { getEntryElementId, valueEditingSteps } from '../../wizard/steps/field-index.ts'
import type { CustomComponentName, FieldGroup, Step } from '../../wizard/form/step.ts'
import { identitySwitch } from '../../wizard/steps/workloads/features.ts'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { useStepTitle } from '../base/text/step-title.ts'
import { useWizard } from '../base/state/store.ts'
import { FieldFindings, StepContext } from './FieldFindings.tsx'
import { endOfStepAnchor } from './findings-at.ts'
import { AccessMethods } from './AccessMethods.tsx'
import { Backups } from './Backups.tsx'
import { ChartVersion, OpenChart } from './ChartVersion.tsx'
import { DistroRows } from './DistroRows.tsx'
import { FailureCards } from './FailureCards.tsx'
import { holdPlaceHandlers } from '../base/components/hold-place.ts'
import { stepQuestions } from './messages.ts'
import { NodesRow } from './NodesRow.tsx'
import { useNewWarningsText } from './page-warnings.ts'
import { PartTable } from './PartTable.tsx'
import { PartTabs } from './PartTabs.tsx'
import { FieldSetRows, FoldRow } from './Questions.tsx'
import { hasShownRows, isGroupShown } from './shown.ts'
import styles from './StepPage.module.css'
import { StoreTable } from './StoreTable.tsx'
import { SyncTable } from './SyncTable.tsx'
import { Hardening } from './Hardening.tsx'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'

// Renders a step of the wizard from its definition in `src/wizard`. A step consists of groups of fields. A
// group may also have a "block": a custom component.

const CloudIdentity = createLazyComponent(() => import('./CloudIdentity.tsx'), { fallback: null })

function CloudIdentityIfEnabled(): React.JSX.Element {
  const isOn = useWizard(({ config, view }) => identitySwitch.isActive(config, view))
  return <LazyPart shouldHideInlineError>{isOn && <CloudIdentity />}</LazyPart>
}

interface Block {
  readonly View: React.ComponentType<{ readonly group: FieldGroup }>
  /**
   * The block's position: it replaces the whole `group` or its `rows`, or goes `above` the rows, or is the
   * `first` or `last` row.
   */
  readonly place: 'group' | 'rows' | 'above' | 'first' | 'last'
}

/** Components for the parts of a step that are more than a list of fields. */
const blocks: Readonly<Record<CustomComponentName, Block>> = {
  'chart-version': { View: ChartVersion, place: 'first' },
  'own-chart': { View: OpenChart, place: 'last' },
  distro: { View: DistroRows, place: 'rows' },
  access: { View: AccessMethods, place: 'rows' },
  stores: { View: StoreTable, place: 'above' },
  failures: { View: FailureCards, place: 'group' },
  nodes: { View: NodesRow, place: 'group' },
  backups: { View: Backups, place: 'rows' },
  'cloud-identity': { View: CloudIdentityIfEnabled, place: 'last' },
  synced: { View: SyncTable, place: 'last' },
  hardening: { View: Hardening, place: 'above' },
}

/** A group of questions, tables and collapsible sections. */
const GroupView = memo(function GroupView({
  group,
}: {
  readonly group: FieldGroup
}): React.JSX.Element | null {
  const { title, customComponent, rows = [], table, tabs, collapsibleSections = [], isTitleHidden } = group
  const isShown = useWizard((state) => isGroupShown(group, state))
  const hasPanel = useWizard((state) => hasShownRows(group, state))
  const note = useWizard(({ config, view }) => group.note?.(config, view))
  if (!isShown) return null
  const { View, place } = (customComponent && blocks[customComponent]) ?? {}
  const blockElement = View && <View group={group} />
  if (blockElement && place === 'group') return blockElement
  const isInPanel = place === 'first' || place === 'last'
  // A block that replaces the rows also replaces their panel.
  const showsPanel = isInPanel || (hasPanel && place !== 'rows')
  return (
    <Group title={translate(title)} hideTitle={isTitleHidden} note={note}>
      {!isInPanel && blockElement}
      {showsPanel && (
        <Panel className={styles['panel']}>
          {place === 'first' && blockElement}
          {rows.map((question) => (
            <FieldSetRows key={question.entries.map(getEntryElementId).join(' ')} question={question} />
          ))}
          {tabs && <PartTabs group={group} tabs={tabs} />}
          {collapsibleSections.map((fold) => (
            <FoldRow key={fold.title} group={group} fold={fold} />
          ))}
          {place === 'last' && blockElement}
        </Panel>
      )}
      {table && <PartTable caption={title} table={table} />}
    </Group>
  )
})

interface StepFormProps {
  readonly step: Step
  readonly title: string
}

/**
 * Announces new warnings to screen readers. It is a separate component, so that a warning does not re-render
 * the whole form.
 */
const WarningAnnouncer = ({ step }: { readonly step: string }): React.JSX.Element => (
  <StatusRegion text={useNewWarningsText(step)} />
)

/** The groups of a step inside one form. */
const StepForm = memo(function StepForm({ step, title }: StepFormProps): React.JSX.Element {
  return (
    <StepContext value={step.id}>
      <form {...holdPlaceHandlers} noValidate onSubmit={(event) => event.preventDefault()} aria-label={title}>
        {step.groups.map((group) => (
          <GroupView key={group.title} group={group} />
        ))}
        <div className={styles['end']}>
          <FieldFindings anchors={[endOfStepAnchor]} />
        </div>
      </form>
      <WarningAnnouncer key={step.id} step={step.id} />
    </StepContext>
  )
})

export default function StepPage({ id }: { readonly id: string }): React.JSX.Element | null {
  const step = valueEditingSteps.find((page) => page.id === id)
  const title = translate(steps.find((candidate) => candidate.id === id)?.title ?? '')
  const heading = useStepTitle(id)
  if (!step) return null
  return (
    <div className={styles['page']}>
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      <p className={styles['asks']}>{stepQuestions[id]?.()}</p>
      <StepForm step={step} title={title} />
    </div>
  )
}
