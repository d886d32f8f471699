import { t } from '../../../i18n/index.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { buildDockerDriverCommand } from '../../exchange/installers/docker/commands.ts'
import {
  planStandaloneValuesFile,
  buildSystemctlCommand,
} from '../../exchange/installers/standalone/commands.ts'
import { installerSupportById } from '../../exchange/installers/tools.ts'
import { findHostlessInstaller } from '../../exchange/installers/shared/target.ts'
import { buildShellCommand, type PrintedCommand } from '../../text/shell/command.ts'
import { planMachines } from '../../cluster/assumptions/machines.ts'
import type { ChangeToApply } from '../runbook/installers.ts'
import { type PlanInput, getInstallerForCommands, getReleaseForCommands } from './input.ts'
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
      ? t`You should see ${getReleaseForCommands(input).name} in the list, and all nodes Ready. If the name is not there, stop: this plan is for the Docker driver.`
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
  // The installers `standalone` and `docker` have the same IDs as their deployment modes. We have not tested
  // the upgrade commands of these two installers, so a warning comes first. With another installer, such as
  // vCluster Platform, there is no warning.
  const usesStandaloneOrDockerInstaller = input.installer.tool === deploymentMode
  const needsWarning = usesStandaloneOrDockerInstaller && changesVersion(change)
  return [
    ...(needsWarning ? [buildUntestedUpgradeWarning({ deploymentMode })] : []),
    ...buildInstallerBlocks(input, change, filesAndVersion),
    runbookBlock.titledCommand(
      t`Check the service and its nodes`,
      buildHealthCheckCommands(input),
      t`You should see the same result as before.`,
    ),
  ]
}

function changesVersion({ oldRelease, newRelease }: ReleaseChange): boolean {
  return oldRelease.catalog.chartVersion !== newRelease.catalog.chartVersion
}

/** Returns the installer's own commands that apply the new chart version and values. */
function buildInstallerBlocks(
  input: PlanInput,
  change: ReleaseChange,
  filesAndVersion: FilesAndVersion,
): readonly RunbookBlock[] {
  const { catalog, overrides } = change.newRelease
  const { valuesFile = 'values.yaml', overridingValuesFiles = [], chartVersionVariable } = filesAndVersion
  const installer = getInstallerForCommands(input)
  const release = getReleaseForCommands(input)
  const chart = { chartVersion: chartVersionVariable ?? catalog.chartVersion }
  const installerSupport = installerSupportById[installer.tool]

  // For Standalone, `operations.apply` below only replaces the settings. A new version needs the upgrade
  // command instead.
  const isStandaloneUpgrade = installer.tool === 'standalone' && changesVersion(change)
  const standaloneInstaller = isStandaloneUpgrade ? findHostlessInstaller(installerSupport) : null
  if (standaloneInstaller) {
    const { steps: mergeSteps, file: mergedFile } = planStandaloneValuesFile(
      valuesFile,
      overridingValuesFiles,
    )
    const upgradeCommand = standaloneInstaller.buildUpgradeCommand(release.name, chart, mergedFile, overrides)
    return [
      ...convertInstallerStepsToBlocks(mergeSteps),
      runbookBlock.titledCommand(t`Install the new version`, upgradeCommand),
    ]
  }
  const { operations } = installerSupport
  return convertInstallerStepsToBlocks(
    operations.apply({ installer, release, chart, file: valuesFile, overridingValuesFiles, isPaused: false }),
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
  const config = { ...input.config, release: getReleaseForCommands(input) }
  // `planMachines` derives the deployment mode from the installer. To make it use the mode of the running
  // release, we describe a new installation whose installer (`tool`) is that mode: `standalone` or `docker`.
  const newInstallation = { ...config.cluster, previous: null, tool: input.runningRelease.deploymentMode }
  const machines = planMachines({ ...config, cluster: newInstallation, overrides })
  return machines ? { config, catalog, machines } : null
}
