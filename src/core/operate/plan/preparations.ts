import { t } from '../../../i18n/index.ts'
import { listHostChecks, omitAlreadyCoveredChecks } from '../../checks/host-checks.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import type { HostCheck } from '../../cluster/needs/check.ts'
import { needsDisabledClusterRole } from '../../cluster/needs/permissions.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand } from '../../text/shell/command.ts'
import { wrapRawShellText } from '../../text/shell/compose.ts'
import { listWorkloadsInStartOrder } from '../runbook/installers.ts'
import type { RunbookContext } from '../runbook/runbook-context.ts'
import {
  buildHostCheckBlocks,
  buildReleaseHelmCommand,
  isReleaseKnownToHelm,
  kubectl,
  type RunbookBlock,
  runbookBlock,
} from '../runbook/write.ts'
import { buildFileNameHint } from './files.ts'
import { buildMirrorSteps } from './image-steps.ts'
import {
  findRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getInstallerForCommands,
  getReleaseForCommands,
  renderStateForCommands,
  renderWithOverrides,
} from './input.ts'
import { buildKnownDefectWarnings } from './known-defects.ts'
import { buildPatchCheckBlocks } from './patch-steps.ts'
import { buildPermissionSteps } from './permissions.ts'
import { buildHostlessCheckBlocks } from './without-host.ts'

// The steps of an upgrade plan that come before the first change in the cluster: checks, copies of images,
// permissions and a maintenance window.

/** Returns all steps before the first change of the virtual cluster. */
export function buildPreparationSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  hostChecks: readonly HostCheck[],
): readonly PlanStep[] {
  return [
    buildRunningCheckStep(input),
    ...buildHostCheckSteps(hostChecks),
    ...buildMirrorSteps(input, upgrades),
    ...buildPermissionSteps(input, upgrades),
    ...buildMaintenanceWindowSteps(upgrades),
  ]
}

/** Returns the step in which the user confirms that the expected release runs. Its commands only read. */
function buildRunningCheckStep(input: PlanInput): PlanStep {
  const version = describeRunningVersion(input)
  // Only a release on a host cluster has a runbook context.
  const runbookContext = findRunbookContextOfState(input, input.runningRelease)
  const checkBlocks = runbookContext
    ? buildReleaseCheckBlocks(input, runbookContext, version)
    : buildHostlessCheckBlocks(input, version)
  const blocks = [
    ...buildPlaceholderHint(input),
    ...buildFileNameHint(input),
    ...buildPatchCheckBlocks(input),
    ...checkBlocks,
  ]
  const { getTimeoutAdvice } = getInstallerOperations(input.installer)
  if (getTimeoutAdvice) blocks.push(runbookBlock.text(getTimeoutAdvice()))
  blocks.push(...buildKnownDefectWarnings(input))
  return { id: 'check', title: t`Check what runs`, blocks }
}

function describeRunningVersion({ hasLegacyValuesFormat, runningRelease: { catalog } }: PlanInput): string {
  if (hasLegacyValuesFormat) return t`0.19 or earlier`
  return catalog.userChart?.version ?? catalog.chartVersion
}

/**
 * Tells the user to replace NAME and NAMESPACE if the plan does not know them. Without a host cluster, there
 * is no namespace.
 */
function buildPlaceholderHint({
  assumedReleaseFields = [],
  runningRelease,
}: PlanInput): readonly RunbookBlock[] {
  const hasHostCluster = !runningRelease.deploymentMode
  const fieldsInCommands = hasHostCluster
    ? assumedReleaseFields
    : assumedReleaseFields.filter((field) => field === 'name')
  if (fieldsInCommands.length === 0) return []
  const placeholders = fieldsInCommands.map((field) => field.toUpperCase()).join(', ')
  return [
    runbookBlock.text(t`In all commands, replace ${placeholders} with the values of your virtual cluster.`),
  ]
}

/**
 * Returns commands that confirm the context, the release and its replicas. Unlike `helm list`, `helm history`
 * fails if the release is missing.
 */
