import { useEffect, useMemo } from 'react'
import { type ChangeAnalysis, findUpgradeWorkaround } from '../../core/cluster/changes/index.ts'
import { type Plan, buildPlan } from '../../core/operate/plan/plan.ts'
import { planManualUpgrade } from '../../repositories/edit/describe-edits.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { openOutputTab, getOutputTab } from '../base/state/output-view.ts'
import { useWizard } from '../base/state/store.ts'
import { SecretReferenceOffer } from '../export/SecretReferenceOffer.tsx'
import { AskForFiles } from './AskForFiles.tsx'
import { FleetScopePanel } from './ChangeScope.tsx'
import { PlanSteps } from './PlanSteps.tsx'
import { InstallerFieldTable } from './InstallerFields.tsx'
import { messages } from './messages.ts'
import { CannotUpgradePanel } from './CannotUpgradePanel.tsx'
import { RequiredFixes } from './RequiredFixes.tsx'
import { MissingValuesPanel } from './MissingValuesPanel.tsx'
import { buildPullRequestText } from './upgrade-files.ts'
import { useUserFileChangePlan } from './use-file-change.ts'
import { useInstallerReport } from './use-installer-report.ts'
import styles from './UpgradePane.module.css'
import { UpgradeSummary, UpgradeVersionSequence } from './UpgradeOverview.tsx'
import { HostVersionQuestion, InstallVersionQuestion } from './UpgradeQuestions.tsx'
import type { Config, RunningReleaseState } from '../../core/index.ts'
import { doCommandsUseGeneratedValues, buildPagePlanInput } from './plan-input.ts'

// The content of "Apply", the last page of the wizard when the user changes a running virtual cluster. It
// shows the plan that takes the running release to the configuration in the form.

interface UpgradePaneProps {
  /**
   * The controls and steps for secrets. Shown only if the commands read the values file that the page
   * generates.
   */
  readonly secretsPanel: React.ReactNode
}

/** The output tab that shows the diff of the user's files. */
const yourFilesTabId = 'tool'

export default function UpgradePane({ secretsPanel }: UpgradePaneProps): React.JSX.Element {
  // The analysis compares the running values with the new ones.
  const analysis = useWizard(({ view }) => view.runningChanges)
  const config = useWizard((state) => state.config)
  // This is the planned edit of the user's own files, if any are open.
  const fileChange = useUserFileChangePlan()
  const isFileChangePending = fileChange === undefined
  const installerReport = useInstallerReport()
  const areUserFilesOpen = Boolean(fileChange)
  useYourFilesTab(areUserFilesOpen)
  const plan = useMemo(
    () => planUpgradeIfPossible(analysis, config, fileChange),
    [analysis, config, fileChange],
  )

  const runningRelease = config.cluster.previous
  if (!analysis || !runningRelease || isFileChangePending) {
    return <p aria-busy="true">{messages.calculatingChanges()}</p>
  }
  if (analysis.hasMissingValues) return <MissingValuesPanel />

  // The first plan is that of the selected virtual cluster. The edit may affect other virtual clusters too.
  const otherPlans = fileChange?.clusterPlans.slice(1).map((clusterPlan) => clusterPlan.plan) ?? []
  const areFilesEditedAutomatically = fileChange?.manualInstructions.length === 0
  const panelWithoutUserFiles = doCommandsUseGeneratedValues(config) ? (
    secretsPanel
  ) : (
    <AskForFiles runningRelease={runningRelease} />
  )
  return (
    <div className={styles['pane']}>
      {plan && !isUpgradeImpossible(analysis, plan) && <UpgradeSummary plan={plan} otherPlans={otherPlans} />}
      <InstallerFieldTable report={installerReport} />
      {!areUserFilesOpen && panelWithoutUserFiles}
      {/* This offers to replace the passwords in the values with references to a Secret. */}
      {!areFilesEditedAutomatically && <SecretReferenceOffer />}
      <FleetScopePanel fileChange={fileChange} />
      {plan && (
        <PlanSection
          analysis={analysis}
          plan={plan}
          fileChange={fileChange}
          runningRelease={runningRelease}
        />
      )}
    </div>
  )
}

/** Switches the output from the values to the tab "Your files" for as long as this page is shown. */
function useYourFilesTab(areUserFilesOpen: boolean): void {
  useEffect(() => {
    if (!areUserFilesOpen || getOutputTab() !== 'values') return undefined
    openOutputTab(yourFilesTabId)
    return () => {
      if (getOutputTab() === yourFilesTabId) openOutputTab('values')
    }
  }, [areUserFilesOpen])
}

