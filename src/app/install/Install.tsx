import { useId } from 'react'
import {
  diffValues,
  type Finding,
  getActiveFleet,
  buildInstallerPatch,
  isInstallerId,
  listActionableFindings,
} from '../../core/index.ts'
import {
  getFleetSupport,
  findHostlessInstaller,
  listHostRemedies,
  type TargetId,
  targetIds,
  getTarget,
} from '../../core/exchange/installers/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { SelectInput } from '../../ui/Field.tsx'
import { LabelledRow } from '../../ui/Group.tsx'
import { Panel, VerdictLine } from '../../ui/Panel.tsx'
import { RichText } from '../../ui/Text.tsx'
import { openField } from '../base/routing/open-field.ts'
import { FindingCard, buildFindingKey } from '../base/components/FindingCard.tsx'
import { ValuesToCorrect } from '../base/components/ValuesToCorrect.tsx'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useReadiness } from '../base/state/readiness.ts'
import { useStepTitle } from '../base/text/step-title.ts'
import { getWizardState, useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import { setExportChoices, useExportChoices } from '../export/choices.ts'
import { SecretsChoice } from '../export/SaveDialog.tsx'
import { useDelivery } from '../export/delivery.ts'
import { SummaryFold } from '../summary/Summary.tsx'
import { GuideOptions } from './GuideOptions.tsx'
import { FleetRepository, HowMany } from './HowMany.tsx'
import styles from './Install.module.css'
import { InstallSteps } from './InstallSteps.tsx'
import { Remedies } from './Checklist.tsx'
import { messages } from './messages.ts'
import { MissingPrograms } from './MissingPrograms.tsx'
import { NoBackups } from './NoBackups.tsx'
import { SeeAlso } from './SeeAlso.tsx'
import { createLazyComponent, busyPlaceholder } from '../base/loading/lazy-component.tsx'
import { toLegacyInstallerId } from '../base/state/initial-config.ts'

// The last step of the wizard. For a new virtual cluster, it is "Install" and shows the commands for the
// selected tool (the `target`). For a running one, it is "Apply" and shows the commands that change it.

const UpgradePane = createLazyComponent(() => import('../changes/UpgradePane.tsx'))

export default function Install(): React.JSX.Element {
  const isRunning = useWizard((state) => state.config.cluster.previous !== null)
  const isReady = useWizard((state) => state.areRulesLoaded)
  const { target } = useExportChoices()
  const title = isRunning ? messages.apply() : messages.install()
  const heading = useStepTitle('install', isRunning ? title : undefined)
  function renderSteps(): React.JSX.Element {
    if (isRunning) return <UpgradePane secrets={isReady && <SecretsToApply target={target} />} />
    // Without the chart's templates, the steps would be wrong.
    return isReady ? <InstallInstructions target={target} /> : busyPlaceholder
  }
  return (
    <div className={styles['page']}>
      <div className={styles['title']}>
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        {!isRunning && <p>{messages.youRun()}</p>}
      </div>
      <ValuesToCorrect />
      {!isRunning && isReady && <RemainingFindings />}
      <ValuesToFillIn />
      {isRunning && <ClassesToCreate />}
      {renderSteps()}
      {isRunning && <SeeAlso />}
    </div>
  )
}

/**
 * The remaining errors and warnings with their fixes. They are repeated here because many settings cannot be
 * changed after installation.
 */
function RemainingFindings(): React.JSX.Element | null {
  const { state, tone, title, detail, isInstallable } = useReadiness()
  const findings = useDeepEqualSelector(({ view }) =>
    listActionableFindings(view).filter(({ severity }) => severity !== 'info'),
  )
  // Values that are still to be filled in (`unfilled`) have their own panel.
  const isBlocked = !isInstallable && state !== 'loading' && state !== 'unfilled'
  if (!isBlocked && findings.length === 0) return null
  return (
    <section className={styles['faults']} aria-label={messages.openFaults()}>
      {isBlocked && <VerdictLine tone={tone}>{title}</VerdictLine>}
      {isBlocked && !findings.some(({ message }) => message === detail) && detail && <p>{detail}</p>}
      {findings.map((finding) => (
        <FindingCard key={buildFindingKey(finding)} finding={finding} links={buildSettingLinks(finding)} />
      ))}
    </section>
  )
}

const buildSettingLinks = ({ paths: [path] }: Finding) =>
  path ? [{ title: messages.toSetting(), onClick: () => openField(path) }] : []

/** Values that only the user knows, each with a link to its field. */
function ValuesToFillIn(): React.JSX.Element | null {
  const values = useWizard(({ view }) => view.valuesToFill)
  if (values.length === 0) return null
  return (
    <Panel className={styles['notice']}>
      <VerdictLine tone="warning">{messages.toFillIn()}</VerdictLine>
      {values.map(({ path, title, help }) => (
        <p key={path.join('.')}>
          <Button variant="link" onClick={() => openField(path)}>
            {title}
          </Button>
          {help && `: ${help}`}
        </p>
      ))}
    </Panel>
  )
}

/**
 * Commands that create classes, such as a StorageClass, that the host cluster may lack. Only for a running
 * virtual cluster: a new one has these commands in its first install step.
 */
function ClassesToCreate(): React.JSX.Element | null {
  const checks = useWizard(({ view }) => view.manualHostChecks)
  const runningValues = useWizard(({ config }) => config.cluster.previous?.values)
  const { shell } = useExportChoices()
  // A class is in use if its name is one of the running values. A diff against nothing lists those values.
  const isInUse = (name: string): boolean =>
    diffValues(runningValues ?? {}, {}).some(({ before: runningValue }) => runningValue === name)
  const remedies = checks.flatMap((check) =>
    check.help?.kind === 'manifest' && !isInUse(check.requiredObject.name)
      ? listHostRemedies(check, shell)
      : [],
  )
  if (remedies.length === 0) return null
  return (
    <Panel className={styles['notice']}>
      <Remedies remedies={remedies} />
    </Panel>
  )
}

/** The options and steps for secrets, shown before the upgrade plan of a running virtual cluster. */
function SecretsToApply({ target }: { readonly target: TargetId }): React.JSX.Element {
  const delivery = useDelivery('tool')
  return (
    <>
      <SecretsChoice delivery={delivery} isBrief />
      {delivery.steps.length > 0 && <InstallSteps guide={delivery} target={target} />}
    </>
  )
}

const marks = { link: (words: string) => <a href="#findings">{words}</a> }

function InstallInstructions({ target }: { readonly target: TargetId }): React.JSX.Element {
  const delivery = useDelivery('tool')
  const { problem } = delivery
  const isFleet = useWizard(({ config }) => getActiveFleet(config.cluster) !== null)
  const isKind = useWizard(({ config }) => config.cluster.platform === 'kind')
  // Set for Standalone and Docker, which need no host cluster. Standalone runs on other machines
  // (`saveValuesOnServerCommand`).
  const hostless = findHostlessInstaller(getTarget(target))
  // For a local installation, the programs and the host cluster may not exist yet, so their instructions come
  // first.
  const isLocal = hostless ? !hostless.saveValuesOnServerCommand : isKind
  const programs = !hostless?.saveValuesOnServerCommand && (
    <MissingPrograms target={target} isLocal={isLocal} />
  )
  function renderStepsOrProblem(): React.JSX.Element {
    if (problem === null) return <InstallSteps guide={delivery} target={target} />
    if (isFleet) return <p className={styles['lead']}>{problem}</p>
    return (
      <section className={styles['none']} aria-label={messages.whyNoFiles()}>
        <h2>{messages.noFiles()}</h2>
        <p>{problem}</p>
        <p>
          <RichText text={messages.findingsHelp()} marks={marks} />
        </p>
      </section>
    )
  }
  return (
    <>
      <Panel className={styles['choices']}>
        <SummaryFold />
        {!hostless && <ToolChoice chosen={target} isFleet={isFleet} />}
        {commonTargets.includes(target) && <HowMany />}
        {isFleet && getFleetSupport(target)?.needsRepositoryUrl && <FleetRepository />}
        <NoBackups />
      </Panel>
      <SecretsChoice delivery={delivery} isBrief />
      {isLocal && <Panel className={styles['choices']}>{programs}</Panel>}
      {renderStepsOrProblem()}
      <SeeAlso>
        {!isLocal && programs}
        <GuideOptions target={target} notes={delivery.notes} />
      </SeeAlso>
    </>
  )
}

/**
 * The most common tools; the others are under "More". Neither list has the plain values file, which installs
 * nothing, or Standalone and Docker, which are selected on the Start step.
 */
const commonTargets = targetIds.filter((id) => getFleetSupport(id))
const otherTargets = targetIds.filter(
  (id) => !commonTargets.includes(id) && id !== 'values' && !findHostlessInstaller(getTarget(id)),
)

const toOption = (value: TargetId): { readonly value: string; readonly label: string } => ({
  value,
  label: getTarget(value).title,
})

/**
 * Selects a target. A tool is stored in the config; a target without a tool, such as plain manifests, only in
 * the export options.
 */
function chooseTool(value: string): void {
  dispatchEdit(
    isInstallerId(value)
      ? buildInstallerPatch(getWizardState().config, value)
      : { cluster: { tool: undefined } },
  )
  setExportChoices({ target: toLegacyInstallerId(value) })
}

function ToolChoice({
  chosen,
  isFleet,
}: {
  readonly chosen: TargetId
  readonly isFleet: boolean
}): React.JSX.Element {
  const id = useId()
  const isOther = otherTargets.includes(chosen)
  return (
    <>
      <LabelledRow title={messages.installWith()} data-tools>
        <SegmentedControl
          name="tool"
          label={messages.installWith()}
          options={[
            ...commonTargets.map(toOption),
            ...(isFleet ? [] : [{ value: 'more', label: messages.more() }]),
          ]}
          value={isOther ? 'more' : chosen}
          // "More" selects plain manifests at first, and reveals the list of the other targets.
          onChange={(value) => chooseTool(value === 'more' ? 'manifests' : value)}
        />
      </LabelledRow>
      {isOther && (
        <LabelledRow title={messages.moreTools()} htmlFor={id}>
          <SelectInput
            id={id}
            options={otherTargets.map(toOption)}
            value={chosen}
            onChange={(event) => chooseTool(event.target.value)}
          />
        </LabelledRow>
      )}
    </>
  )
}
