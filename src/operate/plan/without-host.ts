import { t } from '../../i18n/index.ts'
import { describeMissingProof } from '../runbook/installers.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import { buildDockerDriverCommand } from '../../core/exchange/installers/docker/commands.ts'
import {
  planStandaloneValuesFile,
  buildSystemctlCommand,
} from '../../core/exchange/installers/standalone/commands.ts'
import { installerSupportById } from '../../core/exchange/installers/tools.ts'
import { findHostlessInstaller } from '../../core/exchange/installers/shared/target.ts'
import { buildShellCommand, type PrintedCommand } from '../../core/text/shell/command.ts'
import { planMachines } from '../../core/cluster/assumptions/machines.ts'
import type { ChangeToApply } from '../runbook/installers.ts'
import { type PlanInput, getInstallerForCommands, getPrintedNames } from './input.ts'
import { buildUntestedUpgradeWarning } from '../runbook/without-host.ts'
import { type RunbookBlock, convertInstallerStepsToBlocks, runbookBlock } from '../runbook/write.ts'
import {
  type HostlessCluster,
  buildHostlessSnapshotBlocks,
  buildHostlessSnapshotRestoreBlocks,
} from '../runbook/without-host-snapshots.ts'

// The commands of an upgrade plan for virtual clusters without a host cluster ("hostless"): Standalone, which
// runs as a service on Linux machines, and the Docker driver.

/** The values files that the commands read, and an optional shell variable that holds the chart version. */
type FilesAndVersion = Pick<ChangeToApply, 'valuesFile' | 'overridingValuesFiles' | 'chartVersionVariable'>

/** A chart version with its values, and the one that replaces it. */
interface ReleaseChange {
  readonly oldRelease: RenderedRelease
  readonly newRelease: RenderedRelease
}

/** Returns the instructions to check that Standalone or a Docker cluster is the right one, and healthy. */
export const buildHostlessCheckBlocks = (input: PlanInput, version: string): readonly RunbookBlock[] => [
  runbookBlock.command(
    buildShellCommand('kubectl config current-context'),
    t`You should see the context of this virtual cluster.`,
  ),
  runbookBlock.titledCommand(
    t`Check the service and its nodes`,
    buildHealthCheckCommands(input),
    input.runningRelease.deploymentMode === 'docker'
      ? t`You should see ${getPrintedNames(input).name} in the list, and all nodes Ready. If the name is not there, stop: this plan is for the Docker driver.`
      : t`On a control-plane machine, you should see "active", and all nodes Ready.`,
  ),
  runbookBlock.text(t`Continue only if it runs vCluster ${version}. These commands do not check that.`),
]

export function buildHostlessBackupBlocks(
  input: PlanInput,
  release: RenderedRelease,
): readonly RunbookBlock[] {
  const cluster = findHostlessCluster(input, release)
  return cluster ? buildHostlessSnapshotBlocks(cluster) : []
}

export function buildHostlessRestoreBlocks(
  input: PlanInput,
  release: RenderedRelease,
): readonly RunbookBlock[] {
  const cluster = findHostlessCluster(input, release)
  return cluster ? buildHostlessSnapshotRestoreBlocks(cluster) : []
}

/**
 * Returns the instructions to apply a chart version and values to Standalone or a Docker cluster, and to
 * repeat the health check.
 */
export function buildHostlessApplyBlocks(
  input: PlanInput,
  change: ReleaseChange,
  filesAndVersion: FilesAndVersion,
): readonly RunbookBlock[] {
  const { deploymentMode } = input.runningRelease
  const installerId = input.installer.tool
  // Standalone and Docker each have an installer whose ID is the deployment mode. We have not tested their
  // upgrade commands, so a warning comes first. Other installers, such as vCluster Platform, get none.
  const needsWarning = deploymentMode === installerId && changesVersion(change)
  // The usual commands for Standalone only replace the settings. A new version needs other commands.
  const isStandaloneUpgrade = installerId === 'standalone' && changesVersion(change)
  const commandArguments = collectCommandArguments(input, change.newRelease, filesAndVersion)
  return [
    ...(needsWarning ? [buildUntestedUpgradeWarning({ deploymentMode })] : []),
    ...(isStandaloneUpgrade
      ? buildStandaloneUpgradeBlocks(commandArguments)
      : buildUsualApplyBlocks(input, commandArguments)),
    runbookBlock.titledCommand(
      t`Check the service and its nodes`,
      buildHealthCheckCommands(input),
      `${describeMissingProof()} ${t`You should see the same result as before.`}`,
    ),
  ]
}

