import { getActiveFleet } from '../../core/index.ts'
import {
  getFleetSupport,
  findHostlessInstaller,
  type TargetId,
  getTarget,
} from '../../core/exchange/installers/index.ts'
import { Panel } from '../../ui/Panel.tsx'
import { RichText } from '../../ui/Text.tsx'
import { ValuesToCorrect } from '../base/components/ValuesToCorrect.tsx'
import { useStepTitle } from '../base/text/step-title.ts'
import { useWizard } from '../base/state/store.ts'
import { useExportChoices } from '../export/choices.ts'
import { SecretsChoice } from '../export/SaveDialog.tsx'
import { useDelivery } from '../export/delivery.ts'
import { SummaryFold } from '../summary/Summary.tsx'
import { GuideOptions } from './GuideOptions.tsx'
import { FleetRepository, HowMany } from './HowMany.tsx'
import styles from './Install.module.css'
import { InstallSteps } from './InstallSteps.tsx'
import { ClassesToCreate, RemainingFindings, ValuesToFillIn } from './InstallNotices.tsx'
import { messages } from './messages.ts'
import { MissingPrograms } from './MissingPrograms.tsx'
import { NoBackups } from './NoBackups.tsx'
import { SeeAlso } from './SeeAlso.tsx'
import { TargetChoice } from './TargetChoice.tsx'
import { createLazyComponent, busyPlaceholder } from '../base/loading/lazy-component.tsx'

// The last step of the wizard. For a new virtual cluster, it is "Install" and shows the commands for the
// selected target, such as Helm, Flux or plain manifests. For a running one, it is "Apply" and shows the
// commands that change it.

interface TargetProps {
  readonly targetId: TargetId
}

const UpgradePane = createLazyComponent(() => import('../changes/UpgradePane.tsx'))

/** Renders the `<link>` tag in a message as a link to the findings. */
const findingsLinkRenderers = { link: (words: string) => <a href="#findings">{words}</a> }

export default function Install(): React.JSX.Element {
  const isRunningCluster = useWizard((state) => state.config.cluster.previous !== null)
  const title = isRunningCluster ? messages.apply() : messages.install()
  const headingRef = useStepTitle('install', isRunningCluster ? title : undefined)
  return (
    <div className={styles['page']}>
      <div className={styles['title']}>
        <h1 ref={headingRef} tabIndex={-1}>
          {title}
        </h1>
        {!isRunningCluster && <p>{messages.youRun()}</p>}
      </div>
      <ValuesToCorrect />
      {isRunningCluster ? <RunningClusterContent /> : <NewClusterContent />}
    </div>
  )
}

function RunningClusterContent(): React.JSX.Element {
  const areRulesLoaded = useWizard((state) => state.areRulesLoaded)
  const targetId = useExportChoices().target
  return (
    <>
      <ValuesToFillIn />
      <ClassesToCreate />
      <UpgradePane secrets={areRulesLoaded && <SecretsToApply targetId={targetId} />} />
      <SeeAlso />
    </>
  )
}

function NewClusterContent(): React.JSX.Element {
  // The chart's templates load together with the rules. Without the templates, the steps would be wrong.
  const areRulesLoaded = useWizard((state) => state.areRulesLoaded)
  const targetId = useExportChoices().target
  return (
    <>
      {areRulesLoaded && <RemainingFindings />}
      <ValuesToFillIn />
      {areRulesLoaded ? <InstallInstructions targetId={targetId} /> : busyPlaceholder}
    </>
  )
}

/**
 * Shows the options and steps for secrets, which come before the upgrade plan of a running virtual cluster.
 */
function SecretsToApply({ targetId }: TargetProps): React.JSX.Element {
  const installGuide = useDelivery('tool')
  return (
    <>
      <SecretsChoice delivery={installGuide} isBrief />
      {installGuide.steps.length > 0 && <InstallSteps guide={installGuide} targetId={targetId} />}
    </>
  )
}

/** Shows the questions about the installation, the resulting steps, and further help. */
function InstallInstructions({ targetId }: TargetProps): React.JSX.Element {
  const installGuide = useDelivery('tool')
  const location = useInstallLocation(targetId)
  return (
    <>
      <InstallQuestions targetId={targetId} />
      <SecretsChoice delivery={installGuide} isBrief />
      {/* On the user's computer, the programs and the host cluster may not exist yet, so they come first. */}
      {location === 'this-computer' && (
        <Panel className={styles['choices']}>
          <MissingPrograms targetId={targetId} isLocal />
        </Panel>
      )}
      {installGuide.problem === null ? (
        <InstallSteps guide={installGuide} targetId={targetId} />
      ) : (
        <NoFilesExplanation reason={installGuide.problem} />
      )}
      <SeeAlso>
        {location === 'remote-cluster' && <MissingPrograms targetId={targetId} isLocal={false} />}
        <GuideOptions targetId={targetId} notes={installGuide.notes} />
      </SeeAlso>
    </>
  )
}

/**
 * Returns where the virtual cluster will run. The Docker driver and the platform kind use the user's
 * computer, and Standalone uses servers.
 */
function useInstallLocation(targetId: TargetId): 'this-computer' | 'remote-cluster' | 'servers' {
  const isKindPlatform = useWizard(({ config }) => config.cluster.platform === 'kind')
  const hostlessInstaller = findHostlessInstaller(getTarget(targetId))
  if (!hostlessInstaller) return isKindPlatform ? 'this-computer' : 'remote-cluster'
  return hostlessInstaller.saveValuesOnServerCommand ? 'servers' : 'this-computer'
}

function InstallQuestions({ targetId }: TargetProps): React.JSX.Element {
  const isFleet = useIsFleet()
  const hasHostCluster = !findHostlessInstaller(getTarget(targetId))
  const fleetSupport = getFleetSupport(targetId)
  return (
    <Panel className={styles['choices']}>
      <SummaryFold />
      {hasHostCluster && <TargetChoice targetId={targetId} isFleet={isFleet} />}
      {fleetSupport && <HowMany />}
      {isFleet && fleetSupport?.needsRepositoryUrl && <FleetRepository />}
      <NoBackups />
    </Panel>
  )
}

/** Replaces the steps if the files cannot be generated. */
function NoFilesExplanation({ reason }: { readonly reason: string }): React.JSX.Element {
  const isFleet = useIsFleet()
  if (isFleet) return <p className={styles['lead']}>{reason}</p>
  return (
    <section className={styles['none']} aria-label={messages.whyNoFiles()}>
      <h2>{messages.noFiles()}</h2>
      <p>{reason}</p>
      <p>
        <RichText text={messages.findingsHelp()} marks={findingsLinkRenderers} />
      </p>
    </section>
  )
}

/** A fleet is several virtual clusters that share one values file. */
function useIsFleet(): boolean {
  return useWizard(({ config }) => getActiveFleet(config.cluster) !== null)
}