/** Returns the plan of the selected virtual cluster; null while something that it depends on is missing. */
function planUpgradeIfPossible(
  analysis: ChangeAnalysis | null,
  config: Config,
  fileChange: FileChangePlan | null | undefined,
): Plan | null {
  const isFileChangePending = fileChange === undefined
  if (!analysis || analysis.hasMissingValues || isFileChangePending) return null
  // A release from a folder has a label, by which the page finds it there. After a reload, the folder is
  // closed, and the release gets no plan until the user opens it again.
  const isReleaseFromFolder = config.cluster.previous?.label !== undefined
  const areUserFilesOpen = fileChange !== null
  const isWaitingForFolder = isReleaseFromFolder && !areUserFilesOpen
  if (isWaitingForFolder) return null
  const selectedClusterPlan = fileChange?.clusterPlans[0]
  if (fileChange && selectedClusterPlan) {
    // The user sees the merged steps of all virtual clusters that the edit affects.
    return { ...selectedClusterPlan.plan, stepsForDisplay: fileChange.steps }
  }
  const planInput = buildPagePlanInput(analysis, config)
  return doCommandsUseGeneratedValues(config) ? buildPlan(planInput) : planManualUpgrade(planInput)
}

/**
 * Checks whether the change needs a new virtual cluster, so that no command can make it. The plan then either
 * has no upgrade, or gets to one only with a step that edits the new values again.
 */
function isUpgradeImpossible({ effects }: ChangeAnalysis, plan: Plan): boolean {
  const needsNewCluster = effects.some((effect) => findUpgradeWorkaround(effect) === 'new-cluster')
  if (!needsNewCluster) return false
  const hasStepThatEditsValues = plan.steps.some(({ edits }) => edits !== undefined)
  return plan.upgrades.length === 0 || hasStepThatEditsValues
}

interface PlanBodyProps {
  readonly analysis: ChangeAnalysis
  readonly plan: Plan
  readonly fileChange: FileChangePlan | null
}

interface PlanSectionProps extends PlanBodyProps {
  readonly runningRelease: RunningReleaseState
}

/** Shows the questions on which the plan depends, and then the plan, or the reason why there is none. */
function PlanSection({ analysis, plan, fileChange, runningRelease }: PlanSectionProps): React.JSX.Element {
  // This effect means that the backing store changes, and that the outcome depends on the version of the
  // first install.
  const needsInstallVersion = analysis.effects.some(({ name }) => name === 'store-perhaps-unchecked')
  const canUpgrade = !isUpgradeImpossible(analysis, plan)
  const hasIntermediateVersions = plan.intermediateUpgrades.length > 0
  return (
    <>
      {needsInstallVersion && <InstallVersionQuestion runningRelease={runningRelease} />}
      {plan.dependsOnHostVersion && <HostVersionQuestion />}
      {canUpgrade && hasIntermediateVersions && (
        <UpgradeVersionSequence runningVersion={analysis.runningRelease.catalog.chartVersion} plan={plan} />
      )}
      {canUpgrade ? (
        <PlanBody analysis={analysis} plan={plan} fileChange={fileChange} />
      ) : (
        <CannotUpgradePanel analysis={analysis} plan={plan} />
      )}
    </>
  )
}

/**
 * Shows the steps of the plan, the fixes that they ask for, and a button that copies a description for a pull
 * request.
 */
function PlanBody({ analysis, plan, fileChange }: PlanBodyProps): React.JSX.Element {
  if (plan.steps.length === 0) return <p className={styles['none']}>{messages.nothingToDo()}</p>
  // A plan with upgrades is long and starts with the steps that ask for fixes, so the fixes go above it.
  // Otherwise they go below.
  const areFixesAboveSteps = plan.upgrades.length > 0
  return (
    <>
      {areFixesAboveSteps && <RequiredFixes plan={plan} />}
      <PlanSteps steps={plan.stepsForDisplay} />
      {!areFixesAboveSteps && <RequiredFixes plan={plan} />}
      <div>
        <CopyButton
          variant="plain"
          label={messages.copyForPullRequest()}
          getText={() => buildPullRequestText(analysis, plan, fileChange)}
        />
      </div>
    </>
  )
}
