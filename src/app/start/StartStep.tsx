import { resolveDeploymentMode, type Json } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Fold } from '../../ui/Group.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { availablePresetOptions, specialPresets } from '../../wizard/steps/start/presets.ts'
import { AlsoChangedSettingsNote } from '../base/components/AlsoChangedSettingsNote.tsx'
import { holdPlaceHandlers } from '../base/components/hold-place.ts'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { NameField } from '../base/components/NameField.tsx'
import { Purpose } from '../base/components/Purpose.tsx'
import { openDialog } from '../base/state/open-dialog.ts'
import { restrictionsFold, setFoldOpen, useOpenFormSections } from '../base/routing/open-field.ts'
import { setMoreSectionOpen, useMoreSectionOpen } from '../base/routing/open-fact.ts'
import { useReceivedLink } from '../base/routing/received-link.ts'
import { useResumedWork } from '../base/state/resumed.ts'
import { useStepTitle } from '../base/text/step-title.ts'
import { useWizard } from '../base/state/store.ts'
import { useTeamFile } from '../base/state/team.ts'
import { findRequiredStorageClass, countRequiredNodes } from '../base/state/host-needs.ts'
import { LazyDiagram } from '../diagram/LazyDiagram.tsx'
import { Continuing } from './Continuing.tsx'
import { Presets, useStartingPoint } from './Presets.tsx'
import { messages } from './messages.ts'
import { PlaceQuestion } from './PlaceQuestion.tsx'
import styles from './StartStep.module.css'
import { createLazyComponent, createComponentLoadedAfterPaint } from '../base/loading/lazy-component.tsx'

// The first step for a new virtual cluster: where it will run, which starting point (ready-made
// configuration) it uses, and its name. Choices apply immediately.

/** Findings appear only after the first paint. */
const Problems = createComponentLoadedAfterPaint(() => import('./Problems.tsx'))
const TeamStarts = createLazyComponent(() => import('./TeamStarts.tsx'), { fallback: null })
const MachineCount = createLazyComponent(() => import('./MachineCount.tsx'), { fallback: null })
const OwnValues = createLazyComponent(() => import('./OwnValues.tsx'), { fallback: null })
const MoreStarts = createLazyComponent(() => import('./MoreStarts.tsx'))
const Restrictions = createLazyComponent(() => import('./Restrictions.tsx'))

/** States the nodes and the storage class that the host cluster must have. */
function HostNeeds(): React.JSX.Element {
  const sentence = useWizard(({ view }) =>
    messages.hostRequirements(countRequiredNodes(view.effective), findRequiredStorageClass(view.effective)),
  )
  return (
    <p className={styles['needs']}>
      {sentence}{' '}
      <Button variant="link" onClick={() => openDialog({ name: 'host' })}>
        {messages.checkHostCluster()}
      </Button>
    </p>
  )
}

const joinTitles = (list: readonly { readonly title: string }[]): string =>
  list.map(({ title }) => translate(title)).join(', ')

/** The answers without a card: the user's own values, and the starting points that few people need. */
function OtherStarts({ hasHost }: { readonly hasHost: boolean }): React.JSX.Element {
  const { chosen, own: ownValuesAnswer } = useStartingPoint()
  const isOpen = useMoreSectionOpen()
  const title = joinTitles(specialPresets.filter(({ id }) => id === chosen))
  // Until one is chosen, the closed section names three examples.
  const examples = joinTitles(specialPresets.slice(1, 4))
  return (
    <Panel className={styles['folds']}>
      <LazyPart shouldHideInlineError>
        {ownValuesAnswer !== null && (
          <OwnValues answer={ownValuesAnswer} isChosen={ownValuesAnswer === chosen} />
        )}
      </LazyPart>
      {hasHost && (
        <Fold
          title={messages.moreStartingPoints()}
          value={title || `${examples}, …`}
          isSet={title !== ''}
          open={isOpen}
          onToggle={() => setMoreSectionOpen(!isOpen)}
        >
          <MoreStarts />
        </Fold>
      )}
    </Panel>
  )
}

/**
 * Looks for a variable named HTTP_PROXY or HTTPS_PROXY, as a rough check for the section's summary. The code
 * that reads the variables properly loads only when the section opens.
 */
const hasProxyVariable = (controlPlane: Json = null): boolean =>
  /"name":"https?_proxy"/i.test(JSON.stringify(controlPlane))

function RestrictionsFold({ optionIds }: { readonly optionIds: readonly string[] }): React.JSX.Element {
  const isOpen = useOpenFormSections(({ folds }) => folds.has(restrictionsFold))
  const hasProxy = useWizard(({ config }) => hasProxyVariable(config.overrides['controlPlane']))
  const options = joinTitles(availablePresetOptions.filter(({ id }) => optionIds.includes(id)))
  const summary = [options, hasProxy && messages.proxy()].filter(Boolean).join(', ')
  return (
    <Panel className={styles['folds']}>
      <Fold
        title={messages.restrictions()}
        value={summary || messages.noRestrictions()}
        isSet={summary !== ''}
        open={isOpen}
        onToggle={() => setFoldOpen(restrictionsFold, !isOpen)}
      >
        <Restrictions />
      </Fold>
    </Panel>
  )
}

export function StartStep(): React.JSX.Element {
  const config = useWizard((state) => state.config)
  // `standalone` or `docker`; null if vCluster runs as pods in a host cluster.
  const deploymentMode = resolveDeploymentMode(config)
  const resumed = useResumedWork()
  const isShared = useReceivedLink() !== null
  const teamFile = useTeamFile()
  const heading = useStepTitle('start')
  return (
    <div {...holdPlaceHandlers} className={styles['start']}>
      <h1 ref={heading} tabIndex={-1}>
        {messages.title()}
      </h1>
      <p className={styles['lead']}>{messages.lead()}</p>
      {resumed && !isShared && <Continuing saved={resumed.savedAtMs} />}
      <PlaceQuestion config={config} />
      <Presets config={config} />
      <OtherStarts hasHost={deploymentMode === null} />
      <div className={styles['notes']}>
        <AlsoChangedSettingsNote controlId={['platform', 'mode', 'preset']} stepId="start" />
      </div>
      {deploymentMode === null && <HostNeeds />}
      {deploymentMode === 'standalone' && <MachineCount config={config} />}
      {teamFile && <TeamStarts file={teamFile} />}
      <div className={styles['picture']}>
        <LazyPart shouldHideInlineError>
          <LazyDiagram isForPhones />
        </LazyPart>
      </div>
      <fieldset>
        <legend>{messages.nameQuestion()}</legend>
        <Panel>
          <NameField of="name" />
          {deploymentMode === null && <NameField of="namespace" />}
          <Purpose />
        </Panel>
      </fieldset>
      {deploymentMode === null && <RestrictionsFold optionIds={config.start.presetOptions} />}
      <LazyPart shouldHideInlineError>
        <Problems />
      </LazyPart>
    </div>
  )
}