function buildReleaseCheckBlocks(
  input: PlanInput,
  runbookContext: RunbookContext,
  version: string,
): readonly RunbookBlock[] {
  const commands = [buildShellCommand('kubectl config current-context')]
  const releaseStatusCommand = isReleaseKnownToHelm(runbookContext)
    ? buildReleaseHelmCommand(runbookContext, 'history', ['--max', '1'])
    : getInstallerOperations(input.installer).buildStatusCommand?.(getInstallerForCommands(input))
  if (releaseStatusCommand) commands.push(releaseStatusCommand)
  const workloadNames = listWorkloadsInStartOrder(runbookContext).map(({ kindAndName }) => kindAndName)
  commands.push(kubectl(runbookContext, 'get', ...workloadNames))

  const hasWrapperChart = input.installer.wrapper !== undefined
  const expectedResult = hasWrapperChart
    ? t`You should see the name of your host cluster, your chart without errors, and all replicas ready. Its Chart.lock must have vCluster ${version}. Otherwise, stop: this plan is not for this release.`
    : t`You should see the name of your host cluster, chart ${version} without errors, and all replicas ready. Otherwise, stop: this plan is not for this release.`
  return [
    runbookBlock.titledCommand(t`Show the context, the release and its replicas`, commands, expectedResult),
  ]
}

/**
 * Lists the checks of the host cluster, such as "this Secret exists", that the new release needs. Leaves out
 * those that the running release needs too, and those known to be met.
 */
export function findNewHostChecks(input: PlanInput, newRelease: RenderedRelease): readonly HostCheck[] {
  const runningChecks = listHostChecksOfRelease(input, input.runningRelease)
  const openChecks = listHostChecksOfRelease(input, newRelease).filter(({ isMet }) => isMet !== true)
  return omitAlreadyCoveredChecks(openChecks, runningChecks)
}

function listHostChecksOfRelease(input: PlanInput, release: RenderedRelease) {
  // The checks have commands, so they need the placeholders for a name or namespace that is not known.
  const upgradeConfig = { ...input.config, release: { ...getReleaseForCommands(input), isUpgrade: true } }
  return listHostChecks(upgradeConfig, {
    ...renderStateForCommands(input, release),
    setUps: input.getLintEnvironment?.(release).setUps,
    lacksClusterRole: needsDisabledClusterRole(release, (overrides) =>
      renderObjectsWithOverrides(input, release, overrides),
    ),
  })
}

/** Returns the Kubernetes objects that the chart of a release renders for other values. */
function renderObjectsWithOverrides(
  input: PlanInput,
  release: RenderedRelease,
  overrides: JsonObject,
): readonly JsonObject[] {
  const { manifests } = renderWithOverrides(input, release, overrides)
  return manifests.map(({ object }) => object).filter((object) => !!object)
}

function buildHostCheckSteps(hostChecks: readonly HostCheck[]): readonly PlanStep[] {
  if (hostChecks.length === 0) return []
  const blocks = [
    runbookBlock.text(
      t`The new values need the following. If something is missing, the feature that needs it will not work, and the upgrade may fail.`,
    ),
    ...buildHostCheckBlocks(hostChecks),
    ...hostChecks.flatMap(buildCreateSecretBlocks),
  ]
  return [{ id: 'check-host', title: t`Check the host cluster`, blocks }]
}

/** Returns nothing unless the check is about a Secret, and has a script that creates it. */
function buildCreateSecretBlocks({ requiredObject, help }: HostCheck): readonly RunbookBlock[] {
  if (requiredObject.kind !== 'Secret' || help?.kind !== 'preparation') return []
  return [
    runbookBlock.introduction(
      t`If the Secret ${requiredObject.name} is missing, fill in its values and create it:`,
    ),
    runbookBlock.titledCommand(t`Create the Secret`, wrapRawShellText(help.text, { changeScope: 'cluster' })),
  ]
}

/** Returns the step that asks for a maintenance window; empty if the API is known to stay available. */
function buildMaintenanceWindowSteps(upgrades: readonly PlannedUpgrade[]): readonly PlanStep[] {
  const maintenanceWindowStepId = 'choose-the-time'
  const requiredUpgrades = upgrades.filter(({ isOptional }) => !isOptional)
  const outages = requiredUpgrades
    .flatMap(({ effects }) => effects)
    .filter(({ remedySteps }) => remedySteps.includes(maintenanceWindowStepId))
  if (outages.length === 0) return []
  const dependsOnEtcdRestart = outages.every(({ name }) => name === 'etcd-perhaps-away')
  const text = dependsOnEtcdRestart
    ? t`The API is unavailable if etcd restarts. Workloads keep running.`
    : t`The API is unavailable during each upgrade. Workloads keep running.`
  return [
    { id: maintenanceWindowStepId, title: t`Choose a maintenance window`, blocks: [runbookBlock.text(text)] },
  ]
}