function changesVersion({ oldRelease, newRelease }: ReleaseChange): boolean {
  return oldRelease.catalog.chartVersion !== newRelease.catalog.chartVersion
}

/** Collects what the commands must name in order to install the new release. */
function collectCommandArguments(
  input: PlanInput,
  { catalog, overrides }: RenderedRelease,
  { valuesFile = 'values.yaml', overridingValuesFiles = [], chartVersionVariable }: FilesAndVersion,
) {
  const chart = { chartVersion: chartVersionVariable ?? catalog.chartVersion }
  return { nameAndNamespace: getPrintedNames(input), chart, overrides, valuesFile, overridingValuesFiles }
}

type CommandArguments = ReturnType<typeof collectCommandArguments>

function buildStandaloneUpgradeBlocks(commandArguments: CommandArguments): readonly RunbookBlock[] {
  const { nameAndNamespace, chart, overrides, valuesFile, overridingValuesFiles } = commandArguments
  const standaloneCommands = findHostlessInstaller(installerSupportById.standalone)
  // Standalone always has these commands. The check is only for the type.
  if (!standaloneCommands) return []
  const { steps: mergeSteps, file: mergedFile } = planStandaloneValuesFile(valuesFile, overridingValuesFiles)
  const upgradeCommand = standaloneCommands.buildUpgradeCommand(
    nameAndNamespace.name,
    chart,
    mergedFile,
    overrides,
  )
  return [
    ...convertInstallerStepsToBlocks(mergeSteps),
    runbookBlock.titledCommand(t`Install the new version`, upgradeCommand),
  ]
}

function buildUsualApplyBlocks(
  input: PlanInput,
  commandArguments: CommandArguments,
): readonly RunbookBlock[] {
  const { nameAndNamespace, chart, valuesFile, overridingValuesFiles } = commandArguments
  const installer = getInstallerForCommands(input)
  const { operations } = installerSupportById[installer.tool]
  return convertInstallerStepsToBlocks(
    operations.apply({
      installer,
      release: nameAndNamespace,
      chart,
      file: valuesFile,
      overridingValuesFiles,
      isPaused: false,
    }),
  )
}

function buildHealthCheckCommands({ runningRelease }: PlanInput): readonly PrintedCommand[] {
  const isDocker = runningRelease.deploymentMode === 'docker'
  const statusCommand = isDocker ? buildDockerDriverCommand('list') : buildSystemctlCommand('is-active')
  return [statusCommand, buildShellCommand('kubectl get', 'nodes')]
}

/** Describes the machines or containers on which a release runs; null if it runs on a host cluster. */
function findHostlessCluster(
  input: PlanInput,
  { catalog, overrides }: RenderedRelease,
): HostlessCluster | null {
  const config = { ...input.config, release: getPrintedNames(input) }
  const cluster = withDeploymentMode(config.cluster, input.runningRelease.deploymentMode)
  const machines = planMachines({ cluster, release: config.release, overrides })
  return machines ? { config, catalog, machines } : null
}

/**
 * Returns the facts about a cluster with another deployment mode. A config stores the mode as its installer,
 * in `tool`. The installer of the `previous` release would take priority, so that release is removed.
 */
function withDeploymentMode(
  cluster: PlanInput['config']['cluster'],
  deploymentMode: RenderedRelease['deploymentMode'],
): PlanInput['config']['cluster'] {
  return { ...cluster, tool: deploymentMode, previous: null }
}
